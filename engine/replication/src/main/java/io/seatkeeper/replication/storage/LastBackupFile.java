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

  /** Reads the file; one that is missing or not to be read tells of no backup. */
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

  /** When it was told, milliseconds since the epoch by this machine's clock; 0 for never. */
  public long finishedWallMillis() {
    return finishedWallMillis;
  }

  /** Notes, durably, that a backup is whole. */
  public synchronized void finished(long wallMillis) throws IOException {
    DurableFiles.replace(file, (wallMillis + "\n").getBytes(UTF_8));
    finishedWallMillis = wallMillis;
  }

  /** Notes, in memory, when the full backup in progress started; 0 for none. */
  public void runningSince(long wallMillis) {
    startedWallMillis = wallMillis;
  }

  /** Whether a full backup is in progress. */
  public boolean isRunning(long wallMillis) {
    return Math.abs(wallMillis - startedWallMillis) < TIMEOUT_MILLIS;
  }

  /** Answers a command that tells of a backup. */
  public CompletableFuture<byte[]> told(long wallMillis) {
    try {
      finished(wallMillis);
      return CompletableFuture.completedFuture(new byte[0]);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
