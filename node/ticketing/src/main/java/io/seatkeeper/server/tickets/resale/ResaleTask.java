package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.waitinglist.WaitingListView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.payment.disputes.DisputeStore;
import io.seatkeeper.server.payment.paylater.PaymentMethods;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.watch.EventVisit;
import io.seatkeeper.server.state.watch.EventWatcher;
import io.seatkeeper.server.state.watch.Triggers;
import io.seatkeeper.server.tickets.ResalePolicy;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The background work of waiting lists, returns and transfers, on the leader of the personal data
 * log. Each step follows from stored state, so another node resumes without gaps or repeats.
 */
final class ResaleTask {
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
  private final Supplier<?> nodeSettings;
  private long rounds;

  /**
   * @param nodeSettings the settings of mail and payments on which offers depend
   */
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
      BuyerRetentionPolicy retention,
      Supplier<?> nodeSettings) {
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
    this.nodeSettings = nodeSettings;
  }

  /**
   * @param tierChange the latest start or end of a tier for which places were reallocated
   */
  private record OfferState(long tierChange, OfferNotifications.@Nullable LastRound lastRound) {}

  ScheduledTask start(Scheduler scheduler) {
    EventWatcher<OfferState> offerWatcher =
        watch(
            Triggers.of(
                    ResalePolicy.KIND,
                    EventDetailsStore.KIND,
                    retention.undecidedKind(),
                    EventCancellationStore.KIND,
                    PromoCodeStore.KIND,
                    PaymentMethods.KIND,
                    ScanStore.KIND,
                    DisputeStore.KIND)
                .withRecords(WaitingContacts.KIND, MailOutbox.UNSENT)
                .withOrders(),
            this::updateOffers);
    EventWatcher<Set<String>> recipientWatcher =
        watch(
            Triggers.of().withRecords(TicketRecipientStore.KIND, MailOutbox.UNSENT).withOrders(),
            recipients::updateRecipients);
    EventWatcher<Instant> retentionWatcher =
        watch(
            Triggers.of(EventDetailsStore.KIND, retention.undecidedKind()), this::updateRetention);
    return PeriodicTask.every(
        scheduler,
        EventWatcher.ROUND_MILLIS,
        "resale",
        () -> {
          offerWatcher.resetIfChanged(nodeSettings.get());
          offerWatcher.runRound();
          recipientWatcher.runRound();
          if (!personalData.isLeader()) {
            retentionWatcher.reset();
          } else if (++rounds % RETENTION_ROUNDS == 0) {
            retentionWatcher.resetIfChanged(
                shards.catalogue().read(ShardView::workspaces).stream()
                    .map(workspace -> retention.rule(workspace.workspace()))
                    .toList());
            retentionWatcher.runRound();
          }
        });
  }

  private <S> EventWatcher<S> watch(Triggers triggers, EventWatcher.Handler<S> handler) {
    return EventWatcher.onPersonalDataLeader(
        "resale", shards, personalData, time, triggers, handler);
  }

  private static boolean hasListOrReturns(EventView event) {
    WaitingListView list = event.waitingList();
    return list.header().joins() > 0
        || list.header().mode() != Mode.CLOSED
        || !event.returnOffers().isEmpty();
  }

  private @Nullable OfferState updateOffers(EventVisit visit, @Nullable OfferState before)
      throws InterruptedException {
    if (visit.isArchived() || !visit.matches((_, view) -> hasListOrReturns(view))) {
      return null;
    }
    EventMetadata event = visit.findIn(eventDirectory);
    // First, so that a deadline that passes during the visit is not missed.
    visit.repeatAt(lists.nextSettingsChange(event, time.instant()));
    lists.applySettings(event);
    List<ReturnIndex.Offer> returnOffers = lists.readEvent(event, (_, view) -> view.returnOffers());
    if (!returnOffers.isEmpty()) {
      returns.withdrawUnsellable(event, returnOffers);
    }
    // The engine does not notice that a tier has started or ended by its date.
    long tierChange = trackTierChanges(visit, event);
    if (tierChange != (before == null ? 0 : before.tierChange)) {
      lists.reallocate(event);
    }
    return new OfferState(
        tierChange, offers.advanceOffers(event, before == null ? null : before.lastRound));
  }

  /** Returns the latest start or end of a tier, and repeats the visit at the next. */
  private long trackTierChanges(EventVisit visit, EventMetadata event) {
    long cutoff = time.millis() - CLOCK_SKEW_MILLIS;
    // Offers are priced by the log's time, which stands still while the log is idle.
    long settledMillis =
        lists.readEvent(
            event,
            (view, eventView) ->
                eventView.waitingList().offers().isEmpty()
                    ? cutoff
                    : Math.min(cutoff, view.wallMillis()));
    long[] changes =
        lists.readEvent(event, (_, eventView) -> eventView.prices()).ticketTypes().stream()
            .flatMapToLong(
                type -> LongStream.of(type.tier().fromWallMillis(), type.tier().untilWallMillis()))
            .toArray();
    LongStream.of(changes)
        .filter(at -> at > settledMillis && at != Long.MAX_VALUE)
        .min()
        .ifPresent(visit::repeatAt);
    return LongStream.of(changes).filter(at -> at <= cutoff).max().orElse(0);
  }

  /** Keeps addresses for as long as buyers' data, also after the event is rescheduled. */
  private @Nullable Instant updateRetention(EventVisit visit, @Nullable Instant before)
      throws InterruptedException {
    Instant end =
        visit.isArchived() ? null : retention.retentionEnd(visit.workspace(), visit.key());
    if (end != null && end.isAfter(time.instant()) && !end.equals(before)) {
      EventMetadata event = visit.findIn(eventDirectory);
      applyInBatches(
          personalData,
          Stream.concat(
              contacts.retentionChanges(event, end.toEpochMilli()),
              recipients.retentionChanges(event, end.toEpochMilli())));
    }
    return end;
  }

  /** The batch size is even, so that an email and its contact's update are written together. */
  static void applyInBatches(PersonalDataStore personalData, Stream<PersonalDataChange> changes)
      throws InterruptedException {
    for (List<PersonalDataChange> batch : changes.gather(Gatherers.windowFixed(BATCH)).toList()) {
      personalData.apply(batch);
    }
  }
}
