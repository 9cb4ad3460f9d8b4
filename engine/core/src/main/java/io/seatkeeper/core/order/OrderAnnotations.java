package io.seatkeeper.core.order;

import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import java.util.ArrayList;
import java.util.List;

/**
 * An order's metadata other than its tickets and payments.
 *
 * @param code its promo code; empty for none
 * @param codeEvent the event of that code; 0 for none
 * @param discount the code's discount including fees, in minor units
 * @param prolonged whether its payment deadline was extended
 * @param receipt the number of its receipt, counted in the first of its events; 0 for none
 * @param receiptSeries the series of that number; 0 unless it was issued after a restore
 * @param failedRefunds the providers' references of failed refunds
 * @param extendedUntilWallMillis a reservation's payment deadline if it was moved; otherwise 0
 * @param tickets its returned and transferred tickets
 */
public record OrderAnnotations(
    String code,
    int codeEvent,
    long discount,
    boolean prolonged,
    int receipt,
    int receiptSeries,
    List<String> failedRefunds,
    ShopNote note,
    long extendedUntilWallMillis,
    TicketHistory tickets,
    PaymentAttempt attempt,
    OrderLink link) {
  public static final OrderAnnotations NONE =
      new OrderAnnotations(
          "",
          0,
          0,
          false,
          0,
          0,
          List.of(),
          ShopNote.NONE,
          0,
          TicketHistory.NONE,
          PaymentAttempt.NONE,
          OrderLink.ORIGINAL);

  public OrderAnnotations {
    failedRefunds = List.copyOf(failedRefunds);
  }

  public static OrderAnnotations ofCode(String code, int event, long discount) {
    return new OrderAnnotations(
        code,
        event,
        discount,
        false,
        0,
        0,
        List.of(),
        ShopNote.NONE,
        0,
        TicketHistory.NONE,
        PaymentAttempt.NONE,
        OrderLink.ORIGINAL);
  }

  public boolean isNone() {
    return equals(NONE);
  }

  public OrderAnnotations withNote(ShopNote newNote) {
    return new OrderAnnotations(
        code,
        codeEvent,
        discount,
        prolonged,
        receipt,
        receiptSeries,
        failedRefunds,
        newNote,
        extendedUntilWallMillis,
        tickets,
        attempt,
        link);
  }

  public OrderAnnotations withDiscount(long now) {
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
        tickets,
        attempt,
        link);
  }

  public OrderAnnotations withProlonged() {
    return new OrderAnnotations(
        code,
        codeEvent,
        discount,
        true,
        receipt,
        receiptSeries,
        failedRefunds,
        note,
        extendedUntilWallMillis,
        tickets,
        attempt,
        link);
  }

  public OrderAnnotations withReceipt(int series, int number) {
    return new OrderAnnotations(
        code,
        codeEvent,
        discount,
        prolonged,
        number,
        series,
        failedRefunds,
        note,
        extendedUntilWallMillis,
        tickets,
        attempt,
        link);
  }

  public OrderAnnotations withFailedRefund(String refund) {
    List<String> refunds = new ArrayList<>(failedRefunds);
    refunds.add(refund);
    return new OrderAnnotations(
        code,
        codeEvent,
        discount,
        prolonged,
        receipt,
        receiptSeries,
        refunds,
        note,
        extendedUntilWallMillis,
        tickets,
        attempt,
        link);
  }

  public OrderAnnotations extendedUntil(long wallMillis) {
    return new OrderAnnotations(
        code,
        codeEvent,
        discount,
        prolonged,
        receipt,
        receiptSeries,
        failedRefunds,
        note,
        wallMillis,
        tickets,
        attempt,
        link);
  }

  public OrderAnnotations withTickets(TicketHistory history) {
    return new OrderAnnotations(
        code,
        codeEvent,
        discount,
        prolonged,
        receipt,
        receiptSeries,
        failedRefunds,
        note,
        extendedUntilWallMillis,
        history,
        attempt,
        link);
  }

  public OrderAnnotations withAttempt(PaymentAttempt newAttempt) {
    return new OrderAnnotations(
        code,
        codeEvent,
        discount,
        prolonged,
        receipt,
        receiptSeries,
        failedRefunds,
        note,
        extendedUntilWallMillis,
        tickets,
        newAttempt,
        link);
  }

  public OrderAnnotations withLink(OrderLink next) {
    return new OrderAnnotations(
        code,
        codeEvent,
        discount,
        prolonged,
        receipt,
        receiptSeries,
        failedRefunds,
        note,
        extendedUntilWallMillis,
        tickets,
        attempt,
        next);
  }
}
