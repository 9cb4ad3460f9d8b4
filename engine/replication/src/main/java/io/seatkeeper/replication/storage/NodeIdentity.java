package io.seatkeeper.replication.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The identity of the node that owns a data directory.
 *
 * @param node this node, for ever
 * @param cluster the cluster it belongs to
 * @param incarnation the history its log tells; a restored backup begins another
 * @param shards how many shards the cluster was founded with, 1 to 64
 * @param origin how it came to be a node
 * @param replaces the cluster whose place this one took, and whose nodes must not go on beside it;
 *     null for none
 * @param cell the number of the cell that it joined; 0 for the primary cell
 */
public record NodeIdentity(
    UUID node,
    UUID cluster,
    long incarnation,
    int shards,
    Origin origin,
    @Nullable UUID replaces,
    int cell) {
  public static final int MAX_SHARDS = 64;

  /** The log of personal data, which begins later than the sales logs. */
  public static final String PEOPLE = "people";

  public enum Origin {
    /** It is the first node of a cluster that began with nothing. */
    FOUNDED,
    /** It is the first node of a cluster that began with a backup. */
    RESTORED,
    /** It joined a cluster. */
    JOINED
  }

  public NodeIdentity(
      UUID node,
      UUID cluster,
      long incarnation,
      int shards,
      Origin origin,
      @Nullable UUID replaces) {
    this(node, cluster, incarnation, shards, origin, replaces, 0);
  }

  public NodeIdentity inCell(int number) {
    return new NodeIdentity(node, cluster, incarnation, shards, origin, replaces, number);
  }

  /** The first node of a new cluster. */
  public static NodeIdentity founder(int shards) {
    return newCluster(shards, Origin.FOUNDED, null);
  }

  /**
   * The first node of a new cluster that continues from a backup, in another history.
   *
   * @param backedUp the id of the cluster that the backup is of
   */
  public static NodeIdentity restored(int shards, UUID backedUp) {
    return newCluster(shards, Origin.RESTORED, backedUp);
  }

  /** The first node of a new cluster that continues from a surviving node of a lost one. */
  public static NodeIdentity recovered(NodeIdentity oldIdentity) {
    return restored(oldIdentity.shards(), oldIdentity.cluster());
  }

  private static NodeIdentity newCluster(int shards, Origin origin, @Nullable UUID predecessor) {
    long incarnation = new SecureRandom().nextLong() >>> 1;
    return new NodeIdentity(
        UUID.randomUUID(), UUID.randomUUID(), incarnation, shards, origin, predecessor);
  }

  /** Whether this node is its cluster's first; the others joined it. */
  public boolean isFounder() {
    return origin != Origin.JOINED;
  }

  /** A further node of a cluster. */
  public static NodeIdentity joining(UUID cluster, long incarnation, int shards) {
    return joining(cluster, incarnation, shards, null);
  }

  /** A further node of a cluster that took the place of another one. */
  public static NodeIdentity joining(
      UUID cluster, long incarnation, int shards, @Nullable UUID replacedCluster) {
    return new NodeIdentity(
        UUID.randomUUID(), cluster, incarnation, shards, Origin.JOINED, replacedCluster);
  }

  /**
   * The sales logs that the cluster was founded with: {@code main}, which keeps the catalogue, and
   * where there are several shards {@code s1}, {@code s2} and so on, which keep the events.
   */
  public List<String> salesLogs() {
    List<String> groups = new ArrayList<>(List.of("main"));
    for (int shard = 1; shards > 1 && shard <= shards; shard++) {
      groups.add("s" + shard);
    }
    return groups;
  }

  /** The founding sales logs, followed by the added shards up to the first that does not exist. */
  public List<String> salesLogs(Predicate<String> exists) {
    List<String> groups = salesLogs();
    for (int count = shards; count < MAX_SHARDS && exists.test("s" + groups.size()); count++) {
      groups.add("s" + groups.size());
    }
    return groups;
  }

  /** The same, followed by the personal data log. */
  public List<String> logs(Predicate<String> exists) {
    List<String> logs = salesLogs(exists);
    logs.add(PEOPLE);
    return logs;
  }

  /** The Raft group id of a log. */
  public UUID groupId(String group) {
    return group.equals("main")
        ? cluster
        : UUID.nameUUIDFromBytes((cluster + "/" + group).getBytes(UTF_8));
  }

  /** Reads the file; one without shards and origin was written when there was one of each. */
  static NodeIdentity read(Path file) throws IOException {
    Map<String, String> fields = new HashMap<>();
    String text = Files.readString(file, UTF_8);
    int check = text.lastIndexOf("check=");
    for (String line : text.lines().toList()) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        fields.put(line.substring(0, equals), line.substring(equals + 1));
      }
    }
    if (check < 0 || !checksum(text.substring(0, check)).equals(fields.get("check"))) {
      throw corruptionError(file);
    }
    try {
      return new NodeIdentity(
          UUID.fromString(fields.getOrDefault("node", "")),
          UUID.fromString(fields.getOrDefault("cluster", "")),
          Long.parseLong(fields.getOrDefault("incarnation", ""), 16),
          Integer.parseInt(fields.getOrDefault("shards", "1")),
          Origin.valueOf(fields.getOrDefault("origin", "founded").toUpperCase(Locale.ROOT)),
          fields.containsKey("replaces") ? UUID.fromString(fields.get("replaces")) : null,
          Integer.parseInt(fields.getOrDefault("cell", "0")));
    } catch (IllegalArgumentException e) {
      throw corruptionError(file);
    }
  }

  void write(Path file) throws IOException {
    String text =
        """
        node=%s
        cluster=%s
        incarnation=%s
        shards=%d
        origin=%s
        """
                .formatted(
                    node,
                    cluster,
                    Long.toHexString(incarnation),
                    shards,
                    origin.name().toLowerCase(Locale.ROOT))
            + (replaces == null ? "" : "replaces=" + replaces + "\n")
            + (cell == 0 ? "" : "cell=" + cell + "\n");
    DurableFiles.replace(file, (text + "check=" + checksum(text) + "\n").getBytes(UTF_8));
  }

  static String checksum(String text) {
    CRC32C checksum = new CRC32C();
    checksum.update(text.getBytes(UTF_8));
    return Long.toHexString(checksum.getValue());
  }

  private static StorageException corruptionError(Path file) {
    return StorageException.dataLoss(file + " is damaged: its checksum does not match.");
  }
}
