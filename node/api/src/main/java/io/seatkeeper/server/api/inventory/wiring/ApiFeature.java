package io.seatkeeper.server.api.inventory.wiring;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.live.LiveAnnouncement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The routes and tasks that one package adds to a node. A feature wires its package on
 * construction. Only {@code FeatureGraph} holds features: it passes their services on one by one.
 */
public abstract class ApiFeature implements AutoCloseable {
  private final List<Route> routes = new ArrayList<>();
  private final List<LiveAnnouncement> announcements = new ArrayList<>();
  private final List<Consumer<Scheduler>> starts = new ArrayList<>();
  private final List<Runnable> ends = new ArrayList<>();

  protected final void addRoutes(Route route) {
    routes.add(route);
  }

  protected final void addRoutes(List<Route> more) {
    routes.addAll(more);
  }

  /** Those who watch an event are told of it, besides its map. */
  protected final void announce(LiveAnnouncement announcement) {
    announcements.add(announcement);
  }

  /** Does something again and again, from when all parts are there. */
  protected final void schedule(Function<Scheduler, ScheduledTask> work) {
    starts.add(scheduler -> onClose(work.apply(scheduler)::close));
  }

  protected final void onStart(Consumer<Scheduler> start) {
    starts.add(start);
  }

  /** Closes something at the end; what was named last is closed first. */
  protected final void onClose(Runnable end) {
    ends.add(end);
  }

  public final List<Route> routes() {
    return List.copyOf(routes);
  }

  public final List<LiveAnnouncement> announcements() {
    return List.copyOf(announcements);
  }

  /** Begins what it does again and again. */
  public final void start(Scheduler scheduler) {
    starts.forEach(start -> start.accept(scheduler));
  }

  @Override
  public final void close() {
    ends.reversed().forEach(Runnable::run);
  }
}
