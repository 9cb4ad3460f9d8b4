package io.seatkeeper.testbed.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnexpectedNodeExitsTest {
  private static final String FULL = "The log cannot be written: No space left on device.";

  private final FakeStage stage = new FakeStage(List.of("n1", "n2", "n3"), Path.of("none"));
  private final UnexpectedNodeExits exits = new UnexpectedNodeExits(stage, "n3");

  @Test
  void shouldReportOnceANodeThatExitedWithAFault() {
    stage.end("n2", "The state differs from the log's.");

    assertThat(exits.pollNewExits())
        .containsExactly("n2 ended itself: The state differs from the log's.");
    assertThat(exits.pollNewExits()).isEmpty();
  }

  @Test
  void shouldExcuseAFullDiskOnlyWhereOneIsFilled() {
    stage.end("n3", FULL);
    assertThat(exits.pollNewExits()).isEmpty();

    stage.end("n3", "The state differs from the log's.");
    stage.end("n1", FULL);
    assertThat(exits.pollNewExits()).hasSize(2);
  }
}
