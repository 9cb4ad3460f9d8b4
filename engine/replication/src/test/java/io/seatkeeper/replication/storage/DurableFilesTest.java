package io.seatkeeper.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
final class DurableFilesTest {
  private static final int LOOKS = 1_000;

  @TempDir private Path root;

  /** A log writes its files anew while another one's names are made durable. */
  @Test
  void shouldSyncDirectoriesInWhichOthersWrite() throws IOException {
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Integer> writer =
        CompletableFuture.supplyAsync(() -> {
          int written = 0;
          while (!done.get()) {
            write(root.resolve("log").resolve("current"), written++);
          }
          return written;
        });
    for (int look = 0; look < LOOKS; look++) {
      DurableFiles.syncDirectories(root);
    }
    done.set(true);

    assertThat(writer.join()).isPositive();
  }

  private static void write(Path directory, int number) {
    try {
      Files.createDirectories(directory);
      Path file = Files.createFile(directory.resolve("meta.tmp"));
      Files.delete(file);
      if (number % 10 == 0) {
        Files.delete(directory);
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
