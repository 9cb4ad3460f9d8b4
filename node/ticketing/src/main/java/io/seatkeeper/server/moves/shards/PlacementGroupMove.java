package io.seatkeeper.server.moves.shards;

import io.seatkeeper.core.codec.PlacementGroupExportDecoder.ChartReference;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.AbandonMove;
import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.command.Command.FinishMove;
import io.seatkeeper.core.command.Command.ForgetGroup;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.UnfreezeGroup;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.state.commands.IdempotentCommandSender;
import io.seatkeeper.server.state.commands.ShardMoveRejectedException;
import io.seatkeeper.server.state.commands.ShardProvisioner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongConsumer;

/**
 * One move of a placement group. It has no state of its own: it resumes from the state that the
 * shards report, and every step is idempotent.
 *
 * @param frozenMillis receives the time for which the group could not sell
 */
record PlacementGroupMove(
    Shard catalogue,
    Shard from,
    Shard to,
    String group,
    long epoch,
    IdempotentCommandSender sender,
    PlacementGroupMoveStep.Listener steps,
    LongConsumer frozenMillis,
    TimeSource time) {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /**
   * Moves the group to its destination.
   *
   * @throws ShardMoveRejectedException if a shard rejects the move, and the group stays in place
   * @throws io.seatkeeper.replication.ShardException if a shard does not respond; call again later
   */
  void drive() throws InterruptedException {
    steps.onStepDone(PlacementGroupMoveStep.BEGUN);
    catchUp(from);
    catchUp(to);
    if (!isActiveAtDestination()) {
      try {
        transferGroup();
      } catch (ShardMoveRejectedException e) {
        if (e.isTransient()) {
          throw new ShardUnavailableException(
              "Conflict with another move driver: " + e.getMessage());
        }
        if (abort()) {
          throw e;
        }
      }
    }
    sender.send(catalogue, new FinishMove(group, epoch));
    steps.onStepDone(PlacementGroupMoveStep.FINISHED);
  }

  private void transferGroup() throws InterruptedException {
    PlacementGroupView groupView = to.read(view -> view.group(group));
    if (groupView.state() == GroupState.FROZEN && groupView.epoch() < epoch) {
      // An earlier move left a frozen copy at the destination.
      sender.send(to, new ForgetGroup(group, groupView.epoch()));
    }
    ShardProvisioner provisioner = new ShardProvisioner(sender);
    copyBeforeFreeze(provisioner);
    sender.send(from, new FreezeGroup(group, epoch, to.name()));
    long frozenNanos = time.nanos();
    steps.onStepDone(PlacementGroupMoveStep.FROZEN);
    PlacementGroupExport export = from.export(group, epoch);
    if (export == null) {
      throw new ShardUnavailableException("Group " + group + " is no longer frozen.");
    }
    for (ChartReference chart : export.charts()) {
      provisioner.copyWorkspace(from, to, chart.workspace());
      provisioner.copyChart(to, readChart(chart));
    }
    steps.onStepDone(PlacementGroupMoveStep.COPIED);
    List<Bytes> pieces = export.chunks();
    long upload = ThreadLocalRandom.current().nextLong();
    for (int piece = 0; piece < pieces.size(); piece++) {
      sender.send(
          to,
          new ActivateGroupChunk(
              group, epoch, from.name(), upload, piece, pieces.size(), pieces.get(piece)));
    }
    frozenMillis.accept((time.nanos() - frozenNanos) / 1_000_000);
    steps.onStepDone(PlacementGroupMoveStep.ACTIVATED);
  }

  /** Copies workspaces and charts before the freeze, to keep it short. */
  private void copyBeforeFreeze(ShardProvisioner provisioner) throws InterruptedException {
    for (ChartView chart : from.read(this::chartsOfGroup)) {
      provisioner.copyWorkspace(from, to, chart.workspace());
      provisioner.copyChart(to, chart);
    }
  }

  private List<ChartView> chartsOfGroup(ShardView view) {
    List<ChartView> charts = new ArrayList<>();
    for (EventView event : view.indexes().eventsWithPrefix(group)) {
      if (event.group().equals(group)) {
        charts.add(
            Objects.requireNonNull(
                view.chart(event.workspace(), event.chart(), event.chartVersion())));
      }
    }
    return charts;
  }

  private ChartView readChart(ChartReference chart) {
    return Objects.requireNonNull(
        from.read(view -> view.chart(chart.workspace(), chart.chart(), chart.version())),
        "a group's charts must be on its shard");
  }

  /**
   * Aborts the move. The destination is fenced first, so the group never sells on two shards,
   * whatever another driver is doing. If the destination knows a later move, another driver has
   * ended this one: the source's copy may be stale, and is left as it is.
   *
   * @return false if the group is already active at the destination
   */
  private boolean abort() throws InterruptedException {
    try {
      sender.send(to, new UnfreezeGroup(group, epoch));
    } catch (ShardMoveRejectedException e) {
      catchUp(to);
      if (isActiveAtDestination()) {
        return false;
      }
      long latest = to.read(view -> view.group(group)).epoch();
      if (latest != epoch) {
        throw new ShardUnavailableException(
            latest > epoch
                ? "Move " + epoch + " of group " + group + " was ended by another driver."
                : "Could not fence group %s out of %s: %s"
                    .formatted(group, to.name(), e.getMessage()));
      }
    }
    steps.onStepDone(PlacementGroupMoveStep.KEPT_OUT);
    sender.send(from, new UnfreezeGroup(group, epoch));
    steps.onStepDone(PlacementGroupMoveStep.UNFROZEN);
    sender.send(catalogue, new AbandonMove(group, epoch));
    return true;
  }

  private boolean isActiveAtDestination() {
    PlacementGroupView groupView = to.read(view -> view.group(group));
    return groupView.state() == GroupState.ACTIVE && groupView.epoch() == epoch;
  }

  private static void catchUp(Shard shard) throws InterruptedException {
    try {
      shard.awaitLatest(CATCH_UP).get();
    } catch (ExecutionException e) {
      throw new ShardUnavailableException(
          "Shard " + shard.name() + " did not report its progress: " + e.getCause());
    }
  }

  /** Whether a frozen copy is obsolete: the group is placed elsewhere, and is not moving back. */
  static boolean isLeftover(
      PlacementGroupView frozenGroup, Shard shard, ShardPlacementView placement) {
    return frozenGroup.state() == GroupState.FROZEN
        && placement.epoch() >= frozenGroup.epoch()
        && !placement.shard().equals(shard.name())
        && !shard.name().equals(placement.movingTo());
  }
}
