package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.BehaviourSwitched;
import io.seatkeeper.replication.Build;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerRefusedException;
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
 * Switches a shard that this node leads to a behaviour version, once each of its members has said
 * that its build knows it. A replica that does not would have to stop at that entry of its log, and
 * at each later start.
 */
final class FeatureVersionSwitch {
  private static final Logger LOGGER = LoggerFactory.getLogger(FeatureVersionSwitch.class);
  private static final long ASK_MILLIS = 3_000;
  private static final long ANSWER_SECONDS = 10;

  private static final String WHAT_TO_DO =
      "Start it with a build that knows the version, or let a repair replace it; then try again.";

  private final PeerChannels peers;
  private final Supplier<PeerStatus> own;

  /**
   * A switch.
   *
   * @param own what this node says of itself
   */
  FeatureVersionSwitch(PeerChannels peers, Supplier<PeerStatus> own) {
    this.peers = peers;
    this.own = own;
  }

  /**
   * Asks every member now what it knows, and switches when all of them know the version.
   *
   * @param members of the log, those without a vote too
   * @throws PeerRefusedException when a member is away or does not know it, or this node does not
   *     lead
   */
  void switchTo(Replica replica, List<PeerStatus.Peer> members, int version) {
    String group = replica.group();
    Map<PeerStatus.Peer, CompletableFuture<byte[]>> asked = new HashMap<>();
    String self = own.get().node();
    for (PeerStatus.Peer member : members) {
      if (!member.id().equals(self)) {
        asked.put(member, peers.call(member.address(), PeerMethod.HELLO, new byte[0], ASK_MILLIS));
      }
    }
    known(own.get(), version);
    asked.forEach((member, answer) -> known(hello(group, member, answer), version));
    submit(replica, version);
    LOGGER.info("{} is at behaviour version {} from now on", group, version);
  }

  private static void known(PeerStatus node, int version) {
    if (!node.build().knows(version)) {
      throw new PeerRefusedException(unknownTo(node, version));
    }
  }

  /** Says why a shard cannot be switched while a node is its member. */
  static String unknownTo(PeerStatus node, int version) {
    String what =
        node.build().equals(Build.UNSAID)
            ? "does not say which behaviour versions its build knows"
            : "knows none above " + node.build().behaviour();
    return "%s (%s) %s, so nothing is switched to %d. Upgrade it first, then try again."
        .formatted(node.name(), node.address(), what, version);
  }

  private static PeerStatus hello(
      String group, PeerStatus.Peer member, CompletableFuture<byte[]> answer) {
    try {
      PeerStatus status = PeerStatus.of(answer.join());
      if (status.node().equals(member.id())) {
        return status;
      }
      throw new PeerRefusedException(
          "At %s another node answers than the member %s of %s, so nothing is switched. %s"
              .formatted(member.address(), member.id(), group, WHAT_TO_DO));
    } catch (CompletionException e) {
      throw new PeerRefusedException(
          "%s at %s is a member of %s and does not answer: nobody knows what its build knows, so"
                  .formatted(member.id(), member.address(), group)
              + " nothing is switched. "
              + WHAT_TO_DO);
    }
  }

  private static void submit(Replica replica, int version) {
    try {
      Outcome outcome =
          replica
              .shard()
              .submit(Request.unkeyed(new SwitchBehaviour(version)))
              .get(ANSWER_SECONDS, TimeUnit.SECONDS)
              .outcome();
      if (!(outcome instanceof BehaviourSwitched)) {
        throw new PeerRefusedException(
            replica.group() + " does not take behaviour version " + version + ": " + outcome);
      }
    } catch (ExecutionException | TimeoutException e) {
      throw new PeerRefusedException(
          "Nobody knows whether "
              + replica.group()
              + " was switched: "
              + NodeHealth.rootMessage(e)
              + ". See admin behaviour; the same order may be given again.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PeerRefusedException("This node is stopping.");
    }
  }
}
