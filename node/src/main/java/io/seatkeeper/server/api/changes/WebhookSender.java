package io.seatkeeper.server.api.changes;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.PaperFolder.Kept;
import io.seatkeeper.server.api.changes.WebhookBook.Hook;
import io.seatkeeper.server.metrics.Meters;
import io.seatkeeper.server.work.Upkeep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;

/** Keeps all webhooks going on the node that leads the catalogue. A slow one holds up no other. */
final class WebhookSender implements AutoCloseable {
  private static final long EVERY_MILLIS = 250;
  private static final String NAME = "webhooks";

  private final TimeSource time;
  private final WebhookBook book;
  private final ChangeFeed feed;
  private final Shard catalogue;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<String, Running> runs = new HashMap<>();
  private final LongAdder failed = new LongAdder();
  private volatile int waiting;

  private record Running(WebhookRun run, Future<?> round) {}

  WebhookSender(
      WebhookBook book, ChangeFeed feed, Shard catalogue, Meters meters, TimeSource time) {
    this.time = time;
    this.book = book;
    this.feed = feed;
    this.catalogue = catalogue;
    meters.gauge(
        "webhook.waiting",
        "Changes that a webhook has not taken, on the node that sends them",
        () -> waiting);
    meters.counter(
        "webhook.failed",
        "Attempts that a webhook's address did not answer with success",
        failed::sum);
  }

  ScheduledTask start(Scheduler scheduler) {
    return Upkeep.every(scheduler, EVERY_MILLIS, NAME, this::look);
  }

  private void look() {
    List<Kept<Hook>> hooks = catalogue.isLedHere() ? book.hooks.all() : List.of();
    runs.values().removeIf(running -> hooks.isEmpty() && running.round.isDone());
    waiting =
        hooks.stream()
            .mapToInt(
                hook -> book.progress.of(hook.workspace(), hook.name()).record().waiting().size())
            .sum();
    for (Kept<Hook> hook : hooks) {
      String name = hook.workspace() + "/" + hook.name();
      Running last = runs.get(name);
      if (last == null || last.round.isDone()) {
        WebhookRun run =
            last == null ? new WebhookRun(book, feed, threads, failed, time) : last.run;
        runs.put(name, new Running(run, threads.submit(() -> keepUp(run, hook))));
      }
    }
  }

  private boolean keepUp(WebhookRun run, Kept<Hook> hook) throws InterruptedException {
    Upkeep.attempt(
        NAME,
        () -> {
          boolean more = true;
          while (more && catalogue.isLedHere()) {
            more = run.goRound(book.hooks.of(hook.workspace(), hook.name()));
          }
        });
    return true;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
