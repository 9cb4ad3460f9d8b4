package io.seatkeeper.server.config;

import io.seatkeeper.replication.backup.BackupEncryption;
import io.seatkeeper.replication.backup.BackupSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The section {@code backup} of a configuration file: the node's continuous backup. */
final class BackupSection {
  private static final int MAX_SECONDS = 3_600;
  private static final int MAX_DAYS = 3_650;

  private BackupSection() {}

  /** Returns null if the section is absent. */
  static @Nullable BackupSettings read(YamlSection root) {
    YamlSection backup = root.section("backup");
    if (!backup.isPresent()) {
      return null;
    }
    Path folder = backup.path("folder", null);
    if (folder == null) {
      throw backup.invalidSetting(
          "folder", "is missing: specify a folder on a different disk from the data");
    }
    int usualSeconds = (int) Duration.ofMillis(BackupSettings.EVERY_MILLIS).toSeconds();
    int usualDays = (int) Duration.ofMillis(BackupSettings.KEEP_MILLIS).toDays();
    int seconds = backup.number("every-seconds", usualSeconds, 1, MAX_SECONDS);
    int days = backup.number("keep-days", usualDays, 1, MAX_DAYS);
    BackupEncryption encryption = backup.texts("recipients", BackupEncryption::new);
    backup.rejectUnknownKeys();
    return new BackupSettings(
        folder,
        Duration.ofSeconds(seconds).toMillis(),
        Duration.ofDays(days).toMillis(),
        encryption);
  }
}
