package io.seatkeeper.testbed.bench;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A CPU core to which a benchmark pins a process with {@code taskset}. Linux only.
 *
 * @param number as the system counts them, from 0
 */
record PinnedCpuCore(int number) {
  private static final long TIMEOUT_SECONDS = 10;

  List<String> commandPrefix() {
    return List.of("taskset", "-c", String.valueOf(number));
  }

  /** Also pins all current and future threads. */
  void pinThisProcess() throws IOException, InterruptedException {
    String pid = String.valueOf(ProcessHandle.current().pid());
    Process pinning =
        new ProcessBuilder("taskset", "-a", "-p", "-c", String.valueOf(number), pid)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (!pinning.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || pinning.exitValue() != 0) {
      throw new IOException("taskset cannot keep this process on core " + number + ".");
    }
  }
}
