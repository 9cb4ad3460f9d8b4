package io.seatkeeper.server.metrics;

import io.seatkeeper.replication.backup.ContinuousBackup;

/** The metrics of the continuous backup. */
public final class BackupMetrics {
  private BackupMetrics() {}

  public static void register(ContinuousBackup backup, MetricRegistry metricRegistry) {
    metricRegistry.gauge(
        "backup.copied.timestamp.seconds",
        "Time up to which this node's continuous backup is complete; 0 if it is empty",
        () -> backup.copiedWallMillis() / 1000.0);
    metricRegistry.gauge(
        "backup.failing",
        "1 while this node cannot write to its backup folder",
        () -> backup.lastError().isEmpty() ? 0 : 1);
  }
}
