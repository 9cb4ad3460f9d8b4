package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.snapshot.SnapshotFile;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.state.SnapshotContents;
import io.seatkeeper.replication.state.SnapshotDownload;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.PrivateFolder;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up a running cluster, and bootstraps a new cluster from such a backup.
 *
 * <p>A backup has a fresh snapshot of each log, with the audit logs. Each snapshot shows its shard
 * at one entry. The catalogue's is taken last, so that it has a placement for every event in the
 * others. A backup during which a placement group moved is rejected, because it could have the
 * group in two shards or in none.
 */
public final class ClusterBackup {
  private static final Logger LOGGER = LoggerFactory.getLogger(ClusterBackup.class);
  private static final Duration USUAL_MOVE = Duration.ofSeconds(3);
  private static final long NOTICE_MILLIS = 8_000;
  private static final long SNAPSHOT_MILLIS = 70_000;

  /** The epoch of a group that was placed while the backup was made. */
  private static final long NEVER_MOVED = 1;

  private static final String SNAPSHOT = "snapshot";
  private static final String AUDIT = "audit";

  private ClusterBackup() {}

  /** Backs up a cluster, and pauses its rebalancing for that time. */
  static BackupManifest take(
      ClusterSetup cluster, FullBackupWriter target, UnaryOperator<String> signer)
      throws IOException {
    List<PeerStatus> nodes = cluster.hellos();
    PeerChannels peers = cluster.peers();
    announceRunning(peers, nodes, true);
    try {
      awaitMoves(cluster);
      BackupManifest manifest = copy(peers, nodes, cluster::placements, target, signer);
      notifyFinished(peers, nodes);
      return manifest;
    } finally {
      announceRunning(peers, nodes, false);
    }
  }

  /**
   * Asks the nodes to pause or resume rebalancing. Failures are ignored: if a node misses the call
   * and moves a group, {@link #requireNoMoves} rejects the backup.
   */
  private static void announceRunning(PeerChannels peers, List<PeerStatus> nodes, boolean running) {
    byte[] request = new PeerWriter().bool(running).toBytes();
    nodes.stream()
        .map(node -> peers.call(node.address(), PeerMethod.BACKUP_RUNNING, request, NOTICE_MILLIS))
        .toList()
        .forEach(call -> call.handle((_, _) -> true).join());
  }

  /** Gives a move in progress the time that it usually needs. */
  private static void awaitMoves(ClusterSetup cluster) throws InterruptedIOException {
    try {
      if (cluster.placements().stream().anyMatch(group -> group.movingTo() != null)) {
        cluster.time().sleep(USUAL_MOVE);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the backup was interrupted");
    }
  }

  /** Nodes report the time of the last backup; one that misses this call reports an older time. */
  private static void notifyFinished(PeerChannels peers, List<PeerStatus> nodes) {
    List<CompletableFuture<byte[]>> calls =
        nodes.stream()
            .map(node ->
                peers.call(node.address(), PeerMethod.BACKED_UP, new byte[0], NOTICE_MILLIS))
            .toList();
    calls.forEach(call ->
        call.exceptionally(
                failure -> {
                  LOGGER.warn(
                      "The backup is complete, but a node could not record it: {}",
                      NodeHealth.rootMessage(failure));
                  return new byte[0];
                })
            .join());
  }

  /**
   * Copies a cluster.
   *
   * @param placements fetches the groups' placements from the catalogue's leader
   * @param target an empty directory, or none yet
   * @param signer returns the signature of the manifest's hash
   * @throws PeerRejectedException when a group moves; the directory then has no manifest
   */
  public static BackupManifest copy(
      PeerChannels peers,
      List<PeerStatus> nodes,
      Supplier<List<ShardPlacementView>> placements,
      FullBackupWriter target,
      UnaryOperator<String> signer)
      throws IOException {
    requireEmpty(target.root());
    List<ShardPlacementView> before = placements.get();
    requireNoMoves(before, before);
    createTarget(target.root());
    PeerStatus first = nodes.getFirst();
    // All nodes' logs count, because one that has just joined may lack the personal data log.
    List<String> logs = PeerStatus.logNames(nodes);
    Map<String, SnapshotId> snapshots = new TreeMap<>();
    for (String log : logs.reversed()) {
      snapshots.put(log, copy(peers, leaderOf(nodes, log), log, target));
    }
    requireConsistent(before, placements.get(), snapshots.keySet());
    return new BackupManifest(
            first.cluster(), first.incarnation(), first.shards(), snapshots, Map.of())
        .write(target, signer);
  }

  private static void requireConsistent(
      List<ShardPlacementView> before, List<ShardPlacementView> after, Set<String> shards) {
    requireNoMoves(before, after);
    if (!after.stream()
        .allMatch(entry -> shards.contains(entry.shard()) || Cell.ofPlacement(entry).isPresent())) {
      throw new PeerRejectedException(
          "A shard was added during the backup, which was not finished. Try again.");
    }
  }

  /**
   * Rejects the backup if a group is moving, or if its epoch has changed. That includes a move that
   * was started and then cancelled, because a snapshot taken in between shows the group as frozen.
   */
  private static void requireNoMoves(
      List<ShardPlacementView> before, List<ShardPlacementView> after) {
    Map<String, Long> epochs = new TreeMap<>();
    before.forEach(placement -> epochs.put(placement.group(), placement.lastEpoch()));
    for (ShardPlacementView placement : after) {
      if (placement.movingTo() != null
          || placement.lastEpoch() != epochs.getOrDefault(placement.group(), NEVER_MOVED)) {
        throw new PeerRejectedException(
            "Group "
                + placement.group()
                + " is moving. The backup was not finished; try again when the move is complete.");
      }
    }
  }

  /**
   * Has a node that leads all logs write a snapshot of each, for {@link #copyDirectory}.
   *
   * @throws PeerRejectedException when it does not lead one, or a group moves
   */
  public static Map<String, SnapshotId> takeSnapshots(List<Replica> replicas)
      throws IOException, InterruptedException {
    Replica catalogue = replicas.getFirst();
    List<ShardPlacementView> before = catalogue.shard().read(ShardView::placements);
    requireNoMoves(before, before);
    Map<String, SnapshotId> snapshots = takeSnapshotsAtRest(replicas);
    requireConsistent(before, catalogue.shard().read(ShardView::placements), snapshots.keySet());
    return snapshots;
  }

  /**
   * Takes the snapshots on a node whose mover has not started. An unfinished move is paused, so the
   * snapshots show it as a crash would leave it, and a restored node finishes it.
   */
  public static Map<String, SnapshotId> takeSnapshotsAtRest(List<Replica> replicas)
      throws IOException, InterruptedException {
    Map<String, SnapshotId> snapshots = new TreeMap<>();
    for (Replica replica : replicas.reversed()) {
      if (replica.hasLog()) {
        snapshots.put(replica.group(), replica.snapshotNow());
      }
    }
    return snapshots;
  }

  /**
   * Copies a single-node cluster that runs on this machine.
   *
   * @param data its data directory
   * @param manifest a manifest with the node's identity and the result of {@link #takeSnapshots},
   *     but no files
   * @param target an empty directory, or none yet
   */
  public static BackupManifest copyDirectory(
      Path data, BackupManifest manifest, FullBackupWriter target, BackupKeys keys)
      throws IOException {
    requireEmpty(target.root());
    createTarget(target.root());
    for (Map.Entry<String, SnapshotId> log : manifest.snapshots().entrySet()) {
      Path from = DataDirectory.groupFolder(data, log.getKey());
      Path snapshot = from.resolve("snapshots").resolve(log.getValue().fileName());
      target.write(snapshotFile(target.root(), log.getKey()), out -> Files.copy(snapshot, out));
      // The node keeps appending to its audit logs, so the copies may have records from after the
      // snapshot. A restore truncates them to the lengths that the snapshot has recorded.
      copyTree(from.resolve(AUDIT), auditFolder(target.root(), log.getKey()), target);
    }
    return manifest.write(target, keys::signManifest);
  }

  private static void copyTree(Path from, Path to, FullBackupWriter target) throws IOException {
    for (Path child : DurableFiles.list(from)) {
      Path copy = to.resolve(from.relativize(child));
      if (Files.isDirectory(child)) {
        copyTree(child, copy, target);
      } else {
        target.write(copy, out -> Files.copy(child, out));
      }
    }
  }

  public static Path snapshotFile(Path backup, String log) {
    return BackupManifest.logFolder(backup, log).resolve(SNAPSHOT);
  }

  /** The folder with a log's audit logs and archives. */
  public static Path auditFolder(Path backup, String log) {
    return BackupManifest.logFolder(backup, log).resolve(AUDIT);
  }

  private static void createTarget(Path target) throws IOException {
    DurableFiles.createDirectories(target.toAbsolutePath().resolveSibling(""));
    PrivateFolder.createForBackup(target);
  }

  private static void requireEmpty(Path target) throws IOException {
    if (!DurableFiles.isMissingOrEmpty(target)) {
      throw new StorageException(target + " is not empty. Choose another directory.");
    }
  }

  private static String leaderOf(List<PeerStatus> nodes, String group) {
    PeerStatus leader = OperatorCommandRouter.findLeader(nodes, group);
    if (leader == null) {
      throw new PeerRejectedException(
          "No node leads " + group + " now, so it cannot be backed up. Try again.");
    }
    return leader.address();
  }

  private static SnapshotId copy(
      PeerChannels peers, String leader, String group, FullBackupWriter target) throws IOException {
    try {
      peers
          .call(
              leader, PeerMethod.SNAPSHOT, new PeerWriter().text(group).toBytes(), SNAPSHOT_MILLIS)
          .join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
    SnapshotDownload download = SnapshotDownload.of(peers, leader, group);
    if (download == null) {
      throw new IOException("The leader of " + group + " lost its snapshot. Try again.");
    }
    download.backUp(target, snapshotFile(target.root(), group), auditFolder(target.root(), group));
    return download.snapshot();
  }

  /**
   * Initialises an empty data directory as the first node of a new cluster that continues from a
   * backup.
   *
   * @throws StorageException when the backup is incomplete, or the directory is not empty
   */
  public static NodeIdentity restore(Path backup, Path dataDirectory) throws IOException {
    return restore(backup, dataDirectory, _ -> {});
  }

  /** Restores a backup, then runs {@code finish}; if that fails, the directory stays unusable. */
  public static NodeIdentity restore(
      Path backup, Path dataDirectory, DataDirectory.Populator finish) throws IOException {
    BackupManifest manifest = BackupManifest.readAndVerify(backup);
    NodeIdentity identity =
        NodeIdentity.restored(manifest.shards(), UUID.fromString(manifest.cluster()));
    for (String group : identity.salesLogs()) {
      if (!manifest.snapshots().containsKey(group)) {
        throw new StorageException(backup + " has no data for the log " + group + ".");
      }
    }
    Predicate<String> isCopied = manifest.snapshots()::containsKey;
    List<String> logs = identity.logs(isCopied).stream().filter(isCopied).toList();
    DataDirectory.initialise(
        dataDirectory,
        identity,
        directory -> {
          for (String group : logs) {
            restoreLog(
                BackupManifest.logFolder(backup, group),
                manifest,
                directory.createGroup(group),
                identity);
          }
          finish.fill(directory);
        });
    return identity;
  }

  private static void restoreLog(
      Path from, BackupManifest manifest, RaftGroupDirectory directory, NodeIdentity identity)
      throws IOException {
    SnapshotStore store = SnapshotStore.open(directory.snapshots());
    SnapshotId backedUp = manifest.snapshots().get(directory.group());
    if (backedUp == null) {
      throw new StorageException("the backup has no snapshot of " + directory.group());
    }
    // The restored cluster starts a new Raft log, whose terms count from the start again. Raft
    // requires that terms never decrease along a log, so the snapshot gets term 0: with its old
    // term, it would appear newer than the entries that follow it. Its index stays.
    SnapshotId snapshot = new SnapshotId(0, backedUp.index());
    try (SnapshotFile.Reader reader = new SnapshotFile.Reader(from.resolve(SNAPSHOT))) {
      byte[] head = reader.nextFrame();
      if (head == null || ByteBuffer.wrap(head).getLong() != manifest.incarnation()) {
        throw new StorageException(
            from
                + " is from a different history than its manifest: the backup is mixed with"
                + " another.");
      }
      store.write(
          snapshot,
          sink -> {
            sink.frame(SnapshotContents.encodeHeader(identity.incarnation(), snapshot));
            for (byte[] frame = reader.nextFrame(); frame != null; frame = reader.nextFrame()) {
              sink.frame(frame);
            }
          });
    }
    store.adopt(snapshot, store.file(snapshot));
    DurableFiles.copyTree(from.resolve(AUDIT), directory.audit());
  }
}
