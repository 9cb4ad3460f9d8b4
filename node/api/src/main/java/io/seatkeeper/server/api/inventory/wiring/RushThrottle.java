package io.seatkeeper.server.api.inventory.wiring;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.route.RouteTrait;
import io.seatkeeper.server.scheduling.BackgroundBudget;

/** Tells the background budget how busy the sales are, and puts reports and exports under it. */
public final class RushThrottle implements AutoCloseable {

  private final Shard.Subscription subscription;
  private final BackgroundBudget.Share reports;

  public RushThrottle(ShardRouter shards, MetricRegistry metrics, BackgroundBudget budget) {
    subscription =
        shards.subscribe(_ -> (_, _, _, changes) -> budget.recordChanges(changes.size()));
    reports = budget.newShare("report");
    metrics.gauge(
        "reports.waiting", "Reports and exports queued during peak load", reports::waiting);
  }

  public Route wrapRoute(Route route) {
    if (!route.has(RouteTrait.BACKGROUND)) {
      return route;
    }
    return route.withEndpoint(
        exchange -> {
          exchange.useBackgroundBudget(reports);
          route.endpoint().handle(exchange);
        });
  }

  @Override
  public void close() {
    subscription.close();
  }
}
