package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeConfig.Upkeep;
import org.junit.jupiter.api.Test;

/** When a node takes stock. */
class UpkeepTest {
  private static final Upkeep UPKEEP = new Upkeep(100, 1000, 1, 1, 1, 1);

  @Test
  void shouldTakeASnapshotAtTheEntryOrByteThreshold() {
    assertThat(UPKEEP.isSnapshotDue(99, 999, 0)).isFalse();
    assertThat(UPKEEP.isSnapshotDue(100, 0, 0)).isTrue();
    assertThat(UPKEEP.isSnapshotDue(0, 1000, 0)).isTrue();
  }

  @Test
  void shouldLetTheLogGrowByTheSizeOfALargeSnapshot() {
    assertThat(UPKEEP.isSnapshotDue(99, 4999, 5000)).isFalse();
    assertThat(UPKEEP.isSnapshotDue(99, 5000, 5000)).isTrue();
    assertThat(UPKEEP.isSnapshotDue(100, 1, 5000)).isTrue();
  }
}
