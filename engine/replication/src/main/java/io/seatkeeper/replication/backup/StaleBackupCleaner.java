package io.seatkeeper.replication.backup;

import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Deletes the backups of nodes that no longer back up, which nothing else would delete. Personal
 * data is deleted first, as it is restored from the newest backup only.
 */
record StaleBackupCleaner(ClusterBackupFolder cluster, long keepMillis) {
  private static final long GONE_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * Checks the folders of all of the cluster's nodes.
   *
   * @param own the one that is being written
   */
  void deleteStale(Path own) throws IOException {
    long now = Files.getLastModifiedTime(newestFile(own)).toMillis();
    for (Path node : cluster.nodeFolders()) {
      long silentMillis = now - Files.getLastModifiedTime(newestFile(node)).toMillis();
      if (!node.equals(own) && silentMillis > GONE_MILLIS) {
        DurableFiles.deleteTree(node.resolve(NodeIdentity.PEOPLE));
      }
      if (!node.equals(own) && silentMillis > keepMillis) {
        DurableFiles.deleteTree(node);
      }
    }
  }

  /** The catalogue's log is written to every few seconds, also where nothing is sold. */
  private Path newestFile(Path node) throws IOException {
    List<Path> files =
        cluster.logFolder(node, DataDirectory.MAIN).entryFiles().values().stream().toList();
    return files.isEmpty() ? node : files.getLast();
  }
}
