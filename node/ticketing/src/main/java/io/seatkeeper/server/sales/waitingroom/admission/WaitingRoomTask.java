package io.seatkeeper.server.sales.waitingroom.admission;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.AddTime;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.sales.waitingroom.draw.DrandClient;
import io.seatkeeper.server.sales.waitingroom.draw.DrawSeedComputer;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the waiting rooms of a node's shards each second: publishes the seeds of draws and, on
 * shards that this node leads, admits people and stops the clocks of paused sales. The next leader
 * resumes from the log; without a leader, admission stops.
 */
public final class WaitingRoomTask implements AutoCloseable {

  private static final String NAME = "room-keeper";
  private static final long INTERVAL_MILLIS = 1000;

  private final TimeSource time;
  private final ShardRouter shards;
  private final BooleanSupplier quick;
  private final DrawSeedComputer seeds;
  private final Map<Shard, LeaderState> leaderStates = new HashMap<>();
  private final Map<Shard, Set<Bytes>> undrawn = new HashMap<>();
  private @Nullable ScheduledTask task;

  /** The state that only a shard's leader keeps. */
  private record LeaderState(WaitingRoomAdmitter admitter, PausedSaleExtender extender) {}

  /**
   * Creates the task.
   *
   * @param quick whether this node's recent hold latency is on target
   */
  public WaitingRoomTask(
      ShardRouter shards, BooleanSupplier quick, DrandClient beacons, TimeSource time) {
    this.time = time;
    this.shards = shards;
    this.quick = quick;
    this.seeds = new DrawSeedComputer(beacons);
  }

  public void start(Scheduler scheduler) {
    task = PeriodicTask.every(scheduler, INTERVAL_MILLIS, NAME, this::processShards);
  }

  private void processShards() throws InterruptedException {
    boolean isQuick = quick.getAsBoolean();
    for (Shard shard : shards.eventShards()) {
      PeriodicTask.runLoggingFailure(NAME, () -> processShard(shard, isQuick));
    }
    seeds.retainOnly(undrawn.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
  }

  private void processShard(Shard shard, boolean isQuick) throws InterruptedException {
    for (RoomCommand seed : shard.read(view -> finishedSeeds(shard, view))) {
      var _ = shard.submit(Request.unkeyed(seed));
    }
    if (!shard.status().leader()) {
      leaderStates.remove(shard);
      return;
    }
    LeaderState leaderState =
        leaderStates.computeIfAbsent(
            shard, _ -> new LeaderState(new WaitingRoomAdmitter(), new PausedSaleExtender()));
    long logMillis = shard.logMillis();
    for (RoomCommand command :
        shard.read(view -> leaderCommands(view, leaderState, isQuick, logMillis))) {
      CompletableFuture<Reply> reply = shard.submit(Request.unkeyed(command));
      if (command instanceof AddTime extension && isDone(reply)) {
        leaderState.extender().recordExtension(extension);
      }
    }
  }

  /** If the outcome is unknown, the extension is granted again. */
  private static boolean isDone(CompletableFuture<Reply> reply) throws InterruptedException {
    try {
      return reply.get(PausedSaleExtender.AHEAD_MILLIS, TimeUnit.MILLISECONDS).outcome()
          instanceof Outcome.Done;
    } catch (ExecutionException | TimeoutException _) {
      return false;
    }
  }

  private List<RoomCommand> finishedSeeds(Shard shard, ShardView view) {
    List<RoomCommand> commands = new ArrayList<>();
    Set<Bytes> lines = new HashSet<>();
    for (EventView event : view.eventsWithRooms()) {
      WaitingRoomView room = Objects.requireNonNull(event.room());
      for (QueueDraw draw : room.draws()) {
        if (draw.closed() && !draw.isDrawn()) {
          lines.add(draw.queueHash());
          Optional.ofNullable(seeds.pollSeed(event.event(), draw, room.settings()))
              .ifPresent(commands::add);
        }
      }
    }
    undrawn.put(shard, lines);
    return commands;
  }

  private List<RoomCommand> leaderCommands(
      ShardView view, LeaderState leaderState, boolean isQuick, long logMillis) {
    List<RoomCommand> commands = new ArrayList<>();
    long nowMillis = TimeUnit.NANOSECONDS.toMillis(time.nanos());
    for (EventView event : view.eventsWithRooms()) {
      Optional.ofNullable(leaderState.admitter().nextAdmission(view, event, nowMillis, isQuick))
          .ifPresent(commands::add);
      Optional.ofNullable(leaderState.extender().dueExtension(view, event, logMillis))
          .ifPresent(commands::add);
    }
    return commands;
  }

  @Override
  public void close() {
    if (task != null) {
      task.close();
    }
    seeds.close();
  }
}
