package io.seatkeeper.replication.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of a stopped node, opened to read or replace it: data that a node cannot start
 * from may still be valuable. Locked for this process if it is writable.
 */
public final class OfflineDataDirectory implements AutoCloseable {
  private final Path root;
  private final NodeIdentity identity;
  private final @Nullable FileChannel lockChannel;

  private OfflineDataDirectory(
      Path root, NodeIdentity identity, @Nullable FileChannel lockChannel) {
    this.root = root;
    this.identity = identity;
    this.lockChannel = lockChannel;
  }

  /**
   * Opens a directory.
   *
   * @throws StorageException when its node runs, or it has no node's logs
   */
  public static OfflineDataDirectory open(Path root) {
    if (!DataDirectory.hasBegun(root)) {
      throw new StorageException(
          root + " is not the data directory of a node that has a log. Specify another one.");
    }
    FileChannel lock = null;
    try {
      lock = Files.isWritable(root) ? DirectoryLock.acquire(root) : null;
      return new OfflineDataDirectory(root, DataDirectory.identityIn(root), lock);
    } catch (IOException | RuntimeException e) {
      close(lock);
      throw e instanceof RuntimeException worded
          ? worded
          : new StorageException(root + " cannot be read: " + e + ".", e);
    }
  }

  private static @Nullable DurableMarker marker(Path file) {
    try {
      return Files.exists(file) ? DurableMarker.open(file) : null;
    } catch (IOException | StorageException _) {
      // It only says how much the log should have.
      return null;
    }
  }

  public Path root() {
    return root;
  }

  public NodeIdentity identity() {
    return identity;
  }

  public RaftGroupDirectory group(String group) {
    Path place = DataDirectory.groupFolder(root, group);
    Path log = DataDirectory.logOf(root, identity, group);
    return new RaftGroupDirectory(group, place, log, () -> {}, marker(place.resolve("marker")));
  }

  /** The names of its logs, the catalogue's first. */
  public List<String> logs() {
    return DataDirectory.logsIn(root, identity);
  }

  /** Sets the contents aside, and initialises the directory for another node. */
  public void replace(NodeIdentity next, DataDirectory.Populator populator) {
    Path heir = root.resolve(RetiredNodeData.SUCCESSOR);
    RetiredNodeData data = new RetiredNodeData(root);
    try {
      DurableFiles.deleteTree(heir);
      try {
        DataDirectory.initialise(heir, next, populator);
      } catch (RuntimeException e) {
        // What was written may be what fills the disk.
        DurableFiles.deleteTree(heir);
        throw e;
      }
      data.beginRetirement(true);
      data.installSuccessor();
    } catch (IOException e) {
      throw new StorageException(
          "The data directory "
              + root
              + " cannot be written: "
              + e
              + ". Check the disk and its free space.",
          e);
    }
  }

  @Override
  public void close() {
    close(lockChannel);
  }

  private static void close(@Nullable FileChannel lock) {
    try {
      if (lock != null) {
        lock.close();
      }
    } catch (IOException _) {
      // The lock goes with the process at the latest.
    }
  }
}
