package io.seatkeeper.simulation.model;

import static io.seatkeeper.simulation.model.WaitingListOfferRules.THIRTY_DAYS_MILLIS;
import static io.seatkeeper.simulation.model.WaitingListOfferRules.categories;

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
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.simulation.queue.NaiveWaitingList;
import io.seatkeeper.simulation.resale.NaiveTierBudget;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/** Model rules for the commands of waiting lists. */
final class WaitingListRules {
  private final NaiveShard shard;
  private final WaitingListOfferRules offerRules;

  WaitingListRules(NaiveShard shard, WaitingListOfferRules offerRules) {
    this.shard = shard;
    this.offerRules = offerRules;
  }

  Outcome apply(WaitingListCommand command) {
    shard.checkFeatureVersion(
        command instanceof SuspendOffer || command instanceof HideTicketTypes ? 24 : 22);
    NaiveEvent event = shard.requireUndeletedEvent(command.event());
    NaiveWaitingList list = event.waitingList;
    int releasedCount = 0;
    switch (command) {
      case SetWaitingList(_, Mode mode) -> {
        if (mode != list.header.mode()) {
          shard.beginChange();
          list.header = list.header.withMode(mode);
          shard.recordChange(event.eventChanged(EventFact.WAITING_LIST_CHANGED, mode.name()));
        }
      }
      case JoinWaitingList join -> join(event, join);
      case LeaveWaitingList(_, long id) -> {
        WaitingListEntry entry = list.entry(id);
        if (entry != null && entry.status().isActive()) {
          checkNoOrder(entry);
          shard.beginChange();
          releasedCount =
              offerRules.releaseOffer(
                  event, entry, entry.token() == 0 ? Status.LEFT : Status.DECLINED);
        }
      }
      case HideTicketTypes(_, List<String> types) -> {
        shard.beginChange();
        list.header = list.header.withHiddenTypes(types);
        shard.recordChange(
            event.eventChanged(EventFact.WAITING_LIST_CHANGED, list.header.mode().name()));
      }
      case SuspendOffer(_, long token) -> {
        return suspendOffer(event, token);
      }
      case StartOffer start -> {
        return startOffer(event, start);
      }
    }
    return new Outcome.StatusChanged(releasedCount);
  }

  private void join(NaiveEvent event, JoinWaitingList command) {
    NaiveWaitingList list = event.waitingList;
    Demand demand = command.demand();
    ModelRejection.throwIf(
        demand.quantity() < 1 || demand.quantity() > 20, Rejection.MALFORMED_COMMAND, "quantity");
    ModelRejection.throwIf(
        demand.categories().stream().distinct().count() < demand.categories().size(),
        Rejection.MALFORMED_COMMAND,
        "categories");
    demand
        .categories()
        .forEach(key ->
            ModelRejection.throwIf(
                !categories(event).contains(key), Rejection.CATEGORY_UNKNOWN, key));
    WaitingListEntry existingEntry = list.entry(command.entry());
    if (existingEntry != null && existingEntry.status().isActive()) {
      return;
    }
    boolean selling = List.of(SaleState.ON_SALE, SaleState.PAUSED).contains(event.sale.state());
    ModelRejection.throwIf(
        !selling || list.header.mode() == Mode.CLOSED, Rejection.WAITING_LIST_CLOSED, event.key);
    for (String category :
        demand.categories().isEmpty() ? categories(event) : demand.categories()) {
      ModelRejection.throwIf(
          !WaitingListOfferRules.choosePlaces(
                  demand,
                  offerRules.adjacentGroups(
                      event,
                      category,
                      0,
                      demand.quantity() <= offerRules.unsoldTickets(event, category)))
              .isEmpty(),
          Rejection.PLACES_AVAILABLE,
          event.key);
    }

    shard.beginChange();
    list.header = list.header.afterJoin(event.room == null ? 0 : event.room.joinedCount());
    Long position = WaitingRoomRules.positionIfWaiting(event.room, command.slip(), command.proof());
    long rank = WaitingListEntry.AFTER_ROOM + list.header.joins();
    if (position != null
        && position < list.header.roomPeople()
        && list.usedSlips.add(ByteBuffer.wrap(command.slip().toArray()).getLong())) {
      rank = position;
    }
    offerRules.updateEntry(
        event,
        new WaitingListEntry(
            command.entry(), list.header.joins(), rank, demand, Status.WAITING, 0, 0));
  }

  private Outcome startOffer(NaiveEvent event, StartOffer command) {
    WaitingListEntry entry = event.waitingList.offerOf(command.token());
    if (entry == null || entry.id() != command.entry()) {
      throw ModelRejection.of(Rejection.OFFER_ENDED, event.key);
    }
    NaiveToken token = Objects.requireNonNull(shard.knownToken(entry.token()));
    if (entry.status() == Status.ALLOCATED) {
      long millis = command.deadlineLogMillis() - shard.now;
      ModelRejection.throwIf(
          millis <= 0 || millis > THIRTY_DAYS_MILLIS,
          Rejection.MALFORMED_COMMAND,
          "deadlineLogMillis");
      checkNoOrder(entry);

      shard.beginChange();
      token.deadlineLogMillis = command.deadlineLogMillis();
      offerRules.updateEntry(event, entry.withStatus(Status.OFFERED));
    }
    return new Outcome.TokenExtended(token.token, token.deadlineLogMillis);
  }

  private Outcome suspendOffer(NaiveEvent event, long token) {
    WaitingListEntry entry = event.waitingList.offerOf(token);
    boolean withdrawn =
        offerRules.heldObjects(event, token).stream()
            .anyMatch(object ->
                !object.forSale
                    || object.isBlocked()
                    || !offerRules.hasPublicPrice(object)
                    || new NaiveTierBudget(shard, event, 0).isOverdrawn(object.index));
    if (entry == null || (entry.status() == Status.ALLOCATED && !withdrawn)) {
      return new Outcome.StatusChanged(0);
    }
    checkNoOrder(entry);
    shard.beginChange();
    if (withdrawn) {
      return new Outcome.StatusChanged(offerRules.releaseOffer(event, entry, Status.WAITING));
    }
    Objects.requireNonNull(shard.knownToken(token)).deadlineLogMillis =
        shard.now + THIRTY_DAYS_MILLIS;
    offerRules.updateEntry(event, entry.withStatus(Status.ALLOCATED));
    return new Outcome.TokenExtended(token, shard.now + THIRTY_DAYS_MILLIS);
  }

  private void checkNoOrder(WaitingListEntry entry) {
    for (OrderView openOrder : shard.openOrders(entry.token())) {
      throw ModelRejection.of(Rejection.ORDER_STILL_OPEN, openOrder.reference());
    }
  }
}
