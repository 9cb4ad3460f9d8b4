package io.seatkeeper.server.cluster.upgrade;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.cluster.BackupManifest;
import io.seatkeeper.replication.cluster.ClusterBackup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.personaldata.PersonalDataLog;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The full backup that a single node makes of itself before it switches its feature version, after
 * which the previous build could not read its data (ADR 0084).
 */
public record UpgradeBackup(Path dataDirectory, TimeSource time) {
  public static final String FOLDER = "before-upgrade";

  private static final Logger LOG = LoggerFactory.getLogger(UpgradeBackup.class);

  /** Erased personal data must leave a node's files within a day. */
  private static final Duration KEPT = Duration.ofDays(1);

  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
  private static final Duration PERSONAL_DATA_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Returns false if there is no backup, so that the node must keep its feature version.
   *
   * @throws NodeStartException if it cannot serve at that version
   */
  public boolean tryWrite(Node node) throws IOException, InterruptedException {
    DurableFiles.deleteTree(folder());
    try {
      write(node);
    } catch (IOException | UncheckedIOException | PeerRejectedException | StorageException e) {
      DurableFiles.deleteTree(folder());
      if (!MinimumVersionGate.isReached(node)) {
        throw new NodeStartException(
            "The node must switch to feature version %d or later, but could not back itself up first: %s."
                    .formatted(NodeBuildInfo.MINIMUM_VERSION, e.getMessage())
                + " Nothing was switched. Correct that, and start it again.",
            e);
      }
      LOG.warn(
          "The node keeps its feature version until its next start, because it could not back"
              + " itself up first: {}",
          e.getMessage());
      return false;
    }
    LOG.info("A backup for the previous build is in {}, and is deleted in a day", folder());
    return true;
  }

  private void write(Node node) throws IOException, InterruptedException {
    PersonalDataLog people = node.personalData();
    if (people.isExpected()) {
      people.awaitOpen(PERSONAL_DATA_TIMEOUT);
      if (!people.isOpen()) {
        throw new IOException("its personal data did not open in time");
      }
    }
    Map<String, SnapshotId> snapshots = ClusterBackup.takeSnapshotsAtRest(node.logs());
    requireSpace(snapshots);
    NodeIdentity self = node.identity();
    var _ =
        ClusterBackup.copyDirectory(
            dataDirectory,
            new BackupManifest(
                self.cluster().toString(), self.incarnation(), self.shards(), snapshots, Map.of()),
            FullBackupWriter.unencrypted(folder()),
            SealingKeys.readIn(dataDirectory).backupKeys());
    Files.setLastModifiedTime(folder(), FileTime.fromMillis(time.millis()));
  }

  /** A full disk would stop the sale, so the backup may take only half of what is free. */
  private void requireSpace(Map<String, SnapshotId> snapshots) throws IOException {
    long neededBytes = 0;
    for (Map.Entry<String, SnapshotId> log : snapshots.entrySet()) {
      Path files = DataDirectory.groupFolder(dataDirectory, log.getKey());
      neededBytes += 2 * Files.size(files.resolve("snapshots").resolve(log.getValue().fileName()));
      neededBytes += 2 * sizeOf(files.resolve("audit"));
    }
    if (Files.getFileStore(dataDirectory).getUsableSpace() < neededBytes) {
      throw new IOException("its disk needs " + ((neededBytes >> 20) + 1) + " MiB of free space");
    }
  }

  private static long sizeOf(Path tree) throws IOException {
    if (!Files.isDirectory(tree)) {
      return 0;
    }
    try (Stream<Path> files = Files.walk(tree)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /** Starts the task that deletes the backup when it is due. */
  public ScheduledTask startExpiry(Scheduler scheduler) {
    return PeriodicTask.every(
        scheduler, CHECK_INTERVAL.toMillis(), "upgrade-backup", this::deleteIfDue);
  }

  private void deleteIfDue() {
    try {
      if (Files.exists(folder())
          && time.millis() - Files.getLastModifiedTime(folder()).toMillis()
              > KEPT.minus(CHECK_INTERVAL).toMillis()) {
        DurableFiles.deleteTree(folder());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path folder() {
    return dataDirectory.resolve(FOLDER);
  }
}
