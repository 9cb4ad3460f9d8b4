package io.seatkeeper.replication.backup;

import io.seatkeeper.replication.backup.BackupSegment.Entry;
import io.seatkeeper.replication.state.LogReplay.Extent;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The backup subfolder for one history of one cluster. It is named after both, so that backups
 * never mix, and has a folder for each node that backs up.
 */
public record ClusterBackupFolder(Path path, String cluster, long incarnation, int shards) {
  private static final Pattern NAME =
      Pattern.compile("([0-9a-f-]{36})\\.([0-9a-f]{1,16})\\.(\\d{1,2})");

  /** Begins the name of a file in a node's folder, and is followed by the replaced cluster. */
  private static final String PROMOTED = "promoted-after-";

  public static ClusterBackupFolder of(Path folder, NodeIdentity node) {
    String cluster = node.cluster().toString();
    String name = cluster + "." + Long.toHexString(node.incarnation()) + "." + node.shards();
    return new ClusterBackupFolder(
        folder.resolve(name), cluster, node.incarnation(), node.shards());
  }

  /** Lists the clusters in the configured backup folder. Also accepts one cluster's folder. */
  static List<ClusterBackupFolder> listIn(Path folder) throws IOException {
    List<ClusterBackupFolder> folders = new ArrayList<>();
    List<Path> places = new ArrayList<>(List.of(folder.toAbsolutePath().normalize()));
    places.addAll(listSubfolders(folder));
    for (Path place : places) {
      Matcher name = NAME.matcher(String.valueOf(place.getFileName()));
      if (name.matches()) {
        folders.add(
            new ClusterBackupFolder(
                place,
                name.group(1),
                Long.parseUnsignedLong(name.group(2), 16),
                Integer.parseInt(name.group(3))));
      }
    }
    return folders;
  }

  static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  List<Path> nodeFolders() throws IOException {
    return listSubfolders(path);
  }

  /**
   * The folder of a node. After a rollback of the node, its backup continues in a new one.
   *
   * @param generation the number of rollbacks, as far as the folder shows
   */
  Path nodeFolder(String name, NodeIdentity node, int generation) {
    return path.resolve(name + "." + node.node() + (generation == 0 ? "" : "." + generation));
  }

  LogBackupFolder logFolder(Path node, String group) {
    return new LogBackupFolder(Objects.requireNonNull(path.getParent()), node.resolve(group));
  }

  /** The end of a log, in whichever node's folder it is latest. */
  public Optional<Extent> endOf(String group) throws IOException {
    return latestEnd(nodeFolders(), group);
  }

  /** The end of a log as one node has backed it up, in any of its folders. */
  public Optional<Extent> endOf(String group, NodeIdentity node) throws IOException {
    return latestEnd(
        nodeFolders().stream()
            .filter(folder -> String.valueOf(folder.getFileName()).contains("." + node.node()))
            .toList(),
        group);
  }

  private Optional<Extent> latestEnd(List<Path> nodes, String group) throws IOException {
    List<Entry> ends = new ArrayList<>();
    for (Path node : nodes) {
      lastEntry(logFolder(node, group)).ifPresent(ends::add);
    }
    return ends.stream()
        .max(Comparator.comparingLong(Entry::wallMillis))
        .map(last -> new Extent(last.position(), last.wallMillis(), 0));
  }

  /** Records that this cluster sells in place of another, unless this node has done so. */
  void recordPromotion(Path ownFolder, UUID replacedCluster, Instant now) throws IOException {
    Path file = ownFolder.resolve(PROMOTED + replacedCluster);
    if (!Files.exists(file)) {
      Instant first = promotions().getOrDefault(replacedCluster.toString(), now);
      DurableFiles.replace(file, (first + "\n").getBytes(StandardCharsets.US_ASCII));
    }
  }

  /**
   * When another cluster in the same folder was promoted in this one's place: a restore of this
   * cluster, or a further restore of one that it came from. One that this cluster has outlived is
   * an installation of its own, and does not count.
   *
   * @param lastWallMillis until when this cluster is known to have run
   */
  public Optional<Instant> replacedAfter(long lastWallMillis) throws IOException {
    Set<String> origins = new HashSet<>(promotions().keySet());
    origins.add(cluster);
    origins.addAll(StaleBackupCleaner.ancestorsOf(this));
    List<Instant> times = new ArrayList<>();
    for (ClusterBackupFolder other : listIn(Objects.requireNonNull(path.getParent()))) {
      if (!other.cluster.equals(cluster)) {
        Map<String, Instant> promotions = other.promotions();
        origins.stream().filter(promotions::containsKey).map(promotions::get).forEach(times::add);
      }
    }
    return times.stream()
        .filter(time -> time.toEpochMilli() > lastWallMillis)
        .max(Comparator.naturalOrder());
  }

  /** The files in a node's folder that say which clusters this one has replaced. */
  static List<Path> successionFiles(Path node) throws IOException {
    return DurableFiles.list(node).stream()
        .filter(file -> isPromotion(file) || file.endsWith(StaleBackupCleaner.LINEAGE))
        .filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
        .toList();
  }

  private static boolean isPromotion(Path file) {
    return String.valueOf(file.getFileName()).startsWith(PROMOTED);
  }

  /** When this cluster was promoted, by the cluster that it replaced; empty if it replaced none. */
  private Map<String, Instant> promotions() throws IOException {
    Map<String, Instant> times = new HashMap<>();
    // Another installation's subfolder may belong to another user.
    for (Path node : Files.isReadable(path) ? nodeFolders() : List.<Path>of()) {
      List<Path> files = Files.isReadable(node) ? successionFiles(node) : List.of();
      for (Path file : files.stream().filter(ClusterBackupFolder::isPromotion).toList()) {
        try {
          times.put(
              String.valueOf(file.getFileName()).substring(PROMOTED.length()),
              Instant.parse(Files.readString(file, StandardCharsets.ISO_8859_1).strip()));
        } catch (DateTimeParseException _) {
          // Another node's folder may have an intact copy.
        }
      }
    }
    return times;
  }

  private Optional<Entry> lastEntry(LogBackupFolder log) throws IOException {
    for (Path file : log.entryFiles().descendingMap().values()) {
      try (BackupSegmentReader reader = new BackupSegmentReader(file, incarnation)) {
        Entry last = reader.lastIntactEntry();
        if (last != null) {
          return Optional.of(last);
        }
      }
    }
    return Optional.empty();
  }

  private static List<Path> listSubfolders(Path place) throws IOException {
    return DurableFiles.list(place).stream().filter(Files::isDirectory).sorted().toList();
  }
}
