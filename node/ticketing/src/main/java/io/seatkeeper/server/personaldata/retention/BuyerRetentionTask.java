package io.seatkeeper.server.personaldata.retention;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.ArchiveDamagedException;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.checkout.CheckoutGuard;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.PersonalDataIndex;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.KeepingRule;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Updates the retention period of buyers' personal data: shortens it once their order is abandoned,
 * and adjusts it when their event is rescheduled or the rule changes. Runs on one node of a
 * cluster.
 */
public final class BuyerRetentionTask {
  private static final long INTERVAL_MILLIS = 60_000;
  private static final int MAX_SKIPPED_ROUNDS = 60;
  private static final int BUYERS_PER_ENTRY = 20;
  private static final long TOLERANCE_MILLIS = Duration.ofMinutes(1).toMillis();

  private final TimeSource time;
  private final BackgroundBudget budget;
  private final CellMoves moves;
  private final ShardRouter shards;
  private final OrderService orders;
  private final PersonalDataStore personalData;
  private final ReceiptRecipientStore recipients;
  private final BuyerRetentionPolicy retention;
  private final CheckoutGuard checkoutGuard;
  private final OpenClaims claims;
  private final InvoiceRetention invoices;
  private final EventRecordRetention eventRecords;
  private final Map<String, Checkpoint> checkpoints = new HashMap<>();
  private @Nullable Cursor documentCursor;
  private long phaseChanges;
  private int skippedRounds;

  /** The last round in a workspace: later ones check only what has changed since. */
  private record Checkpoint(long revision, KeepingRule rule) {}

  public BuyerRetentionTask(
      ShardRouter shards,
      OrderService orders,
      PersonalDataStore personalData,
      BuyerRetentionPolicy retention,
      CheckoutGuard checkoutGuard,
      OpenClaims claims,
      InvoiceRetention invoices,
      EventRecordRetention eventRecords,
      TimeSource time,
      CellMoves moves,
      BackgroundBudget budget) {
    this.budget = budget;
    this.moves = moves;
    this.shards = shards;
    this.orders = orders;
    this.personalData = personalData;
    this.retention = retention;
    this.checkoutGuard = checkoutGuard;
    this.claims = claims;
    this.invoices = invoices;
    this.eventRecords = eventRecords;
    this.time = time;
    this.recipients = new ReceiptRecipientStore(personalData);
  }

  public ScheduledTask start(Scheduler scheduler) {
    long firstRoundNanos = time.nanos() + Duration.ofMillis(INTERVAL_MILLIS).toNanos();
    return PeriodicTask.onceReadyThenEvery(
        scheduler,
        INTERVAL_MILLIS,
        "buyer-upkeep",
        personalData::isOpen,
        () -> resume(firstRoundNanos),
        this::runRound);
  }

  /**
   * The cluster may have stopped before it had applied a new rule, or a round may be due by now.
   */
  private void resume(long firstRoundNanos) throws InterruptedException {
    if (time.nanos() - firstRoundNanos >= 0
        || shards.catalogue().read(ShardView::workspaces).stream()
            .anyMatch(workspace -> retention.ruleChangedWallMillis(workspace.workspace()) > 0)) {
      runRound();
    }
  }

  private void runRound() throws InterruptedException {
    if (!personalData.isLeader()) {
      documentCursor = null;
      return;
    }
    // Its queries would force indexing, and no buyer is erased meanwhile.
    if (budget.hadRushWithin(Duration.ZERO) && ++skippedRounds < MAX_SKIPPED_ROUNDS) {
      return;
    }
    skippedRounds = 0;
    Changes<DocumentKey> changes =
        shards.catalogue().read(view -> view.indexes().changedDocuments(documentCursor));
    List<DocumentKey> changedKeys = changes.keys();
    // Groups are skipped while they move between cells.
    long phaseCount = moves.phaseChanges();
    if (changedKeys == null || phaseCount != phaseChanges) {
      checkpoints.clear();
      phaseChanges = phaseCount;
    }
    for (WorkspaceView workspace : shards.catalogue().read(ShardView::workspaces)) {
      updateWorkspace(workspace.workspace(), Objects.requireNonNullElse(changedKeys, List.of()));
    }
    documentCursor = changes.next();
  }

  private void updateWorkspace(String workspace, List<DocumentKey> changedKeys)
      throws InterruptedException {
    Checkpoint now = new Checkpoint(personalData.latestRevision(), retention.rule(workspace));
    applyInBatches(
        personalData.index().unpaidBuyers(workspace).stream()
            .filter(buyer -> !personalData.fences().isFenced(buyer.group()))
            // After a long stop, the review decides about those whose time has come.
            .filter(buyer -> buyer.endsWallMillis() > time.millis())
            .flatMap(buyer -> followOrderIfReadable(workspace, buyer).stream())
            .toList());
    Checkpoint before = checkpoints.get(workspace);
    long revision = before == null || !before.rule.equals(now.rule) ? 0 : before.revision;
    if (revision == 0) {
      applyInBatches(
          Stream.concat(invoices.followRule(workspace), eventRecords.followRule(workspace))
              .toList());
    }
    Set<String> events = new TreeSet<>();
    for (DocumentKey key : changedKeys) {
      for (DocumentKind<?> kind : List.of(EventDetailsStore.KIND, retention.undecidedKind())) {
        if (key.workspace().equals(workspace) && kind.matches(key.name())) {
          events.add(kind.stripPrefix(key.name()));
        }
      }
    }
    if (!events.isEmpty()) {
      applyInBatches(eventRecords.followDates(workspace).toList());
    }
    events.addAll(personalData.index().eventsStoredAfter(workspace, revision));
    boolean complete = true;
    for (String event : events) {
      try {
        if (!personalData.fences().isFenced(EventDirectory.groupOf(event))) {
          updateEvent(workspace, event);
        }
      } catch (ArchiveDamagedException _) {
        complete = false;
      }
    }
    if (complete) {
      checkpoints.put(workspace, now);
    }
  }

  private Optional<PersonalDataChange> followOrderIfReadable(String workspace, StoredBuyer record) {
    try {
      return followOrder(workspace, record);
    } catch (ArchiveDamagedException _) {
      // Retried in the next round, without holding up the buyers of other events.
      return Optional.empty();
    }
  }

  /** The change for a buyer whose order has been paid or abandoned. */
  private Optional<PersonalDataChange> followOrder(String workspace, StoredBuyer record) {
    LoadedOrder loadedOrder =
        orders.findOrNull(workspace, record.buyer().event(), record.buyer().order());
    if (loadedOrder != null && loadedOrder.isBought()) {
      // Shortening is left to the event's update, which knows when the day of grace began.
      long end = Math.max(record.endsWallMillis(), retention.endWallMillis(loadedOrder, true));
      return Optional.of(retainUntil(workspace, record, end));
    }
    if (retention.erasedByWallMillis(record, loadedOrder) == record.endsWallMillis()
        || (loadedOrder != null && loadedOrder.order().state() == OrderState.OPEN)) {
      return Optional.empty();
    }
    long since = loadedOrder == null ? time.millis() : loadedOrder.order().changedWallMillis();
    long claimEnd =
        claims.endWallMillis(
            workspace,
            record.group(),
            record.buyer().order(),
            loadedOrder == null ? null : loadedOrder.order());
    long end = Math.max(since + BuyerRetentionPolicy.UNPAID.toMillis(), claimEnd);
    if (end >= record.endsWallMillis()) {
      return Optional.empty();
    }
    StoredBuyer sooner = new StoredBuyer(record.group(), record.revision(), end, record.buyer());
    return Optional.of(PersonalDataStore.replaceBuyerChange(workspace, sooner, record.buyer()));
  }

  private void updateEvent(String workspace, String event) throws InterruptedException {
    Instant end = retention.retentionEnd(workspace, event);
    if (end != null) {
      updateEventRetention(workspace, event, end.toEpochMilli());
      return;
    }
    // The review keeps those whose order has a claim, or tickets for another date.
    long latest = eventRecords.latestEnd(workspace, event);
    if (latest != Long.MAX_VALUE && personalData.isReviewing()) {
      PersonalDataIndex.EventRecords outliers =
          personalData.index().expiringOutside(workspace, event, 0, latest);
      applyInBatches(
          outliers.buyers().stream()
              .filter(record -> record.buyer().bought())
              .map(buyer -> retainUntil(workspace, buyer, latest))
              .toList());
      for (ReceiptRecipientStore.RecipientRecord recipient : outliers.recipients()) {
        recipients.retainUntil(workspace, recipient, latest);
      }
    }
  }

  private void updateEventRetention(String workspace, String event, long endMillis)
      throws InterruptedException {
    PersonalDataIndex.EventRecords others =
        personalData
            .index()
            .expiringOutside(
                workspace, event, endMillis - TOLERANCE_MILLIS, endMillis + TOLERANCE_MILLIS);
    Set<StoredBuyer> buyers = new LinkedHashSet<>(others.buyers());
    String group = EventDirectory.groupOf(event);
    for (String reference : ordersWithOtherDates(workspace, event)) {
      Optional.ofNullable(personalData.buyer(workspace, group, reference)).ifPresent(buyers::add);
    }
    long changedMillis = retention.changedWallMillis(workspace, List.of(event));
    List<PersonalDataChange> changes = new ArrayList<>();
    for (StoredBuyer record : buyers) {
      LoadedOrder order = orders.findOrNull(workspace, event, record.buyer().order());
      long end = retentionEndMillis(order, endMillis, record.endsWallMillis(), changedMillis);
      if (record.buyer().bought() && Math.abs(end - record.endsWallMillis()) > TOLERANCE_MILLIS) {
        if (order != null) {
          checkoutGuard.renewRetention(order);
        }
        changes.add(retainUntil(workspace, record, end));
      }
    }
    applyInBatches(changes);
    for (ReceiptRecipientStore.RecipientRecord recipient : others.recipients()) {
      long end =
          retentionEndMillis(
              orders.findOrNull(workspace, event, recipient.recipient().order()),
              endMillis,
              recipient.endsWallMillis(),
              changedMillis);
      if (end != recipient.endsWallMillis()) {
        recipients.retainUntil(workspace, recipient, end);
      }
    }
  }

  /** Their buyers may be stored under the other date. */
  private List<String> ordersWithOtherDates(String workspace, String key) {
    EventMetadata event = orders.events().findOrNull(WorkspaceScope.of(workspace), key);
    return event == null
        ? List.of()
        : event
            .shard()
            .read(view ->
                view.indexes().eventsWithPrefix(event.group()).size() < 2
                    ? List.<OrderView>of()
                    : view.orders(event.number()))
            .stream()
            .filter(order -> order.events().size() > 1)
            .map(OrderView::reference)
            .toList();
  }

  /**
   * Returns the end of retention for the last of an order's events. An event that has no date
   * leaves the stored end unchanged, and an order's claims keep it from being shortened.
   */
  private long retentionEndMillis(
      @Nullable LoadedOrder order, long eventEnd, long storedEnd, long eventChanged) {
    long end =
        order == null
            ? eventEnd
            : order.eventKeys().stream()
                .map(key -> retention.retentionEnd(order.event().workspace(), key))
                .mapToLong(instant -> instant == null ? storedEnd : instant.toEpochMilli())
                .max()
                .orElse(eventEnd);
    long claimEnd =
        order == null
            ? 0
            : claims.endWallMillis(
                order.event().workspace(),
                order.event().group(),
                order.order().reference(),
                order.order());
    long changedMillis =
        order == null || order.order().events().size() == 1
            ? eventChanged
            : retention.changedWallMillis(order.event().workspace(), order.eventKeys());
    return retention.withGrace(
        Math.max(end, Math.min(storedEnd, claimEnd)), storedEnd, changedMillis);
  }

  private static PersonalDataChange retainUntil(
      String workspace, StoredBuyer record, long endWallMillis) {
    return PersonalDataStore.replaceBuyerChange(
        workspace,
        new StoredBuyer(record.group(), record.revision(), endWallMillis, record.buyer()),
        record.buyer().asPaid());
  }

  private void applyInBatches(List<PersonalDataChange> changes) throws InterruptedException {
    for (List<PersonalDataChange> batch :
        changes.stream().gather(Gatherers.windowFixed(BUYERS_PER_ENTRY)).toList()) {
      personalData.apply(batch);
    }
  }
}
