package io.seatkeeper.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeKillScheduleTest {
  @Test
  void shouldKillOneNodeEachTimeTheTimeHasPassed() {
    NodeKillSchedule schedule = new NodeKillSchedule(1_000, 7);

    assertThat(schedule.nodeToKill(999, 3)).isEqualTo(-1);
    assertThat(schedule.nodeToKill(1_000, 3)).isBetween(0, 2);
    assertThat(schedule.nodeToKill(1_200, 3)).isEqualTo(-1);
    assertThat(schedule.nodeToKill(2_100, 3)).isBetween(0, 2);
    assertThat(schedule.nodeToKill(3_050, 3))
        .as("a late one does not bring the next one forward")
        .isEqualTo(-1);
  }

  @Test
  void shouldReachEveryNodeAndDependOnItsSeedAlone() {
    assertThat(victims(7)).isEqualTo(victims(7)).contains(0, 1, 2);
    assertThat(victims(7)).isNotEqualTo(victims(8));
  }

  @Test
  void shouldKillNobodyWithoutAnInterval() {
    assertThat(new NodeKillSchedule(0, 7).nodeToKill(Long.MAX_VALUE, 3)).isEqualTo(-1);
  }

  private static List<Integer> victims(long seed) {
    NodeKillSchedule schedule = new NodeKillSchedule(10, seed);
    List<Integer> victims = new ArrayList<>();
    for (int kill = 1; kill <= 30; kill++) {
      victims.add(schedule.nodeToKill(kill * 10L, 3));
    }
    return victims;
  }
}
