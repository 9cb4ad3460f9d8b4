package io.seatkeeper.server.mail.outbox;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.cellcalls.CellMoves.Resumed;
import io.seatkeeper.server.mail.limits.MailRateLimiter;
import io.seatkeeper.server.mail.notifications.EventReminders;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.search.OrderSearch;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.ShardReads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Queues the emails that changed orders need. Runs on the leader of the personal data log, which is
 * notified of every order and, on becoming leader, checks recently changed orders.
 */
public final class OrderNotificationTask implements AutoCloseable {
  private static final Duration EVERY = Duration.ofMillis(250);
  private static final Duration EVERY_WITH_BACKLOG = Duration.ofMillis(1);

  private static final long REMINDERS_NANOS = Duration.ofMinutes(1).toNanos();

  /** An order that changed earlier gets no automatic email: it predates the mail server's setup. */
  private static final long LOOKBACK_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * Above this backlog, all recently changed orders are rescanned instead. A change takes about 60
   * bytes here, a small part of what its order takes in the state.
   */
  private static final int MAX_BACKLOG = 4_000_000;

  private final TimeSource time;
  private final Queue<Resumed> resumedGroups = new ConcurrentLinkedQueue<>();
  private final CellMoves moves;
  private final ShardRouter shards;
  private final OrderService orders;
  private final OrderSearch search;
  private final PersonalDataStore personalData;
  private final NotificationService notifications;
  private final EventReminders reminders;
  private final OutboxSender outboxSender;
  private final Queue<Unchecked> changedOrders = new ConcurrentLinkedQueue<>();
  private final AtomicInteger count = new AtomicInteger();
  private final Shard.Subscription subscription;
  private boolean leading;
  private boolean backlog;
  private long remindedNanos;

  public OrderNotificationTask(
      ShardRouter shards,
      PersonalDataStore personalData,
      TimeSource time,
      OrderService orders,
      OrderSearch search,
      NotificationService notifications,
      EventReminders reminders,
      OutboxSender outboxSender,
      CellMoves moves) {
    this.moves = moves;
    this.shards = shards;
    this.personalData = personalData;
    this.time = time;
    this.orders = orders;
    this.search = search;
    this.notifications = notifications;
    this.reminders = reminders;
    this.outboxSender = outboxSender;
    this.subscription = shards.subscribe(shard -> (_, _, _, changes) -> onChanges(shard, changes));
    moves.onResumed(resumedGroups::add);
  }

  private record EventName(String key, String workspace, String group) {
    static @Nullable EventName of(@Nullable EventView event) {
      return event == null ? null : new EventName(event.key(), event.workspace(), event.group());
    }
  }

  private record ChangedOrder(Shard shard, int event, String order) {}

  private record Unchecked(ChangedOrder changed, long sinceWallMillis) {}

  public ScheduledTask start(Scheduler scheduler) {
    ScheduledTask task =
        scheduler.newTask(
            () -> backlog ? EVERY_WITH_BACKLOG : EVERY,
            "mail-round",
            () -> PeriodicTask.runLoggingFailure("mail-round", this::runRound));
    task.start();
    return task;
  }

  private void onChanges(Shard shard, List<Change> changes) {
    if (!notifications.isMailEnabled()) {
      return;
    }
    for (Change change : changes) {
      if (change instanceof OrderChanged order
          && switch (order.state()) {
            case OPEN, FAILED, EXPIRED -> false;
            case CONFIRMED, CAPTURED, CANCELLED, VOIDED, REFUND_DUE, REFUNDED -> true;
          }) {
        addChange(new ChangedOrder(shard, order.event(), order.order()));
      }
    }
  }

  private void addChange(ChangedOrder change) {
    changedOrders.add(new Unchecked(change, time.millis()));
    count.incrementAndGet();
  }

  private void runRound() throws InterruptedException {
    backlog = false;
    if (!personalData.isLeader() || !notifications.isMailEnabled()) {
      leading = false;
      reminders.pause();
      resumedGroups.clear();
      clearChangedOrders();
      outboxSender.stopSending();
      return;
    }
    if (!leading) {
      recoverRateLimits();
    }
    if (!leading || count.get() > MAX_BACKLOG) {
      clearChangedOrders();
      checkRecentOrders();
      leading = true;
      remindedNanos = time.nanos() - REMINDERS_NANOS;
    }
    checkResumedGroups();
    checkChangedOrders();
    List<LoadedOrder> orders = new ArrayList<>();
    for (Waiting item = outboxSender.pollSentMail();
        item != null;
        item = outboxSender.pollSentMail()) {
      findOrder(item.workspace(), item.mail().event(), item.mail().order()).ifPresent(orders::add);
    }
    queueDueMails(orders);
    if (time.nanos() - remindedNanos > REMINDERS_NANOS) {
      PeriodicTask.runLoggingFailure("reminders", reminders::queueDueReminders);
      remindedNanos = time.nanos();
    }
    backlog = outboxSender.runRound(workspaces());
  }

  int uncheckedChanges() {
    return count.get();
  }

  private void clearChangedOrders() {
    changedOrders.clear();
    count.set(0);
  }

  private List<String> workspaces() {
    return shards.catalogue().read(ShardView::workspaces).stream()
        .map(WorkspaceView::workspace)
        .toList();
  }

  /** Later changes wait for the next round, so that a rush does not keep emails from being sent. */
  private void checkChangedOrders() throws InterruptedException {
    int changes = count.get();
    for (int checkedCount = 0;
        checkedCount < changes
            && (count.get() > MAX_BACKLOG / 2 || outboxSender.listing().wantsMore(checkedCount));
        checkedCount += NotificationService.BATCH) {
      List<ChangedOrder> batch =
          changedOrders.stream().limit(NotificationService.BATCH).map(Unchecked::changed).toList();
      queueDueMails(
          batch.stream().distinct().flatMap(change -> findOrder(change).stream()).toList());
      batch.forEach(_ -> changedOrders.remove());
      count.addAndGet(-batch.size());
    }
    Unchecked oldest = changedOrders.peek();
    outboxSender.listing().setUnqueuedSince(oldest == null ? 0 : oldest.sinceWallMillis);
  }

  private void queueDueMails(List<LoadedOrder> loadedOrders) throws InterruptedException {
    for (List<LoadedOrder> batch :
        loadedOrders.stream().gather(Gatherers.windowFixed(NotificationService.BATCH)).toList()) {
      notifications.queueDueMails(batch);
    }
  }

  private Optional<LoadedOrder> findOrder(ChangedOrder change) {
    EventName event = change.shard.read(view -> EventName.of(view.event(change.event)));
    return event == null
            || moves.isMovingOrAway(event.group)
            || personalData.buyer(event.workspace, event.group, change.order) == null
        ? Optional.empty()
        : findOrder(event.workspace, event.key, change.order);
  }

  private Optional<LoadedOrder> findOrder(String workspace, String event, String order) {
    return moves.isMovingOrAway(EventDirectory.groupOf(event))
        ? Optional.empty()
        : Optional.ofNullable(orders.findOrNull(workspace, event, order));
  }

  /** No cell queues a group's emails while it moves. */
  private void checkResumedGroups() {
    for (Resumed move = resumedGroups.peek(); move != null; move = resumedGroups.peek()) {
      String group = move.group();
      Shard shard = Objects.requireNonNullElse(shards.named(move.shard()), shards.catalogue());
      ShardReads.catchUp(List.of(shard), CellMoves.TIMEOUT);
      long since = time.millis() - LOOKBACK_MILLIS;
      for (OrderView order : shard.read(view -> view.indexes().ordersOfGroup(group))) {
        if (order.changedWallMillis() >= since) {
          addChange(new ChangedOrder(shard, order.event(), order.reference()));
        }
      }
      resumedGroups.remove();
    }
  }

  private void recoverRateLimits() {
    outboxSender.rateLimiter().clear();
    for (String workspace : workspaces()) {
      personalData
          .index()
          .unconfirmedBuyersMailedSince(workspace, time.millis() - MailRateLimiter.HOUR_MILLIS)
          .forEach(entry -> outboxSender.rateLimiter().recoverCounts(entry.group(), entry.buyer()));
    }
  }

  private void checkRecentOrders() throws InterruptedException {
    long since = time.millis() - LOOKBACK_MILLIS;
    for (String workspace : workspaces()) {
      List<LoadedOrder> batch = new ArrayList<>();
      for (OrderKey order : search.changedSince(workspace, since)) {
        StoredBuyer record = personalData.buyer(workspace, order.group(), order.reference());
        if (record != null && !record.buyer().mail().isEmpty()) {
          findOrder(workspace, record.buyer().event(), order.reference()).ifPresent(batch::add);
        }
        if (batch.size() == NotificationService.BATCH) {
          queueDueMails(batch);
          batch.clear();
        }
      }
      queueDueMails(batch);
    }
  }

  @Override
  public void close() {
    subscription.close();
    outboxSender.close();
  }
}
