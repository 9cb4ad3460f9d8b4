package io.seatkeeper.replication.backup;

import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.storage.PrivateFolder;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up this node's new log entries every few seconds. Sales never wait for it: it has its own
 * thread, which may block on the backup disk.
 */
public final class ContinuousBackup implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ContinuousBackup.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final long CLEANUP_NANOS = Duration.ofHours(1).toNanos();
  private static final long REPLACED_NANOS = Duration.ofSeconds(30).toNanos();
  private static final long NOTED_MILLIS = Duration.ofHours(1).toMillis();

  private final Node node;
  private final BackupSettings settings;
  private final String name;
  private final ClusterBackupFolder clusterBackupFolder;
  private final StaleBackupCleaner cleaner;
  private final BooleanSupplier released;
  private final Supplier<BackupKeys> currentKeys;
  private final TimeSource time;
  private final ScheduledTask task;
  private final Thread lastRound;
  private volatile Map<Replica, LogBackupWriter> writers = Map.of();
  private volatile String lastError = "";
  private volatile long completeWallMillis;
  private BackupKeys keys = BackupKeys.NONE;
  private int generation;
  private boolean promotionRecorded;
  private long cleanedNanos;
  private long replacedNanos;

  private ContinuousBackup(
      Node node,
      BackupSettings settings,
      String name,
      BooleanSupplier released,
      Supplier<BackupKeys> currentKeys) {
    this.currentKeys = currentKeys;
    this.node = node;
    this.settings = settings;
    this.name = name;
    this.time = node.scheduler().time();
    this.cleanedNanos = time.nanos() - CLEANUP_NANOS;
    this.clusterBackupFolder = ClusterBackupFolder.of(settings.folder(), node.identity());
    this.replacedNanos = time.nanos() - REPLACED_NANOS;
    this.cleaner = new StaleBackupCleaner(clusterBackupFolder, settings.keepMillis());
    this.released = released;
    // The personal data log is not held back, because it has to forget.
    node.router()
        .onEveryShard(shard -> {
          Replica replica = node.replica(shard.name());
          replica.retainLogForBackup(() -> neededIndex(replica));
        });
    Duration interval = Duration.ofMillis(settings.everyMillis());
    this.task = node.scheduler().newTask(() -> interval, "backup", this::runRound);
    this.lastRound = Thread.ofPlatform().name("backup").daemon().unstarted(this::runFinalRound);
  }

  /**
   * Starts a backup that is not signed.
   *
   * @param name the node's name, used in the name of its folder
   */
  public static ContinuousBackup start(Node node, BackupSettings settings, String name) {
    return start(node, settings, name, () -> true, () -> BackupKeys.NONE);
  }

  /**
   * The same for a cluster that may be in quarantine, and may have keys.
   *
   * @param released whether it is not, and so may delete the backups of the cluster it came from
   * @param keys sign the backup; none before feature version 31
   */
  public static ContinuousBackup start(
      Node node,
      BackupSettings settings,
      String name,
      BooleanSupplier released,
      Supplier<BackupKeys> keys) {
    ContinuousBackup backup = new ContinuousBackup(node, settings, name, released, keys);
    backup.task.startNow();
    return backup;
  }

  public Path folder() {
    return settings.folder();
  }

  /**
   * The wall time up to which everything that was sold is copied, with its buyers' data, in
   * milliseconds since the epoch; 0 for nothing yet.
   */
  public long copiedWallMillis() {
    return completeWallMillis;
  }

  /** The personal data log is left out, because its time stands still while nothing changes. */
  private long salesWallMillis() {
    return writers.entrySet().stream()
        .filter(copy -> copy.getKey().isSalesLog())
        .mapToLong(copy -> copy.getValue().copiedWallMillis())
        .min()
        .orElse(0);
  }

  /** The error of the last run; empty if it succeeded. */
  public String lastError() {
    return lastError;
  }

  private long neededIndex(Replica replica) {
    LogBackupWriter copy = writers.get(replica);
    return copy == null ? -1 : copy.neededIndex();
  }

  /**
   * Opens the newest existing folder of this generation or a later one, or else starts a new one.
   */
  private void openGeneration(int nextGeneration) throws IOException {
    PrivateFolder.createForBackup(clusterBackupFolder.path());
    writers.values().forEach(ContinuousBackup::close);
    keys = currentKeys.get();
    generation = nextGeneration;
    promotionRecorded = false;
    while (Files.exists(ownFolder(generation + 1))) {
      generation++;
    }
    openWriters(Map.of());
  }

  /** Gives every log a writer, including a shard that was added since the last round. */
  private void openWriters(Map<Replica, LogBackupWriter> openWriters) {
    Map<Replica, LogBackupWriter> result = new LinkedHashMap<>(openWriters);
    for (Replica replica : node.logs()) {
      if (!replica.isPending() && !result.containsKey(replica)) {
        LogBackupFolder folder =
            clusterBackupFolder.logFolder(ownFolder(generation), replica.group());
        result.put(
            replica,
            new LogBackupWriter(
                replica, folder, clusterBackupFolder.incarnation(), settings, keys, time));
      }
    }
    writers = result;
  }

  private Path ownFolder(int ofGeneration) {
    Path folder = clusterBackupFolder.nodeFolder(name, node.identity(), ofGeneration);
    return folder.resolveSibling(
        folder.getFileName() + settings.encryption().folderSuffix() + keys.folderSuffix());
  }

  private void runFinalRound() {
    try {
      task.awaitEnd();
      runRound();
    } catch (InterruptedException _) {
      // The node does not wait any longer.
    } finally {
      writers.values().forEach(ContinuousBackup::close);
    }
  }

  private void runRound() throws InterruptedException {
    try {
      if (!Files.isDirectory(settings.folder())) {
        throw new IOException(
            settings.folder() + " does not exist. Mount its disk or create the folder");
      }
      if (writers.isEmpty()) {
        openGeneration(0);
      }
      try {
        copyAllLogs();
        // Only now, so that the old folder reaches the snapshot with which the new one begins.
        if (!currentKeys.get().ids().equals(keys.ids())) {
          LOGGER.info("There is a new sealing key; the backup continues in a new folder");
          openGeneration(0);
          copyAllLogs();
        }
      } catch (LogBackupWriter.HistoryMismatchException e) {
        LOGGER.warn("{}; the backup continues in a new folder", e.getMessage());
        openGeneration(generation + 1);
        copyAllLogs();
      }
      if (!lastError.isEmpty()) {
        LOGGER.info("Continuous backup to {} has resumed", settings.folder());
      }
      lastError = "";
      recordBackupTime();
    } catch (IOException | RuntimeException e) {
      String reason = NodeHealth.rootMessage(e);
      if (!reason.equals(lastError)) {
        LOGGER.warn(
            "Continuous backup to {} failed: {}. Sales continue; will retry.",
            settings.folder(),
            reason);
      }
      lastError = reason;
    }
  }

  private void copyAllLogs() throws IOException, InterruptedException {
    openWriters(writers);
    for (Map.Entry<Replica, LogBackupWriter> copy : writers.entrySet()) {
      if (copy.getKey().hasLog()) {
        if (copy.getKey().isSalesLog()) {
          tickIfIdle(copy.getKey());
        }
        copy.getValue().catchUp();
      }
    }
    completeWallMillis = salesWallMillis();
    if (time.nanos() - cleanedNanos >= CLEANUP_NANOS) {
      cleanedNanos = time.nanos();
      cleaner.deleteStale(ownFolder(generation));
    }
    UUID replacedCluster = node.identity().replaces();
    if (!promotionRecorded && replacedCluster != null && released.getAsBoolean()) {
      clusterBackupFolder.recordPromotion(ownFolder(generation), replacedCluster, time.instant());
      promotionRecorded = true;
    }
    if (time.nanos() - replacedNanos >= REPLACED_NANOS) {
      deleteReplacedClusters();
    }
  }

  /** A failure here does not make this cluster's backup fail. */
  private void deleteReplacedClusters() {
    UUID predecessor = node.identity().replaces();
    if (predecessor == null) {
      return;
    }
    boolean current =
        time.millis() - copiedWallMillis() < NOTED_MILLIS + settings.everyMillis()
            && node.logs().stream().allMatch(log -> log.isPending() || log.hasLog());
    replacedNanos = time.nanos();
    try {
      cleaner.deleteReplaced(
          ownFolder(generation), predecessor, current && released.getAsBoolean(), time.millis());
    } catch (IOException e) {
      LOGGER.warn("Could not delete the backups of earlier clusters; will retry: {}", e.toString());
      replacedNanos += CLEANUP_NANOS;
    }
  }

  /**
   * Writes a tick to an idle log, so that the backup proves that nothing is missing. Without a
   * leader, the backup's age grows.
   */
  private void tickIfIdle(Replica replica) throws InterruptedException {
    long silentMillis = time.millis() - replica.appliedState().wallMillis();
    if (silentMillis < settings.everyMillis() || task.isCancelled()) {
      return;
    }
    try {
      Reply reply =
          replica
              .shard()
              .submit(Request.unkeyed(new Tick()))
              .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      replica.shard().await(reply.token(), TIMEOUT).get();
    } catch (ExecutionException | TimeoutException e) {
      LOGGER.debug("Could not read the time of {}", replica.group(), e);
    }
  }

  private void recordBackupTime() throws IOException {
    if (time.millis() - node.backupWallMillis() > NOTED_MILLIS) {
      node.recordBackup();
    }
  }

  private static void close(LogBackupWriter copy) {
    try {
      copy.close();
    } catch (IOException e) {
      LOGGER.debug("Could not close a backup writer", e);
    }
  }

  /** Backs up the remaining entries, if the folder responds in time. */
  @Override
  public void close() {
    synchronized (lastRound) {
      if (!task.isCancelled()) {
        task.cancel();
        lastRound.start();
      }
    }
    try {
      if (!lastRound.join(TIMEOUT)) {
        LOGGER.warn("{} is not responding; the last seconds are not backed up", settings.folder());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
