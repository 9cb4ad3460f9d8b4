package io.seatkeeper.server.cli;

import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.ClusterBackupFolder;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.node.QuorumLossRecovery;
import io.seatkeeper.replication.state.LogReplay.Extent;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Bootstraps a new cluster from the surviving disks of an old one. */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Bootstraps a new cluster from the surviving disks of one that has permanently lost a"
          + " majority of them.",
      "Takes the most complete copy of each log. Without --accept-loss it only reports what"
          + " it found, and changes nothing.",
      "All nodes of the old cluster must be stopped. This node's old files are set aside.",
      "The new cluster is quarantined until 'admin promote', and starts a new receipt series."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:founded",
      "1:nothing was changed: --accept-loss is missing, a node is running, or the backup is newer",
      "2:invalid usage",
      "3:a directory is unusable; the message says why"
    })
final class RecoverCommand extends AdminCommand.Subcommand {
  private static final String ACCEPT = "--accept-loss";

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description =
          "The data directory of another surviving node, or a copy of it. Specify all that exist.")
  private List<Path> others = new ArrayList<>();

  @Option(
      names = {ACCEPT, "--accept-lost-sales"},
      description =
          "Bootstraps the cluster, giving up the sales that exist only on the lost disks.")
  private boolean accepted;

  @Override
  public Integer call() {
    return runOnCluster(setup -> {
      try (QuorumLossRecovery recovery = QuorumLossRecovery.open(setup, others)) {
        requireNoLaterBackup(recovery);
        printSurvivingData(recovery);
        return accepted ? bootstrap(setup, recovery) : rejectUnconfirmed();
      } catch (IOException e) {
        throw new CommandException(
            ExitCode.BROKEN, "The surviving data cannot be read: " + e.getMessage(), e);
      }
    });
  }

  /** A recovery would give up the sales that only the continuous backup still has. */
  private void requireNoLaterBackup(QuorumLossRecovery recovery) throws IOException {
    BackupSettings settings = configuration().backup();
    if (settings == null) {
      return;
    }
    ClusterBackupFolder backup = ClusterBackupFolder.of(settings.folder(), recovery.lostIdentity());
    long newest =
        recovery.copies().values().stream()
            .flatMap(List::stream)
            .mapToLong(copy -> copy.extent().wallMillis())
            .max()
            .orElse(0);
    Instant replacedAt = backup.replacedAfter(newest).orElse(null);
    if (replacedAt != null) {
      throw laterBackup(settings, "a cluster that took this one's place at " + replacedAt);
    }
    for (Map.Entry<String, List<QuorumLossRecovery.Copy>> log : recovery.copies().entrySet()) {
      Extent end = backup.endOf(log.getKey()).orElse(null);
      if (end != null && log.getValue().stream().allMatch(copy -> copy.extent().endsBefore(end))) {
        throw laterBackup(
            settings, "the log " + log.getKey() + " until " + formatTime(end.wallMillis()));
      }
    }
  }

  private static CommandException laterBackup(BackupSettings settings, String contents) {
    return new CommandException(
        ExitCode.NOT_VERIFIED,
        ("Nothing was changed. The backup in %s has %s, which is later than any surviving disk: run"
             + " 'admin restore'. If the backup does not restore, remove the section 'backup' from"
             + " the configuration for this command.")
            .formatted(settings.folder(), contents));
  }

  private static int bootstrap(ClusterSetup setup, QuorumLossRecovery recovery) throws IOException {
    ClusterRestore.Report report = ClusterRestore.recover(recovery, RestoreCommand.TIME);
    RestoreCommand.printFindings(report);
    System.out.println("Founded cluster " + report.cluster() + " from it.");
    System.out.println("Start its first node: seatkeeper serve --config FILE");
    System.out.println("Then empty the other nodes' directories, and join them.");
    System.out.println("Old files of this node are in " + setup.dataDirectory() + "/set-aside.");
    System.out.println(
        "The cluster is quarantined. Find the lost sales with 'admin later-sales --stripe', and"
            + " revoke again any key that was revoked on the lost disks.");
    RestoreCommand.printLastSteps(report);
    return ExitCode.OK;
  }

  private static int rejectUnconfirmed() {
    throw new CommandException(
        ExitCode.NOT_VERIFIED,
        "Nothing was changed. If no more disks can be recovered, run the command again with "
            + ACCEPT
            + ".");
  }

  private static void printSurvivingData(QuorumLossRecovery recovery) {
    System.out.println("Surviving data of cluster " + recovery.lostIdentity().cluster() + ":");
    System.out.println("LOG      ENTRY        TERM    LAST CHANGE           TAKEN  DIRECTORY");
    long newest = 0;
    for (Map.Entry<String, List<QuorumLossRecovery.Copy>> log : recovery.copies().entrySet()) {
      for (QuorumLossRecovery.Copy copy : log.getValue()) {
        Extent extent = copy.extent();
        System.out.printf(
            Locale.ROOT,
            "%-8s %-12d %-7d %-21s %-6s %s%n",
            log.getKey(),
            extent.last().index(),
            extent.last().term(),
            formatTime(extent.wallMillis()),
            copy.chosen() ? "yes" : "",
            copy.directory());
        if (copy.chosen() && extent.lost() > 0) {
          System.out.println("  " + extent.lost() + " log entries were lost from this disk.");
        }
        newest = Math.max(newest, extent.wallMillis());
      }
    }
    System.out.println(
        "Sales stored only on the lost disks cannot be recovered or listed. The latest surviving"
            + " change was at "
            + formatTime(newest)
            + ": reconcile payments with orders, starting a few minutes earlier.");
  }

  private static String formatTime(long wallMillis) {
    return wallMillis == 0
        ? "-"
        : Instant.ofEpochMilli(wallMillis).truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
