package io.seatkeeper.testbed.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FaultPlanTest {
  private static final Set<RehearsedFault.Variant> ALL =
      EnumSet.allOf(RehearsedFault.Variant.class);

  @Test
  void shouldDrawTheSameFaultsFromTheSameSeed() {
    assertThat(faults(7, ALL, 50)).isEqualTo(faults(7, ALL, 50));
    assertThat(faults(7, ALL, 50)).isNotEqualTo(faults(8, ALL, 50));
  }

  @Test
  void shouldPlanEveryKindOfFaultInEachRound() {
    int kinds = FaultKind.nodeFaults().size();
    List<RehearsedFault> faults = faults(3, ALL, 4 * kinds);

    for (int round = 0; round < 4; round++) {
      assertThat(faults.subList(round * kinds, (round + 1) * kinds))
          .extracting(fault -> fault.variant().kind())
          .containsExactlyInAnyOrderElementsOf(FaultKind.nodeFaults());
    }
  }

  @Test
  void shouldPlanEveryVariantOfAKindBeforeRepeatingOne() {
    List<RehearsedFault.Variant> disk = FaultKind.DISK.variants();

    List<RehearsedFault> faults = faults(5, EnumSet.copyOf(disk), 2 * disk.size());

    assertThat(faults.subList(0, disk.size()))
        .extracting(RehearsedFault::variant)
        .containsExactlyInAnyOrderElementsOf(disk);
  }

  @Test
  void shouldLeaveOutImpossibleFaults() {
    Set<RehearsedFault.Variant> possible =
        EnumSet.of(RehearsedFault.Variant.KILLED, RehearsedFault.Variant.TAIL_TORN);

    assertThat(faults(5, possible, 20))
        .extracting(RehearsedFault::variant)
        .hasSameElementsAs(possible);
    assertThat(new FaultPlan(5, Set.of()).isEmpty()).isTrue();
  }

  @Test
  void shouldKeepEachFaultsDurationWithinTheBoundsOfItsVariant() {
    assertThat(faults(11, ALL, 200))
        .allSatisfy(fault ->
            assertThat(fault.lastsMillis())
                .isBetween(fault.variant().minMillis(), fault.variant().maxMillis()));
  }

  private static List<RehearsedFault> faults(
      long seed, Set<RehearsedFault.Variant> possible, int count) {
    FaultPlan plan = new FaultPlan(seed, possible);
    List<RehearsedFault> faults = new ArrayList<>();
    for (int fault = 0; fault < count; fault++) {
      faults.add(plan.nextFault());
    }
    return faults;
  }
}
