package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.cluster.PeerMonitor.Neighbour;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.PlacementStep;
import io.seatkeeper.replication.time.TimeSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets an operator inspect and change a cluster through one of its running nodes. Safe for
 * concurrent use.
 */
public final class ClusterAdminClient {
  private static final int MAX_REPORT_BYTES = 1 << 20;

  private final String cluster;
  private final PeerChannels peers;
  private final PeerService service;
  private final PeerMonitor peerMonitor;
  private final Supplier<PeerStatus> own;
  private final Supplier<Collection<PeerStatus.Peer>> members;
  private final OperatorCommandRouter router;
  private volatile @Nullable Reporter reporter;

  /**
   * A node as this one sees it.
   *
   * @param status its latest status
   * @param self whether it is this node
   * @param reachable whether that status is recent
   * @param silentMillis the age of that status
   */
  public record KnownNode(PeerStatus status, boolean self, boolean reachable, long silentMillis) {}

  /** Produces reports on this node, in a format that the upper layers define. */
  @FunctionalInterface
  public interface Reporter {
    /**
     * A report, at most a megabyte.
     *
     * @param amount how much of the subject to include
     */
    byte[] report(String subject, int amount);
  }

  /**
   * @param own this node's status
   * @param members the members of this node's logs, as it knows them
   */
  ClusterAdminClient(
      String cluster,
      PeerChannels peers,
      PeerService service,
      PeerMonitor peerMonitor,
      Supplier<PeerStatus> own,
      Supplier<Collection<PeerStatus.Peer>> members,
      TimeSource time) {
    this.cluster = cluster;
    this.peers = peers;
    this.service = service;
    this.peerMonitor = peerMonitor;
    this.own = own;
    this.members = members;
    this.router = new OperatorCommandRouter(this::callNode, time);
    service.register(PeerMethod.REPORT, this::handleReport);
  }

  public void setReporter(Reporter makesReports) {
    reporter = makesReports;
  }

  /** This node and every other that is a member or reachable, with its latest status. */
  public List<KnownNode> nodes() {
    List<KnownNode> knownNodes = new ArrayList<>();
    knownNodes.add(new KnownNode(own.get(), true, true, 0));
    List<String> memberIds = members.get().stream().map(PeerStatus.Peer::id).toList();

    for (Neighbour neighbour : peerMonitor.knownPeers()) {
      PeerStatus hello = neighbour.status();
      boolean ours = hello.cluster().equals(cluster);
      if (ours && (neighbour.isFresh() || memberIds.contains(hello.node()))) {
        long silentMillis = neighbour.liveness().ageNanos() / 1_000_000;
        knownNodes.add(new KnownNode(hello, false, neighbour.isFresh(), silentMillis));
      }
    }
    return knownNodes;
  }

  /** Members that this process has never heard of. */
  public List<PeerStatus.Peer> neverSeenMembers() {
    List<String> seenIds = nodes().stream().map(node -> node.status().node()).toList();
    Map<String, PeerStatus.Peer> unseenMembers = new HashMap<>();
    for (PeerStatus.Peer member : members.get()) {
      if (!seenIds.contains(member.id())) {
        unseenMembers.put(member.id(), member);
      }
    }
    return List.copyOf(unseenMembers.values());
  }

  /**
   * Requests a report from all other reachable nodes in parallel.
   *
   * @return the reports by their nodes' ids; a node that does not respond, or is of a build that
   *     makes no reports, is left out
   */
  public Map<String, byte[]> fetchReports(String subject, int amount, long deadlineMillis) {
    byte[] request = new PeerWriter().text(subject).number(amount).toBytes();
    Map<String, CompletableFuture<byte[]>> calls = new HashMap<>();
    for (KnownNode node : nodes()) {
      if (!node.self() && node.reachable()) {
        calls.put(
            node.status().node(),
            peers.call(node.status().address(), PeerMethod.REPORT, request, deadlineMillis));
      }
    }
    Map<String, byte[]> reports = new HashMap<>();
    calls.forEach((node, response) -> {
      try {
        byte[] report = response.join();
        if (report.length <= MAX_REPORT_BYTES) {
          reports.put(node, report);
        }
      } catch (CompletionException _) {
        // Whoever does not answer is seen by what is missing.
      }
    });
    return reports;
  }

  /**
   * Transfers the leadership of a shard to a node and returns when it was accepted.
   *
   * @throws PeerRejectedException when that is not possible, saying why
   * @throws io.seatkeeper.replication.peer.PeerUnreachableException when the leader does not
   *     respond
   */
  public void transferLeadership(String shard, String node) {
    // The leadership may have moved since the last poll.
    peerMonitor.refresh();
    router.transferLeadership(reachableNodes(), shard, node);
  }

  /**
   * Starts or ends draining: the node transfers its leaderships and reports not ready.
   *
   * @throws PeerRejectedException when no such node responds
   * @throws io.seatkeeper.replication.peer.PeerUnreachableException when the call gets no response
   */
  public void drain(String node, boolean draining) {
    router.drain(reachableNodes(), node, draining);
  }

  /**
   * Executes a step of the planner, and returns when it is done.
   *
   * @throws PeerRejectedException when the step is not safe now
   */
  public void executeStep(PlacementStep step) {
    router.executeStep(this::reachableNodes, step);
  }

  /** The latest status of every reachable node, this one first. */
  public List<PeerStatus> reachableNodes() {
    return nodes().stream().filter(KnownNode::reachable).map(KnownNode::status).toList();
  }

  /** Calls to this node bypass the network: it may be unable to reach its own address. */
  private CompletableFuture<byte[]> callNode(
      PeerStatus node, PeerMethod method, byte[] request, long deadlineMillis) {
    return node.node().equals(own.get().node())
        ? service.callLocally(method, request)
        : peers.call(node.address(), method, request, deadlineMillis);
  }

  private CompletableFuture<byte[]> handleReport(byte[] request) {
    Reporter makesReports = reporter;
    if (makesReports == null) {
      throw new PeerRejectedException("The node is starting. Try again in a second.");
    }
    PeerReader reader = new PeerReader(request);
    String subject = reader.text();
    int amount = Math.clamp(reader.number(), 0, Integer.MAX_VALUE);
    return CompletableFuture.supplyAsync(
        () -> makesReports.report(subject, amount), Thread::startVirtualThread);
  }
}
