package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.route.RouteTrait;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.function.Consumer;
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

  private final Restores restores;
  private final Scheduler scheduler;
  private final List<Consumer<Scheduler>> starts;
  private final @Nullable ScheduledTask watch;
  private boolean started;
  private boolean warned;

  /** Starts the features now, or as soon as the cluster is released. */
  public Quarantine(Restores restores, Scheduler scheduler, List<Consumer<Scheduler>> starts) {
    this.restores = restores;
    this.scheduler = scheduler;
    this.starts = starts;
    startIfReleased();
    this.watch =
        started
            ? null
            : PeriodicTask.every(scheduler, EVERY_MILLIS, "quarantine", this::startIfReleased);
  }

  private void startIfReleased() {
    if (!started && restores.mayContactOutside()) {
      started = true;
      starts.forEach(start -> start.accept(scheduler));
    } else if (!warned && restores.wasQuarantined()) {
      warned = true;
      LOG.warn(
          "The cluster is quarantined: it sells and sends nothing until 'seatkeeper admin"
              + " promote'");
    }
  }

  /** The same routes, which reject changes during a quarantine. */
  public List<Route> guardRoutes(List<Route> routes) {
    return routes.stream().map(route -> isAllowed(route) ? route : guardRoute(route)).toList();
  }

  private static boolean isAllowed(Route route) {
    return route.method().equals(HttpMethod.GET) || route.has(RouteTrait.ALLOWED_IN_QUARANTINE);
  }

  private Route guardRoute(Route route) {
    return route.withEndpoint(exchange -> {
      if (restores.isQuarantined()) {
        throw Problem.of(
                ProblemCode.QUARANTINED,
                "This cluster was restored from a backup, and is read-only until an operator"
                    + " promotes it. Nothing was changed.")
            .retryAfter(30)
            .toException();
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
