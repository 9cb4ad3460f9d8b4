package io.seatkeeper.replication.coordination;

import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds shards, on the catalogue's leader. A shard is first announced, and then activated once every
 * node serves it, so that no node overlooks its events (ADR 0067).
 */
public final class ShardExpansion {
  private static final Logger LOGGER = LoggerFactory.getLogger(ShardExpansion.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(55);
  private static final Duration INTERVAL = Duration.ofMillis(50);

  /** Each log has an 8 MiB buffer outside the heap. Together they stay within an eighth of it. */
  private static final long HEAP_MIB_PER_SHARD = 64;

  private final NodeIdentity identity;
  private final Replica catalogue;
  private final ClusterDocuments documents;
  private final ClusterAdminClient cluster;
  private final TimeSource time;

  public ShardExpansion(
      NodeIdentity identity,
      Replica catalogue,
      ClusterAdminClient cluster,
      PeerService service,
      TimeSource time) {
    this.identity = identity;
    this.catalogue = catalogue;
    this.documents = new ClusterDocuments(catalogue.shard());
    this.cluster = cluster;
    this.time = time;
    service.registerBlocking(PeerMethod.ADD_SHARDS, this::add);
    service.registerBlocking(
        PeerMethod.PENDING_SHARDS,
        _ -> new PeerWriter().list(describePending(), PeerWriter::text).toBytes());
  }

  private byte[] add(byte[] request) throws InterruptedException {
    long deadline = time.nanos() + TIMEOUT.toNanos();
    List<String> names = announce(new PeerReader(request).number());
    while (catalogue.shard().read(AddedShards::readFrom).awaitsActivation(names.getLast())) {
      if (time.nanos() - deadline > 0) {
        throw new PeerRejectedException(
            String.join(" ", describePending())
                + " The cluster continues by itself; see 'admin shards'.");
      }
      time.sleep(INTERVAL);
    }
    return new PeerWriter().list(names, PeerWriter::text).toBytes();
  }

  /** Shards that an interrupted command has announced count towards the number. */
  private synchronized List<String> announce(long count) throws InterruptedException {
    ShardSetup.requireMinimumVersion(catalogue.shard());
    AddedShards addedShards = catalogue.shard().read(AddedShards::readFrom);
    int shards = identity.shards() + addedShards.activated().size();
    if (count < 1 || count > NodeIdentity.MAX_SHARDS - shards) {
      throw new PeerRejectedException(
          "A cluster can have up to %d shards, and this one has %d. Nothing was added."
              .formatted(NodeIdentity.MAX_SHARDS, shards));
    }
    List<String> absentNodes = nodesNotServing(DataDirectory.MAIN);
    if (!absentNodes.isEmpty()) {
      throw new PeerRejectedException(
          "Adding shards requires every node. Start %s, or use 'admin remove'; then try again."
              .formatted(String.join(", ", absentNodes)));
    }
    cluster
        .reachableNodes()
        .forEach(node -> requireHeap(node.name(), node.profile().heapBytes(), shards + count));
    if (shards == 1) {
      ShardSetup.prepareSoleShard(catalogue.shard());
    }
    int start = identity.salesLogs(addedShards.activated()::containsKey).size();
    List<String> names = identity.salesLogs(_ -> true).subList(start, start + (int) count);
    for (String name : names) {
      if (!addedShards.announced().containsKey(name)) {
        documents.create(
            AddedShards.ANNOUNCED + name, InitialVoters.fromCatalogue(catalogue, identity).text());
      }
    }
    return names;
  }

  static void requireHeap(String node, long heapBytes, long shards) {
    if (heapBytes >> 20 < shards * HEAP_MIB_PER_SHARD) {
      throw new PeerRejectedException(
          "%d shards need %d MiB of heap on every node, but %s has %d MiB. Nothing was added."
              .formatted(shards, shards * HEAP_MIB_PER_SHARD, node, heapBytes >> 20));
    }
  }

  /** A sentence for each shard that is announced and not active. */
  private List<String> describePending() {
    AddedShards addedShards = catalogue.shard().read(AddedShards::readFrom);
    List<String> sentences = new ArrayList<>();
    for (String name : identity.salesLogs(addedShards.announced()::containsKey)) {
      if (addedShards.awaitsActivation(name)) {
        List<String> nodes = nodesNotServing(name);
        sentences.add(
            "%s does not accept events yet: it is waiting for %s."
                .formatted(
                    name, nodes.isEmpty() ? "the catalogue's leader" : String.join(", ", nodes)));
      }
    }
    return sentences;
  }

  /** Activates the announced shards that every node serves, in order. */
  public void activate(AddedShards addedShards) {
    for (String name : identity.salesLogs(addedShards.announced()::containsKey)) {
      if (addedShards.awaitsActivation(name)) {
        if (!catalogue.shard().isLedHere() || !nodesNotServing(name).isEmpty()) {
          return;
        }
        documents.create(AddedShards.ACTIVATED + name, name);
        LOGGER.info("Shard {} now accepts events", name);
      }
    }
  }

  /** The names or addresses of the nodes that do not respond, or do not serve a log yet. */
  private List<String> nodesNotServing(String log) {
    int ordinal = identity.salesLogs(_ -> true).indexOf(log);
    return Stream.concat(
            cluster.nodes().stream()
                .filter(
                    node -> !node.reachable() || node.status().profile().servedLogs() <= ordinal)
                .map(node -> node.status().name()),
            cluster.neverSeenMembers().stream().map(PeerStatus.Peer::address))
        .distinct()
        .sorted()
        .toList();
  }
}
