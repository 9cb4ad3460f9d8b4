package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.command.WaitingListCommand.HideTicketTypes;
import io.seatkeeper.core.command.WaitingListCommand.JoinWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.LeaveWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.command.WaitingListCommand.SetWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.StartOffer;
import io.seatkeeper.core.command.WaitingListCommand.SuspendOffer;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.WaitingRoomState;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingList;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Applies the commands of waiting lists. {@link ResaleFollowUp} makes the offers. */
final class WaitingListHandler implements Handler<WaitingListCommand> {
  private static final Outcome.StatusChanged UNCHANGED = new Outcome.StatusChanged(0);

  private final ShardState state;
  private final ChangeLog changes;
  private final SelectionCheck selectionCheck;
  private final WaitingListAllocator allocator;
  private final WaitingRoomAdmissionHandler admissions;

  WaitingListHandler(
      ShardState state,
      ChangeLog changes,
      SelectionCheck selectionCheck,
      WaitingListAllocator allocator,
      WaitingRoomAdmissionHandler admissions) {
    this.state = state;
    this.changes = changes;
    this.selectionCheck = selectionCheck;
    this.allocator = allocator;
    this.admissions = admissions;
  }

  @Override
  public @Nullable Outcome check(WaitingListCommand command) {
    Rejected rejection =
        selectionCheck.checkFeature(
            command instanceof SuspendOffer || command instanceof HideTicketTypes
                ? VersionedFeature.RETURN_CLAIMS
                : VersionedFeature.RESALE);
    rejection = rejection == null ? selectionCheck.checkEvent(command.event(), null) : rejection;
    if (rejection != null) {
      return rejection;
    }
    EventState event = selectionCheck.checkedEvent(command.event());
    WaitingList list = event.waitingList();
    return switch (command) {
      case SetWaitingList set -> list.header().mode() == set.mode() ? UNCHANGED : null;
      case JoinWaitingList join -> check(join, event);
      case LeaveWaitingList leave -> {
        WaitingListEntry entry = list.entry(leave.entry());
        yield entry == null || !entry.status().isActive() ? UNCHANGED : checkNoOpenOrder(entry);
      }
      case StartOffer start -> check(start, event);
      case SuspendOffer(_, long token) -> {
        WaitingListEntry entry = list.offerOf(token);
        yield entry == null
                || (entry.status() == Status.ALLOCATED && allocator.isOnSale(event, token))
            ? UNCHANGED
            : checkNoOpenOrder(entry);
      }
      case HideTicketTypes(_, List<String> types) ->
          types.size() > Limits.TICKET_TYPES
              ? new Rejected(Rejection.MALFORMED_COMMAND, "ticketTypes")
              : null;
    };
  }

  private @Nullable Outcome check(JoinWaitingList command, EventState event) {
    Demand demand = command.demand();
    if (demand.quantity() < 1 || demand.quantity() > Limits.PARTY_SIZE) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "quantity");
    }
    if (new TreeSet<>(demand.categories()).size() < demand.categories().size()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "categories");
    }
    for (String category : demand.categories()) {
      if (event.venue().categoryIndexOf(category) < 0) {
        return new Rejected(Rejection.CATEGORY_UNKNOWN, category);
      }
    }
    WaitingList list = event.waitingList();
    WaitingListEntry entry = list.entry(command.entry());
    if (entry != null && entry.status().isActive()) {
      return UNCHANGED;
    }
    SaleState sale = event.sale().state();
    if (list.header().mode() == Mode.CLOSED
        || (sale != SaleState.ON_SALE && sale != SaleState.PAUSED)) {
      return new Rejected(Rejection.WAITING_LIST_CLOSED, event.key());
    }
    if (allocator.isOnPublicSale(event, demand)) {
      return new Rejected(Rejection.PLACES_AVAILABLE, event.key());
    }
    return entry == null && list.size() >= Limits.WAITING_LIST_ENTRIES
        ? new Rejected(Rejection.TOO_MUCH_STATE, "waiting list entries of " + event.key())
        : null;
  }

  private @Nullable Outcome check(StartOffer command, EventState event) {
    WaitingListEntry entry = event.waitingList().offerOf(command.token());
    if (entry == null || entry.id() != command.entry()) {
      return new Rejected(Rejection.OFFER_ENDED, event.key());
    }
    if (entry.status() == Status.OFFERED) {
      return new Outcome.TokenExtended(
          entry.token(), state.tokens().deadline(state.tokens().slotOf(entry.token())));
    }
    long now = state.logMillis();
    return command.deadlineLogMillis() <= now
            || command.deadlineLogMillis() > now + Limits.MAX_HOLD_MILLIS
        ? new Rejected(Rejection.MALFORMED_COMMAND, "deadlineLogMillis")
        : checkNoOpenOrder(entry);
  }

  private @Nullable Rejected checkNoOpenOrder(WaitingListEntry entry) {
    List<OrderView> openOrders = state.orders().openOrdersOf(entry.token());
    return openOrders.isEmpty()
        ? null
        : new Rejected(Rejection.ORDER_STILL_OPEN, openOrders.getFirst().reference());
  }

  @Override
  public Outcome apply(WaitingListCommand command) {
    EventState event = selectionCheck.checkedEvent(command.event());
    WaitingList list = event.waitingList();
    return switch (command) {
      case SetWaitingList(_, Mode mode) -> {
        list.setHeader(list.header().withMode(mode));
        changes.addEventChange(event, EventFact.WAITING_LIST_CHANGED, mode.name());
        yield UNCHANGED;
      }
      case JoinWaitingList join -> {
        join(join, event);
        yield UNCHANGED;
      }
      case LeaveWaitingList(_, long id) -> {
        WaitingListEntry entry = Objects.requireNonNull(list.entry(id));
        yield new Outcome.StatusChanged(
            allocator.endOffer(
                event, entry, entry.status().hasOffer() ? Status.DECLINED : Status.LEFT));
      }
      case HideTicketTypes(_, List<String> types) -> {
        list.setHeader(list.header().withHiddenTypes(types));
        changes.addEventChange(event, EventFact.WAITING_LIST_CHANGED, list.header().mode().name());
        yield UNCHANGED;
      }
      case SuspendOffer(_, long token) ->
          suspendOffer(event, Objects.requireNonNull(list.offerOf(token)));
      case StartOffer(_, _, long token, long deadline) -> {
        state.tokens().reschedule(state.tokens().slotOf(token), deadline);
        allocator.storeAndPublish(
            event, Objects.requireNonNull(list.offerOf(token)).withStatus(Status.OFFERED));
        yield new Outcome.TokenExtended(token, deadline);
      }
    };
  }

  private Outcome suspendOffer(EventState event, WaitingListEntry entry) {
    if (!allocator.isOnSale(event, entry.token())) {
      return new Outcome.StatusChanged(allocator.endOffer(event, entry, Status.WAITING));
    }
    long deadline = state.logMillis() + Limits.MAX_HOLD_MILLIS;
    state.tokens().reschedule(state.tokens().slotOf(entry.token()), deadline);
    allocator.storeAndPublish(event, entry.withStatus(Status.ALLOCATED));
    return new Outcome.TokenExtended(entry.token(), deadline);
  }

  private void join(JoinWaitingList command, EventState event) {
    WaitingList list = event.waitingList();
    WaitingRoomState room = event.room();
    list.setHeader(list.header().afterJoin(room == null ? 0 : room.joinedCount()));
    long sequence = list.header().joins();
    long position = admissions.positionInQueue(command.slip(), command.proof(), room);
    boolean keepsPosition =
        position >= 0
            && position < list.header().roomPeople()
            && list.useQueueEntry(ByteBuffer.wrap(command.slip().toArray()).getLong());
    long rank = keepsPosition ? position : WaitingListEntry.AFTER_ROOM + sequence;
    allocator.storeAndPublish(
        event,
        new WaitingListEntry(
            command.entry(), sequence, rank, command.demand(), Status.WAITING, 0, 0));
  }
}
