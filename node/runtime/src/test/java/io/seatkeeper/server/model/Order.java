package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Books.Kind;
import io.seatkeeper.server.model.Books.Method;
import io.seatkeeper.server.model.Books.Movement;
import io.seatkeeper.server.model.Books.Payment;
import io.seatkeeper.server.model.Books.Waiver;
import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** An order of the ledger: its tickets, what they cost, and the rules for its money. */
final class Order {
  final Event event;
  final String reference;
  String key;
  final String token;
  final List<Ticket> seats;
  final Set<Event> events = new LinkedHashSet<>();

  /** The events whose cancellation took tickets from it. */
  final Set<Event> cancelledWith = new HashSet<>();

  /** The events from which staff moved a paid ticket. */
  final Set<Event> movedFrom = new HashSet<>();

  final Books books = new Books();
  final Adjustments adjustments = new Adjustments();
  final boolean free;
  final long fee;
  Stage stage = Stage.OPEN;

  /** Where its buyer gets mail; empty when no mail is expected. */
  String mail = "";

  /** How it was to be paid later; empty if it never was. */
  String way = "";

  /** The reference of its authorisation. */
  String payment = "";

  boolean answered;

  /** Whether it counts towards the limit by address while it is still open. */
  boolean counted;

  /** Whether it has had a deposit. */
  boolean inParts;

  /** Whether one of its tickets was resold. */
  boolean resold;

  /** The file that it was imported from; otherwise empty. */
  String guestList = "";

  /** What the payment took after which no other was awaited; 0 before that. */
  long charged;

  /** The total that its buyer was first asked to pay later. */
  long reservedTotal;

  /** What had been refunded when it ended. */
  long refundedBeforeEnd;

  Order(String reference, String key, String token, List<Ticket> seats) {
    this.event = seats.getFirst().event();
    this.reference = reference;
    this.key = key;
    this.token = token;
    this.seats = new ArrayList<>(seats);
    this.free = seats.stream().allMatch(seat -> seat.amount() == 0);
    this.fee = free ? 0 : Ledger.ORDER_FEE;
    seats.forEach(seat -> events.add(seat.event()));
  }

  boolean is(Stage... stages) {
    return List.of(stages).contains(stage);
  }

  long total() {
    return fee + seats.stream().mapToLong(Ticket::amount).sum() + adjustments.total();
  }

  /** The part of the total that belongs to one date. */
  long totalIn(Event date) {
    return (date == event ? fee : 0)
        + seats.stream().filter(seat -> seat.event() == date).mapToLong(Ticket::amount).sum()
        + adjustments.in(date);
  }

  /** What its receipts add up to. */
  long worth() {
    return is(Stage.BOOKED) ? total() : retained();
  }

  /** A fee is retained only as far as there is money for it. */
  long retained() {
    return Math.min(adjustments.fees(), books.balance() - surplus());
  }

  /** What is due without the duplicate payments. */
  long surplus() {
    return Math.max(0, books.balance() - (is(Stage.ENDED) ? adjustments.fees() : total()));
  }

  long due() {
    return surplus() + books.duplicates();
  }

  Map<Payment, Long> dueByPayment() {
    return books.dueByPayment(surplus());
  }

  long owed() {
    return is(Stage.BOOKED) ? outstanding() : 0;
  }

  /** What its buyer has yet to pay. */
  long outstanding() {
    return is(Stage.ENDED) ? 0 : Math.max(0, total() - books.balance());
  }

  /** What a reservation has received so far. */
  long deposits() {
    return is(Stage.RESERVED) ? books.balance() : 0;
  }

  boolean byCard() {
    return books.payments().stream().anyMatch(Payment::byProvider);
  }

  /** Whether a bank has taken money back, and still has it. */
  boolean isDisputed() {
    return books.chargedBack() > 0;
  }

  void authorise(String reference) {
    stage = free ? Stage.BOOKED : Stage.AUTHORISED;
    payment = reference;
  }

  void reserve(String method) {
    way = method;
    stage = Stage.RESERVED;
    reservedTotal = total();
  }

  /** The shop takes the price: for the first time, too late, or once more by mistake. */
  void pay(String reference) {
    if (charged > 0) {
      books.pay(Kind.DUPLICATE_PAYMENT, charged, reference, Method.SHOP, false);
    } else {
      payInFull(total() - books.balance(), reference, Method.SHOP, false);
    }
  }

  /** A payment after which no other is awaited, even if it is too small. */
  void payInFull(long amount, String reference, Method method, boolean byProvider) {
    books.pay(Kind.PAYMENT, amount, reference, method, byProvider);
    if (charged == 0) {
      stopWaiting(amount);
    }
  }

  /** A reservation gets its tickets once such payments cover its total. */
  void payPart(long amount, String reference, Method method) {
    inParts |= charged == 0;
    books.pay(charged == 0 ? Kind.DEPOSIT : Kind.PAYMENT, amount, reference, method, false);
    countDeposits();
  }

  /** Follows each change that may leave nothing to wait for. */
  void countDeposits() {
    if (charged == 0 && books.taken() > 0 && outstanding() == 0) {
      stopWaiting(books.closeDeposits(is(Stage.RESERVED) || books.taken() >= total()));
    }
  }

  private void stopWaiting(long lastPayment) {
    charged = lastPayment;
    stage = is(Stage.ENDED) ? Stage.ENDED : Stage.BOOKED;
  }

  /** Refunds what is due of the wanted payments, and returns the new movements. */
  List<Movement> refund(Predicate<Payment> wanted, Function<Payment, Method> method) {
    return dueByPayment().entrySet().stream()
        .filter(due -> wanted.test(due.getKey()))
        .map(
            due -> books.add(Kind.REFUND, due.getValue(), method.apply(due.getKey()), due.getKey()))
        .toList();
  }

  /** Staff repay all that is due by their own means. No till counts that. */
  void refundByHand() {
    refund(_ -> true, source -> source.method().till().isEmpty() ? source.method() : Method.SHOP);
  }

  void refundThroughProvider() {
    refund(Payment::byProvider, Payment::method).forEach(refund -> refund.atProvider = true);
  }

  /** The node does not try a card again by itself once a refund has failed. */
  void refundAutomatically() {
    if (!hasFailedRefund()) {
      refundThroughProvider();
    }
  }

  boolean hasFailedRefund() {
    return books.has(each -> each.is(Kind.REFUND) && each.reversed);
  }

  /**
   * Money goes back at the provider. It settles what is due. The rest lowers the total or, once the
   * order has ended, the retained fees. Losing its last money that way ends the order.
   */
  Movement returnAtProvider(Kind kind, Payment source, long amount) {
    if (is(Stage.BOOKED) && amount > surplus() && amount >= books.balance()) {
      end();
    }
    long excess = Math.max(0, Math.min(amount, books.balance()) - surplus());
    Movement movement = books.add(kind, amount, source.method(), source);
    movement.atProvider = true;
    if (is(Stage.ENDED)) {
      movement.waiver = new Waiver(0, excess);
      adjustments.sinceEnd -= excess;
      return movement;
    }
    movement.waiver = new Waiver(excess, 0);
    for (Event date : events) {
      long share = Math.min(excess, totalIn(date));
      adjustments.add(date, -share);
      excess -= share;
    }
    return movement;
  }

  /** A failed refund is due again. A won chargeback first restores what it had waived. */
  void reverse(Movement undone) {
    Waiver waiver = undone.is(Kind.CHARGEBACK) ? undone.waiver : Waiver.NONE;
    long price = is(Stage.BOOKED) ? waiver.price() : 0;
    adjustments.withdrawGoodwill(price, _ -> true);
    adjustments.sinceEnd += waiver.fee();
    books.reverse(undone, price + waiver.fee() > 0);
  }

  void remove(List<Ticket> returned) {
    remove(returned, 0);
  }

  /**
   * @param kept the retained part of their price
   */
  void remove(List<Ticket> returned, long kept) {
    remove(returned, kept, false);
  }

  private void remove(List<Ticket> returned, long kept, boolean resale) {
    books.retain(kept);
    if (returned.size() == seats.size()) {
      adjustments.sinceEnd = kept;
      end();
    } else {
      adjustments.add(returned.getFirst().event(), kept);
      seats.removeAll(returned);
      // The buyer has had that much of the refund already.
      for (Event date : events) {
        if (resale || !hasSeatIn(date)) {
          adjustments.withdrawGoodwill(Math.max(0, -totalIn(date)), date::equals);
        }
      }
      moveGoodwill();
      countDeposits();
    }
  }

  void exchange(Ticket ticket, Event to, String label, long amount) {
    ticket.moveTo(to, label, amount);
    events.add(to);
    moveGoodwill();
    countDeposits();
  }

  void giveGoodwill(long amount) {
    adjustments.add(event, -amount);
    moveGoodwill();
  }

  /** The other date takes over the goodwill that exceeds what is left in one. */
  private void moveGoodwill() {
    for (Event from : events) {
      for (Event to : events) {
        long goodwill = to == from ? 0 : Math.max(0, -totalIn(from));
        adjustments.withdrawGoodwill(goodwill, from::equals);
        adjustments.add(to, -goodwill);
      }
    }
  }

  boolean hasSeatIn(Event date) {
    return seats.stream().anyMatch(seat -> seat.event() == date);
  }

  /** The goodwill that a date can bear, with the help of the other dates that have tickets. */
  long roomForGoodwillIn(Event date) {
    return events.stream()
        .filter(each -> each == date || hasSeatIn(each))
        .mapToLong(this::totalIn)
        .sum();
  }

  /**
   * Returns the ticket's price, which among equal tickets is that of the first. Goodwill lowers the
   * refund only if too little is left.
   */
  long resell(Ticket ticket) {
    Ticket first = seats.stream().filter(ticket::isLike).findFirst().orElseThrow();
    long refund = first.amount();
    first.moveTo(first.event(), first.label(), ticket.amount());
    ticket.moveTo(ticket.event(), ticket.label(), refund);
    remove(List.of(ticket), 0, true);
    resold = true;
    return refund;
  }

  boolean hasOffer(Event in) {
    return seats.stream().anyMatch(ticket -> ticket.offered && ticket.event() == in);
  }

  /** Gives up the fees for which it has no money. */
  void end() {
    stage = Stage.ENDED;
    adjustments.sinceEnd -= Math.max(0, adjustments.fees() - books.balance());
    refundedBeforeEnd = books.refunded();
    countDeposits();
  }

  /** The states in which the API may show it. */
  List<String> states() {
    return switch (stage) {
      case OPEN -> List.of("open");
      case AUTHORISED, RESERVED -> List.of("confirmed");
      case BOOKED -> List.of(free ? "confirmed" : "captured");
      case ENDED ->
          charged == 0
              ? List.of("cancelled", "failed", "voided", "expired")
              : List.of(surplus() > 0 ? "refund-due" : "refunded");
    };
  }
}
