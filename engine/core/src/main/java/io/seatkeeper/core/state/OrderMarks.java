package io.seatkeeper.core.state;

import io.seatkeeper.core.command.OrderCommand.ShopNote;
import java.util.ArrayList;
import java.util.List;

/**
 * An order's metadata other than its tickets and payments.
 *
 * @param code the name of the code it was opened with; empty for none
 * @param codeEvent the event of that code; 0 for none
 * @param saved how much less it cost because of the code, with fees, in minor units
 * @param prolonged whether it got more time to be paid
 * @param receipt the number of its receipt, counted in the first of its events; 0 for none
 * @param failedRefunds the providers' references of refunds that came back
 * @param note what the shop said of it
 */
public record OrderMarks(
    String code,
    int codeEvent,
    long saved,
    boolean prolonged,
    int receipt,
    List<String> failedRefunds,
    ShopNote note) {
  /** Nothing of that kind. */
  public static final OrderMarks NONE =
      new OrderMarks("", 0, 0, false, 0, List.of(), ShopNote.NONE);

  public OrderMarks {
    failedRefunds = List.copyOf(failedRefunds);
  }

  /** Of an order that was opened with a code. */
  public static OrderMarks ofCode(String code, int event, long saved) {
    return new OrderMarks(code, event, saved, false, 0, List.of(), ShopNote.NONE);
  }

  public boolean isNone() {
    return equals(NONE);
  }

  /** The same with what the shop says. */
  public OrderMarks withNote(ShopNote said) {
    return new OrderMarks(code, codeEvent, saved, prolonged, receipt, failedRefunds, said);
  }

  OrderMarks withSaved(long now) {
    return new OrderMarks(code, codeEvent, now, prolonged, receipt, failedRefunds, note);
  }

  OrderMarks withMoreTime() {
    return new OrderMarks(code, codeEvent, saved, true, receipt, failedRefunds, note);
  }

  OrderMarks withReceipt(int number) {
    return new OrderMarks(code, codeEvent, saved, prolonged, number, failedRefunds, note);
  }

  OrderMarks withFailedRefund(String refund) {
    List<String> more = new ArrayList<>(failedRefunds);
    more.add(refund);
    return new OrderMarks(code, codeEvent, saved, prolonged, receipt, more, note);
  }
}
