package io.seatkeeper.server.tickets;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.ledger.OrderAccounting;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.Secret;
import io.seatkeeper.server.orders.ExternallyPaidOrders;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.route.KeyedLinks;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.TicketBodies.ResaleStatus;
import io.seatkeeper.server.tickets.TicketBodies.TicketResale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may see a ticket, and what they can do with it. A transferred ticket is only its
 * recipient's.
 */
public final class TicketAccess {
  private final OrderService orders;
  private final OrderAccess orderAccess;
  private final ResalePolicy policy;

  public TicketAccess(OrderService orders, ResalePolicy policy) {
    this.orders = orders;
    this.orderAccess = new OrderAccess(orders);
    this.policy = policy;
  }

  /** The credential that a request has shown. */
  public enum Holder {
    TICKET_KEY,
    ORDER_KEY,
    STAFF
  }

  /**
   * Checks a request's key.
   *
   * @param name the ticket that is asked for; null for all
   * @throws io.seatkeeper.server.problem.ProblemException when it opens neither the ticket nor the
   *     order
   */
  public Holder authorise(
      Exchange exchange,
      EventMetadata event,
      String reference,
      @Nullable String name,
      @Nullable String key) {
    TicketPlace place = name == null ? null : TicketPlace.parse(event.number(), name);
    if (place != null && key != null) {
      OrderView order = event.shard().read(view -> view.order(event.number(), reference));
      String subject = keySubject(order, event.key(), place);
      Predicate<OrderKeys.Subject> isKeyOf =
          candidate -> orders.keysOf(event).isTicketKey(candidate, subject, key);
      if (transferOf(order, place) == null
          ? orderAccess.opens(event, reference, isKeyOf)
          : isKeyOf.test(OrderKeys.Subject.of(event.group(), reference, order).inGeneration(0))) {
        return Holder.TICKET_KEY;
      }
    }
    return orderAccess.authorise(event, reference, exchange, key) && key == null
        ? Holder.STAFF
        : Holder.ORDER_KEY;
  }

  /** The path of a ticket's page, with its key. */
  public String ticketLink(
      EventMetadata home,
      String reference,
      @Nullable OrderView order,
      String event,
      TicketPlace place) {
    OrderKeys.Subject subject = OrderKeys.Subject.of(home.group(), reference, order);
    String key =
        orders
            .keysOf(home)
            .ticketKey(
                transferOf(order, place) == null ? subject : subject.inGeneration(0),
                keySubject(order, event, place));
    return KeyedLinks.withKey(
        OrderMapper.pagePath(event, reference) + "/" + place.name(),
        Secret.TICKET.redactIfHidden(key),
        KeyedLinks.isUpgraded(home.shard()));
  }

  /**
   * A recipient's key is bound to the transfer: the sender cannot know it, and it survives a change
   * of seats.
   */
  private static String keySubject(@Nullable OrderView order, String event, TicketPlace place) {
    TicketChange transfer = transferOf(order, place);
    return transfer == null ? event + "/" + place.name() : "transfer/" + transfer.transfer();
  }

  /** The transfer that issued a ticket; null for the buyer's own. */
  public static @Nullable TicketChange transferOf(@Nullable OrderView order, TicketPlace place) {
    TicketHistory history = order == null ? TicketHistory.NONE : order.annotations().tickets();
    return place.ordinal() <= TicketHistory.MAX_ORDINAL
            && history.isTransferOrdinal(place.ordinal())
        ? history.transfers().get(TicketHistory.MAX_ORDINAL - place.ordinal())
        : null;
  }

  /** Whether a name in a link to an event means this ticket. */
  public static boolean matchesName(
      @Nullable OrderView order, TicketPlace place, int event, String name) {
    return transferOf(order, place) == null
        ? place.event() == event && place.name().equals(name)
        : name.endsWith("-" + place.ordinal());
  }

  /** The state of a valid ticket; null if there is nothing to say or do. */
  public @Nullable TicketResale resaleStatus(
      OrderView order, String event, HeldTicket ticket, Holder holder) {
    ResalePolicy.EffectiveSettings current = policy.currentSettings(order.workspace(), event);
    boolean buyer = holder != Holder.TICKET_KEY;
    Long refund = buyer ? refundFor(order, ticket.line()) : null;
    if (ticket.offered()) {
      return new TicketResale(ticket.state(), buyer, false, refund);
    }
    boolean own = buyer || ticket.transferred();
    boolean returnable =
        current.returns()
            && buyer
            && ticket.state() == ResaleStatus.NONE
            && !ExternallyPaidOrders.includes(order);
    return own && (returnable || current.transfers() || ticket.state() != ResaleStatus.NONE)
        ? new TicketResale(
            ticket.state(), returnable, current.transfers(), returnable ? refund : null)
        : null;
  }

  /** The refund that becomes due if a ticket is resold now. */
  private static long refundFor(OrderView order, OrderLine ticket) {
    if (order.lines().size() == 1 && order.lines().getFirst().quantity() == 1) {
      return OrderAccounting.returnAll(order, 0, 0).refundDue() - order.refundDue();
    }
    // Until the order stores its tickets, the engine refunds the first line of the ticket's type.
    OrderLine refunded =
        order.annotations().issued() != null
            ? ticket
            : order.lines().stream()
                .filter(line ->
                    line.objectKey() == ticket.objectKey()
                        && line.ticketType().equals(ticket.ticketType()))
                .findFirst()
                .orElse(ticket);
    long price = refunded.price() + refunded.fee();
    return Math.max(0, Math.min(price, order.amountIn(ticket.event())) - order.owed());
  }

  /** The reason why a ticket is void; null if it was simply cancelled. */
  static @Nullable TicketResale voidStatus(@Nullable OrderView order, TicketPlace place) {
    return Stream.ofNullable(order)
        .flatMap(view -> view.annotations().tickets().changes().reversed().stream())
        .filter(change ->
            (change.action() == TicketAction.RESELL || change.action() == TicketAction.TRANSFER)
                && change.isForTicket(place.event(), place.object(), place.ordinal()))
        .findFirst()
        .map(change ->
            new TicketResale(
                change.action() == TicketAction.RESELL
                    ? ResaleStatus.RESOLD
                    : ResaleStatus.TRANSFERRED,
                false,
                false,
                null))
        .orElse(null);
  }
}
