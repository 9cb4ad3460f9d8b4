package io.seatkeeper.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is known of a file's place where the file system gives it another number at each start. */
@Tag("integration")
final class FileIdentityTest {
  private static final String GVISOR = "9p";

  @TempDir private Path directory;
  private Path file = Path.of("");
  private FileIdentity identity = FileIdentity.NOWHERE;

  @BeforeEach
  void makeFile() throws IOException {
    file = Files.createFile(directory.resolve("marker"));
    identity = FileIdentity.ofNew(file);
    assumeTrue(identity.birthNanos() != 0, "this file system keeps no births");
  }

  @Test
  void shouldIdentifyAFileByCreationTimeWhereInodesAreUnstable() throws IOException {
    FileIdentity before = new FileIdentity(identity.inode() + 1, identity.birthNanos());

    assertThat(before.matches(file, GVISOR)).isTrue();
    assertThat(before.matches(file, "ext4")).isFalse();
  }

  @Test
  void shouldDetectACopyWhereInodesAreUnstable() throws IOException {
    Path copy = Files.copy(file, directory.resolve("copy"), StandardCopyOption.COPY_ATTRIBUTES);

    assertThat(identity.matches(copy, GVISOR)).isFalse();
  }

  @Test
  void shouldReportAFileSystemWithoutFileIdentity() {
    assertThat(identity.survivesRestart(GVISOR)).isTrue();
    assertThat(new FileIdentity(identity.inode(), 0).survivesRestart(GVISOR)).isFalse();
    assertThat(new FileIdentity(identity.inode(), 0).survivesRestart("ext4")).isTrue();
  }
}
