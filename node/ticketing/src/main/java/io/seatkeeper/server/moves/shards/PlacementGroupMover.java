package io.seatkeeper.server.moves.shards;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.ForgetGroup;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.MoveBegun;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.coordination.AddedShards;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.commands.ShardMoveRejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the group moves in progress while this node leads the catalogue, and cleans up after
 * finished ones. Polls every second, so a move survives the loss of the node that started it.
 */
public final class PlacementGroupMover implements ClusterParticipant.Mover, AutoCloseable {
  public static final long EVERY_MILLIS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(PlacementGroupMover.class);
  private static final Duration CATCH_UP = Duration.ofSeconds(5);
  private static final long MOVE_TIMEOUT_NANOS = Duration.ofSeconds(60).toNanos();
  private static final long POLL_MILLIS = 20;

  private final TimeSource time;
  private final ShardRouter shards;
  private final PlacementGroupMoveStep.Listener steps;
  private final long everyMillis;
  private final Semaphore wake = new Semaphore(0);
  private final Map<String, String> rejections = new ConcurrentHashMap<>();
  private final AtomicLong lastFrozenMillis = new AtomicLong();
  private final AtomicLong finished = new AtomicLong();
  private final AtomicLong aborted = new AtomicLong();
  private @Nullable ScheduledTask task;
  private volatile boolean closed;

  public PlacementGroupMover(
      ShardRouter shards,
      PlacementGroupMoveStep.Listener steps,
      long everyMillis,
      TimeSource time) {
    this.shards = shards;
    this.steps = steps;
    this.everyMillis = everyMillis;
    this.time = time;
  }

  public void start(Scheduler scheduler) {
    task = PeriodicTask.every(scheduler, 0, "group-mover", this::poll);
  }

  /** Returns the time for which the last group moved by this node could not sell. */
  public long lastFrozenMillis() {
    return lastFrozenMillis.get();
  }

  public long finishedMoves() {
    return finished.get();
  }

  public long abortedMoves() {
    return aborted.get();
  }

  @Override
  public void move(String group, String toShard) throws InterruptedException {
    long epoch = beginMove(group, toShard);
    wake.release();
    long deadline = time.nanos() + MOVE_TIMEOUT_NANOS;
    while (time.nanos() - deadline < 0 && !closed) {
      ShardPlacementView placement = placement(group);
      if (placement != null && (placement.movingTo() == null || placement.movingEpoch() > epoch)) {
        if (placement.epoch() >= epoch) {
          return;
        }
        String reason = rejections.remove(group);
        throw new PeerRejectedException(
            "Group "
                + group
                + " was not moved: "
                + (reason == null ? "the move was aborted." : reason));
      }
      time.sleep(Duration.ofMillis(POLL_MILLIS));
    }
    throw new PeerRejectedException(
        "The move of group "
            + group
            + " is taking a long time and is still running. See admin groups.");
  }

  private long beginMove(String group, String toShard) throws InterruptedException {
    if (shards.catalogue().read(AddedShards::readFrom).awaitsActivation(toShard)) {
      throw new PeerRejectedException(toShard + " does not accept events yet. See admin shards.");
    }
    Shard to = shards.named(toShard);
    if (to == null || !shards.eventShards().contains(to)) {
      throw new PeerRejectedException("There is no shard " + toShard + ". See admin shards.");
    }
    ShardPlacementView placement = placement(group);
    if (Cell.ofPlacement(placement).isPresent()) {
      throw new PeerRejectedException(
          "Group "
              + group
              + " is in another cell. Use the configuration of one of its nodes, or --to-cell.");
    }
    // The group may have left in the lost history, with an epoch that this move would overtake.
    CellMove latest = shards.catalogue().read(view -> CellMove.readFrom(view, group));
    if ((latest != null && !latest.phase().isSettled())
        || (shards.cells().isDivided()
            && shards.cells().own().incarnation() != to.status().incarnation())) {
      throw new PeerRejectedException(
          "The group is moving between cells, or this cell was restored and is not attached.");
    }
    rejections.remove(group);
    try {
      Reply reply = submit(shards.catalogue(), new BeginMove(group, toShard));
      return ((MoveBegun) reply.outcome()).epoch();
    } catch (ShardMoveRejectedException | ShardException e) {
      throw new PeerRejectedException(String.valueOf(e.getMessage()));
    }
  }

  private @Nullable ShardPlacementView placement(String group) {
    return shards.catalogue().read(view -> view.placement(group));
  }

  private void poll() throws InterruptedException {
    boolean _ = wake.tryAcquire(everyMillis, TimeUnit.MILLISECONDS);
    if (!closed && shards.shards().size() > 1 && shards.catalogue().status().leader()) {
      advanceMoves();
    }
  }

  private void advanceMoves() throws InterruptedException {
    try {
      shards.catalogue().awaitLatest(CATCH_UP).get();
      removeLeftovers();
      List<ShardPlacementView> placements =
          shards.catalogue().read(view -> view.indexes().movingPlacements());
      for (ShardPlacementView placement : placements) {
        if (Cell.ofShard(placement.movingTo()).isEmpty()) {
          driveMove(placement);
        }
      }
    } catch (ShardException e) {
      LOG.info("Could not advance group moves; will retry: {}", e.getMessage());
    } catch (ExecutionException e) {
      LOG.info("Could not advance group moves; will retry: {}", String.valueOf(e.getCause()));
    }
  }

  private void driveMove(ShardPlacementView placement) throws InterruptedException {
    String group = placement.group();
    Shard from = shards.named(placement.shard());
    Shard to = shards.named(String.valueOf(placement.movingTo()));
    if (from == null || to == null) {
      LOG.error(
          "Group {} is moving from or to a shard that this node does not have: {}",
          group,
          placement);
      return;
    }
    try {
      new PlacementGroupMove(
              shards.catalogue(),
              from,
              to,
              group,
              placement.movingEpoch(),
              this::submit,
              steps,
              lastFrozenMillis::set,
              time)
          .drive();
      finished.incrementAndGet();
      LOG.info(
          "Group {} moved from {} to {}; it was frozen for {} ms",
          group,
          from.name(),
          to.name(),
          lastFrozenMillis.get());
    } catch (ShardMoveRejectedException rejection) {
      aborted.incrementAndGet();
      rejections.put(group, String.valueOf(rejection.getMessage()));
      LOG.warn("Group {} stays on {}: {}", group, from.name(), rejection.getMessage());
    } catch (ShardException e) {
      LOG.info("Could not advance the move of group {}; will retry: {}", group, e.getMessage());
    }
  }

  /**
   * Removes moved groups from their sources one round after the move, so that every node has learnt
   * their new location first.
   */
  private void removeLeftovers() throws InterruptedException {
    for (Shard shard : shards.eventShards()) {
      for (PlacementGroupView group : shard.read(ShardView::groups)) {
        ShardPlacementView placement = placement(group.group());
        if (placement != null
            && Cell.ofShard(group.toShard()).isEmpty()
            && PlacementGroupMove.isLeftover(group, shard, placement)) {
          submit(shard, new ForgetGroup(group.group(), group.epoch()));
          steps.onStepDone(PlacementGroupMoveStep.FORGOTTEN);
        }
      }
    }
  }

  private Reply submit(Shard shard, Command command) throws InterruptedException {
    if (closed) {
      throw new ShardUnavailableException("This node is stopping.");
    }
    try {
      Reply reply = shard.submit(Request.unkeyed(command)).get();
      if (reply.outcome() instanceof Rejected rejection) {
        throw new ShardMoveRejectedException(rejection);
      }
      shard.await(reply.token(), CATCH_UP).get();
      return reply;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof ShardException shardFailure
          ? shardFailure
          : new IllegalStateException("a move step failed", e.getCause());
    }
  }

  @Override
  public void close() {
    closed = true;
    wake.release();

    if (task != null) {
      task.close();
    }
  }
}
