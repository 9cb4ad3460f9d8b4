package io.seatkeeper.server.webhooks;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.webhooks.WebhookStore.Hook;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangePage;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeed;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeedCursor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Runs the delivery loops of all webhooks on the catalogue's leader. A slow webhook does not block
 * the others.
 */
final class WebhookDispatcher implements AutoCloseable, MoveParticipant {
  private static final long INTERVAL_MILLIS = 250;
  private static final String NAME = "webhooks";

  private final TimeSource time;
  private final WebhookStore store;
  private final ChangeFeed feed;
  private final Shard catalogue;
  private final WebhookSender sender;
  private final BackgroundBudget.Share budget;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<String, ActiveLoop> loops = new HashMap<>();
  private final LongAdder failed = new LongAdder();
  private volatile int waiting;
  private volatile long lagSeconds;

  private record ActiveLoop(WebhookDeliveryLoop loop, Future<?> round) {}

  WebhookDispatcher(
      WebhookStore store,
      ChangeFeed feed,
      Shard catalogue,
      WorkerPool workers,
      BackgroundBudget.Share budget,
      MetricRegistry metricRegistry,
      TimeSource time) {
    this.store = store;
    this.feed = feed;
    this.catalogue = catalogue;
    this.budget = budget;
    this.time = time;
    this.sender = new WebhookSender(store, workers, threads, failed, time);
    metricRegistry.gauge(
        "webhook.lag.seconds",
        "Lag of the slowest webhook behind the change feed, on the sending node",
        () -> lagSeconds);
    metricRegistry.gauge(
        "webhook.waiting",
        "Webhook deliveries awaiting a retry, on the sending node",
        () -> waiting);
    metricRegistry.counter("webhook.failed", "Failed webhook delivery attempts", failed::sum);
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, INTERVAL_MILLIS, NAME, this::startIdleLoops);
  }

  private void startIdleLoops() {
    List<Versioned<Hook>> hooks = catalogue.isLedHere() ? store.hooks.list() : List.of();
    loops.values().removeIf(entry -> hooks.isEmpty() && entry.round.isDone());
    waiting =
        hooks.stream()
            .mapToInt(hook ->
                store
                    .progress
                    .get(hook.workspace(), hook.name())
                    .record()
                    .pendingDeliveries()
                    .size())
            .sum();
    lagSeconds =
        hooks.stream()
            .filter(hook -> !hook.record().paused())
            .flatMap(hook -> Stream.ofNullable(loops.get(webhookKey(hook))))
            .mapToLong(entry -> entry.loop.lagSeconds())
            .max()
            .orElse(0);
    for (Versioned<Hook> hook : hooks) {
      String name = webhookKey(hook);
      ActiveLoop last = loops.get(name);
      if (last == null || last.round.isDone()) {
        WebhookDeliveryLoop run =
            last == null ? new WebhookDeliveryLoop(store, feed, sender, budget, time) : last.loop;
        loops.put(name, new ActiveLoop(run, threads.submit(() -> deliverBacklog(run, hook))));
      }
    }
  }

  private static String webhookKey(Versioned<Hook> hook) {
    return hook.workspace() + "/" + hook.name();
  }

  private boolean deliverBacklog(WebhookDeliveryLoop run, Versioned<Hook> hook)
      throws InterruptedException {
    PeriodicTask.runLoggingFailure(
        NAME,
        () -> {
          boolean more = true;
          while (more && catalogue.isLedHere()) {
            budget.awaitTurn();
            more = run.runRound(store.hooks.get(hook.workspace(), hook.name()));
          }
        });
    return true;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  @Override
  public List<String> unfinishedWork() {
    return store.hooks.list().stream()
        .filter(this::hasBacklog)
        .map(hook -> "The webhook " + hook.name() + " has undelivered changes.")
        .toList();
  }

  private boolean hasBacklog(Versioned<Hook> hook) {
    WebhookProgress progress = store.progress.get(hook.workspace(), hook.name()).record();
    if (progress.cursor().isEmpty()) {
      return false;
    }
    ChangePage next =
        feed.read(WebhookDeliveryLoop.filterOf(hook), ChangeFeedCursor.parse(progress.cursor()), 1);
    return next.more()
        || !next.items().isEmpty()
        || !progress.pendingDeliveries().isEmpty()
        || !progress.deferred().isEmpty();
  }
}
