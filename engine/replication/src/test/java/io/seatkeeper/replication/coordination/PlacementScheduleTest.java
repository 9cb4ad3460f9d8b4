package io.seatkeeper.replication.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.placement.PlacementStep;
import io.seatkeeper.replication.placement.Topology;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PlacementScheduleTest {
  private static final Topology BEFORE =
      new Topology(List.of(), List.of(new Topology.Log("main", true, List.of("a", "b"), "a")));
  private static final Topology AFTER = BEFORE.after(new PlacementStep.TransferLeader("main", "b"));
  private static final PeerStatus.Profile PROFILE =
      new PeerStatus.Profile("", 0, 1, 0, "", CellDirectory.NONE);
  private static final PeerStatus WARM = node("1", 30_000, PROFILE);

  private final AtomicLong nanos = new AtomicLong();
  private final PlacementSchedule schedule = new PlacementSchedule(nanos::get);

  private static PeerStatus node(String build, long openMillis, PeerStatus.Profile profile) {
    return new PeerStatus(
        "n",
        "c",
        1,
        1,
        "n",
        "local",
        "a:1",
        true,
        false,
        0,
        List.of(),
        List.of(),
        new NodeBuildInfo(build, 1),
        true,
        new PeerStatus.Ages(0, 0),
        openMillis,
        profile);
  }

  private int secondsUntilDue(Topology topology) {
    int seconds = 0;
    for (; !schedule.isDue(List.of(WARM), topology) && seconds < 1000; seconds++) {
      nanos.addAndGet(1_000_000_000);
    }
    return seconds;
  }

  @BeforeEach
  void settle() {
    assertThat(secondsUntilDue(BEFORE)).isEqualTo(20);
  }

  @Test
  void shouldRestAfterAChangeThatItDidNotMake() {
    assertThat(secondsUntilDue(AFTER)).isEqualTo(20);
  }

  @Test
  void shouldPauseBrieflyAfterItsOwnStep() {
    schedule.onStepDone(AFTER);

    assertThat(secondsUntilDue(AFTER)).isEqualTo(2);
  }

  @Test
  void shouldBackOffWhileStepsFail() {
    for (int seconds : List.of(4, 8, 16, 32, 64, 128, 128)) {
      schedule.onStepFailed();
      assertThat(secondsUntilDue(BEFORE)).isEqualTo(seconds);
    }
  }

  @Test
  void shouldPostponePlacementWhileANodeHasJustStarted() {
    assertThat(schedule.isDue(List.of(WARM, node("1", 29_000, PROFILE)), BEFORE)).isFalse();
  }

  @Test
  void shouldRestDuringAnUpgrade() {
    assertThat(schedule.isDue(List.of(WARM, node("2", 30_000, PROFILE)), BEFORE)).isFalse();
  }
}
