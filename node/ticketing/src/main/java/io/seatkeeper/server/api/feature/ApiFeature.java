package io.seatkeeper.server.api.feature;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.livefeed.LiveAnnouncement;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.placement.CellExport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The routes and tasks that one package adds to a node. A feature wires its package on
 * construction. Only a feature may know another: services take their collaborators one by one.
 */
public abstract class ApiFeature implements AutoCloseable {
  private final List<Route> routes = new ArrayList<>();
  private final List<MoveParticipant> moveParticipants = new ArrayList<>();
  private final List<LiveAnnouncement> announcements = new ArrayList<>();
  private final List<Consumer<Scheduler>> startActions = new ArrayList<>();
  private final List<Runnable> closeActions = new ArrayList<>();

  protected final void addRoutes(Route route) {
    routes.add(route);
  }

  protected final void addRoutes(List<Route> newRoutes) {
    routes.addAll(newRoutes);
  }

  /** Adds a message to events' live feeds. */
  protected final void addAnnouncement(LiveAnnouncement announcement) {
    announcements.add(announcement);
  }

  /** Registers a periodic task, which starts once all features exist. */
  protected final void schedule(Function<Scheduler, ScheduledTask> work) {
    startActions.add(scheduler -> onClose(work.apply(scheduler)::close));
  }

  /** The same for work that only needs an interval and a name. */
  protected final void scheduleEvery(long millis, String name, Scheduler.Work work) {
    schedule(scheduler -> PeriodicTask.every(scheduler, millis, name, work));
  }

  protected final void onStart(Consumer<Scheduler> start) {
    startActions.add(start);
  }

  /** Registers a clean-up action. They run in reverse order. */
  protected final void onClose(Runnable end) {
    closeActions.add(end);
  }

  protected static CellExport.Factory exportsOf(ApiContext context) {
    return new CellExport.Factory(
        context.cells(),
        context.shards(),
        context.dispatcher(),
        context.background(),
        context.time());
  }

  public final List<Route> routes() {
    return List.copyOf(routes);
  }

  public final List<LiveAnnouncement> announcements() {
    return List.copyOf(announcements);
  }

  /** Starts the feature's background tasks. */
  public final void start(Scheduler scheduler) {
    startActions.forEach(start -> start.accept(scheduler));
  }

  @Override
  public final void close() {
    closeActions.reversed().forEach(Runnable::run);
  }

  protected final void addMoveParticipant(MoveParticipant participant) {
    moveParticipants.add(participant);
  }

  public final List<MoveParticipant> moveParticipants() {
    return List.copyOf(moveParticipants);
  }
}
