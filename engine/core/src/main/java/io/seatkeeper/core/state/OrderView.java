package io.seatkeeper.core.state;

import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderAnnotations;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The current state of an order; immutable, and replaced on every change.
 *
 * @param group the placement group of its events
 * @param reference unique in the group
 * @param token the hold token it was opened on
 * @param buyer the token's buyer, a pseudonym
 * @param currency empty when all is free
 * @param lines in request order
 * @param orderFee the booking fee for the order, in minor units
 * @param total of lines and fee, in minor units
 * @param payByLogMillis the deadline for confirming it, in log time
 * @param openedWallMillis for display
 * @param changedWallMillis the time of its last change, for display
 * @param idempotencyId the idempotency key for the payment provider
 * @param payment the provider's reference of the payment; empty until one is known
 * @param refund the provider's reference of the refund that settled it; empty until one is known
 */
public record OrderView(
    String workspace,
    String group,
    String reference,
    long token,
    String buyer,
    OrderState state,
    String currency,
    List<OrderLine> lines,
    long orderFee,
    long total,
    long payByLogMillis,
    long openedWallMillis,
    long changedWallMillis,
    String idempotencyId,
    String payment,
    String refund,
    OrderLedger ledger,
    OrderAnnotations annotations) {
  public OrderView {
    lines = List.copyOf(lines);
  }

  public OrderView(
      String workspace,
      String group,
      String reference,
      long token,
      String buyer,
      OrderState state,
      String currency,
      List<OrderLine> lines,
      long orderFee,
      long total,
      long payByLogMillis,
      long openedWallMillis,
      long changedWallMillis,
      String idempotencyId,
      String payment,
      String refund,
      OrderLedger ledger) {
    this(
        workspace,
        group,
        reference,
        token,
        buyer,
        state,
        currency,
        lines,
        orderFee,
        total,
        payByLogMillis,
        openedWallMillis,
        changedWallMillis,
        idempotencyId,
        payment,
        refund,
        ledger,
        OrderAnnotations.NONE);
  }

  /** The number of its receipt in the first of its events; 0 for none. */
  public int receipt() {
    return annotations.receipt();
  }

  public OrderLink link() {
    return annotations.link();
  }

  /** Its promo code; empty for none. */
  public String code() {
    return annotations.code();
  }

  /** The promo code's discount including fees, in minor units. */
  public long discount() {
    return annotations.discount();
  }

  /** Whether it counts towards its promo code's usage limit. */
  public boolean usesCode() {
    return !code().isEmpty() && (state == OrderState.OPEN || state.isBooked());
  }

  /** Its first event, in which its changes are published. */
  public int event() {
    return isCorrected() ? corrections().firstEvent() : lines.getFirst().event();
  }

  /** Whether it has tickets for an event, or had when it was paid. */
  public boolean hasEvent(int event) {
    for (OrderLine line : lines) {
      if (line.event() == event) {
        return true;
      }
    }
    return isCorrected() && events().contains(event);
  }

  /** The numbers of its events, starting with {@link #event}. */
  public List<Integer> events() {
    if (isCorrected()) {
      return Stream.concat(
              Stream.of(event()),
              Stream.concat(lines.stream(), corrections().returned().stream())
                  .map(OrderLine::event))
          .distinct()
          .toList();
    }
    for (OrderLine line : lines) {
      if (line.event() != event()) {
        return lines.stream().map(OrderLine::event).distinct().toList();
      }
    }
    return List.of(event());
  }

  public int quantityOf(int event, int object) {
    int quantity = 0;
    for (OrderLine line : lines) {
      quantity += line.event() == event && line.object() == object ? line.quantity() : 0;
    }
    return quantity;
  }

  /** Its share of the total in one event; the order fee belongs to the first. */
  public long amountIn(int event) {
    long amount = corrections().adjustmentIn(event) + (event == event() ? orderFee : 0);
    for (OrderLine line : lines) {
      amount += line.event() == event ? line.amount() : 0;
    }
    return amount;
  }

  /** Whether it cost nothing when it was ordered. */
  public boolean isFree() {
    return charged() == 0;
  }

  public OrderCorrectionHistory corrections() {
    return ledger.corrections();
  }

  /** Whether it has a correction or an additional payment. */
  public boolean isCorrected() {
    return !corrections().isNone();
  }

  /** The amount of its own payment, captured or not: its price, less any deposits. */
  public long charged() {
    return isCorrected() ? corrections().charged() : total;
  }

  /** Whether its places are booked, and its own payment is not captured yet. */
  public boolean awaitsPayment() {
    return state == OrderState.CONFIRMED && !isFree();
  }

  /** Whether its own payment was captured, even if it was refunded later. */
  public boolean wasCaptured() {
    return state == OrderState.CAPTURED
        || state == OrderState.REFUND_DUE
        || state == OrderState.REFUNDED;
  }

  /** Its whole ledger, in the order in which the money moved. */
  public List<Movement> movements() {
    if (!wasCaptured()) {
      return ledger.movements();
    }
    // The last deposit of a reservation that has ended is stored as its own payment.
    boolean unissued = !isPaid() && annotations.paid() != null && receipt() == 0;
    boolean partial = unissued && ledger.depositTotal() + charged() < total;
    Movement.Kind kind = partial ? Movement.Kind.DEPOSIT : Movement.Kind.PAYMENT;
    return explicitLedger().around(Movement.payment(kind, payment, charged(), annotations.paid()));
  }

  /** Whether it has a movement with a stamp, which feature versions before 34 cannot store. */
  public boolean hasStamps() {
    return annotations.paid() != null
        || (!ledger.movements().isEmpty() && ledger.movements().getLast().stamp() != null);
  }

  /**
   * Its ledger with all its refunds. Before feature version 34, an uncorrected order's state
   * implied the refund that settled it.
   */
  public OrderLedger explicitLedger() {
    long last =
        state == OrderState.REFUNDED && !isCorrected() ? total - ledger.refundedOf(payment) : 0;
    return last <= 0 ? ledger : ledger.with(Movement.refund(refund, payment, last, null));
  }

  /** The captured payments that count towards its total, earliest first. */
  public List<Movement> payments() {
    return movements().stream().filter(Movement::countsTowardsTotal).toList();
  }

  /** The sum of all captured payments before refunds, in minor units. */
  public long totalPaid() {
    return movements().stream().filter(Movement::isPayment).mapToLong(Movement::amount).sum();
  }

  /** The sum of its {@link #payments}, net of refunds, in minor units. */
  public long netPaid() {
    return new OrderBalance(this).left();
  }

  /**
   * By how much its refunds and chargebacks exceed its {@link #payments}, because the same money
   * went back twice. Only an order that has ended can have one.
   */
  public long overdraft() {
    return ledger.isEmpty() ? 0 : new OrderBalance(this).overdraft();
  }

  /** The part of {@link #netPaid} that is due for refund. */
  public long surplus() {
    return new OrderBalance(this).refundDue();
  }

  /** The amount still to be paid after corrections, in minor units. */
  public long owed() {
    return isPaid() && isCorrected() ? shortfall() : 0;
  }

  /** By how much {@link #netPaid} is less than what the organiser may keep. */
  public long shortfall() {
    return new OrderBalance(this).shortfall();
  }

  /** The amount still to be paid of a booked order, whether it has its tickets or not. */
  public long outstanding() {
    return awaitsPayment() ? charged() : owed();
  }

  /** The amount retained from returned places. */
  public long retained() {
    return isCorrected() ? new OrderBalance(this).retained() : 0;
  }

  /** Whether a payment, capture or refund is pending. */
  public boolean isUnsettled() {
    return state.isUnsettled(isFree()) || refundDue() > 0 || owed() > 0;
  }

  /** The amount of a captured payment; 0 if the order does not have it. */
  public long amountOf(String ofPayment) {
    return wasCaptured() && ofPayment.equals(payment) ? charged() : extraPaymentAmount(ofPayment);
  }

  /** The amount of a payment other than the order's own; 0 if it is unknown. */
  public long extraPaymentAmount(String extraPayment) {
    for (Movement movement : ledger.movements()) {
      if (movement.isPayment() && movement.payment().equals(extraPayment)) {
        return movement.amount();
      }
    }
    return 0;
  }

  /** A payment's unrefunded amount. */
  public long leftOf(String ofPayment) {
    return ledger.duplicatePayments().contains(ofPayment)
        ? amountOf(ofPayment) - ledger.refundedOf(ofPayment)
        : new OrderBalance(this).leftOf(ofPayment);
  }

  public long refundDueOf(String ofPayment) {
    return ledger.duplicatePayments().contains(ofPayment)
        ? leftOf(ofPayment)
        : new OrderBalance(this).refundDueOf(ofPayment);
  }

  /** The payments with a refund due, earliest first, and duplicates last. */
  public List<String> paymentsToRefund() {
    if (refundDue() == 0) {
      return List.of();
    }
    return Stream.concat(
            payments().stream().map(Movement::payment), ledger.duplicatePayments().stream())
        .filter(candidate -> refundDueOf(candidate) > 0)
        .toList();
  }

  /** The total refund due, in minor units. */
  public long refundDue() {
    if (ledger.isEmpty()) {
      return state == OrderState.REFUND_DUE ? total : 0;
    }
    return surplus() + ledger.duplicatePayments().stream().mapToLong(this::leftOf).sum();
  }

  /** The refunds and chargebacks that have not been reversed. */
  public List<Movement> refunds() {
    return explicitLedger().refunds();
  }

  /** The sum of {@link #refunds}, in minor units. */
  public long refunded() {
    return refunds().stream().mapToLong(Movement::amount).sum();
  }

  /** Whether it is booked and captured. */
  public boolean isPaid() {
    return state == OrderState.CAPTURED;
  }

  /** Whether it has tickets that let people in: it is booked, and paid or free. */
  public boolean hasTickets() {
    return isPaid() || (state == OrderState.CONFIRMED && isFree());
  }

  /** Whether it was corrected, or one of its tickets transferred. */
  public boolean hasChangedTickets() {
    return corrections().count() > 0 || !annotations.tickets().transfers().isEmpty();
  }

  /** Its tickets and what its receipts said; null if it {@link #awaitsConversion}. */
  public @Nullable IssuedFacts issued() {
    if (annotations.issued() != null || !impliesIssuedFacts()) {
      return annotations.issued();
    }
    return hasTickets() ? IssuedFacts.ofSale(lines, total, changedWallMillis) : IssuedFacts.NOTHING;
  }

  /** Whether it changed before feature version 33, so only its audit log says what it issued. */
  public boolean awaitsConversion() {
    return annotations.issued() == null && !impliesIssuedFacts();
  }

  /** Whether it is unchanged since it issued its tickets, or its state shows that it had none. */
  public boolean impliesIssuedFacts() {
    if (hasTickets()) {
      return ledger.isEmpty() && annotations.tickets().transfers().isEmpty();
    }
    return !wasCaptured() && !(state == OrderState.CANCELLED && isFree());
  }

  /**
   * Whether it is in the same state as another copy of the order. A move shifts the deadline, and
   * the conversion adds facts, without changing anything for the buyer.
   */
  public boolean hasSameStateAs(OrderView other) {
    return withDeadline(0).withIssued(null).equals(other.withDeadline(0).withIssued(null));
  }

  public OrderView withIssued(@Nullable IssuedFacts facts) {
    return withAnnotations(annotations.withIssued(facts));
  }

  public OrderView withState(OrderState newState, long wallMillis) {
    return withPayment(newState, wallMillis, payment, refund);
  }

  public OrderView withPayment(
      OrderState newState, long wallMillis, String newPayment, String newRefund) {
    return copyWith(newState, payByLogMillis, wallMillis, newPayment, newRefund, ledger);
  }

  public OrderView withLedger(OrderLedger newLedger, long wallMillis) {
    return copyWith(state, payByLogMillis, wallMillis, payment, refund, newLedger);
  }

  public OrderView withDeadline(long newPayByLogMillis) {
    return copyWith(state, newPayByLogMillis, changedWallMillis, payment, refund, ledger);
  }

  /** The open order with a later deadline. */
  public OrderView prolongedUntil(long newPayByLogMillis) {
    return withDeadline(newPayByLogMillis).withAnnotations(annotations.withProlonged());
  }

  /** The reserved order with a later payment deadline. */
  public OrderView reservedUntil(long untilWallMillis, long wallMillis) {
    return withState(state, wallMillis).withAnnotations(annotations.extendedUntil(untilWallMillis));
  }

  public OrderView withReceipt(int series, int number) {
    return withAnnotations(annotations.withReceipt(series, number));
  }

  public OrderView withDiscount(long discount) {
    return withAnnotations(annotations.withDiscount(discount));
  }

  public OrderView withLines(
      List<OrderLine> newLines, long newTotal, OrderLedger newLedger, long wallMillis) {
    return copyWith(
        state, newLines, newTotal, payByLogMillis, wallMillis, payment, refund, newLedger);
  }

  private OrderView copyWith(
      OrderState newState,
      long newPayByLogMillis,
      long newChangedWallMillis,
      String newPayment,
      String newRefund,
      OrderLedger newLedger) {
    return copyWith(
        newState,
        lines,
        total,
        newPayByLogMillis,
        newChangedWallMillis,
        newPayment,
        newRefund,
        newLedger);
  }

  private OrderView copyWith(
      OrderState newState,
      List<OrderLine> newLines,
      long newTotal,
      long newPayByLogMillis,
      long newChangedWallMillis,
      String newPayment,
      String newRefund,
      OrderLedger newLedger) {
    return new OrderView(
        workspace,
        group,
        reference,
        token,
        buyer,
        newState,
        currency,
        newLines,
        orderFee,
        newTotal,
        newPayByLogMillis,
        openedWallMillis,
        newChangedWallMillis,
        idempotencyId,
        newPayment,
        newRefund,
        newLedger,
        annotations);
  }

  public OrderView withAnnotations(OrderAnnotations newMarks) {
    return new OrderView(
        workspace,
        group,
        reference,
        token,
        buyer,
        state,
        currency,
        lines,
        orderFee,
        total,
        payByLogMillis,
        openedWallMillis,
        changedWallMillis,
        idempotencyId,
        payment,
        refund,
        ledger,
        newMarks);
  }
}
