package io.seatkeeper.server.cli;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.replication.AuditDamagedException;
import io.seatkeeper.replication.backup.BackupCondition;
import io.seatkeeper.replication.backup.BackupCopier;
import io.seatkeeper.replication.backup.BackupDecryption;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.BackupSource;
import io.seatkeeper.replication.backup.DamagedBackupException;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.storage.ScratchFolder;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.HomeFolder;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.restore.laterchanges.LaterErasures;
import io.seatkeeper.server.restore.offline.ClusterRestore.OnLoss;
import io.seatkeeper.server.restore.offline.OtherBackups;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a backup to read, and the scratch space for decrypting it. */
final class BackupInput {
  private static final int MAX_READS = 3;
  private static final String UNSIGNED_END =
      "The backup's end is not signed, which counts as damage. If it was copied while a node wrote"
          + " to it, copy its 'signatures' folders again. ";
  private static final String OMITTED_FOLDERS =
      " The subfolders that these keys have not signed may cover the time. If you trust the"
          + " storage, add the old line of sealing.keys to the file, or omit --sealing-keys for a"
          + " time before feature version 31.";

  @Option(
      names = "--from",
      required = true,
      paramLabel = "DIR",
      description = "A backup made by 'admin backup', or the continuous backup folder.")
  private @Nullable Path from;

  @Option(
      names = "--identity",
      paramLabel = "FILE",
      description = "For an encrypted backup: the file with its private key.")
  private @Nullable Path identity;

  @Option(
      names = "--sealing-keys",
      paramLabel = "FILE",
      description =
          "A copy of the file sealing.keys from a node's data directory. Without it, the backup's"
              + " signatures are not checked, and Stripe keys, mail passwords, webhook secrets and"
              + " second factors must be entered again.")
  private @Nullable Path sealingKeys;

  @Option(
      names = "--accept-loss",
      description =
          "Continues although something is lost, such as the end of a damaged or unsigned log, or"
              + " the live sales after a restore point in test mode. Run without it first, to see"
              + " what.")
  private boolean acceptLoss;

  @FunctionalInterface
  interface BackupAction {
    /**
     * Reads a backup, and returns the exit code.
     *
     * @param scratch a private directory that is deleted afterwards
     */
    int run(BackupSource source, BackupCondition condition, Path scratch)
        throws IOException, InterruptedException;
  }

  /** Provides the directory in which a command makes its scratch folder. */
  @FunctionalInterface
  interface ScratchParent {
    /**
     * Creates the folder to work in.
     *
     * @param isSecret whether the folder gets a decrypted backup or sealing keys
     */
    Path prepare(boolean isSecret) throws IOException;
  }

  /** The option of the commands that have no data directory to work in. */
  static final class ScratchOption implements ScratchParent {
    @Option(
        names = "--scratch",
        paramLabel = "DIR",
        description =
            "Where to keep the unencrypted copy while the command runs (default:"
                + " ~/.cache/seatkeeper with --identity or --sealing-keys, otherwise $TMPDIR).")
    private @Nullable Path directory;

    @Override
    public Path prepare(boolean isSecret) throws IOException {
      if (directory == null && !isSecret) {
        String variable = Objects.requireNonNullElse(System.getenv("TMPDIR"), "");
        return Path.of(variable.isEmpty() ? System.getProperty("java.io.tmpdir") : variable);
      }
      Path parent = directory == null ? HomeFolder.expand("~/.cache/seatkeeper") : directory;
      try {
        Files.createDirectories(parent);
      } catch (IOException _) {
        // Reported below.
      }
      if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
        throw new CommandException(
            ExitCode.USAGE,
            parent
                + " is not a directory that this user can write. Specify one for the backup's"
                + " unencrypted copy: --scratch DIR.");
      }
      return parent;
    }
  }

  SealingKeys sealingKeys() {
    try {
      return sealingKeys == null ? SealingKeys.NONE : SealingKeys.read(sealingKeys);
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, "--sealing-keys cannot be read: " + e);
    }
  }

  OnLoss onLoss() {
    return acceptLoss ? OnLoss.ACCEPT : OnLoss.FAIL;
  }

  boolean checksSignatures() {
    return !sealingKeys().backupKeys().isEmpty();
  }

  private static void delete(ScratchFolder scratch) {
    try {
      scratch.close();
    } catch (IOException e) {
      System.err.println(
          "seatkeeper: delete " + scratch.path() + ", which has unencrypted data: " + e);
    }
  }

  /**
   * Opens the backup at a point in time.
   *
   * @param targetTime null for the latest
   * @param noTime thrown if a time is given but the backup is not continuous
   * @param failure the message prefix if the backup cannot be read
   */
  int open(
      @Nullable Instant targetTime,
      CommandException noTime,
      String failure,
      ScratchParent parent,
      BackupAction use)
      throws InterruptedException {
    Path backup = Objects.requireNonNull(from);
    BackupKeys keys = sealingKeys().backupKeys();
    try {
      BackupDecryption decryption =
          BackupDecryption.isNeeded(backup) ? new BackupDecryption(identityFile()) : null;
      ScratchFolder scratch =
          ScratchFolder.createIn(parent.prepare(identity != null || sealingKeys != null));
      Thread afterInterrupt = new Thread(() -> delete(scratch));
      Runtime.getRuntime().addShutdownHook(afterInterrupt);
      try {
        Reading reading = new Reading(targetTime, noTime, scratch.path(), use);
        if (keys.isEmpty()) {
          System.err.println(
              "seatkeeper: warning: without --sealing-keys, the backup's signatures could not be"
                  + " checked. Whoever can write to its storage may have changed it.");
        }
        return decryption == null && keys.isEmpty()
            ? readLive(backup, reading)
            : readCopy(backup, new BackupCopier(decryption, keys), reading);
      } finally {
        delete(scratch);
        Runtime.getRuntime().removeShutdownHook(afterInterrupt);
      }
    } catch (BackupCopier.UnsignedException e) {
      throw new CommandException(
          ExitCode.BROKEN,
          e.getMessage()
              + " Use this installation's sealing.keys, or another backup. Backups from before"
              + " feature version 31 are not signed: if you trust the storage, omit"
              + " --sealing-keys.",
          e);
    } catch (AccessDeniedException e) {
      throw new CommandException(
          ExitCode.BROKEN,
          e.getFile() + " cannot be accessed by this user. Correct its owner or its mode.",
          e);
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
  LaterErasures readErasures(
      @Nullable BackupSettings settings, BackupCondition condition, Path scratch)
      throws InterruptedException {
    OtherBackups.Keys keys =
        new OtherBackups.Keys(
            identity == null ? null : identityFile(), sealingKeys().backupKeys(), scratch);
    return new OtherBackups(Objects.requireNonNull(from), keys).readErasures(settings, condition);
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

  private record Reading(
      @Nullable Instant wanted, CommandException noTime, Path scratch, BackupAction use) {}

  private int readCopy(Path backup, BackupCopier copier, Reading reading)
      throws IOException, InterruptedException {
    Path plainFolder = reading.scratch.resolve("backup");
    try {
      BackupCopier.Report report = copier.copy(backup, plainFolder, acceptLoss);
      warn(plainFolder, report.omitted());
      if (!report.unusedKeys().isEmpty()) {
        System.err.println(
            "seatkeeper: warning: not all of the backup is signed by the sealing keys "
                + String.join(", ", report.unusedKeys())
                + ". That is normal if it is older than they are. If somebody may have the other"
                + " keys, remove their lines from the file, and repeat this command.");
      }
      return read(plainFolder, report, reading);
    } catch (StorageException e) {
      String message = String.valueOf(e.getMessage());
      throw new StorageException(message.replace(plainFolder.toString(), backup.toString()), e);
    }
  }

  /** A running node deletes files that it has replaced, which is no damage. */
  private int readLive(Path folder, Reading reading) throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return read(folder, new BackupCopier.Report(List.of(), List.of(), Set.of()), reading);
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

  /**
   * Reads the backup in a folder, and returns the exit code.
   *
   * @param signatures the result of their check; a file that is not as it was signed counts as
   *     damage
   */
  private int read(Path folder, BackupCopier.Report signatures, Reading reading)
      throws IOException, InterruptedException {
    List<String> rejections = signatures.rejected();
    warn(folder, rejections);
    try {
      BackupSource source = openSource(folder, signatures, reading);
      BackupCondition health = source.condition();
      warn(folder, health.damage());
      warn(folder, health.losses());
      List<String> damage = Stream.concat(rejections.stream(), health.damage().stream()).toList();
      return reading.use.run(
          source,
          new BackupCondition(health.intactUntil(), damage, health.losses()),
          reading.scratch);
    } catch (DamagedBackupException e) {
      warn(folder, e.condition().damage());
      printCoverage(e.condition(), System.err);
      throw new CommandException(
          ExitCode.BROKEN,
          (signatures.hasUnsignedEnd() ? UNSIGNED_END : "")
              + e.getMessage()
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
        .forEach((log, millis) ->
            out.println(
                "Log "
                    + log
                    + (millis == 0
                        ? ": nothing to restore."
                        : ": good up to " + formatTime(millis) + ".")));
  }

  boolean hasSeveralClusters() {
    try {
      return RestorePoint.clusterFolders(Objects.requireNonNull(from)).size() > 1;
    } catch (IOException _) {
      // Opening the backup reports it.
      return false;
    }
  }

  private BackupSource openSource(Path backup, BackupCopier.Report signatures, Reading reading)
      throws IOException, InterruptedException {
    Instant target = reading.wanted;
    if (RestorePoint.isContinuousBackup(backup)) {
      try {
        return RestorePoint.find(backup, target == null ? null : target.toEpochMilli(), acceptLoss);
      } catch (StorageException e) {
        throw target == null || signatures.omitted().isEmpty()
            ? e
            : new StorageException(e.getMessage() + OMITTED_FOLDERS, e);
      }
    }
    if (target != null) {
      throw reading.noTime;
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
