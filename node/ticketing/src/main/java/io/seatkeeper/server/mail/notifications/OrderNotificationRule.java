package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.method.Chargebacks;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.personaldata.store.NotifiedState;
import io.seatkeeper.server.tickets.TicketEligibility;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The single rule that decides which email an order needs, from its history and what its buyer has
 * already been sent.
 */
final class OrderNotificationRule {
  // A discarded order is gone when its notice is composed, so the number says what was paid.
  static final long DISCARDED_UNPAID = 1;
  static final long DISCARDED_PAID = 2;
  static final long DISCARDED_FREE = 3;

  private OrderNotificationRule() {}

  record DueMail(String kind, long number) {}

  /** Returns null if the buyer is up to date, or the email is already queued. */
  static @Nullable DueMail dueMail(OrderView order, Buyer buyer) {
    if (buyer.mail().isEmpty()) {
      return null;
    }
    NotifiedState notifiedState = buyer.told();
    if (order.hasTickets()) {
      DueMail mail = dueTicketMail(order, buyer);
      mail = mail == null ? dueNotice(order, buyer, MailKinds.TRANSFERRED) : mail;
      return mail == null ? dueNotice(order, buyer, MailKinds.NOT_RESOLD) : mail;
    }
    if (isReserved(order)) {
      boolean known =
          notifiedState != null && notifiedStateOf(order).equals(notifiedState.withStarts(null));
      return nextMailOfKind(buyer, MailKinds.RESERVATION, !known);
    }
    if (TicketEligibility.awaitsPayment(order)) {
      return null;
    }
    boolean moreMoney = totalRefund(order) > buyer.notifiedRefund();
    boolean affected =
        moreMoney
            || buyer.latestMail(MailKinds.TICKETS) != null
            || OfflinePayment.deferredOf(order) != null;
    // A buyer who has had the money twice needs no further promise of it.
    boolean news = moreMoney && (order.overdraft() == 0 || order.refundDue() > 0);
    return affected
        ? nextMailOfKind(buyer, MailKinds.CANCELLED, news && notifiedState != null)
        : null;
  }

  /** The email that replaces a withdrawn link; null if the buyer has nothing to show or pay. */
  static @Nullable DueMail reissueMail(OrderView order, Buyer buyer) {
    if (buyer.mail().isEmpty() || NotificationService.areTicketsHeldBack(buyer) || !stands(order)) {
      return null;
    }
    String kind =
        isReserved(order)
            ? MailKinds.RESERVATION
            : awaitsConfirmation(order, buyer) ? MailKinds.CONFIRMATION : MailKinds.TICKETS;
    BuyerMail before = buyer.latestMail(kind);
    return new DueMail(kind, before == null ? 1 : before.number() + 1);
  }

  /**
   * The notice for a buyer who may rely on a later sale that is discarded; null if none is needed.
   * Anybody can enter an address, so it must have had an email or belong to a real payment.
   *
   * @param laterOrder the order at the end of the backup
   * @param restoredOrder null if the restore point lacks the order
   */
  static @Nullable DueMail discardNotice(
      OrderView laterOrder, @Nullable OrderView restoredOrder, Buyer buyer, boolean live) {
    boolean paid = laterOrder.wasCaptured() && !laterOrder.isFree();
    if (buyer.mail().isEmpty()
        || (buyer.told() == null && !(paid && live))
        || buyer.latestMail(MailKinds.DISCARDED) != null
        || NotificationService.areTicketsHeldBack(buyer)
        || awaitsConfirmation(laterOrder, buyer)) {
      return null;
    }
    boolean needed =
        restoredOrder == null
            ? laterOrder.state().isBooked()
                || (buyer.told() != null && !wasSent(buyer, MailKinds.CANCELLED))
            : stands(laterOrder) && !stands(restoredOrder);
    long number = paid ? DISCARDED_PAID : laterOrder.isFree() ? DISCARDED_FREE : DISCARDED_UNPAID;
    return needed ? new DueMail(MailKinds.DISCARDED, number) : null;
  }

  /** Whether an order has tickets or is reserved, which {@link #dueMail} then reports. */
  static boolean stands(OrderView order) {
    return order.hasTickets() || isReserved(order);
  }

  private static boolean wasSent(Buyer buyer, String kind) {
    BuyerMail mail = buyer.latestMail(kind);
    return mail != null && mail.state() == MailState.SENT;
  }

  /** The first mail of a kind, or another one with news once the last was sent. */
  private static @Nullable DueMail nextMailOfKind(Buyer buyer, String kind, boolean news) {
    BuyerMail before = buyer.latestMail(kind);
    if (before == null) {
      return new DueMail(kind, 1);
    }
    return news && before.state() == MailState.SENT ? new DueMail(kind, before.number() + 1) : null;
  }

  private static @Nullable DueMail dueTicketMail(OrderView order, Buyer buyer) {
    BuyerMail tickets = buyer.latestMail(MailKinds.TICKETS);
    if (tickets == null) {
      return nextMailOfKind(
          buyer,
          awaitsConfirmation(order, buyer) ? MailKinds.CONFIRMATION : MailKinds.TICKETS,
          false);
    }
    BuyerMail before = buyer.latestMail(MailKinds.UPDATED);
    boolean waits = before != null && before.state() == MailState.WAITING;
    return tickets.state() == MailState.SENT
            && !waits
            && hasUnreportedChange(order, tickets, buyer.told())
        ? new DueMail(MailKinds.UPDATED, before == null ? 1 : before.number() + 1)
        : null;
  }

  /** Whether a kind of email is about single tickets. */
  static boolean isNotice(String kind) {
    return kind.equals(MailKinds.TRANSFERRED) || kind.equals(MailKinds.NOT_RESOLD);
  }

  /** The buyer's own accepted transfers, or the offers that ended unsold. */
  static List<TicketChange> changesForNotice(OrderView order, String kind) {
    TicketHistory history = order.annotations().tickets();
    return kind.equals(MailKinds.NOT_RESOLD)
        ? history.changesOf(TicketAction.EXPIRE_RETURN)
        : history.transfers().stream()
            .filter(transfer -> !history.isTransferOrdinal(transfer.ordinal()))
            .toList();
  }

  /**
   * A notice is numbered by the time of its latest change. It follows the tickets, which are rate
   * limited.
   */
  private static @Nullable DueMail dueNotice(OrderView order, Buyer buyer, String kind) {
    List<TicketChange> changes = changesForNotice(order, kind);
    BuyerMail tickets = buyer.latestMail(MailKinds.TICKETS);
    if (changes.isEmpty()
        || tickets == null
        || !(tickets.state() == MailState.SENT || NotificationService.areTicketsHeldBack(buyer))) {
      return null;
    }
    BuyerMail before = buyer.latestMail(kind);
    long latest = changes.getLast().wallMillis();
    return before == null || (before.number() < latest && before.state() != MailState.WAITING)
        ? new DueMail(kind, latest)
        : null;
  }

  /** Changed places are reported at once; a refund alone only after it was made. */
  private static boolean hasUnreportedChange(
      OrderView order, BuyerMail tickets, @Nullable NotifiedState notifiedState) {
    if (notifiedState == null) {
      // The tickets went out with an earlier release, which did not say what they told.
      return order.hasChangedTickets()
          && order.changedWallMillis() > Instant.parse(tickets.at()).toEpochMilli();
    }
    return notifiedState.places() != notifiedStateOf(order).places()
        || refundedAmount(order) > notifiedState.moneyBack();
  }

  /** Whether it is booked, and its buyer is to pay by bank transfer or at the counter. */
  static boolean isReserved(OrderView order) {
    return order.awaitsPayment() && OfflinePayment.deferredOf(order) != null;
  }

  /**
   * Free orders need a confirmed address, because anybody can enter any address as often as there
   * are places.
   */
  static boolean awaitsConfirmation(OrderView order, Buyer buyer) {
    return order.isFree() && buyer.unconfirmed();
  }

  /** The refunded amount plus the refund due, in minor units. */
  static long totalRefund(OrderView order) {
    return order.refundDue() + refundedAmount(order);
  }

  /** Excludes chargebacks. */
  private static long refundedAmount(OrderView order) {
    return order.refunded() - Chargebacks.amountOf(order);
  }

  /** The notified state to store once a mail about the order is sent. */
  static NotifiedState notifiedStateOf(OrderView order) {
    String places =
        order.lines().stream()
            .map(line ->
                "%d/%d/%s/%d"
                    .formatted(line.event(), line.object(), line.ticketType(), line.quantity()))
            .collect(Collectors.joining(" "));
    long deadline = order.annotations().extendedUntilWallMillis();
    String terms =
        isReserved(order) ? " " + order.outstanding() + (deadline == 0 ? "" : " " + deadline) : "";
    return new NotifiedState((places + terms).hashCode(), totalRefund(order));
  }
}
