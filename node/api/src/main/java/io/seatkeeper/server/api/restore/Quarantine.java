package io.seatkeeper.server.api.restore;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.route.RouteTrait;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a restored cluster from acting until it is promoted: no feature's background tasks are
 * started, and requests for changes are rejected. A new task or route is covered by default.
 */
public final class Quarantine implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final long EVERY_MILLIS = 200;

  private final ApiContext context;
  private final List<ApiFeature> features;
  private final @Nullable ScheduledTask watch;
  private boolean started;
  private boolean warned;

  /** Starts the features now, or as soon as the cluster is released. */
  public Quarantine(ApiContext context, List<ApiFeature> features) {
    this.context = context;
    this.features = features;
    startIfReleased();
    this.watch =
        started
            ? null
            : PeriodicTask.every(
                context.scheduler(), EVERY_MILLIS, "quarantine", this::startIfReleased);
  }

  private void startIfReleased() {
    if (!started && context.restores().isReleased()) {
      started = true;
      features.forEach(feature -> feature.start(context.scheduler()));
    } else if (!warned && context.restores().wasQuarantined()) {
      warned = true;
      LOG.warn(
          "The cluster is quarantined: it sells and sends nothing until 'seatkeeper admin"
              + " promote'");
    }
  }

  /** The same routes, which reject changes during a quarantine. */
  public List<Route> around(List<Route> routes) {
    return routes.stream().map(route -> isAllowed(route) ? route : guarded(route)).toList();
  }

  private static boolean isAllowed(Route route) {
    return route.method().equals(HttpMethod.GET) || route.has(RouteTrait.ALLOWED_IN_QUARANTINE);
  }

  private Route guarded(Route route) {
    return route.withEndpoint(
        exchange -> {
          if (context.restores().isQuarantined()) {
            throw Problem.of(
                    ProblemCode.QUARANTINED,
                    "This cluster was restored from a backup, and is read-only until an operator"
                        + " promotes it. Nothing was changed.")
                .retryAfter(30)
                .thrown();
          }
          route.endpoint().handle(exchange);
        });
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
  }
}
