package io.seatkeeper.core.order;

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
 * @param receiptSeries the series of that number; 0 unless it was issued after a restore
 * @param failedRefunds the providers' references of refunds that came back
 * @param note what the shop said of it
 * @param extendedUntilWallMillis the payment deadline of an extended reservation; otherwise 0
 * @param tickets its returned and transferred tickets
 */
public record OrderAnnotations(
    String code,
    int codeEvent,
    long saved,
    boolean prolonged,
    int receipt,
    int receiptSeries,
    List<String> failedRefunds,
    ShopNote note,
    long extendedUntilWallMillis,
    TicketHistory tickets) {
  /** Nothing of that kind. */
  public static final OrderAnnotations NONE =
      new OrderAnnotations("", 0, 0, false, 0, 0, List.of(), ShopNote.NONE, 0, TicketHistory.NONE);

  public OrderAnnotations {
    failedRefunds = List.copyOf(failedRefunds);
  }

  /** Of an order that was opened with a code. */
  public static OrderAnnotations ofCode(String code, int event, long saved) {
    return new OrderAnnotations(
        code, event, saved, false, 0, 0, List.of(), ShopNote.NONE, 0, TicketHistory.NONE);
  }

  public boolean isNone() {
    return equals(NONE);
  }

  /** The same with what the shop says. */
  public OrderAnnotations withNote(ShopNote said) {
    return new OrderAnnotations(
        code,
        codeEvent,
        saved,
        prolonged,
        receipt,
        receiptSeries,
        failedRefunds,
        said,
        extendedUntilWallMillis,
        tickets);
  }

  public OrderAnnotations withSaved(long now) {
    return new OrderAnnotations(
        code,
        codeEvent,
        now,
        prolonged,
        receipt,
        receiptSeries,
        failedRefunds,
        note,
        extendedUntilWallMillis,
        tickets);
  }

  public OrderAnnotations withMoreTime() {
    return new OrderAnnotations(
        code,
        codeEvent,
        saved,
        true,
        receipt,
        receiptSeries,
        failedRefunds,
        note,
        extendedUntilWallMillis,
        tickets);
  }

  public OrderAnnotations withReceipt(int series, int number) {
    return new OrderAnnotations(
        code,
        codeEvent,
        saved,
        prolonged,
        number,
        series,
        failedRefunds,
        note,
        extendedUntilWallMillis,
        tickets);
  }

  public OrderAnnotations withFailedRefund(String refund) {
    List<String> more = new ArrayList<>(failedRefunds);
    more.add(refund);
    return new OrderAnnotations(
        code,
        codeEvent,
        saved,
        prolonged,
        receipt,
        receiptSeries,
        more,
        note,
        extendedUntilWallMillis,
        tickets);
  }

  public OrderAnnotations extendedUntil(long wallMillis) {
    return new OrderAnnotations(
        code,
        codeEvent,
        saved,
        prolonged,
        receipt,
        receiptSeries,
        failedRefunds,
        note,
        wallMillis,
        tickets);
  }

  public OrderAnnotations with(TicketHistory history) {
    return new OrderAnnotations(
        code,
        codeEvent,
        saved,
        prolonged,
        receipt,
        receiptSeries,
        failedRefunds,
        note,
        extendedUntilWallMillis,
        history);
  }
}
