package io.seatkeeper.systemtests.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.faults.HangingDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class HangingDiskTest {
  private static final long HANGS_MILLIS = 2_000;

  @TempDir private Path folder;

  @Test
  void shouldBlockAndResumeWriters() throws Exception {
    Path data = folder.resolve("data");
    try (HangingDisk disk = Labs.hangingDisk(data)) {
      CompletableFuture<Void> hang = CompletableFuture.runAsync(() -> hang(disk));
      long longestNanos = 0;
      while (!hang.isDone()) {
        long startNanos = System.nanoTime();
        Files.writeString(data.resolve("file"), "something");
        longestNanos = Math.max(longestNanos, System.nanoTime() - startNanos);
      }
      hang.join();

      assertThat(Duration.ofNanos(longestNanos)).isGreaterThan(Duration.ofMillis(HANGS_MILLIS / 2));
      assertThat(data.resolve("file")).hasContent("something");
    }
  }

  @Test
  void shouldLeaveNothingMounted() throws IOException {
    Path data = folder.resolve("data");

    Labs.hangingDisk(data).close();

    assertThat(Files.readString(Path.of("/proc/self/mounts"), UTF_8))
        .doesNotContain(data.toString());
  }

  private static void hang(HangingDisk disk) {
    try {
      disk.hang(HANGS_MILLIS);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
