package io.seatkeeper.replication.entry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class VoterClocksTest {
  private static final long HOUR = 3_600_000;
  private static final long NOW = 1_700_000_000_000L;
  private static final long NANOS = 77_000_000_000L;

  @Test
  void shouldKeepItsOwnClockWhereNobodyElseVotes() {
    assertThat(VoterClocks.NONE.median(NOW, NANOS)).isEqualTo(NOW);
  }

  @Test
  void shouldNotFollowItsOwnClockAgainstAllOthers() {
    VoterClocks clocks = new VoterClocks(List.of(heard(NOW), heard(NOW)), 0);

    assertThat(clocks.median(NOW + HOUR, NANOS)).isEqualTo(NOW + 5);
    assertThat(clocks.median(NOW - HOUR, NANOS)).isEqualTo(NOW - 5);
  }

  @Test
  void shouldIgnoreASingleVoterWhoseClockIsAhead() {
    VoterClocks clocks = new VoterClocks(List.of(heard(NOW + HOUR), heard(NOW)), 0);

    assertThat(clocks.median(NOW, NANOS)).isEqualTo(NOW);
  }

  @Test
  void shouldKeepItsOwnClockWhereTheOthersMayAgree() {
    VoterClocks clocks = new VoterClocks(List.of(heard(NOW + 4), heard(NOW + 3)), 0);

    assertThat(clocks.median(NOW, NANOS)).isEqualTo(NOW);
  }

  @Test
  void shouldExtrapolateTheClockOfAnAbsentVoter() {
    VoterClocks clocks = new VoterClocks(List.of(heard(NOW), heard(NOW)), 0);

    assertThat(clocks.median(NOW + HOUR, NANOS + 60_000_000_000L)).isEqualTo(NOW + 60_000 + 5);
  }

  @Test
  void shouldFollowTheEarlierClockOfTwoVoters() {
    VoterClocks clocks = new VoterClocks(List.of(heard(NOW)), 0);

    assertThat(clocks.median(NOW + HOUR, NANOS)).isEqualTo(NOW + 5);
    assertThat(clocks.median(NOW - HOUR, NANOS)).isEqualTo(NOW - HOUR);
  }

  @Test
  void shouldNotAdvanceTimeBeforeAMajorityHasReported() {
    assertThat(new VoterClocks(List.of(), 2).median(NOW, NANOS)).isNegative();
    assertThat(new VoterClocks(List.of(heard(NOW)), 1).median(NOW + HOUR, NANOS))
        .isEqualTo(NOW + 5);
  }

  private static VoterClocks.Reading heard(long wallMillis) {
    return new VoterClocks.Reading(wallMillis, NANOS, 5);
  }
}
