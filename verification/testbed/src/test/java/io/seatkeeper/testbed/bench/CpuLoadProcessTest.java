package io.seatkeeper.testbed.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
@Tag("integration")
class CpuLoadProcessTest {
  @Test
  void shouldTakeSomeOfTheProcessorUntilItIsClosed() throws Exception {
    CpuLoadProcess competing = CpuLoadProcess.start(List.of());
    try (competing) {
      while (competing.coreShare() < 0.05) {
        Thread.onSpinWait();
      }
    }
    assertThat(competing.alive()).isFalse();
  }

  @Test
  void shouldEndWithItsParent() throws Exception {
    Process process = new ProcessBuilder(CpuLoadProcess.command(List.of())).start();

    process.getOutputStream().close();

    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
  }
}
