package io.seatkeeper.server.cli;

import io.seatkeeper.replication.backup.BackupCondition;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.PrivateFolder;
import io.seatkeeper.replication.storage.ScratchFolder;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.server.restore.laterchanges.LaterErasures;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Bootstraps a cluster from a backup. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = {
      "Initialises an empty data directory from a backup, as the first node of a new cluster.",
      "The cluster is quarantined: it sells and sends nothing until 'admin promote'. Later sales"
          + " and changes of events await 'admin reconcile'."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:restored",
      "2:invalid usage",
      "3:not restored: the backup is unusable, or something would be lost without --accept-loss"
    })
final class RestoreCommand extends AdminCommand.Subcommand {
  static final TimeSource TIME = TimeSource.SYSTEM;

  private static final String UNTIL =
      "With a continuous backup: the point in time to restore, such as '2026-12-18 20:15:30'."
          + " Uses this machine's time zone unless followed by a zone such as +01:00, Z or"
          + " Europe/Paris (default: the latest).";
  private static final String FAILURE = "The backup cannot be restored";

  @Mixin private BackupInput backup = new BackupInput();

  @Option(names = "--until", paramLabel = "TIME", description = UNTIL)
  private @Nullable String until;

  @Option(names = "--quarantine", description = "Has no effect: every restore ends in quarantine.")
  boolean quarantine;

  @Override
  public Integer call() throws InterruptedException {
    Path data = nodeConfig().dataDirectory();
    Instant targetTime = BackupInput.parseTime(until);
    return backup.open(
        targetTime,
        backup.notContinuousError(ExitCode.USAGE, "--until"),
        FAILURE,
        _ -> prepareDataDirectory(data),
        (source, condition, scratch) -> {
          if (source instanceof RestorePoint point) {
            System.out.println("Restoring to " + BackupInput.formatTime(point.wallMillis()) + ".");
            if (targetTime != null && targetTime.toEpochMilli() != point.wallMillis()) {
              System.out.println("At the requested time, events were moving between shards.");
            }
          }
          BackupInput.printCoverage(condition, System.out);
          LaterErasures erasures =
              backup.readErasures(configuration().backup(), condition, scratch);
          try {
            printReport(
                ClusterRestore.restore(
                    source, backup.sealingKeys(), data, TIME, erasures, backup.onLoss()));
            return ExitCode.OK;
          } catch (ClusterRestore.LossException e) {
            throw new CommandException(
                ExitCode.BROKEN,
                "Nothing was restored, because of these losses:\n"
                    + e.getMessage()
                    + "\nUse another time or backup, or add --accept-loss.",
                e);
          }
        });
  }

  /** Plain text exists only in the data directory, which is about to get it anyway. */
  private static Path prepareDataDirectory(Path data) throws IOException {
    ScratchFolder.deleteAbandoned(data);
    DataDirectory.requireUninitialised(data);
    PrivateFolder.createForOwner(data);
    return data;
  }

  static void printFindings(ClusterRestore.Report report) {
    report.notices().forEach(System.out::println);
    report.losses().forEach(loss -> System.out.println("Loss: " + loss));
  }

  private static void printReport(ClusterRestore.Report report) {
    printFindings(report);
    System.out.println(
        "The backup has no data after "
            + BackupInput.formatTime(report.restore().backupEndMillis())
            + ": later sales, refunds and key revocations are lost. Check the payment provider"
            + " with 'admin later-sales --stripe', and revoke such keys again.");
    System.out.println("Erase again any buyer who was erased after the newest of your backups.");
    System.out.println(
        "All sessions are revoked, as are the later scanner codes recorded in the backup.");
    System.out.println("Founded cluster " + report.cluster() + " from the backup.");
    System.out.println("Start its first node: seatkeeper serve --config FILE");
    if (report.laterSales() > 0) {
      System.out.println(
          "Orders and bookings that changed after the restore point: "
              + report.laterSales()
              + ". Their seats stay off sale. Apply them: seatkeeper admin reconcile --config FILE"
              + " --apply");
    }
    if (report.laterEventChanges() > 0) {
      System.out.println(
          "Later dates, venues, capacities, cancellations and deletions of events: "
              + report.laterEventChanges()
              + ". Review them: seatkeeper admin reconcile --config FILE");
    }
    printLastSteps(report);
  }

  static void printLastSteps(ClusterRestore.Report report) {
    System.out.println("End the quarantine: seatkeeper admin promote --config FILE");
    if (!report.cells().others().isEmpty()) {
      System.out.println(
          "Only the cell "
              + report.cells().own().name()
              + " was restored. To replace the original: seatkeeper admin cells --attach --config"
              + " FILE");
    }
  }

  @Command(
      name = "drill",
      mixinStandardHelpOptions = true,
      description = {
        "Tests a backup: restores it to a temporary directory, verifies it, reports, and"
            + " deletes the copy.",
        "Starts no node and opens no network connection."
      },
      exitCodeListHeading = "%nExit codes:%n",
      exitCodeList = {
        "0:the backup restores",
        "1:it restores, but is older than --max-age-hours, or has damage or losses",
        "2:invalid usage",
        "3:it does not restore"
      })
  static final class Drill implements Callable<Integer> {
    /** A day, and time for the next backup to finish. */
    private static final int DAILY_BACKUP_HOURS = 26;

    @Mixin private BackupInput backup = new BackupInput();
    @Mixin private BackupInput.ScratchOption scratchParent = new BackupInput.ScratchOption();

    @Option(names = "--until", paramLabel = "TIME", description = UNTIL)
    private @Nullable String until;

    @Option(
        names = "--max-age-hours",
        paramLabel = "HOURS",
        description = "Fails if the backup ends longer ago than this (default: ${DEFAULT-VALUE}).")
    private int maxAgeHours = DAILY_BACKUP_HOURS;

    @Override
    public Integer call() throws InterruptedException {
      NumberBounds.check("--max-age-hours", maxAgeHours, 1, 1_000_000);
      return backup.open(
          BackupInput.parseTime(until),
          backup.notContinuousError(ExitCode.USAGE, "--until"),
          FAILURE,
          scratchParent,
          (source, condition, scratch) -> {
            BackupInput.printCoverage(condition, System.out);
            return evaluateRestore(
                condition,
                ClusterRestore.restore(
                    source,
                    backup.sealingKeys(),
                    scratch.resolve("data"),
                    TIME,
                    new LaterErasures(),
                    ClusterRestore.OnLoss.ACCEPT));
          });
    }

    private int evaluateRestore(BackupCondition condition, ClusterRestore.Report report) {
      BackupCommand.printScope(report.cells());
      long end = report.restore().backupEndMillis();
      System.out.println(
          "Restored to " + BackupInput.formatTime(report.restore().restorePointMillis()) + ".");
      System.out.println(
          "Events: %d. Orders: %d. Later sales: %d."
              .formatted(report.events(), report.orders(), report.laterSales()));
      printFindings(report);
      if (!report.complete()) {
        throw new CommandException(
            ExitCode.NOT_VERIFIED, "The backup restores, but not without loss.");
      }
      if (!condition.damage().isEmpty()) {
        throw new CommandException(
            ExitCode.NOT_VERIFIED, "The backup restores, but has damaged files.");
      }
      if (TIME.millis() - end > Duration.ofHours(maxAgeHours).toMillis()) {
        throw new CommandException(
            ExitCode.NOT_VERIFIED,
            "The backup ends at %s, more than %d hours ago. To test an old backup, raise --max-age-hours."
                .formatted(BackupInput.formatTime(end), maxAgeHours));
      }
      System.out.println(
          "The backup is intact: "
              + (backup.checksSignatures() ? "signatures, " : "")
              + "checksums, state hashes, audit logs and invariants were verified.");
      return ExitCode.OK;
    }
  }
}
