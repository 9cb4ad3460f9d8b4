package io.seatkeeper.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NodeProcessTest {
  private static final String WHY = "ERROR The node stops (disk): No space left on device.";

  @Test
  void shouldReportANodesExitReasonDespiteLaterOutput() {
    List<String> log = List.of("ready", WHY, "503", "503", "503", "503", "503", "503");

    assertThat(NodeProcess.summariseLog(log)).isEqualTo(WHY);
  }

  @Test
  void shouldReportTheLastLinesWhenNoExitReasonIsGiven() {
    List<String> log = List.of("1", "2", "3", "4", "5", "6");

    assertThat(NodeProcess.summariseLog(log)).isEqualTo("2 3 4 5 6");
    assertThat(NodeProcess.summariseLog(List.of())).isEmpty();
  }
}
