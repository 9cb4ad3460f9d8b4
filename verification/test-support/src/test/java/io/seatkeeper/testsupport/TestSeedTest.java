package io.seatkeeper.testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TestSeedTest {
  @Test
  void shouldStartAtOneUnlessAnotherSeedIsRequested() {
    assertThat(TestSeed.first(null, null)).isEqualTo(1);
  }

  @Test
  void shouldStartAtTheSeedOfTheRotation() {
    assertThat(TestSeed.first(null, "123")).isEqualTo(123);
  }

  @Test
  void shouldPreferAReplayedSeedToThatOfTheRotation() {
    assertThat(TestSeed.first("7", "123")).isEqualTo(7);
  }

  /** A replay that silently ran the default seed would seem to show that a failure is fixed. */
  @Test
  void shouldRejectASeedThatIsNotANumber() {
    assertThatThrownBy(() -> TestSeed.first("SEED", null)).hasMessageContaining("SEED");
  }
}
