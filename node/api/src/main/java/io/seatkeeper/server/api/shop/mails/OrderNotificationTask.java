package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.shop.orders.OrderSearch;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox.Waiting;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.Kept;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
  private static final long LATELY_MILLIS = Duration.ofDays(1).toMillis();

  /** Above this backlog, all recently changed orders are rescanned instead. */
  private static final int MAX_HEARD = 100_000;

  private final TimeSource time;
  private final ShardRouter shards;
  private final OrderService orders;
  private final OrderSearch search;
  private final PersonalDataStore people;
  private final NotificationService service;
  private final EventReminders reminders;
  private final OutboxSender outboxSender;
  private final Queue<Heard> heard = new ConcurrentLinkedQueue<>();
  private final AtomicInteger count = new AtomicInteger();
  private final Shard.Subscription subscription;
  private boolean leading;
  private boolean backlog;
  private long remindedNanos;

  OrderNotificationTask(
      ShardRouter shards,
      PersonalDataStore people,
      TimeSource time,
      OrderService orders,
      OrderSearch search,
      NotificationService service,
      EventReminders reminders,
      OutboxSender outboxSender) {
    this.shards = shards;
    this.people = people;
    this.time = time;
    this.orders = orders;
    this.search = search;
    this.service = service;
    this.reminders = reminders;
    this.outboxSender = outboxSender;
    this.subscription = shards.subscribe(shard -> (_, _, _, changes) -> hear(shard, changes));
  }

  private record EventName(String key, String workspace, String group) {
    static @Nullable EventName of(@Nullable EventView event) {
      return event == null ? null : new EventName(event.key(), event.workspace(), event.group());
    }
  }

  private record Heard(Shard shard, int event, String order) {}

  public ScheduledTask start(Scheduler scheduler) {
    ScheduledTask task =
        scheduler.unstarted(
            () -> backlog ? EVERY_WITH_BACKLOG : EVERY,
            "mail-round",
            () -> PeriodicTask.attempt("mail-round", this::look));
    task.start();
    return task;
  }

  private void hear(Shard shard, List<Change> changes) {
    if (!service.sends()) {
      return;
    }
    for (Change change : changes) {
      if (change instanceof OrderChanged order
          && switch (order.state()) {
            case OPEN, FAILED, EXPIRED -> false;
            case CONFIRMED, CAPTURED, CANCELLED, VOIDED, REFUND_DUE, REFUNDED -> true;
          }) {
        heard.add(new Heard(shard, order.event(), order.order()));
        count.incrementAndGet();
      }
    }
  }

  private void look() throws InterruptedException {
    backlog = false;
    if (!people.isLeader() || !service.sends()) {
      leading = false;
      forgetHeard();
      outboxSender.rest();
      return;
    }
    if (!leading) {
      learnSent();
    }
    if (!leading || count.get() > MAX_HEARD) {
      forgetHeard();
      lookAtAll();
      leading = true;
      remindedNanos = time.nanos() - REMINDERS_NANOS;
    }
    lookAtHeard();
    List<Found> mailed = new ArrayList<>();
    for (Waiting sent = outboxSender.nextSent(); sent != null; sent = outboxSender.nextSent()) {
      find(sent.workspace(), sent.mail().event(), sent.mail().order()).ifPresent(mailed::add);
    }
    look(mailed);
    if (time.nanos() - remindedNanos > REMINDERS_NANOS) {
      reminders.look();
      remindedNanos = time.nanos();
    }
    backlog = outboxSender.goRound(workspaces());
  }

  private void forgetHeard() {
    heard.clear();
    count.set(0);
  }

  private List<String> workspaces() {
    return shards.catalogue().read(ShardView::workspaces).stream()
        .map(WorkspaceView::workspace)
        .toList();
  }

  /** Later changes wait for the next round, so that a rush does not keep emails from being sent. */
  private void lookAtHeard() throws InterruptedException {
    for (int left = count.get(); left > 0; left -= NotificationService.BATCH) {
      List<Heard> batch = heard.stream().limit(NotificationService.BATCH).toList();
      look(batch.stream().distinct().flatMap(changed -> find(changed).stream()).toList());
      batch.forEach(_ -> heard.remove());
      count.addAndGet(-batch.size());
    }
  }

  private void look(List<Found> found) throws InterruptedException {
    for (List<Found> batch :
        found.stream().gather(Gatherers.windowFixed(NotificationService.BATCH)).toList()) {
      service.look(batch);
    }
  }

  private Optional<Found> find(Heard changed) {
    EventName event = changed.shard.read(view -> EventName.of(view.event(changed.event)));
    return event == null || people.buyer(event.workspace, event.group, changed.order) == null
        ? Optional.empty()
        : find(event.workspace, event.key, changed.order);
  }

  private Optional<Found> find(String workspace, String event, String order) {
    return Optional.ofNullable(orders.findOrNull(workspace, event, order));
  }

  private void learnSent() {
    outboxSender.limit().clear();
    for (String workspace : workspaces()) {
      people
          .index()
          .unconfirmedBuyersMailedSince(workspace, time.millis() - MailRateLimiter.HOUR_MILLIS)
          .forEach(kept -> outboxSender.limit().learn(kept.group(), kept.buyer()));
    }
  }

  private void lookAtAll() throws InterruptedException {
    long since = time.millis() - LATELY_MILLIS;
    for (String workspace : workspaces()) {
      List<Found> batch = new ArrayList<>();
      for (OrderKey order : search.changedSince(workspace, since)) {
        Kept kept = people.buyer(workspace, order.group(), order.reference());
        if (kept != null && !kept.buyer().mail().isEmpty()) {
          find(workspace, kept.buyer().event(), order.reference()).ifPresent(batch::add);
        }
        if (batch.size() == NotificationService.BATCH) {
          look(batch);
          batch.clear();
        }
      }
      look(batch);
    }
  }

  @Override
  public void close() {
    subscription.close();
    outboxSender.close();
  }
}
