package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.PlacementStep;
import io.seatkeeper.replication.time.TimeSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Routes each operator command to the node that must handle it.
 *
 * @param transport how a node is asked
 */
record OperatorCommandRouter(Transport transport, TimeSource time) {
  private static final long TRANSFER_MILLIS = 10_000;
  private static final long FEATURE_VERSION_MILLIS = 20_000;
  private static final long DRAIN_MILLIS = 30_000;
  private static final long MEMBERSHIP_MILLIS = 90_000;
  private static final long LEADER_NANOS = 10_000_000_000L;
  private static final long PAUSE_NANOS = 200_000_000;

  @FunctionalInterface
  interface Transport {
    CompletableFuture<byte[]> call(
        PeerStatus node, PeerMethod method, byte[] request, long deadlineMillis);
  }

  /**
   * Transfers the leadership of a shard to a node.
   *
   * @param nodes the reachable nodes
   * @param name the node's name
   * @throws PeerRejectedException when that is not possible, saying why
   */
  void transferLeadership(List<PeerStatus> nodes, String shard, String name) {
    PeerStatus target = nodeNamed(nodes, name);
    PeerStatus leader = requireLeader(nodes, shard);
    byte[] request = new PeerWriter().text(shard).text(target.node()).toBytes();
    awaitResponse(transport.call(leader, PeerMethod.TRANSFER, request, TRANSFER_MILLIS));
  }

  /** Asks the leader of a shard to switch it to a feature version. */
  void switchFeatureVersion(List<PeerStatus> nodes, String shard, int version) {
    PeerStatus leader = requireLeader(nodes, shard);
    FeatureVersionSwitch.requireSupport(leader, version);
    byte[] request = new PeerWriter().text(shard).number(version).toBytes();
    awaitResponse(
        transport.call(leader, PeerMethod.FEATURE_VERSION, request, FEATURE_VERSION_MILLIS));
  }

  /** Asks the leader of a log to execute a step of the planner. */
  void executeStep(Supplier<List<PeerStatus>> statuses, PlacementStep step) {
    PeerWriter request = new PeerWriter().text(step.log());
    switch (step) {
      case PlacementStep.MoveVoter move -> request.bool(true).text(move.from()).text(move.to());
      case PlacementStep.TransferLeader transfer -> request.bool(false).text(transfer.to());
    }
    awaitResponse(
        transport.call(
            awaitLeader(statuses, step.log()),
            PeerMethod.PLACE,
            request.toBytes(),
            MEMBERSHIP_MILLIS));
  }

  /**
   * Starts or ends draining: the node transfers its leaderships and reports not ready.
   *
   * @throws PeerRejectedException when no such node responds
   */
  void drain(List<PeerStatus> nodes, String name, boolean draining) {
    byte[] request = new PeerWriter().bool(draining).toBytes();
    awaitResponse(transport.call(nodeNamed(nodes, name), PeerMethod.DRAIN, request, DRAIN_MILLIS));
  }

  /**
   * Removes a node permanently: from every log, the catalogue last.
   *
   * @param statuses supplies the reachable nodes
   * @param name the node's name or id
   * @param successor the name of the node that must get its votes; empty for any that has caught up
   * @throws PeerRejectedException when that is not possible, saying why
   */
  void removeNode(Supplier<List<PeerStatus>> statuses, String name, String successor) {
    List<PeerStatus> nodes = statuses.get();
    List<String> logs = PeerStatus.logNames(nodes);
    boolean answers = nodes.stream().anyMatch(node -> node.name().equals(name));
    String id = "";
    for (String log : logs) {
      String nodeId = removeNode(statuses, log, name, successor, true);
      id = nodeId.isEmpty() ? id : nodeId;
    }
    if (id.isEmpty()) {
      throw new PeerRejectedException(
          "No member is named " + name + ". See 'admin members', or specify its id.");
    }
    if (answers) {
      drain(nodes, name, true);
    }
    try {
      for (String log : logs.reversed()) {
        removeNode(statuses, log, id, successor, false);
      }
    } catch (PeerRejectedException e) {
      if (answers) {
        drain(nodes, name, false);
      }
      throw e;
    }
  }

  private String removeNode(
      Supplier<List<PeerStatus>> statuses,
      String log,
      String node,
      String successor,
      boolean dryRun) {
    byte[] request = new PeerWriter().text(log).text(node).text(successor).bool(dryRun).toBytes();
    return new PeerReader(
            awaitResponse(
                transport.call(
                    awaitLeader(statuses, log), PeerMethod.REMOVE, request, MEMBERSHIP_MILLIS)))
        .text();
  }

  /** Waits for a log's leader, because a transfer may be in progress. */
  private PeerStatus awaitLeader(Supplier<List<PeerStatus>> statuses, String log) {
    long startNanos = time.nanos();
    while (time.nanos() - startNanos < LEADER_NANOS) {
      PeerStatus leader = findLeader(statuses.get(), log);
      if (leader != null) {
        return leader;
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    throw new PeerRejectedException("No node leads " + log + " now. See 'admin shards'.");
  }

  private static PeerStatus requireLeader(List<PeerStatus> nodes, String shard) {
    PeerStatus leader = findLeader(nodes, shard);
    if (leader == null) {
      throw new PeerRejectedException(
          "There is no leader for a shard named "
              + shard
              + " now. Check 'admin shards' and try again.");
    }
    return leader;
  }

  /** The first of some nodes that reports leading a log; null if none does. */
  static @Nullable PeerStatus findLeader(List<PeerStatus> nodes, String log) {
    for (PeerStatus node : nodes) {
      if (node.groups().stream().anyMatch(group -> group.group().equals(log) && group.leads())) {
        return node;
      }
    }
    return null;
  }

  private static PeerStatus nodeNamed(List<PeerStatus> nodes, String name) {
    for (PeerStatus node : nodes) {
      if (node.name().equals(name)) {
        return node;
      }
    }
    throw new PeerRejectedException("No node named " + name + " responds. See 'admin members'.");
  }

  /** Waits for a response, and unwraps a peer's failure. */
  static byte[] awaitResponse(CompletableFuture<byte[]> call) {
    try {
      return call.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof PeerUnreachableException unreachable
          ? unreachable
          : e.getCause() instanceof PeerRejectedException rejection ? rejection : e;
    }
  }
}
