package io.seatkeeper.replication.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;

/**
 * The file in a data directory that records why the last process ended.
 *
 * <p>While a process runs, the file says so, which is what a killed process leaves behind. It has a
 * fixed length, so that it can be overwritten in place on a full disk.
 */
public final class StopFile {
  private static final String RUNNING = "running";
  private static final int BYTES = 1024;

  private final Path file;

  StopFile(Path file) {
    this.file = file;
  }

  /** The reason why the last process ended; empty if there was none, or it is unknown. */
  public Optional<Stop> read() throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String[] parts = new String(Files.readAllBytes(file), UTF_8).strip().split("\n", 2);
    if (parts[0].equals(RUNNING)) {
      return Optional.of(new Stop(StopReason.KILLED, ""));
    }
    String line = parts.length < 2 ? "" : parts[1].strip();
    return StopReason.ofWord(parts[0]).map(reason -> new Stop(reason, line));
  }

  /** Records durably that a process is running. */
  public void markRunning() throws IOException {
    DurableFiles.replace(file, paddedContent(RUNNING));
  }

  /** Records the stop reason durably. */
  public void write(Stop stop) throws IOException {
    byte[] content = paddedContent(stop.reason().word() + "\n" + stop.line());
    try {
      DurableFiles.replace(file, content);
    } catch (IOException noRoom) {
      overwrite(content);
    }
  }

  private void overwrite(byte[] content) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      DurableFiles.writeFully(channel, ByteBuffer.wrap(content));
      channel.force(true);
    }
  }

  private static byte[] paddedContent(String text) {
    byte[] content = new byte[BYTES];
    Arrays.fill(content, (byte) ' ');
    byte[] bytes = text.getBytes(UTF_8);
    System.arraycopy(bytes, 0, content, 0, Math.min(bytes.length, BYTES - 1));
    content[BYTES - 1] = '\n';
    return content;
  }
}
