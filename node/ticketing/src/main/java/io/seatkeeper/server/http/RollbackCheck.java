package io.seatkeeper.server.http;

import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.backup.ClusterBackupFolder;
import io.seatkeeper.replication.state.LogReplay;
import io.seatkeeper.replication.state.LogReplay.Extent;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.OfflineDataDirectory;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from selling from an older copy or snapshot of its data directory, in which the
 * later seats are still free. If a standalone node or a whole cluster is rolled back, the only
 * witness is the continuous backup.
 */
public record RollbackCheck(NodeConfig node, Path backupFolder) {
  private static final Logger LOG = LoggerFactory.getLogger(RollbackCheck.class);

  /** A backup disk that hangs must not keep the node from selling. */
  private static final long BACKUP_TIMEOUT_SECONDS = 10;

  /**
   * What the backup knows of this node.
   *
   * @param ends by sales log
   * @param replacedAt when another cluster was last promoted in its cluster's place
   */
  private record Witness(Map<String, Extent> ends, Optional<Instant> replacedAt) {}

  /**
   * Marks a member's outdated directory as a copy, so that it waits for a majority of the others
   * and rejoins. Call it before the node opens the directory, which adds entries to its logs.
   *
   * @throws NodeStartException if a standalone node's directory is outdated, or may be
   */
  public void run() throws IOException, InterruptedException {
    String finding = findLaterHistory().orElse(null);
    if (node.cluster() != null) {
      if (finding != null) {
        LOG.warn("{}", finding);
        try (DataDirectory directory = DataDirectory.openMember(node.dataDirectory())) {
          directory.markAsCopy();
        }
      }
    } else if (finding != null) {
      throw NodeStartException.permanent(StopReason.LOG, finding + " Nothing was changed.");
    } else if (isCopy() && !Files.isDirectory(backupFolder)) {
      throw new NodeStartException(
          ("%s is a copy, and %s is not there to show that it has the latest sales. Mount the"
                  + " backup's disk, or create the folder if that backup is gone.")
              .formatted(node.dataDirectory(), backupFolder));
    }
  }

  /** Says for the operator why the directory is outdated; empty if nothing shows that it is. */
  public Optional<String> findLaterHistory() throws InterruptedException {
    Path data = node.dataDirectory();
    if (!DataDirectory.hasBegun(data)) {
      return Optional.empty();
    }
    try (OfflineDataDirectory directory = OfflineDataDirectory.open(data)) {
      return compare(directory, readBackup(directory));
    } catch (IOException | StorageException e) {
      // The start itself repairs or reports what is wrong with the directory.
      LOG.debug("Could not compare {} with its backup", data, e);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("Could not check that {} is as new as its backup: {}", data, e.toString());
    }
    return Optional.empty();
  }

  private Optional<String> compare(OfflineDataDirectory directory, Witness backup)
      throws IOException {
    // An original that ran on after that promotion is an installation of its own.
    Instant replacedAt = backup.replacedAt.orElse(null);
    if (replacedAt != null
        && extentOf(directory, DataDirectory.MAIN).wallMillis() < replacedAt.toEpochMilli()) {
      return Optional.of(
          ("%s was replaced by a restore that was promoted at %s, and lacks the sales made since."
                  + " Use the restored directory, or restore its backup from %s. To give those"
                  + " sales up, move that cluster's subfolder out of there.")
              .formatted(directory.root(), replacedAt, backupFolder));
    }
    for (Map.Entry<String, Extent> log : backup.ends.entrySet()) {
      Extent end = log.getValue();
      // The marker usually spares reading the whole log.
      if (directory.group(log.getKey()).durableIndex() < end.last().index()
          && extentOf(directory, log.getKey()).endsBefore(end)) {
        return Optional.of(
            ("%s is an older copy: its backup in %s goes on until %s, and the seats sold since"
                    + " would be sold again. Unless other nodes have the later sales, move it aside"
                    + " and run 'seatkeeper admin restore'.")
                .formatted(directory.root(), backupFolder, Instant.ofEpochMilli(end.wallMillis())));
      }
    }
    return Optional.empty();
  }

  private Witness readBackup(OfflineDataDirectory directory)
      throws ExecutionException, TimeoutException, InterruptedException {
    ClusterBackupFolder backup = ClusterBackupFolder.of(backupFolder, directory.identity());
    FutureTask<Witness> task =
        new FutureTask<>(() -> {
          Map<String, Extent> ends = new HashMap<>();
          for (String log : directory.logs()) {
            if (!log.equals(NodeIdentity.PEOPLE)) {
              backup.endOf(log, directory.identity()).ifPresent(end -> ends.put(log, end));
            }
          }
          return new Witness(ends, backup.replacedAfter(0));
        });
    Thread.ofPlatform().name("rollback check").daemon().start(task);
    return task.get(BACKUP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private static Extent extentOf(OfflineDataDirectory directory, String log) throws IOException {
    return new LogReplay(
            directory.group(log),
            directory.identity().incarnation(),
            SeatEngineStateMachine.FACTORY)
        .extent();
  }

  private boolean isCopy() throws IOException {
    if (!DataDirectory.hasBegun(node.dataDirectory())) {
      return false;
    }
    try (DataDirectory directory = DataDirectory.open(node.dataDirectory())) {
      return directory.isCopy();
    } catch (StorageException _) {
      // The start reports it.
      return false;
    }
  }
}
