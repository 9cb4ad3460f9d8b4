package io.seatkeeper.server.cli;

import io.seatkeeper.replication.backup.BackupEncryption;
import io.seatkeeper.replication.backup.BackupSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The section {@code backup} of a configuration file: the node's continuous backup. */
final class BackupSection {
  private static final int LONGEST_SECONDS = 3_600;
  private static final int LONGEST_DAYS = 3_650;

  private BackupSection() {}

  /** Returns null if the section is absent. */
  static @Nullable BackupSettings read(YamlSection root) {
    YamlSection backup = root.section("backup");
    if (!backup.isThere()) {
      return null;
    }
    Path folder = backup.path("folder", null);
    if (folder == null) {
      throw backup.wrong(
          "folder", "is missing: specify a folder on a different disk from the data");
    }
    int usualSeconds = (int) Duration.ofMillis(BackupSettings.EVERY_MILLIS).toSeconds();
    int usualDays = (int) Duration.ofMillis(BackupSettings.KEEP_MILLIS).toDays();
    int seconds = backup.number("every-seconds", usualSeconds, 1, LONGEST_SECONDS);
    int days = backup.number("keep-days", usualDays, 1, LONGEST_DAYS);
    BackupEncryption encryption;
    try {
      encryption = new BackupEncryption(backup.texts("recipients"));
    } catch (IllegalArgumentException e) {
      throw backup.wrong("recipients", String.valueOf(e.getMessage()));
    }
    backup.end();
    return new BackupSettings(
        folder,
        Duration.ofSeconds(seconds).toMillis(),
        Duration.ofDays(days).toMillis(),
        encryption);
  }
}
