package io.seatkeeper.server.cli;

import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.backup.BackupEncryption;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.cluster.BackupManifest;
import io.seatkeeper.replication.cluster.ClusterBackup;
import io.seatkeeper.replication.coordination.BackupSigning;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.cluster.backups.BackupResponses.BackupState;
import io.seatkeeper.server.cluster.backups.BackupResponses.BackupStatus;
import io.seatkeeper.server.cluster.backups.BackupResponses.BackupStep;
import io.seatkeeper.server.cluster.backups.BackupResponses.LogSnapshot;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.upgrade.CellVersions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Backs up a cluster or a standalone node. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = {
      "Backs up the cluster while sales continue: a snapshot of each log with its audit logs.",
      "With cells, it backs up only the node's own cell.",
      "For a standalone node, run it on the node's machine as the node's user.",
      "Without --to: shows how far the continuous backup of the node on this machine reaches"
          + " (setting 'backup')."
    })
final class BackupCommand extends AdminCommand.Subcommand {
  private static final String ROUTE = "/v1/cluster/backup";

  /** Allows time for writing a snapshot. */
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @Option(
      names = "--to",
      paramLabel = "DIR",
      description = "A directory that is empty or does not exist yet.")
  private @Nullable Path target;

  @Option(
      names = "--recipient",
      paramLabel = "KEY",
      description =
          "Encrypts the backup for this age public key; can be repeated (default: the setting"
              + " 'backup.recipients').")
  private @Nullable List<String> recipients;

  @FunctionalInterface
  private interface Copier {
    BackupManifest copyTo(FullBackupWriter target) throws IOException, InterruptedException;
  }

  @Override
  public Integer call() throws InterruptedException {
    NodeConfig node = nodeConfig();
    if (target == null) {
      return printStatus(LocalNodeClient.forDataDirectory(node.dataDirectory()));
    }
    return node.cluster() == null
        ? backUpAndReport(to -> copyStandalone(node.dataDirectory(), to))
        : runOnCluster(setup -> {
          printScope(CellVersions.directoryOf(setup.hellos()));
          return backUpAndReport(
              to -> setup.backup(to, hash -> BackupSigning.request(setup, hash)));
        });
  }

  /** A cell's backup must not be taken for the whole cluster's. */
  static void printScope(CellDirectory cells) {
    if (!cells.others().isEmpty()) {
      System.out.println(
          "This backup covers only the cell %s. Back up and drill the others separately: %s."
              .formatted(
                  cells.own().name(),
                  String.join(", ", cells.others().stream().map(Cell::name).toList())));
    }
  }

  private static int printStatus(LocalNodeClient node) throws InterruptedException {
    BackupStatus status =
        Json.type(BackupStatus.class).fromJson(node.send("GET", ROUTE, null, TIMEOUT));
    if (status.folder() == null) {
      throw new CommandException(
          ExitCode.USAGE, "This node has no continuous backup. Set 'backup.folder', or pass --to.");
    }
    String until = status.copiedUntil();
    System.out.println(
        status.folder()
            + (until == null
                ? " contains no backup yet."
                : " has everything up to "
                    + TimestampArgument.format(Instant.parse(until), ZoneId.systemDefault())
                    + "."));
    if (status.fault() != null) {
      throw new CommandException(
          ExitCode.NOT_VERIFIED, "Continuous backup is failing: " + status.fault() + ".");
    }
    return ExitCode.OK;
  }

  private int backUpAndReport(Copier copy) {
    try {
      BackupManifest manifest =
          copy.copyTo(new FullBackupWriter(Objects.requireNonNull(target), encryption()));
      System.out.println("Backed up cluster " + manifest.cluster() + ":");
      new TreeMap<>(manifest.snapshots())
          .forEach((shard, snapshot) ->
              System.out.println(shard + " up to log index " + snapshot.index()));
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.NOT_VERIFIED, "The backup did not complete: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.NOT_VERIFIED, "The backup was interrupted.", e);
    }
  }

  private BackupEncryption encryption() {
    BackupSettings settings = configuration().backup();
    if (recipients == null) {
      return settings == null ? BackupEncryption.NONE : settings.encryption();
    }
    try {
      return new BackupEncryption(recipients);
    } catch (IllegalArgumentException e) {
      throw new CommandException(ExitCode.USAGE, "--recipient " + e.getMessage() + ".");
    }
  }

  /** The node writes the snapshots and records completion; this process copies the files. */
  private static BackupManifest copyStandalone(Path data, FullBackupWriter target)
      throws IOException, InterruptedException {
    LocalNodeClient node = LocalNodeClient.forDataDirectory(data);
    BackupState state = requestBackupStep(node, false);
    Map<String, SnapshotId> snapshots = new TreeMap<>();
    for (LogSnapshot snapshot : state.snapshots()) {
      snapshots.put(snapshot.log(), SnapshotId.ofFileName(snapshot.file()).orElseThrow());
    }
    BackupManifest newManifest =
        new BackupManifest(
            state.cluster(),
            Long.parseLong(state.incarnation(), 16),
            state.shards(),
            snapshots,
            Map.of());
    try {
      BackupManifest manifest =
          ClusterBackup.copyDirectory(
              data, newManifest, target, SealingKeys.readIn(data).backupKeys());
      requestBackupStep(node, true);
      return manifest;
    } catch (StorageException e) {
      throw new CommandException(ExitCode.BROKEN, String.valueOf(e.getMessage()), e);
    }
  }

  private static BackupState requestBackupStep(LocalNodeClient node, boolean whole)
      throws InterruptedException {
    String step = Json.type(BackupStep.class).toJson(new BackupStep(whole));
    return Json.type(BackupState.class).fromJson(node.send("PUT", ROUTE, step, TIMEOUT));
  }
}
