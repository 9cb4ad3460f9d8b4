package io.seatkeeper.core.engine;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.OrderCommand.AdvanceOrderLink;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.ConvertOrder;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.issuing.OrderConversion;
import io.seatkeeper.core.issuing.OrderIssuer;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.OrderInvariants;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingList;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Offers tickets for return, withdraws such offers, and transfers and reissues tickets.
 *
 * <p>An offered ticket stays in its order and remains valid, but its place is released so that it
 * can be sold like any other. {@link ResaleFollowUp} voids the ticket when that sale is paid.
 */
final class TicketHandler {
  private static final PurchaseScope GENERAL = PurchaseScope.of(ChannelAccess.GENERAL);

  /** A code has four bytes for its time. */
  private static final long MAX_CODE_SECONDS = 0xFFFF_FFFFL;

  private final ShardState state;
  private final SelectionCheck selectionCheck;
  private final OwnershipChanges transfers;
  private final OrderTransitions orders;
  private final WaitingListAllocator allocator;

  TicketHandler(
      ShardState state,
      SelectionCheck selectionCheck,
      OwnershipChanges transfers,
      OrderTransitions orders,
      WaitingListAllocator allocator) {
    this.state = state;
    this.selectionCheck = selectionCheck;
    this.transfers = transfers;
    this.orders = orders;
    this.allocator = allocator;
  }

  static @Nullable Rejected checkShape(ChangeTicket command) {
    if (!command.action().isCommand()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "action");
    }
    if (command.ordinal() < 0 || command.ordinal() > TicketHistory.MAX_ORDINAL) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "ordinal");
    }
    return (command.action() == TicketAction.TRANSFER) == (command.transfer() == 0)
        ? new Rejected(Rejection.MALFORMED_COMMAND, "transfer")
        : null;
  }

  static @Nullable Rejected checkShape(AdvanceOrderLink command) {
    OrderLink link = command.link();
    boolean valid =
        link.generation() >= 0
            && link.keyHash().length() == (link.generation() == 0 ? 0 : OrderLink.HASH_CHARACTERS)
            && link.codesFromSeconds() >= 0
            && link.codesFromSeconds() <= MAX_CODE_SECONDS;
    return valid ? null : new Rejected(Rejection.MALFORMED_COMMAND, "link");
  }

  @Nullable Outcome check(ChangeTicket command, OrderView order) {
    Rejected rejection = selectionCheck.checkEvent(command.event(), null);
    if (rejection != null) {
      return rejection;
    }
    TicketHistory history = order.annotations().tickets();
    TicketChange offer = history.offerOf(command.event(), command.object(), command.ordinal());
    Outcome noChange = new Outcome.OrderConfirmed(order.reference(), 0);
    if (command.action() == TicketAction.TRANSFER
        && history.ordinalAfter(command.transfer()) >= 0) {
      return noChange;
    }
    if (!order.state().isBooked() || order.awaitsPayment()) {
      return new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
    }
    if (command.corrections() != order.corrections().count()) {
      return new Rejected(Rejection.ORDER_CORRECTED, order.reference());
    }
    EventState event = selectionCheck.checkedEvent(command.event());
    if (isWithdrawal(command)) {
      return offer == null ? noChange : checkWithdrawal(command, offer, event);
    }
    if (offer != null) {
      return command.action() == TicketAction.OFFER_RETURN
          ? noChange
          : new Rejected(Rejection.RETURN_PENDING, order.reference());
    }
    rejection = checkTicketCurrent(command, order);
    return rejection == null ? checkLimits(command, order, event) : rejection;
  }

  static @Nullable Outcome check(ConvertOrder command, OrderView order) {
    if (!order.awaitsConversion()) {
      return new Outcome.OrderConfirmed(order.reference(), 0);
    }
    if (!OrderConversion.isCurrent(command, order)) {
      return new Rejected(Rejection.ORDER_CORRECTED, order.reference());
    }
    try {
      OrderInvariants.checkAmounts(OrderConversion.convert(command, order));
      return null;
    } catch (UnreadableException | InvariantBrokenException _) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "facts");
    }
  }

  /** The caller has worked out the ordinal from the corrections, but may have missed a transfer. */
  private @Nullable Rejected checkTicketCurrent(ChangeTicket command, OrderView order) {
    TicketHistory history = order.annotations().tickets();
    boolean transferred =
        history.transfers().stream()
            .anyMatch(transfer ->
                transfer.corrections() == command.corrections()
                    && transfer.isForTicket(command.event(), command.object(), command.ordinal()));
    if (transferred
        || (command.action() == TicketAction.OFFER_RETURN
            && history.isTransferOrdinal(command.ordinal()))) {
      return new Rejected(Rejection.TICKET_TRANSFERRED, order.reference());
    }
    boolean booked =
        history.withoutOffered(order.lines()).stream()
            .anyMatch(line ->
                line.event() == command.event()
                    && line.object() == command.object()
                    && line.ticketType().equals(command.ticketType()));
    IssuedFacts facts = OrderIssuer.factsToKeep(order, state.featureVersion());
    boolean issued =
        facts == null
            || facts.tickets().stream().map(IssuedTicket::place).anyMatch(placeOf(command)::equals);
    return booked && issued
        ? null
        : new Rejected(
            Rejection.NOT_BOOKED_BY_ORDER, selectionCheck.label(command.event(), command.object()));
  }

  private static TicketPlace placeOf(ChangeTicket command) {
    return new TicketPlace(
        command.event(), command.object(), command.ordinal(), command.ticketType());
  }

  private static @Nullable Rejected checkLimits(
      ChangeTicket command, OrderView order, EventState event) {
    TicketHistory history = order.annotations().tickets();
    if (command.action() == TicketAction.TRANSFER) {
      return history.transfers().size() < Limits.TRANSFERS
          ? null
          : new Rejected(Rejection.TOO_MUCH_STATE, "transfers of an order");
    }
    if (event.objects().isArea(command.object())
        && !event.area(command.object()).hasGeneralBooking(order.reference())) {
      return new Rejected(
          Rejection.RETURN_NOT_POSSIBLE, SelectionCheck.label(event, command.object()));
    }
    // Each resale is a correction with a refund of its own.
    return order.corrections().count() + history.offeredTickets().size() < Limits.LEDGER_ENTRIES
        ? null
        : new Rejected(Rejection.TOO_MUCH_STATE, "corrections of an order");
  }

  private static boolean isWithdrawal(ChangeTicket command) {
    return command.action() == TicketAction.WITHDRAW_RETURN
        || command.action() == TicketAction.EXPIRE_RETURN;
  }

  /** An expiry overrides a claim if the area has another place. */
  private @Nullable Rejected checkWithdrawal(
      ChangeTicket command, TicketChange offer, EventState event) {
    int object = offer.object();
    boolean possible =
        (offer.buyerOrder().isEmpty() || command.action() == TicketAction.EXPIRE_RETURN)
            && (WaitingListAllocator.freeQuantity(event, object) > 0
                || findRevocableToken(event, object) != 0);
    return possible
        ? null
        : new Rejected(Rejection.RETURN_RESERVED, SelectionCheck.label(event, object));
  }

  /** The token from which a seller can have a place back: the list's, an offer's or a basket's. */
  private long findRevocableToken(EventState event, int object) {
    WaitingList list = event.waitingList();
    return LongStream.concat(
            LongStream.of(list.header().holdToken()),
            list.offers().reversed().stream().mapToLong(WaitingListEntry::token))
        .filter(token ->
            allocator.isRevocable(token)
                && WaitingListAllocator.quantityHeldBy(event, object, token) > 0)
        .findFirst()
        .orElseGet(() -> findBasketToken(event, object));
  }

  private long findBasketToken(EventState event, int object) {
    if (!VersionedFeature.RETURN_CLAIMS.isEnabledAt(state.featureVersion())) {
      return 0;
    }
    LongStream tokens =
        event.objects().isArea(object)
            ? event.view().areaShares(object).stream()
                .filter(share -> share.channel().isEmpty())
                .mapToLong(EventView.AreaShareView::token)
            : LongStream.of(event.tokenOf(object));
    return tokens.filter(allocator::isRevocable).findFirst().orElse(0);
  }

  Outcome apply(ChangeTicket command, OrderView order) {
    EventState event = selectionCheck.checkedEvent(command.event());
    TicketHistory history = order.annotations().tickets();
    int objects = 0;
    if (isWithdrawal(command)) {
      objects = reclaimPlace(event, command.object()) + 1;
      transfers.bookFree(event, command.object(), 1, GENERAL, order.reference(), order.buyer());
      TicketChange offer =
          Objects.requireNonNull(
              history.offerOf(command.event(), command.object(), command.ordinal()));
      history = history.withoutChange(offer);
      if (command.action() == TicketAction.EXPIRE_RETURN) {
        history =
            history.withChange(
                offer.followedBy(command.action(), command.corrections(), state.wallMillis()));
      }
    } else {
      if (command.action() == TicketAction.OFFER_RETURN) {
        transfers.releaseBooked(event, command.object(), 1, order.reference());
        objects = 1;
        for (TicketChange expiry : history.changesOf(TicketAction.EXPIRE_RETURN)) {
          history =
              expiry.isForTicket(command.event(), command.object(), command.ordinal())
                  ? history.withoutChange(expiry)
                  : history;
        }
      }
      history =
          history.withChange(
              new TicketChange(
                  command.action(),
                  command.event(),
                  command.object(),
                  command.ordinal(),
                  command.ticketType(),
                  command.corrections(),
                  state.wallMillis(),
                  command.transfer(),
                  ""));
    }
    OrderView after = order.withAnnotations(order.annotations().withTickets(history));
    IssuedFacts facts = OrderIssuer.factsToKeep(order, state.featureVersion());
    if (facts != null && command.action() == TicketAction.TRANSFER) {
      int ordinal = history.ordinalAfter(command.transfer());
      after =
          after.withIssued(
              facts.withTicket(placeOf(command), ticket -> ticket.movedTo(ticket.line(), ordinal)));
    }
    orders.storeAndPublish(after, command.action());
    return new Outcome.OrderConfirmed(order.reference(), objects);
  }

  /** A code has the time of its order's last change, or that of the last reissue if it is later. */
  Outcome apply(AdvanceOrderLink command, OrderView order) {
    OrderLink link = command.link();
    boolean reissues = link.generation() > order.link().generation();
    long newestCode = Math.max(order.changedWallMillis() / 1000, order.link().codesFromSeconds());
    long codesFrom =
        link.codesFromSeconds() == AdvanceOrderLink.KEEP_CODES
            ? order.link().codesFromSeconds()
            : Math.max(link.codesFromSeconds(), newestCode + 1);
    OrderLink next =
        reissues
            ? new OrderLink(link.generation(), link.keyHash(), codesFrom, link.recipientErased())
            : order.link().withRecipientErased();
    orders.storeAndPublish(
        order.withAnnotations(order.annotations().withLink(next)),
        reissues ? TicketAction.REISSUE : TicketAction.ERASE_RECIPIENT);
    return new Outcome.OrderConfirmed(order.reference(), 0);
  }

  /** Returns how many objects were released. A party that loses its offer keeps its position. */
  private int reclaimPlace(EventState event, int object) {
    if (WaitingListAllocator.freeQuantity(event, object) > 0) {
      return 0;
    }
    long token = findRevocableToken(event, object);
    WaitingListEntry entry = event.waitingList().offerOf(token);
    if (entry != null) {
      return allocator.endOffer(event, entry, Status.WAITING);
    }
    allocator.release(event, object, 1, token);
    return 1;
  }
}
