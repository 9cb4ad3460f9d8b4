package io.seatkeeper.server.api.shop.resale;

import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.waitinglist.WaitingListView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The background work of waiting lists, returns and transfers, on the leader of the personal data
 * log. Each step follows from stored state, so another node resumes without gaps or repeats.
 */
final class ResaleTask {
  private static final long INTERVAL_MILLIS = 1000;
  private static final long RETENTION_ROUNDS = 60;
  private static final int BATCH = 200;

  /** A tier must have started by the clock of its shard's leader too. */
  private static final long CLOCK_SKEW_MILLIS = 1000;

  private final ShardRouter shards;
  private final PersonalDataStore personalData;
  private final EventDirectory eventDirectory;
  private final TimeSource time;
  private final WaitingListService lists;
  private final WaitingContacts contacts;
  private final ReturnService returns;
  private final RecipientNotifications recipients;
  private final BuyerRetentionPolicy retention;
  private final OfferNotifications offers;
  private final ChangedOrders changedOrders = new ChangedOrders();
  private final Map<Integer, Long> tierChanges = new HashMap<>();
  private Map<Integer, Instant> retainedUntil = new HashMap<>();
  private long rounds;

  ResaleTask(
      ShardRouter shards,
      PersonalDataStore personalData,
      EventDirectory eventDirectory,
      TimeSource time,
      WaitingListService lists,
      WaitingContacts contacts,
      ReturnService returns,
      RecipientNotifications recipients,
      OfferNotifications offers,
      BuyerRetentionPolicy retention) {
    this.shards = shards;
    this.personalData = personalData;
    this.eventDirectory = eventDirectory;
    this.time = time;
    this.lists = lists;
    this.contacts = contacts;
    this.returns = returns;
    this.recipients = recipients;
    this.offers = offers;
    this.retention = retention;
  }

  /** The state of an event at the start of a round. */
  private record ResaleState(
      int number, String workspace, String key, boolean hasList, List<ReturnIndex.Offer> returns) {

    static ResaleState of(EventView event) {
      WaitingListView list = event.waitingList();
      return new ResaleState(
          event.event(),
          event.workspace(),
          event.key(),
          list.header().joins() > 0 || list.header().mode() != Mode.CLOSED,
          event.returnOffers());
    }
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, INTERVAL_MILLIS, "resale", this::runRound);
  }

  private void runRound() throws InterruptedException {
    if (!personalData.isLeader()) {
      offers.retainEvents(Set.of());
      return;
    }
    List<ResaleState> events =
        shards.eventShards().stream()
            .flatMap(
                shard ->
                    shard
                        .read(
                            view ->
                                view.residentEvents().stream()
                                    .filter(event -> !event.deleted())
                                    .map(ResaleState::of)
                                    .toList())
                        .stream())
            .toList();
    Set<Integer> numbers = events.stream().map(ResaleState::number).collect(Collectors.toSet());
    offers.retainEvents(numbers);
    tierChanges.keySet().retainAll(numbers);
    for (ResaleState seen : events) {
      if (seen.hasList || !seen.returns.isEmpty()) {
        PeriodicTask.runLoggingFailure(
            "resale",
            () ->
                processEvent(
                    eventDirectory.find(WorkspaceScope.of(seen.workspace), seen.key), seen));
      }
    }
    updateRecipients();
    if (++rounds % RETENTION_ROUNDS == 0) {
      updateRetention(events);
    }
  }

  private void updateRecipients() throws InterruptedException {
    shards.eventShards().forEach(changedOrders::collect);
    for (ChangedOrders.Scope scope : changedOrders.pendingScopes()) {
      PeriodicTask.runLoggingFailure(
          "resale",
          () -> {
            if (recipients.updateRecipients(scope)) {
              changedOrders.markDone(scope);
            }
          });
    }
  }

  private void processEvent(EventMetadata event, ResaleState seen) throws InterruptedException {
    lists.applySettings(event);
    if (!seen.returns.isEmpty()) {
      returns.withdrawUnsellable(event, seen.returns);
    }
    reallocateOnTierChange(event);
    offers.advanceOffers(event);
  }

  /** The engine does not notice that a tier has started or ended by its date. */
  private void reallocateOnTierChange(EventMetadata event) throws InterruptedException {
    long passed = time.millis() - CLOCK_SKEW_MILLIS;
    long latest =
        lists.readEvent(event, (_, seen) -> seen.prices()).ticketTypes().stream()
            .flatMapToLong(
                type -> LongStream.of(type.tier().fromWallMillis(), type.tier().untilWallMillis()))
            .filter(at -> at <= passed)
            .max()
            .orElse(0);
    if (latest != tierChanges.getOrDefault(event.number(), 0L)) {
      lists.reallocate(event);
      tierChanges.put(event.number(), latest);
    }
  }

  /** Keeps addresses for as long as buyers' data, also after the event is rescheduled. */
  private void updateRetention(List<ResaleState> events) throws InterruptedException {
    Map<Integer, Instant> ends = new HashMap<>();
    for (ResaleState seen : events) {
      Instant end = retention.retentionEnd(seen.workspace, seen.key);
      if (end != null
          && end.isAfter(time.instant())
          && !personalData.fences().isFenced(EventDirectory.groupOf(seen.key))) {
        if (!end.equals(retainedUntil.get(seen.number))) {
          EventMetadata event = eventDirectory.find(WorkspaceScope.of(seen.workspace), seen.key);
          applyInBatches(
              personalData,
              Stream.concat(
                  contacts.retentionChanges(event, end.toEpochMilli()),
                  recipients.retentionChanges(event, end.toEpochMilli())));
        }
        ends.put(seen.number, end);
      }
    }
    retainedUntil = ends;
  }

  /** The batch size is even, so that an email and its contact's update are written together. */
  static void applyInBatches(PersonalDataStore personalData, Stream<PersonalDataChange> changes)
      throws InterruptedException {
    for (List<PersonalDataChange> batch : changes.gather(Gatherers.windowFixed(BATCH)).toList()) {
      personalData.apply(batch);
    }
  }
}
