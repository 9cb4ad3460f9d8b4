package io.seatkeeper.server.api.feature;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteTrait;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Tells the background budget how busy the sales are, and puts reports and exports under it. */
public final class RushThrottle implements AutoCloseable {

  private final Shard.Subscription subscription;
  private final TimeSource time;
  private final BackgroundBudget budget;
  private final BackgroundBudget.Share reports;

  public RushThrottle(
      ShardRouter shards, MetricRegistry metrics, BackgroundBudget budget, TimeSource time) {
    this.time = time;
    this.budget = budget;
    subscription = shards.subscribe(_ -> new LoadListener(budget));
    reports = budget.newShare("report");
    metrics.gauge(
        "reports.waiting", "Reports and exports queued during peak load", reports::waiting);
  }

  public Route wrapRoute(Route route) {
    if (route.beginsPurchase()) {
      return route.withEndpoint(exchange -> {
        long sinceNanos = time.nanos() - exchange.progress().queuedNanos();
        exchange.interceptResponse(response -> {
          budget.recordWait(1, time.nanos() - sinceNanos);
          exchange.respond(response);
        });
        route.endpoint().handle(exchange);
      });
    }
    if (!route.has(RouteTrait.BACKGROUND)) {
      return route;
    }
    return route.withEndpoint(exchange -> {
      exchange.useBackgroundBudget(reports);
      route.endpoint().handle(exchange);
    });
  }

  @Override
  public void close() {
    subscription.close();
  }

  private record LoadListener(BackgroundBudget budget) implements ChangeListener {
    @Override
    public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
      budget.recordChanges(changes.size());
    }

    @Override
    public void onQueued(int commands, long millis) {
      budget.recordWait(commands, TimeUnit.MILLISECONDS.toNanos(millis));
    }
  }
}
