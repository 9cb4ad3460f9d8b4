package io.seatkeeper.replication.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's data directory, locked for this process.
 *
 * <p>An explicit initialisation first writes the identity as {@code node.id.unfinished}. It becomes
 * {@code node.id.new} once everything for a first start is in place, and {@code node.id} only once
 * the log has a durable entry. So a directory whose bootstrap or first start was interrupted starts
 * over, and one with {@code node.id} must have a log.
 */
public final class DataDirectory implements AutoCloseable {
  /** The log that keeps the catalogue. */
  public static final String MAIN = "main";

  private static final String VERSION = "1";
  static final String FORMED = "node.id";
  static final String TENTATIVE = "node.id.new";
  private static final String UNFINISHED = "node.id.unfinished";
  static final List<String> PARTS =
      List.of("raft", "snapshots", "audit", "marker", "applied", "shards", PeerAgesFile.FILE);

  private final Path root;
  private final FileChannel lockChannel;
  private final NodeIdentity identity;
  private final LastBackupFile lastBackupFile;
  private final Map<String, RaftGroupDirectory> groups = new ConcurrentHashMap<>();

  private DataDirectory(Path root, FileChannel lockChannel, NodeIdentity identity, boolean formed)
      throws IOException {
    this.root = root;
    this.lockChannel = lockChannel;
    this.identity = identity;
    this.lastBackupFile = LastBackupFile.open(root.resolve("last-backup"));

    for (String group : logsIn(root, identity)) {
      Path file = groupFolder(root, group).resolve("marker");
      // A node killed while it began may have come to promise something of its first log only.
      boolean marked = formed && (group.equals(MAIN) || Files.exists(file));
      register(group, marked ? DurableMarker.open(file) : null);
    }
  }

  private void register(String group, @Nullable DurableMarker marker) {
    Path log = logOf(root, identity, group);
    RaftGroupDirectory.FirstMarkerListener forming =
        group.equals(MAIN) ? this::commitIdentity : () -> {};
    groups.putIfAbsent(
        group, new RaftGroupDirectory(group, groupFolder(root, group), log, forming, marker));
  }

  static Path logOf(Path root, NodeIdentity identity, String group) {
    return root.resolve("raft").resolve(identity.groupId(group).toString());
  }

  /** An added shard is known by its folder. */
  static List<String> logsIn(Path root, NodeIdentity identity) {
    return identity.logs(group -> Files.isDirectory(groupFolder(root, group)));
  }

  /** The folder with a log's snapshots, audit logs and marker. */
  public static Path groupFolder(Path root, String group) {
    return group.equals(MAIN) ? root : root.resolve("shards").resolve(group);
  }

  /**
   * Locks the directory and reads its identity. An empty one becomes a new single-node cluster.
   *
   * @throws StorageException when another process uses it, or it is incomplete
   */
  public static DataDirectory open(Path root) {
    return open(root, () -> NodeIdentity.founder(1));
  }

  /**
   * Locks the directory of a node that belongs to a cluster.
   *
   * @throws StorageException also when it is empty: only an explicit command founds a cluster
   */
  public static DataDirectory openMember(Path root) {
    return open(
        root,
        () -> {
          throw new StorageException(
              "The data directory "
                  + root
                  + " is empty: this node does not belong to a cluster yet. With this"
                  + " configuration, run 'seatkeeper admin init' once for the first node of a new"
                  + " cluster, or 'seatkeeper admin join' for every other node.");
        });
  }

  /** Populates a directory before its identity takes effect. */
  @FunctionalInterface
  public interface Populator {
    void fill(DataDirectory directory) throws IOException;
  }

  /**
   * Initialises an empty directory for a node.
   *
   * @throws StorageException when it is not empty
   */
  public static void initialise(Path root, NodeIdentity identity) {
    initialise(root, identity, _ -> {});
  }

  /**
   * Initialises an empty directory for a node, and populates it.
   *
   * @throws StorageException when it is not empty
   */
  public static void initialise(Path root, NodeIdentity identity, Populator populator) {
    requireUninitialised(root);
    try (DataDirectory directory = open(root, lock -> openUnfinished(root, lock, identity))) {
      try {
        populator.fill(directory);
      } catch (IOException | RuntimeException e) {
        // Half of a restore is of no use, and has the plain text of a backup.
        try {
          deleteParts(root);
        } catch (IOException another) {
          e.addSuppressed(another);
        }
        throw e;
      }
      DurableFiles.rename(root.resolve(UNFINISHED), root.resolve(TENTATIVE));
    } catch (IOException e) {
      throw new StorageException(
          "The data directory " + root + " cannot be written: " + e + ". Check the disk.", e);
    }
  }

  private static DataDirectory open(Path root, Supplier<NodeIdentity> whenEmpty) {
    return open(
        root,
        lock -> {
          RetiredNodeData old = new RetiredNodeData(root);
          if (old.isInProgress()) {
            if (!old.hasSuccessor()) {
              return replaceIdentity(root, lock);
            }
            old.installSuccessor();
          }
          return Files.exists(root.resolve(FORMED))
              ? openFormed(root, lock)
              : openUnformed(root, lock, whenEmpty);
        });
  }

  /** Opens a directory that is locked for this process. */
  @FunctionalInterface
  private interface Opener {
    DataDirectory open(FileChannel lockChannel) throws IOException;
  }

  private static DataDirectory open(Path root, Opener opening) {
    try {
      PrivateFolder.createForOwner(root);
      FileChannel lockChannel = DirectoryLock.acquire(root);
      try {
        return opening.open(lockChannel);
      } catch (IOException | RuntimeException e) {
        lockChannel.close();
        throw e;
      }
    } catch (AccessDeniedException e) {
      throw new StorageException(
          e.getFile() + " cannot be accessed by this user. Correct its owner or its mode.", e);
    } catch (IOException e) {
      throw new StorageException(
          "The data directory "
              + root
              + " cannot be used: "
              + e
              + ". Check the disk and its free space.",
          e);
    }
  }

  /** Whether a directory has an identity file, from founding or joining a cluster. */
  public static boolean isInitialised(Path root) {
    return Files.exists(root.resolve(FORMED)) || Files.exists(root.resolve(TENTATIVE));
  }

  /** Whether its logs have begun, so that a restart no longer resets it. */
  public boolean hasStartedLogs() {
    return hasBegun(root);
  }

  /** Whether a directory is that of a node whose logs have begun. */
  public static boolean hasBegun(Path root) {
    return Files.exists(root.resolve(FORMED));
  }

  static NodeIdentity identityIn(Path root) throws IOException {
    return NodeIdentity.read(root.resolve(FORMED));
  }

  /** Throws a {@link StorageException} if a directory belongs to a node. */
  public static void requireUninitialised(Path root) {
    if (isInitialised(root)) {
      throw new StorageException(
          "The data directory "
              + root
              + " already belongs to a node. Start it with 'seatkeeper serve', or choose an empty"
              + " directory.");
    }
  }

  /** Begins the initialisation, discarding the remains of an interrupted one. */
  private static DataDirectory openUnfinished(
      Path root, FileChannel lockChannel, NodeIdentity identity) throws IOException {
    requireUninitialised(root);
    checkVersion(root);
    FileIdentity.requireStableFileSystem(root.resolve("version"));
    Path marker = root.resolve(UNFINISHED);
    if (Files.exists(marker)) {
      deleteParts(root);
    } else {
      requireNoData(root);
    }
    identity.write(marker);
    return new DataDirectory(root, lockChannel, identity, false);
  }

  private static void deleteParts(Path root) throws IOException {
    for (String part : PARTS) {
      DurableFiles.deleteTree(root.resolve(part));
    }
  }

  private static void requireNoData(Path root) {
    for (String part : PARTS) {
      if (Files.exists(root.resolve(part))) {
        throw StorageException.dataLoss(
            root.resolve(FORMED)
                + " is missing, but "
                + part
                + " exists: the node that owns this data is unknown.");
      }
    }
  }

  /**
   * Whether it was restored from a copy. Its node may since have voted, and acknowledged sales that
   * no other node has.
   */
  public boolean isCopy() {
    return groups.values().stream().anyMatch(RaftGroupDirectory::isCopied);
  }

  /** The type of the file system that it is on; empty if unknown. */
  public String fileSystem() {
    return FileIdentity.fileSystemType(root);
  }

  /**
   * Renews the markers, so that existing copies are stale and this directory counts as the
   * original.
   */
  public void invalidateCopies() throws IOException {
    for (RaftGroupDirectory group : groups.values()) {
      group.invalidateCopies();
    }
  }

  /**
   * A counter of durable writes that only grows. A decrease means that the disk was rolled back.
   * Does not block on the disk.
   */
  public long age() {
    return groups.values().stream().mapToLong(RaftGroupDirectory::age).sum();
  }

  /**
   * Marks the directory as a copy, so that its node rejoins with a new identity at the next start.
   */
  public void markAsCopy() throws IOException {
    for (RaftGroupDirectory group : groups.values()) {
      group.markAsCopy();
    }
  }

  /** The last known ages of the peers' directories. */
  public PeerAgesFile peerAges() {
    return PeerAgesFile.open(root.resolve(PeerAgesFile.FILE));
  }

  /**
   * Sets the contents aside, and gives the directory a new identity in the same cluster.
   *
   * @return the directory as the new node has it; this object is of no use afterwards
   */
  public DataDirectory resetAsNewNode() throws IOException {
    new RetiredNodeData(root).beginRetirement(false);
    return replaceIdentity(root, lockChannel);
  }

  private static DataDirectory replaceIdentity(Path root, FileChannel lockChannel)
      throws IOException {
    RetiredNodeData old = new RetiredNodeData(root);
    NodeIdentity before = old.putAside();
    NodeIdentity next =
        NodeIdentity.joining(
                before.cluster(), before.incarnation(), before.shards(), before.replaces())
            .inCell(before.cell());
    next.write(root.resolve(TENTATIVE));
    old.finish();
    return new DataDirectory(root, lockChannel, next, false);
  }

  private static DataDirectory openFormed(Path root, FileChannel lockChannel) throws IOException {
    NodeIdentity identity = NodeIdentity.read(root.resolve(FORMED));
    if (DurableFiles.isMissingOrEmpty(root.resolve("raft"))) {
      throw StorageException.dataLoss(
          root.resolve("raft")
              + " is missing or empty, but node.id says that this directory was node "
              + identity.node()
              + ": its log is gone.");
    }
    for (String group : identity.salesLogs(log -> Files.exists(logOf(root, identity, log)))) {
      if (!identity.salesLogs().contains(group) && !Files.isDirectory(groupFolder(root, group))) {
        throw StorageException.dataLoss(
            groupFolder(root, group) + " is missing, but its log exists.");
      }
    }
    checkVersion(root);
    return new DataDirectory(root, lockChannel, identity, true);
  }

  private static DataDirectory openUnformed(
      Path root, FileChannel lockChannel, Supplier<NodeIdentity> whenEmpty) throws IOException {
    checkVersion(root);
    Path tentative = root.resolve(TENTATIVE);
    if (!Files.exists(tentative)) {
      if (Files.exists(root.resolve(UNFINISHED))) {
        throw new StorageException(
            "The data directory "
                + root
                + " is incomplete: its initialisation was interrupted. Run the same 'seatkeeper"
                + " admin init', 'join' or 'restore' again to start over.");
      }
      requireNoData(root);
      whenEmpty.get().write(tentative);
    }
    NodeIdentity identity = NodeIdentity.read(tentative);
    DurableFiles.deleteTree(root.resolve("raft"));
    Files.deleteIfExists(root.resolve("marker"));
    Files.deleteIfExists(root.resolve("applied"));
    if (identity.origin() != NodeIdentity.Origin.RESTORED) {
      DurableFiles.deleteTree(root.resolve("snapshots"));
      DurableFiles.deleteTree(root.resolve("audit"));
      DurableFiles.deleteTree(root.resolve("shards"));
    }
    return new DataDirectory(root, lockChannel, identity, false);
  }

  private static void checkVersion(Path root) throws IOException {
    Path file = root.resolve("version");
    if (!Files.exists(file)) {
      if (Files.exists(root.resolve(FORMED))) {
        throw StorageException.dataLoss(
            file + " is missing: the build that wrote the data is unknown.");
      }
      DurableFiles.replace(file, (VERSION + "\n").getBytes(UTF_8));
      return;
    }
    String version = Files.readString(file, UTF_8).strip();
    if (!version.equals(VERSION)) {
      throw new StorageException(
          file
              + " says format "
              + version
              + ", but this build reads format "
              + VERSION
              + ". Start the build that wrote it.");
    }
  }

  public NodeIdentity identity() {
    return identity;
  }

  /** The names of its logs, the catalogue's first. */
  public List<String> logs() {
    return identity.logs(groups::containsKey);
  }

  /** The founding sales logs, and those of the others that have begun. */
  public List<String> begunLogs() {
    return logs().stream()
        .filter(log -> identity.salesLogs().contains(log) || group(log).durableIndex() >= 0)
        .toList();
  }

  /** Creates a log's folder, unless it exists. */
  public RaftGroupDirectory createGroup(String group) throws IOException {
    DurableFiles.createDirectories(groupFolder(root, group));
    register(group, null);
    return group(group);
  }

  public LastBackupFile lastBackupFile() {
    return lastBackupFile;
  }

  public Path raftFolder() {
    return root.resolve("raft");
  }

  public StopFile stopFile() {
    return new StopFile(root.resolve("stop"));
  }

  public RaftGroupDirectory group(String group) {
    return Objects.requireNonNull(groups.get(group), group);
  }

  /** Makes the identity permanent, once the catalogue has its first durable marker. */
  private void commitIdentity() throws IOException {
    if (!Files.exists(root.resolve(FORMED))) {
      DurableFiles.rename(root.resolve(TENTATIVE), root.resolve(FORMED));
    }
  }

  /** Unlocks the directory. */
  @Override
  public void close() throws IOException {
    lockChannel.close();
  }
}
