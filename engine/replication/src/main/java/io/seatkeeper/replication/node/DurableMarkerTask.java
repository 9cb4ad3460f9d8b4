package io.seatkeeper.replication.node;

import io.seatkeeper.replication.NodeConfig.Maintenance;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Updates the data directory's markers of how far its logs are durable. */
final class DurableMarkerTask implements AutoCloseable {
  private final List<Marker> markers;
  private final NodeHealth health;
  private final ScheduledTask task;

  @FunctionalInterface
  interface Marker {
    /** Records the last entry that is both applied and on this node's disk. */
    void renew() throws IOException;
  }

  DurableMarkerTask(
      List<Marker> markers, Maintenance maintenance, Scheduler scheduler, NodeHealth health) {
    this.markers = List.copyOf(markers);
    this.health = health;
    Duration interval = Duration.ofMillis(maintenance.markerMillis());
    this.task = scheduler.newTask(() -> interval, "marker", this::renewOrFailNode);
  }

  /**
   * Writes the markers once, and then periodically.
   *
   * @throws NodeStartException when the marker cannot be written
   */
  void start() {
    try {
      renew();
    } catch (IOException | RuntimeException e) {
      throw new NodeStartException(failureMessage(e), e);
    }
    task.start();
  }

  void renew() throws IOException {
    for (Marker marker : markers) {
      marker.renew();
    }
  }

  private void renewOrFailNode() {
    try {
      renew();
    } catch (IOException | RuntimeException e) {
      task.cancel();
      health.failNode(StopReason.DISK, failureMessage(e), e);
    }
  }

  private static String failureMessage(Exception failure) {
    return "The marker in the data directory cannot be written: "
        + NodeHealth.rootMessage(failure)
        + ". Free up disk space or replace the disk, then restart: no acknowledged data is lost.";
  }

  @Override
  public void close() {
    task.stop();
  }
}
