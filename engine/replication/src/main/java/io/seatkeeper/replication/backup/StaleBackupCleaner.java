package io.seatkeeper.replication.backup;

import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the backups that nothing else would delete: those of nodes that no longer back up, and
 * those of the clusters that this one has replaced. Used by one thread.
 */
final class StaleBackupCleaner {
  private static final Logger LOGGER = LoggerFactory.getLogger(StaleBackupCleaner.class);
  private static final long GONE_MILLIS = Duration.ofDays(1).toMillis();

  /** In a restored cluster's node folders: its first time, then the clusters that it came from. */
  static final String LINEAGE = "replaces";

  /** Ends the name of a folder that is being deleted, which no restore may take for a backup. */
  private static final String EXPIRED = ".expired";

  private final ClusterBackupFolder cluster;
  private final long keepMillis;
  private Map<Path, Long> lastSeenWrites = Map.of();

  private record Lineage(long sinceMillis, Set<String> ancestors) {}

  StaleBackupCleaner(ClusterBackupFolder cluster, long keepMillis) {
    this.cluster = cluster;
    this.keepMillis = keepMillis;
  }

  /**
   * Checks the folders of all of the cluster's nodes. Personal data is deleted first, as it is
   * restored from the newest backup only.
   *
   * @param ownFolder the one that is being written
   */
  void deleteStale(Path ownFolder) throws IOException {
    long now = Files.getLastModifiedTime(newestFile(ownFolder)).toMillis();
    for (Path node : cluster.nodeFolders()) {
      long silentMillis = now - Files.getLastModifiedTime(newestFile(node)).toMillis();
      if (!node.equals(ownFolder) && silentMillis > GONE_MILLIS) {
        DurableFiles.deleteTree(node.resolve(NodeIdentity.PEOPLE));
      }
      if (!node.equals(ownFolder) && silentMillis > keepMillis) {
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

  /**
   * Deletes the folders of the clusters that this one was restored from, and of abandoned restores
   * of those, once its own backup has taken their place.
   *
   * @param ownFolder the node folder that is being written
   * @param ready false while the own backup is behind, or this cluster may be a mere copy
   */
  void deleteReplaced(Path ownFolder, UUID replacedCluster, boolean ready, long nowMillis)
      throws IOException {
    Path root = Objects.requireNonNull(cluster.path().getParent());
    List<ClusterBackupFolder> others =
        ClusterBackupFolder.listIn(root).stream()
            .filter(other ->
                !other.cluster().equals(cluster.cluster())
                    && !other.path().equals(root.toAbsolutePath().normalize()))
            .toList();
    Lineage lineage = recordLineage(ownFolder, replacedCluster, others);
    if (lineage == null || nowMillis - lineage.sinceMillis <= keepMillis) {
      return;
    }
    Map<Path, Long> writes = new HashMap<>();
    for (ClusterBackupFolder other : others) {
      long writtenMillis = lastWriteMillis(other);
      writes.put(other.path(), writtenMillis);
      // Clocks may be wrong, so the folder must also be seen to stand still.
      if (ready
          && Objects.equals(lastSeenWrites.get(other.path()), writtenMillis)
          && nowMillis - writtenMillis > keepMillis
          && isReplaced(other, writtenMillis, lineage)) {
        DurableFiles.rename(
            other.path(), other.path().resolveSibling(other.path().getFileName() + EXPIRED));
        LOGGER.info("Deleting {}, the expired backup of an earlier cluster", other.path());
      }
    }
    lastSeenWrites = writes;
    for (Path folder : DurableFiles.list(root)) {
      String name = String.valueOf(folder.getFileName());
      if (name.endsWith(EXPIRED)
          && ClusterBackupFolder.isName(name.substring(0, name.length() - EXPIRED.length()))) {
        DurableFiles.deleteTree(folder);
      }
    }
  }

  /** A relative that went on beside this cluster is another installation. */
  private static boolean isReplaced(
      ClusterBackupFolder other, long writtenMillis, Lineage ownLineage) throws IOException {
    if (ownLineage.ancestors.contains(other.cluster())) {
      // Its last nodes may have been stopped only after the restore.
      return writtenMillis <= ownLineage.sinceMillis + GONE_MILLIS;
    }
    Lineage otherLineage = readLineage(other);
    return otherLineage != null
        && writtenMillis <= ownLineage.sinceMillis
        && !Collections.disjoint(otherLineage.ancestors, ownLineage.ancestors);
  }

  /** Each node's folder has it, because any may be deleted. Null while nothing is backed up. */
  private @Nullable Lineage recordLineage(
      Path ownFolder, UUID replacedCluster, List<ClusterBackupFolder> others) throws IOException {
    Lineage lineage = readLineage(cluster);
    if (lineage == null) {
      List<LogBackupFolder.State> states =
          cluster.logFolder(ownFolder, DataDirectory.MAIN).states();
      if (states.isEmpty()) {
        return null;
      }
      Set<String> ancestors = new TreeSet<>(Set.of(replacedCluster.toString()));
      for (ClusterBackupFolder other : others) {
        Lineage otherLineage =
            other.cluster().equals(replacedCluster.toString()) ? readLineage(other) : null;
        ancestors.addAll(otherLineage == null ? Set.of() : otherLineage.ancestors);
      }
      lineage = new Lineage(states.getFirst().wallMillis(), ancestors);
    }
    if (!Files.exists(ownFolder.resolve(LINEAGE))) {
      String text = lineage.sinceMillis + "\n" + String.join("\n", lineage.ancestors) + "\n";
      DurableFiles.replace(ownFolder.resolve(LINEAGE), text.getBytes(StandardCharsets.UTF_8));
    }
    return lineage;
  }

  /** The clusters that one came from, directly or not, even if it was never promoted. */
  static Set<String> ancestorsOf(ClusterBackupFolder folder) throws IOException {
    Lineage lineage = readLineage(folder);
    return lineage == null ? Set.of() : lineage.ancestors;
  }

  private static @Nullable Lineage readLineage(ClusterBackupFolder folder) throws IOException {
    for (Path node : folder.nodeFolders()) {
      if (Files.isReadable(node.resolve(LINEAGE))) {
        List<String> lines = Files.readAllLines(node.resolve(LINEAGE), StandardCharsets.ISO_8859_1);
        if (lines.size() > 1 && lines.getFirst().matches("\\d{13}")) {
          return new Lineage(
              Long.parseLong(lines.getFirst()), new TreeSet<>(lines.subList(1, lines.size())));
        }
      }
    }
    return null;
  }

  /** Returns {@link Long#MAX_VALUE} if the folder cannot be read, as that of another user. */
  private long lastWriteMillis(ClusterBackupFolder folder) {
    try {
      long last = 0;
      for (Path node : folder.nodeFolders()) {
        last = Math.max(last, Files.getLastModifiedTime(newestFile(node)).toMillis());
      }
      return last == 0 ? Long.MAX_VALUE : last;
    } catch (IOException _) {
      return Long.MAX_VALUE;
    }
  }
}
