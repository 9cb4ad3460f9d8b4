package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.placement.CellDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Finds the running nodes of one cell, starting from the seeds, which may be in any cell. */
final class NodeDiscovery {
  private static final long HELLO_MILLIS = 8_000;

  private final PeerChannels peers;
  private final String cell;
  private final List<String> addresses = new ArrayList<>();
  private final List<CompletableFuture<byte[]>> requests = new ArrayList<>();
  private final List<PeerStatus> responses = new ArrayList<>();
  private final List<PeerUnreachableException> failures = new ArrayList<>();
  private CellDirectory directory = CellDirectory.NONE;

  private NodeDiscovery(PeerChannels peers, String cell) {
    this.peers = peers;
    this.cell = cell;
  }

  /**
   * @param cell its name; empty for the primary cell
   */
  static NodeDiscovery run(ClusterConfig cluster, PeerChannels peers, String cell) {
    NodeDiscovery discovery = new NodeDiscovery(peers, cell);
    cluster.seeds().forEach(discovery::request);
    discovery.request(cluster.address());
    for (int i = 0; i < discovery.requests.size(); i++) {
      try {
        discovery.follow(
            PeerStatus.decode(OperatorCommandRouter.awaitResponse(discovery.requests.get(i))));
      } catch (PeerUnreachableException e) {
        discovery.failures.add(e);
      }
    }
    return discovery;
  }

  private void request(String address) {
    if (!addresses.contains(address)) {
      addresses.add(address);
      requests.add(peers.call(address, PeerMethod.HELLO, new byte[0], HELLO_MILLIS));
    }
  }

  private void follow(PeerStatus node) {
    responses.add(node);
    if (node.cells().all().size() > directory.all().size()) {
      directory = node.cells();
    }
    node.cells().find(cell).ifPresent(entry -> entry.addresses().forEach(this::request));
    if (isInCell(node)) {
      node.groups().forEach(log -> log.peers().forEach(peer -> request(peer.address())));
    }
  }

  private boolean isInCell(PeerStatus node) {
    if (!node.cells().isPrimary()) {
      return !cell.isEmpty() && node.cell().equals(cell);
    }
    return cell.isEmpty() || directory.isEmpty() || directory.primary().name().equals(cell);
  }

  /** Whether a node of any cell responds. */
  boolean hasResponses() {
    return !responses.isEmpty();
  }

  /** Whether the cluster responds, but no node that could be joined has the cell's name. */
  boolean needsRegistration() {
    return !cell.isEmpty()
        && !responses.isEmpty()
        && responses.stream().noneMatch(node -> node.cell().equals(cell))
        && (directory.isEmpty() || !directory.primary().name().equals(cell));
  }

  /**
   * The cell's nodes that respond; at least one.
   *
   * @throws PeerUnreachableException when none does
   */
  List<PeerStatus> requireNodes() {
    List<PeerStatus> nodes = responses.stream().filter(this::isInCell).toList();
    if (!nodes.isEmpty()) {
      return nodes;
    }
    if (!responses.isEmpty()) {
      throw new PeerUnreachableException(
          "No node of %s responds, only those of other cells. Nothing was done. Check 'node.cell' and 'admin cells'."
              .formatted(cell.isEmpty() ? "the primary cell" : "the cell " + cell),
          new IllegalStateException("other cells respond"));
    }
    throw new PeerUnreachableException(
        "No node responds at "
            + String.join(", ", addresses)
            + ". Nothing was done. "
            + failures.stream().map(Throwable::getMessage).collect(Collectors.joining("; "))
            + ". Check that one of them is running and reachable. A starting node responds once"
            + " it has read its data directory; its log shows the progress.",
        failures.getLast());
  }
}
