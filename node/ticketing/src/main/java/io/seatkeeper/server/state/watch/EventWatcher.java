package io.seatkeeper.server.state.watch;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.personaldata.store.PersonalDataJournal;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a task for the events that have changed or are due, so that an idle round costs the same
 * however much is stored. For one thread.
 *
 * <p>Any event is visited when it changes, or one of its documents does. A <em>followed</em> event
 * is also visited for changes of its orders, and of its group's documents and records. Whenever
 * changes may have been missed, as on a new leader, all events in memory are visited without their
 * states.
 *
 * @param <S> what the task remembers about a followed event
 */
public final class EventWatcher<S> {
  public static final long ROUND_MILLIS = 1000;

  private static final Logger LOG = LoggerFactory.getLogger(EventWatcher.class);

  private final String name;
  private final @Nullable PersonalDataStore personalData;
  private final Handler<S> handler;
  private final ShardRouter.PerShard<ShardWatch<S>> watches;
  private Object settings = "";

  /** The work for one event. It must follow from stored state, and be safe to repeat. */
  @FunctionalInterface
  public interface Handler<S> {
    /**
     * A call that throws is repeated in the next round, without a state.
     *
     * @param state the last call's result; null if anything may have changed
     * @return a state to follow the event, or else null
     */
    @Nullable S visit(EventVisit visit, @Nullable S state) throws InterruptedException;
  }

  private EventWatcher(
      String name,
      ShardRouter shards,
      @Nullable PersonalDataStore personalData,
      TimeSource time,
      Triggers triggers,
      Handler<S> handler) {
    this.name = name;
    this.personalData = personalData;
    this.handler = handler;
    PersonalDataJournal records =
        personalData == null || triggers.records().isEmpty()
            ? null
            : new PersonalDataJournal(personalData);
    this.watches =
        shards.attach(
            shard -> new ShardWatch<S>(shard, shards.catalogue(), records, time, triggers),
            ShardWatch::stop);
  }

  /** Watches the shards that this node leads. */
  public static <S> EventWatcher<S> onShardLeaders(
      String name, ShardRouter shards, TimeSource time, Triggers triggers, Handler<S> handler) {
    return new EventWatcher<>(name, shards, null, time, triggers, handler);
  }

  /** Watches all shards while this node leads the personal data log. */
  public static <S> EventWatcher<S> onPersonalDataLeader(
      String name,
      ShardRouter shards,
      PersonalDataStore personalData,
      TimeSource time,
      Triggers triggers,
      Handler<S> handler) {
    return new EventWatcher<>(name, shards, personalData, time, triggers, handler);
  }

  /** Runs a round every second. */
  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, ROUND_MILLIS, name, this::runRound);
  }

  /** Drops all states and deadlines. The next round visits every event. */
  public void reset() {
    watches.all().forEach(ShardWatch::stop);
  }

  /** Resets the watcher if settings that apply to many events differ from the last call's. */
  public void resetIfChanged(Object current) {
    if (!current.equals(settings)) {
      settings = current;
      reset();
    }
  }

  public void runRound() throws InterruptedException {
    for (ShardWatch<S> watch : watches.all()) {
      if (personalData == null ? watch.shard().isLedHere() : personalData.isLeader()) {
        PeriodicTask.runLoggingFailure(name, () -> visitDueEvents(watch));
      } else {
        watch.stop();
      }
    }
  }

  private void visitDueEvents(ShardWatch<S> watch) throws InterruptedException {
    for (Map.Entry<Integer, Set<String>> entry : watch.takeDue().entrySet()) {
      PeriodicTask.runLoggingFailure(name, () -> visit(watch, entry.getKey(), entry.getValue()));
    }
  }

  private void visit(ShardWatch<S> watch, int number, Set<String> orders)
      throws InterruptedException {
    S before = watch.unfollow(number);
    try {
      EventVisit.Summary event = watch.shard().read(view -> EventVisit.Summary.of(view, number));
      if (event != null && isMoving(event)) {
        // No change is published when a move is aborted.
        watch.markDirty(number);
      } else if (event != null) {
        LOG.trace("Task {} visits event {}", name, event.key());
        S after = handler.visit(watch.newVisit(event, orders), before);
        if (after != null) {
          watch.follow(event, after);
        }
      }
    } catch (RuntimeException e) {
      watch.markDirty(number);
      throw e;
    }
  }

  private boolean isMoving(EventVisit.Summary event) {
    return event.frozen()
        || (personalData != null && personalData.fences().isFenced(event.group()));
  }
}
