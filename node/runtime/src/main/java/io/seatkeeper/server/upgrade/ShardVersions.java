package io.seatkeeper.server.upgrade;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import java.util.List;
import java.util.function.Consumer;

/** Reads and switches the feature versions of one cell's logs. */
public final class ShardVersions {
  private ShardVersions() {}

  /** The highest version that any node reports for a shard; 0 if none does. */
  public static int of(List<PeerStatus> nodes, String shard) {
    return nodes.stream()
        .flatMap(node -> node.groups().stream())
        .filter(log -> log.group().equals(shard))
        .mapToInt(PeerStatus.Log::featureVersion)
        .max()
        .orElse(0);
  }

  /**
   * Switches every shard that is at an older version. Safe to repeat.
   *
   * @throws io.seatkeeper.replication.peer.PeerRejectedException unless every node of every cell
   *     responds and supports the version
   */
  public static void switchAll(ClusterSetup setup, int version, Consumer<String> progress) {
    List<PeerStatus> nodes = setup.hellos();
    CellVersions cells = CellVersions.fetch(setup, nodes);
    for (PeerStatus.Log log : nodes.getFirst().groups()) {
      String shard = log.group();
      int before = of(nodes, shard);
      if (before >= version) {
        progress.accept(shard + " is at feature version " + before + " already.");
      } else {
        cells.requireSupportFor(version);
        setup.switchFeatureVersion(shard, version);
        progress.accept(shard + " is at feature version " + version + " now. This is permanent.");
      }
    }
    cells.describe(nodes.getFirst().build(), version).forEach(progress);
  }
}
