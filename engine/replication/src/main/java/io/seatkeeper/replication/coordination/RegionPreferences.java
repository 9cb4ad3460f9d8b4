package io.seatkeeper.replication.coordination;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.TopologyReader;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.state.ClusterDocuments;
import java.util.List;
import java.util.Map;

/** The region in which each log should be led, as operators have set it. */
record RegionPreferences(Shard catalogue, ClusterAdminClient cluster) {
  private static final String PREFIX = "log/region.";
  private static final String ANY = "*";

  Map<String, String> all() {
    Map<String, String> regions = new ClusterDocuments(catalogue).read(PREFIX);
    regions.values().removeIf(ANY::equals);
    return regions;
  }

  byte[] store(byte[] message) {
    PeerReader request = new PeerReader(message);
    String log = request.text();
    String region = request.text();
    List<PeerStatus> nodes =
        cluster.nodes().stream().map(ClusterAdminClient.KnownNode::status).toList();
    if (TopologyReader.logs(nodes).stream().noneMatch(other -> other.group().equals(log))) {
      throw new PeerRejectedException("There is no shard " + log + ". See 'admin shards'.");
    }
    List<String> regions =
        nodes.stream()
            .filter(PeerStatus::votes)
            .map(PeerStatus::region)
            .distinct()
            .sorted()
            .toList();
    if (!region.isEmpty() && !regions.contains(region)) {
      throw new PeerRejectedException(
          "No node in region %s may vote. Choose one of: %s."
              .formatted(region, String.join(", ", regions)));
    }
    ShardSetup.requireMinimumVersion(catalogue);
    new ClusterDocuments(catalogue).store(PREFIX + log, region.isEmpty() ? ANY : region);
    return new byte[0];
  }
}
