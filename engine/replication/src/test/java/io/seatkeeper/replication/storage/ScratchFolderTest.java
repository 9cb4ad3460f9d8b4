package io.seatkeeper.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScratchFolderTest {
  @TempDir private Path parent;

  @Test
  void shouldBePrivateAndLeaveNothing() throws IOException {
    try (ScratchFolder scratch = ScratchFolder.createIn(parent)) {
      Files.writeString(scratch.path().resolve("plain"), "a buyer");

      assertThat(Files.getPosixFilePermissions(DurableFiles.list(parent).getFirst()))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
    assertThat(parent).isEmptyDirectory();
  }

  @Test
  void shouldDeleteTheRemainsOfAKilledCommandWhereverTheNextOneWorks() throws IOException {
    Path killed = Files.createDirectories(parent.resolve("seatkeeper-scratch-1/files/data"));

    try (ScratchFolder _ = ScratchFolder.createIn(parent)) {
      assertThat(killed).doesNotExist();
    }
  }

  @Test
  void shouldDeleteOnlyTheRemainsOfEndedCommands() throws IOException {
    Path killed = Files.createDirectories(parent.resolve("seatkeeper-scratch-1/files/backup"));
    Path other = Files.createDirectories(parent.resolve("other/files"));
    try (ScratchFolder running = ScratchFolder.createIn(parent)) {
      ScratchFolder.deleteAbandoned(parent);

      assertThat(killed).doesNotExist();
      assertThat(running.path()).exists();
      assertThat(other).exists();
    }
  }
}
