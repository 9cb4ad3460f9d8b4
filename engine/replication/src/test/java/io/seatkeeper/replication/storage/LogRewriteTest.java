package io.seatkeeper.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogRewriteTest {
  private static final int CONTENT = 100_000;
  private static final int AHEAD = 1_000_000;

  @TempDir private Path directory;

  @Test
  void shouldRewriteAnOpenFileWithoutChangingIt() throws IOException {
    byte[] content = content();
    Path file = Files.write(directory.resolve("log_inprogress_7"), content);
    Object before = key(file);

    LogVerifier.makeDurable(directory);

    assertThat(key(file)).isNotEqualTo(before);
    assertThat(Files.readAllBytes(file)).isEqualTo(content);
  }

  @Test
  void shouldRewriteTheVote() throws IOException {
    Path file = Files.writeString(directory.resolve("raft-meta"), "term=3\nvotedFor=n2\n");
    Object before = key(file);

    LogVerifier.makeDurable(directory);

    assertThat(key(file)).isNotEqualTo(before);
    assertThat(file).hasContent("term=3\nvotedFor=n2\n");
  }

  @Test
  void shouldLeaveClosedFilesAlone() throws IOException {
    Path file = Files.write(directory.resolve("log_0-6"), content());
    Object before = key(file);

    LogVerifier.makeDurable(directory);

    assertThat(key(file)).isEqualTo(before);
  }

  @Test
  void shouldContinueWhenACrashLeftACopy() throws IOException {
    byte[] content = content();
    Path file = Files.write(directory.resolve("log_inprogress_7"), content);
    Files.writeString(directory.resolve(LogRewrite.COPY), "half of");

    LogVerifier.makeDurable(directory);

    assertThat(Files.readAllBytes(file)).isEqualTo(content);
    try (var files = Files.list(directory)) {
      assertThat(files).containsExactly(file);
    }
  }

  /** Random bytes that end with a zero, as a checksum may, and zeros written ahead. */
  private static byte[] content() {
    byte[] bytes = new byte[CONTENT];
    new Random(1).nextBytes(bytes);
    bytes[CONTENT - 1] = 0;
    return Arrays.copyOf(bytes, CONTENT + AHEAD);
  }

  private static Object key(Path file) throws IOException {
    return String.valueOf(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
  }
}
