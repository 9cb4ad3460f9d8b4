package io.seatkeeper.replication.backup;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of a node's continuous backup.
 *
 * @param folder where to; it must be there, so that nothing is written beside a disk that is not
 *     mounted
 * @param everyMillis how often
 * @param keepMillis how far back a moment can be restored, at least
 */
public record BackupSettings(
    Path folder, long everyMillis, long keepMillis, BackupEncryption encryption) {
  public static final long EVERY_MILLIS = 5_000;

  public static final long KEEP_MILLIS = Duration.ofDays(14).toMillis();

  public BackupSettings(Path folder, long everyMillis, long keepMillis) {
    this(folder, everyMillis, keepMillis, BackupEncryption.NONE);
  }

  public BackupSettings {
    if (everyMillis < 1 || keepMillis < 1) {
      throw new IllegalArgumentException("backup intervals must be at least 1 ms");
    }
  }
}
