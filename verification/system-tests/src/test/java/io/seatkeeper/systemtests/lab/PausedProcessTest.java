package io.seatkeeper.systemtests.lab;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.testbed.faults.PausedProcess;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class PausedProcessTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final char STOPPED = 'T';

  private Process process;

  @BeforeEach
  void start() throws IOException {
    process = new ProcessBuilder("sleep", "600").start();
  }

  @AfterEach
  void end() {
    process.destroyForcibly();
  }

  @Test
  void shouldStayPausedUntilResumed() throws IOException {
    try (PausedProcess _ = PausedProcess.pause(process.pid())) {
      Until.holds("it stands still", TIMEOUT, () -> state() == STOPPED);
    }
    Until.holds("it goes on", TIMEOUT, () -> state() != STOPPED);
  }

  @Test
  void shouldReportThatThereIsNoSuchProcess() throws Exception {
    process.destroyForcibly().waitFor();

    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> PausedProcess.pause(process.pid()))
        .withMessageContaining("The process " + process.pid() + " cannot be paused");
  }

  /** The letter behind the name in what the kernel says of the process. */
  private char state() {
    try {
      String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      return stat.charAt(stat.lastIndexOf(')') + 2);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
