package io.seatkeeper.server.api.context;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.vertx.core.http.HttpMethod;
import java.util.regex.Pattern;

/** Tells the background budget how busy the sales are, and puts reports and exports under it. */
public final class RushThrottle implements AutoCloseable {
  private static final Pattern REPORT = Pattern.compile(".*(\\.csv|\\.xlsx|/report|/settlement)");

  private final Shard.Subscription subscription;
  private final BackgroundBudget.Share reports;

  public RushThrottle(ApiContext context) {
    BackgroundBudget budget = context.background();
    subscription =
        context.shards().subscribe(_ -> (_, _, _, changes) -> budget.count(changes.size()));
    reports = budget.share("report");
    context
        .metrics()
        .gauge("reports.waiting", "Reports and exports that wait during a rush", reports::waiting);
  }

  public Route around(Route route) {
    if (!route.method().equals(HttpMethod.GET) || !REPORT.matcher(route.template()).matches()) {
      return route;
    }
    return route.answeredBy(
        exchange -> {
          exchange.runWithin(reports);
          route.endpoint().handle(exchange);
        });
  }

  @Override
  public void close() {
    subscription.close();
  }
}
