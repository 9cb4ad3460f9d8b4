package io.seatkeeper.replication.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The file that records when a node was last notified of a completed backup of its cluster. */
public final class LastBackupFile {
  /** A backup that is killed does not report its end. */
  private static final long TIMEOUT_MILLIS = Duration.ofHours(1).toMillis();

  private final Path file;
  private volatile long startedWallMillis;
  private volatile long finishedWallMillis;

  private LastBackupFile(Path file, long finishedWallMillis) {
    this.file = file;
    this.finishedWallMillis = finishedWallMillis;
  }

  /** Reads the file; a missing or malformed one means no backup. */
  static LastBackupFile open(Path file) throws IOException {
    if (!Files.exists(file)) {
      return new LastBackupFile(file, 0);
    }
    try {
      return new LastBackupFile(
          file, Math.max(0, Long.parseLong(Files.readString(file, UTF_8).strip())));
    } catch (NumberFormatException e) {
      return new LastBackupFile(file, 0);
    }
  }

  /** Milliseconds since the epoch, by this machine's clock; 0 for never. */
  public long finishedWallMillis() {
    return finishedWallMillis;
  }

  /** Records a completed backup durably. */
  public synchronized void recordFinished(long wallMillis) throws IOException {
    DurableFiles.replace(file, (wallMillis + "\n").getBytes(UTF_8));
    finishedWallMillis = wallMillis;
  }

  /** Notes, in memory, when the full backup in progress started; 0 for none. */
  public void setRunningSince(long wallMillis) {
    startedWallMillis = wallMillis;
  }

  public boolean isRunning(long wallMillis) {
    return Math.abs(wallMillis - startedWallMillis) < TIMEOUT_MILLIS;
  }

  public CompletableFuture<byte[]> handleBackupNotice(long wallMillis) {
    try {
      recordFinished(wallMillis);
      return CompletableFuture.completedFuture(new byte[0]);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
