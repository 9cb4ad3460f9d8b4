package io.seatkeeper.server.personaldata.retention;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.checkout.CheckoutGuard;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.KeptMetadata;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import io.seatkeeper.server.state.readmodel.OrderIndex.LocatedOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides about an order's buyer, receipt recipient and metadata when their time has come: they are
 * erased together, unless they still have a purpose (ADR 0081). Runs on one node of a cluster.
 */
public final class RetentionReview {
  private static final long INTERVAL_MILLIS = 5_000;

  /** An hour. */
  private static final int MAX_SKIPPED_ROUNDS = 720;

  private static final int ORDERS_PER_ENTRY = 100;
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  private final ShardRouter shards;
  private final OrderIndex orders;
  private final PersonalDataStore personalData;
  private final BuyerRetentionPolicy retention;
  private final OpenClaims claims;
  private final InvoiceRetention invoices;
  private final CheckoutGuard checkoutGuard;
  private final BackgroundBudget budget;
  private final TimeSource time;
  private int skippedRounds;

  private record DueOrder(String workspace, String group, String reference, String event) {
    static DueOrder of(PersonalDataRecord record) {
      String[] key = record.key().split("/", 2);
      String event = Objects.requireNonNull(PersonalDataStore.subjectOf(record).event());
      return new DueOrder(record.workspace(), key[1], key[0], event);
    }
  }

  public RetentionReview(
      ShardRouter shards,
      OrderIndex orders,
      PersonalDataStore personalData,
      BuyerRetentionPolicy retention,
      OpenClaims claims,
      InvoiceRetention invoices,
      CheckoutGuard checkoutGuard,
      BackgroundBudget budget,
      TimeSource time) {
    this.shards = shards;
    this.orders = orders;
    this.personalData = personalData;
    this.retention = retention;
    this.claims = claims;
    this.invoices = invoices;
    this.checkoutGuard = checkoutGuard;
    this.budget = budget;
    this.time = time;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.onceReadyThenEvery(
        scheduler,
        INTERVAL_MILLIS,
        "retention-review",
        personalData::isOpen,
        this::runRound,
        this::runRound);
  }

  private void runRound() throws InterruptedException {
    if (!personalData.isLeader()
        || (budget.hadRushWithin(Duration.ZERO) && ++skippedRounds < MAX_SKIPPED_ROUNDS)) {
      return;
    }
    skippedRounds = 0;
    Map<List<String>, PersonalDataRecord> dueRecords = new LinkedHashMap<>();
    for (PersonalDataRecord record : personalData.dueForReview()) {
      if (!personalData.fences().isFenced(record)) {
        dueRecords.putIfAbsent(List.of(record.workspace(), record.key()), record);
      }
    }
    for (List<PersonalDataRecord> batch :
        dueRecords.values().stream().gather(Gatherers.windowFixed(ORDERS_PER_ENTRY)).toList()) {
      // An outdated order might hide a refund.
      ShardReads.catchUp(shards.shards(), CATCH_UP);
      List<PersonalDataChange> changes = new ArrayList<>();
      for (PersonalDataRecord record : batch) {
        // An order that cannot be read now, as in a damaged archive, holds up no other.
        PeriodicTask.runLoggingFailure(
            "retention-review", () -> changes.addAll(review(DueOrder.of(record))));
      }
      // If a record was changed meanwhile, the next round reviews the batch again.
      CommandDispatcher.tryRun(() -> personalData.apply(changes), Rejection.PAPER_CHANGED);
    }
  }

  private List<PersonalDataChange> review(DueOrder dueOrder) {
    List<PersonalDataRecord> records =
        personalData.orderRecords(dueOrder.workspace, dueOrder.group, dueOrder.reference);
    if (records.isEmpty()) {
      return List.of();
    }
    LocatedOrder locatedOrder =
        orders.read(List.of(new OrderKey(dueOrder.group, dueOrder.reference))).stream()
            .findFirst()
            .orElse(null);
    OrderView order = locatedOrder == null ? null : locatedOrder.order();
    long now = time.millis();
    long end =
        LongStream.of(
                ownEnd(dueOrder, records.getFirst(), order),
                claims.endWallMillis(dueOrder.workspace, dueOrder.group, dueOrder.reference, order),
                locatedOrder == null ? 0 : purchaseEnd(dueOrder, locatedOrder))
            .max()
            .orElseThrow();
    if (end > now) {
      return records.stream()
          .filter(record -> record.endsWallMillis() <= now)
          .map(record -> extend(record, end, order))
          .toList();
    }
    return Stream.concat(
            Stream.concat(records.stream(), purchasesOf(dueOrder, records.getFirst()).stream())
                .map(record ->
                    PersonalDataChange.erase(
                        dueOrder.workspace, record.kind(), record.key(), record.revision())),
            invoices.keepAmong(records).stream())
        .toList();
  }

  /** The purchase limit's records have the buyer's address, and may have a later end. */
  private List<PersonalDataRecord> purchasesOf(DueOrder dueOrder, PersonalDataRecord first) {
    String mail = Objects.requireNonNullElse(PersonalDataStore.subjectOf(first).mail(), "");
    return checkoutGuard.purchaseRecords(dueOrder.workspace, dueOrder.reference, mail);
  }

  /**
   * The end of the record that the others follow: the buyer, if there is one. Metadata without a
   * buyer gets the period that a buyer would have got.
   */
  private long ownEnd(DueOrder dueOrder, PersonalDataRecord first, @Nullable OrderView order) {
    if (order == null
        || !KeptMetadata.KIND.matches(first)
        || KeptMetadata.KIND.parse(first).bought()) {
      return first.endsWallMillis();
    }
    return retention.endWallMillis(
        dueOrder.workspace,
        dueOrder.event,
        LoadedOrder.isBought(order),
        Instant.ofEpochMilli(order.changedWallMillis()));
  }

  /** The end by the dates that the order's events have now; a checkout may still become a sale. */
  private long purchaseEnd(DueOrder dueOrder, LocatedOrder locatedOrder) {
    OrderView order = locatedOrder.order();
    if (!LoadedOrder.isBought(order)) {
      return order.state() == OrderState.OPEN
          ? retention.endWallMillis(dueOrder.workspace, dueOrder.event, false)
          : 0;
    }
    return LoadedOrder.eventKeys(locatedOrder.shard(), order).stream()
        .flatMap(event -> Stream.ofNullable(retention.retentionEnd(dueOrder.workspace, event)))
        .mapToLong(Instant::toEpochMilli)
        .max()
        .orElse(0);
  }

  private static PersonalDataChange extend(
      PersonalDataRecord record, long end, @Nullable OrderView order) {
    return KeptMetadata.KIND.matches(record) && order != null && LoadedOrder.isBought(order)
        ? KeptMetadata.KIND.put(
            record.workspace(),
            record.key(),
            record.revision(),
            end,
            KeptMetadata.KIND.parse(record).asBought())
        : record.retainUntil(end);
  }
}
