package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.FeatureVersionSwitched;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerRejectedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches a shard that this node leads to a feature version, once every member has confirmed that
 * its build supports it. A replica without support would stop at that log entry, and again at every
 * later start.
 */
final class FeatureVersionSwitch {
  private static final Logger LOGGER = LoggerFactory.getLogger(FeatureVersionSwitch.class);
  private static final long ASK_MILLIS = 3_000;
  private static final long ANSWER_SECONDS = 10;

  private static final String WHAT_TO_DO =
      "Start it with a build that supports the version, or let a repair replace it; then try"
          + " again.";

  private final PeerChannels peers;
  private final Supplier<PeerStatus> own;

  FeatureVersionSwitch(PeerChannels peers, Supplier<PeerStatus> own) {
    this.peers = peers;
    this.own = own;
  }

  /**
   * Queries every member, and switches if all of them support the version.
   *
   * @param members including non-voters
   * @throws PeerRejectedException when a member is unreachable or lacks support, or this node does
   *     not lead
   */
  void switchTo(Replica replica, List<PeerStatus.Peer> members, int version) {
    String group = replica.group();
    Map<PeerStatus.Peer, CompletableFuture<byte[]>> calls = new HashMap<>();
    String self = own.get().node();
    for (PeerStatus.Peer member : members) {
      if (!member.id().equals(self)) {
        calls.put(member, peers.call(member.address(), PeerMethod.HELLO, new byte[0], ASK_MILLIS));
      }
    }
    requireSupport(own.get(), version);
    calls.forEach((member, reply) -> requireSupport(awaitStatus(group, member, reply), version));
    submit(replica, version);
    LOGGER.info("{} is now at feature version {}", group, version);
  }

  static void requireSupport(PeerStatus node, int version) {
    if (!node.build().supportsVersion(version)) {
      throw new PeerRejectedException(
          "%s (%s) supports feature versions only up to %d, so nothing was switched to %d."
                  .formatted(node.name(), node.address(), node.build().featureVersion(), version)
              + " Upgrade it first, then try again.");
    }
  }

  private static PeerStatus awaitStatus(
      String group, PeerStatus.Peer member, CompletableFuture<byte[]> response) {
    try {
      PeerStatus status = PeerStatus.decode(response.join());
      if (status.node().equals(member.id())) {
        return status;
      }
      throw new PeerRejectedException(
          "The node at %s is not the member %s of %s, so nothing was switched. %s"
              .formatted(member.address(), member.id(), group, WHAT_TO_DO));
    } catch (CompletionException e) {
      throw new PeerRejectedException(
          "%s at %s is a member of %s and does not respond: its supported versions are unknown, so"
                  .formatted(member.id(), member.address(), group)
              + " nothing was switched. "
              + WHAT_TO_DO);
    }
  }

  private static void submit(Replica replica, int version) {
    try {
      Outcome outcome =
          replica
              .shard()
              .submit(Request.unkeyed(new SwitchFeatureVersion(version)))
              .get(ANSWER_SECONDS, TimeUnit.SECONDS)
              .outcome();
      if (!(outcome instanceof FeatureVersionSwitched)) {
        throw new PeerRejectedException(
            replica.group() + " rejected feature version " + version + ": " + outcome);
      }
    } catch (ExecutionException | TimeoutException e) {
      throw new PeerRejectedException(
          "It is unknown whether "
              + replica.group()
              + " was switched: "
              + NodeHealth.rootMessage(e)
              + ". Check 'admin behaviour'; the command is safe to repeat.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PeerRejectedException("This node is stopping.");
    }
  }
}
