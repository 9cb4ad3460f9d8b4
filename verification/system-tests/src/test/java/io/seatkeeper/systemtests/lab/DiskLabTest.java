package io.seatkeeper.systemtests.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.testbed.faults.FullDiskInjector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class DiskLabTest {
  private static final byte[] SOMETHING = new byte[64 * 1024];

  @TempDir private Path folder;

  @Test
  void shouldFillTheDiskAndFreeItAgain() throws IOException {
    Path directory = folder.resolve("data");
    try (FullDiskInjector disk = Labs.disk(directory, 4)) {
      Files.write(directory.resolve("before"), SOMETHING);

      disk.fill();

      assertThatExceptionOfType(IOException.class)
          .isThrownBy(() -> Files.write(directory.resolve("meanwhile"), SOMETHING))
          .withMessageContaining("No space left");
      disk.makeRoom();
      Files.write(directory.resolve("after"), SOMETHING);
      assertThat(directory.resolve("before")).hasBinaryContent(SOMETHING);
    }
  }

  @Test
  void shouldLeaveNothingMounted() throws IOException {
    Path directory = folder.resolve("data");

    Labs.disk(directory, 4).close();

    assertThat(Files.readString(Path.of("/proc/self/mounts"), UTF_8))
        .doesNotContain(directory.toString());
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void shouldEmptyADirectoryAndLeaveIt() throws IOException {
    Path data = Files.createDirectories(folder.resolve("data"));
    Files.createDirectories(data.resolve("raft/group/current"));
    Files.write(data.resolve("raft/group/current/log"), SOMETHING);
    Files.write(data.resolve("node.id"), SOMETHING);

    FullDiskInjector.empty(data);

    assertThat(data).isEmptyDirectory();
  }
}
