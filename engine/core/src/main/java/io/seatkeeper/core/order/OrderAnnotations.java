package io.seatkeeper.core.order;

import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An order's data other than its lines and payments.
 *
 * @param code its promo code; empty for none
 * @param codeEvent the event of that code; 0 for none
 * @param discount the code's discount including fees, in minor units
 * @param prolonged whether its payment deadline was extended
 * @param receipt the number of its receipt, counted in the first of its events; 0 for none
 * @param receiptSeries the series of that number; 0 unless it was issued after a restore
 * @param paid of its own payment; null until that is captured, and if it was before feature version
 *     34
 * @param extendedUntilWallMillis a reservation's payment deadline if it was moved; otherwise 0
 * @param tickets its returned and transferred tickets
 * @param issued null while the order's other fields imply what it has issued, and until an order
 *     that changed before feature version 33 is converted
 */
public record OrderAnnotations(
    String code,
    int codeEvent,
    long discount,
    boolean prolonged,
    int receipt,
    int receiptSeries,
    @Nullable Stamp paid,
    ShopNote note,
    long extendedUntilWallMillis,
    TicketHistory tickets,
    PaymentAttempt attempt,
    OrderLink link,
    @Nullable IssuedFacts issued) {
  public static final OrderAnnotations NONE =
      new OrderAnnotations(
          "",
          0,
          0,
          false,
          0,
          0,
          null,
          ShopNote.NONE,
          0,
          TicketHistory.NONE,
          PaymentAttempt.NONE,
          OrderLink.ORIGINAL,
          null);

  public static OrderAnnotations ofCode(String code, int event, long discount) {
    return NONE.copyWith(copy -> {
      copy.code = code;
      copy.codeEvent = event;
      copy.discount = discount;
    });
  }

  public boolean isNone() {
    return equals(NONE);
  }

  public OrderAnnotations withNote(ShopNote newNote) {
    return copyWith(copy -> copy.note = newNote);
  }

  public OrderAnnotations withDiscount(long amount) {
    return copyWith(copy -> copy.discount = amount);
  }

  public OrderAnnotations withProlonged() {
    return copyWith(copy -> copy.prolonged = true);
  }

  public OrderAnnotations withReceipt(int series, int number) {
    return copyWith(copy -> {
      copy.receiptSeries = series;
      copy.receipt = number;
    });
  }

  public OrderAnnotations withPaid(@Nullable Stamp stamp) {
    return copyWith(copy -> copy.paid = stamp);
  }

  public OrderAnnotations extendedUntil(long wallMillis) {
    return copyWith(copy -> copy.extendedUntilWallMillis = wallMillis);
  }

  public OrderAnnotations withTickets(TicketHistory history) {
    return copyWith(copy -> copy.tickets = history);
  }

  public OrderAnnotations withAttempt(PaymentAttempt newAttempt) {
    return copyWith(copy -> copy.attempt = newAttempt);
  }

  public OrderAnnotations withLink(OrderLink newLink) {
    return copyWith(copy -> copy.link = newLink);
  }

  public OrderAnnotations withIssued(@Nullable IssuedFacts facts) {
    return copyWith(copy -> copy.issued = facts);
  }

  private OrderAnnotations copyWith(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return new OrderAnnotations(
        copy.code,
        copy.codeEvent,
        copy.discount,
        copy.prolonged,
        copy.receipt,
        copy.receiptSeries,
        copy.paid,
        copy.note,
        copy.extendedUntilWallMillis,
        copy.tickets,
        copy.attempt,
        copy.link,
        copy.issued);
  }

  private final class Builder {
    String code = code();
    int codeEvent = codeEvent();
    long discount = discount();
    boolean prolonged = prolonged();
    int receipt = receipt();
    int receiptSeries = receiptSeries();
    @Nullable Stamp paid = paid();
    ShopNote note = note();
    long extendedUntilWallMillis = extendedUntilWallMillis();
    TicketHistory tickets = tickets();
    PaymentAttempt attempt = attempt();
    OrderLink link = link();
    @Nullable IssuedFacts issued = issued();
  }
}
