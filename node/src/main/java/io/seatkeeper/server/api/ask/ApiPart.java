package io.seatkeeper.server.api.ask;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.live.Announcement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What one package of endpoints adds to a node. It wires itself when it is made; what parts above
 * it need stands in its fields.
 */
public abstract class ApiPart implements AutoCloseable {
  private final List<Route> routes = new ArrayList<>();
  private final List<EventPapers> papers = new ArrayList<>();
  private final List<Announcement> announcements = new ArrayList<>();
  private final List<Consumer<Scheduler>> starts = new ArrayList<>();
  private final List<Runnable> ends = new ArrayList<>();

  protected final void answers(Route route) {
    routes.add(route);
  }

  protected final void answers(List<Route> more) {
    routes.addAll(more);
  }

  /** Keeps something about events beside their sales, which goes with them. */
  protected final void keeps(EventPapers kind) {
    papers.add(kind);
  }

  /** Those who watch an event are told of it, besides its map. */
  protected final void tells(Announcement announcement) {
    announcements.add(announcement);
  }

  /** Does something again and again, from when all parts are there. */
  protected final void repeats(Function<Scheduler, ScheduledTask> work) {
    starts.add(scheduler -> ends(work.apply(scheduler)::close));
  }

  protected final void starts(Consumer<Scheduler> start) {
    starts.add(start);
  }

  /** Closes something at the end; what was named last is closed first. */
  protected final void ends(Runnable end) {
    ends.add(end);
  }

  public final List<Route> routes() {
    return List.copyOf(routes);
  }

  public final List<EventPapers> papers() {
    return List.copyOf(papers);
  }

  public final List<Announcement> announcements() {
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
