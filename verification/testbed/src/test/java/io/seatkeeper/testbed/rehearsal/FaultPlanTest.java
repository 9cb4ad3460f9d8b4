package io.seatkeeper.testbed.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FaultPlanTest {
  private static final Set<RehearsedFault.Way> ALL = EnumSet.allOf(RehearsedFault.Way.class);

  @Test
  void shouldDrawTheSameFaultsFromTheSameSeed() {
    assertThat(faults(7, ALL, 50)).isEqualTo(faults(7, ALL, 50));
    assertThat(faults(7, ALL, 50)).isNotEqualTo(faults(8, ALL, 50));
  }

  @Test
  void shouldBringEveryKindInEachRound() {
    int kinds = FaultKind.ofNodes().size();
    List<RehearsedFault> faults = faults(3, ALL, 4 * kinds);

    for (int round = 0; round < 4; round++) {
      assertThat(faults.subList(round * kinds, (round + 1) * kinds))
          .extracting(fault -> fault.way().kind())
          .containsExactlyInAnyOrderElementsOf(FaultKind.ofNodes());
    }
  }

  @Test
  void shouldBringEveryWayOfAKindBeforeOneComesAgain() {
    List<RehearsedFault.Way> disk = FaultKind.DISK.ways();

    List<RehearsedFault> faults = faults(5, EnumSet.copyOf(disk), 2 * disk.size());

    assertThat(faults.subList(0, disk.size()))
        .extracting(RehearsedFault::way)
        .containsExactlyInAnyOrderElementsOf(disk);
  }

  @Test
  void shouldLeaveOutWhatCannotBeDone() {
    Set<RehearsedFault.Way> possible =
        EnumSet.of(RehearsedFault.Way.KILLED, RehearsedFault.Way.TAIL_TORN);

    assertThat(faults(5, possible, 20)).extracting(RehearsedFault::way).hasSameElementsAs(possible);
    assertThat(new FaultPlan(5, Set.of()).isEmpty()).isTrue();
  }

  @Test
  void shouldKeepToTheLengthsOfEachWay() {
    assertThat(faults(11, ALL, 200))
        .allSatisfy(
            fault ->
                assertThat(fault.lastsMillis())
                    .isBetween(fault.way().leastMillis(), fault.way().mostMillis()));
  }

  private static List<RehearsedFault> faults(
      long seed, Set<RehearsedFault.Way> possible, int count) {
    FaultPlan plan = new FaultPlan(seed, possible);
    List<RehearsedFault> faults = new ArrayList<>();
    for (int fault = 0; fault < count; fault++) {
      faults.add(plan.next());
    }
    return faults;
  }
}
