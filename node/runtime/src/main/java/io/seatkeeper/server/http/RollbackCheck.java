package io.seatkeeper.server.http;

import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.backup.ContinuousBackup;
import io.seatkeeper.replication.state.LogReplay;
import io.seatkeeper.replication.state.LogReplay.Extent;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.OfflineDataDirectory;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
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
   * Marks a member's outdated directory as a copy, so that it waits for a majority of the others
   * and rejoins. Call it before the node opens the directory, which adds entries to its logs.
   *
   * @throws NodeStartException if a standalone node's directory is outdated
   */
  public void run() throws IOException, InterruptedException {
    Instant backedUpUntil = findLaterBackup().orElse(null);
    if (backedUpUntil == null) {
      return;
    }
    String finding =
        "%s is an older copy: its backup in %s goes on until %s, and the seats sold since would be sold again."
            .formatted(node.dataDirectory(), backupFolder, backedUpUntil);
    if (node.cluster() == null) {
      throw NodeStartException.permanent(
          StopReason.LOG,
          finding + " Nothing was changed. Move it aside, and run 'seatkeeper admin restore'.");
    }
    LOG.warn("{} If all nodes were rolled back, run 'seatkeeper admin restore'.", finding);
    try (DataDirectory directory = DataDirectory.openMember(node.dataDirectory())) {
      directory.markAsCopy();
    }
  }

  /** The end of a log's backup that is later than the log. */
  private Optional<Instant> findLaterBackup() throws InterruptedException {
    Path data = node.dataDirectory();
    if (!DataDirectory.hasBegun(data)) {
      return Optional.empty();
    }
    try (OfflineDataDirectory directory = OfflineDataDirectory.open(data)) {
      for (Map.Entry<String, Extent> backedUp : readBackupEnds(directory).entrySet()) {
        if (endsBefore(directory, backedUp.getKey(), backedUp.getValue())) {
          return Optional.of(Instant.ofEpochMilli(backedUp.getValue().wallMillis()));
        }
      }
    } catch (IOException | StorageException e) {
      // The start itself repairs or reports what is wrong with the directory.
      LOG.debug("Could not compare {} with its backup", data, e);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("Could not check that {} is as new as its backup: {}", data, e.toString());
    }
    return Optional.empty();
  }

  private Map<String, Extent> readBackupEnds(OfflineDataDirectory directory)
      throws ExecutionException, TimeoutException, InterruptedException {
    FutureTask<Map<String, Extent>> read =
        new FutureTask<>(
            () -> {
              Map<String, Extent> ends = new HashMap<>();
              for (String log : directory.logs()) {
                if (!log.equals(NodeIdentity.PEOPLE)) {
                  ContinuousBackup.endOf(backupFolder, directory.identity(), log)
                      .ifPresent(end -> ends.put(log, end));
                }
              }
              return ends;
            });
    Thread.ofPlatform().name("rollback check").daemon().start(read);
    return read.get(BACKUP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private static boolean endsBefore(OfflineDataDirectory directory, String log, Extent backedUp)
      throws IOException {
    RaftGroupDirectory files = directory.group(log);
    // The marker usually spares reading the whole log.
    if (files.durableIndex() >= backedUp.last().index()) {
      return false;
    }
    Extent own =
        new LogReplay(files, directory.identity().incarnation(), SeatEngineStateMachine.FACTORY)
            .extent();
    // The index alone could be that of a history which an earlier rollback has abandoned.
    return own.last().index() < backedUp.last().index() && own.wallMillis() < backedUp.wallMillis();
  }
}
