package io.seatkeeper.replication.coordination;

import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.placement.Topology;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides when the planner may act: only in a cluster that has been stable for a while. */
final class PlacementSchedule {
  /** After a change that the planner did not make, such as an election or a manual transfer. */
  static final Duration AFTER_CHANGE = Duration.ofSeconds(20);

  /** Longer than it takes to hear the result of a step from every node. */
  static final Duration AFTER_STEP = Duration.ofSeconds(2);

  private static final int MAX_DOUBLINGS = 6;

  private final LongSupplier nanoTime;
  private @Nullable Topology expected;
  private long changedNanos;
  private long pausedUntilNanos;
  private int failures;

  PlacementSchedule(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.pausedUntilNanos = nanoTime.getAsLong();
  }

  /** Another node runs the planner. */
  void standBy() {
    expected = null;
  }

  /** Whether a step may be taken now. Never during an upgrade, or while a node warms up. */
  boolean isDue(List<PeerStatus> nodes, Topology topology) {
    long now = nanoTime.getAsLong();
    if (now - pausedUntilNanos < 0) {
      return false;
    }
    if (!topology.equals(expected)) {
      expected = topology;
      changedNanos = now;
    }
    return now - changedNanos >= AFTER_CHANGE.toNanos()
        && nodes.stream().map(PeerStatus::build).distinct().count() == 1
        && nodes.stream().noneMatch(PlacementSchedule::isWarmingUp);
  }

  private static boolean isWarmingUp(PeerStatus node) {
    return node.votes() && node.openMillis() > 0 && node.openMillis() < PeerStatus.WARM_MILLIS;
  }

  void onStepDone(Topology result) {
    expected = result;
    failures = 0;
    pause();
  }

  void onStepFailed() {
    failures = Math.min(failures + 1, MAX_DOUBLINGS);
    pause();
  }

  private void pause() {
    pausedUntilNanos = nanoTime.getAsLong() + (AFTER_STEP.toNanos() << failures);
  }
}
