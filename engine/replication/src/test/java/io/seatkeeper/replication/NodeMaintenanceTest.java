package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeConfig.Maintenance;
import org.junit.jupiter.api.Test;

/** When a node takes stock. */
class NodeMaintenanceTest {
  private static final Maintenance MAINTENANCE = new Maintenance(100, 1000, 1, 1, 1, 1);

  @Test
  void shouldTakeASnapshotAtTheEntryOrByteThreshold() {
    assertThat(MAINTENANCE.isSnapshotDue(99, 999, 0)).isFalse();
    assertThat(MAINTENANCE.isSnapshotDue(100, 0, 0)).isTrue();
    assertThat(MAINTENANCE.isSnapshotDue(0, 1000, 0)).isTrue();
  }

  @Test
  void shouldLetTheLogGrowByTheSizeOfALargeSnapshot() {
    assertThat(MAINTENANCE.isSnapshotDue(99, 4999, 5000)).isFalse();
    assertThat(MAINTENANCE.isSnapshotDue(99, 5000, 5000)).isTrue();
    assertThat(MAINTENANCE.isSnapshotDue(100, 1, 5000)).isTrue();
  }
}
