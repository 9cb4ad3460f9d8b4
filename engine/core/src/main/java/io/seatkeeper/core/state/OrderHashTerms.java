package io.seatkeeper.core.state;

import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.hash.OutcomeHash;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderAnnotations;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketPlace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The term that an order adds to the {@link StateHash}. */
final class OrderHashTerms {
  private static final long ORDER = 0x6A;
  private static final long ORDER_MARKS = 0x71;
  private static final long SHOP_NOTE = 0x73;
  private static final long ISSUED_FACTS = 0x86;
  private static final long MOVEMENTS = 0x87;

  private OrderHashTerms() {}

  static long order(OrderView order) {
    long term = StateHash.fold(ORDER, StateHash.of(order.workspace()));
    term = StateHash.fold(term, StateHash.of(order.group()));
    term = StateHash.fold(term, StateHash.of(order.reference()));
    term = StateHash.fold(term, order.token());
    term = StateHash.fold(term, StateHash.of(order.buyer()));
    term = StateHash.fold(term, OutcomeHash.stateNumber(order.state()));
    term = StateHash.fold(term, StateHash.of(order.currency()));
    term = foldLines(term, order.lines());
    term = StateHash.fold(StateHash.fold(term, order.orderFee()), order.total());
    term = StateHash.fold(term, order.payByLogMillis());
    term = StateHash.fold(term, order.openedWallMillis());
    term = StateHash.fold(term, order.changedWallMillis());
    term = StateHash.fold(term, StateHash.of(order.idempotencyId()));
    term = StateHash.fold(term, StateHash.of(order.payment()));
    term = StateHash.fold(term, StateHash.of(order.refund()));
    OrderLedger ledger = order.ledger();
    if (order.hasStamps()) {
      term = foldAnnotations(term, order.annotations(), List.of());
      return StateHash.mix(foldMovements(term, order.annotations().paid(), ledger));
    }
    List<String> reversals = ledger.reversals();
    if (!ledger.corrections().isNone() || ledger.movements().size() > reversals.size()) {
      term = foldUnstampedLedger(term, ledger);
    }
    return StateHash.mix(
        order.annotations().isNone() && reversals.isEmpty()
            ? term
            : foldAnnotations(term, order.annotations(), reversals));
  }

  private static long foldMovements(long before, @Nullable Stamp paid, OrderLedger ledger) {
    long term = foldStamp(before ^ MOVEMENTS, paid);
    for (Movement movement : ledger.movements()) {
      term = StateHash.fold(term, StateHash.of(movement.kind().name()));
      term = StateHash.fold(term, StateHash.of(movement.reference()));
      term =
          StateHash.fold(StateHash.fold(term, StateHash.of(movement.payment())), movement.amount());
      term =
          StateHash.fold(StateHash.fold(term, movement.waiver().price()), movement.waiver().fee());
      term = foldStamp(term, movement.stamp());
    }
    return ledger.corrections().isNone() ? term : foldCorrections(term, ledger.corrections());
  }

  private static long foldStamp(long term, @Nullable Stamp stamp) {
    return stamp == null
        ? ~term
        : StateHash.fold(StateHash.fold(term, stamp.wallMillis()), StateHash.of(stamp.actor()));
  }

  private static long foldAnnotations(long before, OrderAnnotations marks, List<String> reversals) {
    long term = StateHash.fold(before ^ ORDER_MARKS, StateHash.of(marks.code()));
    term = StateHash.fold(StateHash.fold(term, marks.codeEvent()), marks.discount());
    term = StateHash.fold(term, 2L * marks.receipt() + (marks.prolonged() ? 1 : 0));
    if (marks.receiptSeries() != 0) {
      term = StateHash.fold(term, StateHashTerms.receiptSeries(marks.receiptSeries()));
    }
    if (marks.extendedUntilWallMillis() != 0) {
      term = StateHash.fold(~term, marks.extendedUntilWallMillis());
    }
    for (String refund : reversals) {
      term = StateHash.fold(term, StateHash.of(refund));
    }
    ShopNote note = marks.note();
    if (!note.isNone()) {
      term = StateHash.fold(term ^ SHOP_NOTE, StateHash.of(note.reference()));
      term = StateHash.fold(term, StateHash.of(note.metadata()));
      term = StateHash.fold(term, StateHash.of(note.basket()));
    }
    if (!note.source().isEmpty()) {
      term = StateHash.fold(term, StateHash.of(note.source()));
    }
    if (!marks.attempt().isNone()) {
      term = StateHash.fold(~term, StateHash.of(marks.attempt().payment()));
      term = StateHash.fold(term, StateHash.of(marks.attempt().method()));
    }
    OrderLink link = marks.link();
    if (!link.equals(OrderLink.ORIGINAL)) {
      term = StateHash.fold(~term, 2L * link.generation() + (link.recipientErased() ? 1 : 0));
      term = StateHash.fold(term, StateHash.of(link.keyHash()));
      term = StateHash.fold(term, link.codesFromSeconds());
    }
    term = marks.tickets().foldIntoHash(term);
    return marks.issued() == null ? term : foldIssued(term, marks.issued());
  }

  private static long foldIssued(long before, IssuedFacts facts) {
    long term = StateHash.fold(before ^ ISSUED_FACTS, facts.endedWallMillis());
    term = foldTickets(foldTickets(term, facts.tickets()), facts.removedTickets());
    for (Statement statement : facts.statements()) {
      term = StateHash.fold(StateHash.fold(term, statement.wallMillis()), statement.adjustment());
      term = foldLines(StateHash.fold(term, statement.returned().size()), statement.returned());
      term = foldLines(term, statement.added());
    }
    return term;
  }

  private static long foldTickets(long before, List<IssuedTicket> tickets) {
    long term = StateHash.fold(before, tickets.size());
    for (IssuedTicket ticket : tickets) {
      term = StateHash.fold(StateHash.fold(term, ticket.number()), ticket.ordinal());
      term = StateHash.fold(term, StateHash.of(ticket.state().name()));
      term = foldLines(term, List.of(ticket.line()));
      for (IssuedTicket.FormerPlace former : ticket.formerPlaces()) {
        TicketPlace place = former.place();
        term = StateHash.fold(StateHash.fold(~term, place.event()), place.object());
        term = StateHash.fold(StateHash.fold(term, place.ordinal()), former.reusedWallMillis());
        term = StateHash.fold(term, StateHash.of(place.ticketType()));
      }
    }
    return term;
  }

  /** Folds the movements kind by kind, as feature versions before 34 did. */
  private static long foldUnstampedLedger(long before, OrderLedger ledger) {
    long term = StateHash.fold(before, ledger.duplicatePayments().size());
    for (String payment : ledger.duplicatePayments()) {
      term = StateHash.fold(term, StateHash.of(payment));
    }
    for (Movement refund : ledger.refunds()) {
      term = StateHash.fold(term, StateHash.of(refund.reference()));
      term = StateHash.fold(term, StateHash.of(refund.payment()));
      term = StateHash.fold(term, refund.amount());
    }
    term = ledger.corrections().isNone() ? term : foldCorrections(term, ledger.corrections());
    for (Movement payment : ledger.furtherPayments()) {
      term =
          StateHash.fold(StateHash.fold(term, StateHash.of(payment.payment())), payment.amount());
    }
    return term;
  }

  private static long foldCorrections(long before, OrderCorrectionHistory corrections) {
    long term = StateHash.fold(before, corrections.count());
    term = StateHash.fold(StateHash.fold(term, corrections.firstEvent()), corrections.charged());
    term = StateHash.fold(foldLines(term, corrections.returned()), corrections.retainedAtEnd());
    for (OrderCorrectionHistory.Adjustment adjustment : corrections.adjustments()) {
      term = StateHash.fold(StateHash.fold(term, adjustment.event()), adjustment.amount());
    }
    return term;
  }

  private static long foldLines(long before, List<OrderLine> lines) {
    long term = before;
    for (OrderLine line : lines) {
      term = StateHash.fold(term, ((long) line.event() << 32) | line.object());
      term = StateHash.fold(term, line.quantity());
      term = StateHash.fold(term, StateHash.of(line.ticketType()));
      term = StateHash.fold(StateHash.fold(term, line.price()), line.fee());
      term = line.typeName().isEmpty() ? term : StateHash.fold(term, StateHash.of(line.typeName()));
    }
    return term;
  }
}
