package io.seatkeeper.server.cli;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.replication.AuditDamagedException;
import io.seatkeeper.replication.backup.BackupCondition;
import io.seatkeeper.replication.backup.BackupDecryption;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.BackupSource;
import io.seatkeeper.replication.backup.DamagedBackupException;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.server.api.admin.restore.LaterErasures;
import io.seatkeeper.server.api.admin.restore.OtherBackups;
import io.seatkeeper.server.keys.SealingKeys;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a backup to read, and the scratch space for decrypting it. */
final class BackupInput {
  private static final int MAX_READS = 3;

  @Option(
      names = "--from",
      required = true,
      paramLabel = "DIR",
      description = "A backup made by 'admin backup', or the continuous backup folder.")
  private @Nullable Path from;

  @Option(
      names = "--identity",
      paramLabel = "FILE",
      description =
          "For an encrypted backup: the file with its private key. The backup is decrypted to a"
              + " temporary directory in $TMPDIR.")
  private @Nullable Path identity;

  @Option(
      names = "--sealing-keys",
      paramLabel = "FILE",
      description =
          "A copy of the file sealing.keys from a node's data directory. Without it, Stripe keys,"
              + " mail passwords, webhook secrets and second factors must be entered again.")
  private @Nullable Path sealingKeys;

  @Option(
      names = "--accept-loss",
      description =
          "If a log is damaged in every node's backup: uses it up to the damage, instead of"
              + " failing.")
  private boolean acceptLoss;

  @FunctionalInterface
  interface BackupAction {
    int run(BackupSource source, BackupCondition condition)
        throws IOException, InterruptedException;
  }

  @FunctionalInterface
  interface DirectoryAction<T> {
    T run(Path directory) throws IOException, InterruptedException;
  }

  SealingKeys sealingKeys() {
    try {
      return sealingKeys == null ? SealingKeys.NONE : SealingKeys.read(sealingKeys);
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, "--sealing-keys cannot be read: " + e);
    }
  }

  /** Runs work in a private directory that is deleted afterwards, also after Ctrl-C. */
  static <T> T withTempDirectory(DirectoryAction<T> work) throws IOException, InterruptedException {
    String parent = Objects.requireNonNullElse(System.getenv("TMPDIR"), "");
    Path scratch =
        parent.isEmpty()
            ? Files.createTempDirectory("seatkeeper-")
            : Files.createTempDirectory(Path.of(parent), "seatkeeper-");
    Thread cleanup = new Thread(() -> deleteTempDirectory(scratch));
    Runtime.getRuntime().addShutdownHook(cleanup);
    try {
      return work.run(scratch);
    } finally {
      deleteTempDirectory(scratch);
      Runtime.getRuntime().removeShutdownHook(cleanup);
    }
  }

  private static void deleteTempDirectory(Path scratch) {
    try {
      DurableFiles.deleteTree(scratch);
    } catch (IOException e) {
      System.err.println("seatkeeper: delete " + scratch + ", which has unencrypted data: " + e);
    }
  }

  /**
   * Opens the backup at a point in time.
   *
   * @param wanted null for the latest
   * @param noTime thrown if a time is given but the backup is not continuous
   * @param failure the message prefix if the backup cannot be read
   */
  int open(@Nullable Instant wanted, CommandException noTime, String failure, BackupAction use)
      throws InterruptedException {
    Path backup = Objects.requireNonNull(from);
    try {
      if (!BackupDecryption.isNeeded(backup)) {
        return readLive(backup, wanted, noTime, use);
      }
      BackupDecryption decryption = new BackupDecryption(identityFile());
      return withTempDirectory(
          plain -> {
            decryption.copyDecrypted(backup, plain);
            try {
              return read(plain, wanted, noTime, use);
            } catch (StorageException e) {
              String message = String.valueOf(e.getMessage());
              throw new StorageException(message.replace(plain.toString(), backup.toString()), e);
            }
          });
    } catch (StorageException e) {
      throw new CommandException(ExitCode.BROKEN, String.valueOf(e.getMessage()), e);
    } catch (IOException
        | InvariantBrokenException
        | StateDivergedException
        | UnreadableException
        | AuditDamagedException e) {
      throw new CommandException(ExitCode.BROKEN, failure + ": " + e.getMessage(), e);
    }
  }

  /** The erasures that the node's continuous backup and those beside this one record. */
  LaterErasures readErasures(@Nullable BackupSettings configured, BackupCondition condition)
      throws IOException, InterruptedException {
    Path backup = Objects.requireNonNull(from);
    return identity == null
        ? new OtherBackups(backup, null).readErasures(configured, condition)
        : withTempDirectory(
            scratch ->
                new OtherBackups(backup, new OtherBackups.Keys(identityFile(), scratch))
                    .readErasures(configured, condition));
  }

  private Path identityFile() {
    if (identity == null) {
      throw new CommandException(
          ExitCode.USAGE,
          from + " is encrypted. Specify the file with its private key: --identity FILE.");
    }
    if (!Files.isReadable(identity) || Files.isDirectory(identity)) {
      throw new CommandException(
          ExitCode.USAGE, identity + " is not a file that this user can read.");
    }
    return identity;
  }

  /** A running node deletes files that it has replaced, which is no damage. */
  private int readLive(
      Path folder, @Nullable Instant wanted, CommandException noTime, BackupAction use)
      throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return read(folder, wanted, noTime, use);
      } catch (NoSuchFileException | StorageException e) {
        if (attempt == MAX_READS
            || !(e instanceof NoSuchFileException || e.getCause() instanceof NoSuchFileException)) {
          throw e;
        }
        System.err.println(
            "seatkeeper: a file disappeared while the backup was read; starting again");
      }
    }
  }

  private int read(Path folder, @Nullable Instant wanted, CommandException noTime, BackupAction use)
      throws IOException, InterruptedException {
    try {
      BackupSource source = openSource(folder, wanted, noTime);
      BackupCondition condition = source.condition();
      warn(folder, condition.damage());
      warn(folder, condition.losses());
      return use.run(source, condition);
    } catch (DamagedBackupException e) {
      warn(folder, e.condition().damage());
      printCoverage(e.condition(), System.err);
      throw new CommandException(
          ExitCode.BROKEN,
          e.getMessage()
              + (acceptLoss
                  ? " Use an earlier time, or another backup."
                  : " Use another backup, or add --accept-loss to continue with what is intact."),
          e);
    }
  }

  /** Names the backup's files, not their decrypted copies. */
  private void warn(Path folder, List<String> sentences) {
    for (String sentence : sentences) {
      System.err.println(
          "seatkeeper: warning: " + sentence.replace(folder.toString(), String.valueOf(from)));
    }
  }

  static void printCoverage(BackupCondition condition, PrintStream out) {
    condition
        .intactUntil()
        .forEach(
            (log, millis) ->
                out.println(
                    "Log "
                        + log
                        + (millis == 0
                            ? ": nothing to restore."
                            : ": good up to " + formatTime(millis) + ".")));
  }

  private BackupSource openSource(Path backup, @Nullable Instant wanted, CommandException noTime)
      throws IOException, InterruptedException {
    if (RestorePoint.isContinuousBackup(backup)) {
      return RestorePoint.find(backup, wanted == null ? null : wanted.toEpochMilli(), acceptLoss);
    }
    if (wanted != null) {
      throw noTime;
    }
    return new FullBackup(backup);
  }

  /** The error for an option that names a time, if the backup has only one. */
  CommandException notContinuousError(int exitCode, String option) {
    return new CommandException(
        exitCode, from + " is not a continuous backup. For a full backup, omit " + option + ".");
  }

  /** The time that an option names; null if it is absent. */
  static @Nullable Instant parseTime(@Nullable String text) {
    return text == null
        ? null
        : TimestampArgument.parse(text, ZoneId.systemDefault(), RestoreCommand.TIME.instant());
  }

  static String formatTime(long wallMillis) {
    return TimestampArgument.format(Instant.ofEpochMilli(wallMillis), ZoneId.systemDefault());
  }
}
