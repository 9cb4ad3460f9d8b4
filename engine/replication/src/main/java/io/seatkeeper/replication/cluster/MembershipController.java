package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.cluster.PeerMonitor.Neighbour;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.placement.PlacementPlanner;
import io.seatkeeper.replication.placement.PlacementStep;
import io.seatkeeper.replication.placement.Topology;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the membership of the logs that this node leads: adds nodes, promotes a caught-up
 * follower when a voter is missing, and executes the planner's steps. Makes one change at a time,
 * each valid only for the membership it was decided on.
 */
final class MembershipController implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(MembershipController.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final long CHANGE_SECONDS = 30;

  private final RaftNode node;
  private final ClusterConfig cluster;
  private final Supplier<List<RaftGroupMember>> groups;
  private final PeerMonitor peerMonitor;
  private final UnaryOperator<String> names;
  private final Supplier<Topology> topology;
  private final LeadershipTransfer leadership;
  private final MembershipStep.Listener steps;
  private final TimeSource time;
  private final long startedNanos;
  private final ScheduledTask task;

  /**
   * @param names the last known name for a node's id; empty if unknown
   */
  MembershipController(
      RaftNode node,
      ClusterConfig cluster,
      Supplier<List<RaftGroupMember>> groups,
      PeerMonitor peerMonitor,
      UnaryOperator<String> names,
      Supplier<Topology> topology,
      Scheduler scheduler,
      MembershipStep.Listener steps) {
    this.node = node;
    this.cluster = cluster;
    this.groups = groups;
    this.peerMonitor = peerMonitor;
    this.names = names;
    this.time = scheduler.time();
    this.leadership = new LeadershipTransfer(node, groups, peerMonitor);
    this.topology = topology;
    this.steps = steps;
    this.startedNanos = time.nanos();
    this.task =
        scheduler.newTask(
            () -> INTERVAL, "membership", () -> this.groups.get().forEach(this::reconcile));
  }

  void start() {
    task.start();
  }

  /**
   * Adds a node to a log that this node leads, or updates its address. It becomes a voter at once
   * if the log has too few, and otherwise a non-voter.
   *
   * @throws PeerRejectedException when this node does not lead the log, or the change did not
   *     happen
   */
  synchronized void addMember(String group, RaftPeer peer, boolean votes) {
    if (!task.isAlive()) {
      throw new PeerRejectedException("This node is starting. Try again in a second.");
    }
    RaftGroupMember member = member(group);
    try {
      member.requireLeading();
      // Whoever is taken in fetches a snapshot from where the members say that this node is.
      refreshAddresses(member);
      RaftMembers members = RaftMembers.of(member.members());
      if (members.find(peer.getId()) == null) {
        boolean votesNow = votes && members.voters().size() < cluster.voters();
        (votesNow ? members.voters() : members.listeners()).add(peer);
        changeMembers(member, members, "adds member " + peer.getId() + " at " + peer.getAddress());
      } else if (members.updateAddress(peer)) {
        commitAddresses(member, members);
      }
    } catch (IOException e) {
      throw new PeerRejectedException("The log " + group + " is not open here: " + e.getMessage());
    }
  }

  /** Runs work during which the membership must not change. */
  synchronized void runExclusively(Runnable work) {
    work.run();
  }

  /**
   * Transfers the leadership of a log.
   *
   * @throws PeerRejectedException when this node does not lead it, or it could not be handed over
   */
  void transferLeadership(String group, String target) {
    leadership.transfer(member(group), target);
  }

  /** Executes a step of the planner, if this node leads its log and the step is still safe. */
  synchronized void executeStep(PlacementStep step) throws IOException {
    RaftGroupMember member = member(step.log());
    member.requireLeading();
    switch (step) {
      case PlacementStep.TransferLeader transfer ->
          leadership.transferIfCaughtUp(member, transfer.to());
      case PlacementStep.MoveVoter move -> moveVoter(member, move);
    }
  }

  private void moveVoter(RaftGroupMember member, PlacementStep.MoveVoter move) throws IOException {
    RaftMembers members = RaftMembers.of(member.members());
    RaftPeer from = member.members().getPeer(RaftPeerId.valueOf(move.from()));
    RaftPeer to = members.find(RaftPeerId.valueOf(move.to()));
    boolean safe = promotablePeers(member, members).contains(to) && member.isResponsive(move.to());
    for (RaftPeer voter : members.voters()) {
      safe &= member.isSelf(voter) || leadership.isInSync(member, voter);
    }
    if (from == null || to == null || member.isSelf(from) || !safe) {
      throw new PeerRejectedException(
          "The members of " + move.log() + " have changed, or one of them has not caught up.");
    }
    promote(member, to, from, "to balance the cluster");
    addMember(move.log(), from, false);
  }

  /** Hands every leadership to a caught-up voter; used before a node stops. */
  void transferLeaderships() {
    leadership.transferAll();
  }

  private RaftGroupMember member(String group) {
    for (RaftGroupMember member : groups.get()) {
      if (member.group().equals(group)) {
        return member;
      }
    }
    throw new PeerRejectedException("There is no log " + group + ". See 'admin shards'.");
  }

  /** Updates the members' addresses; returns whether any had changed. Voters keep their votes. */
  private synchronized boolean refreshAddresses(RaftGroupMember member) throws IOException {
    RaftMembers members = RaftMembers.of(member.members());
    boolean moved = members.updateAddress(node.self());
    for (RaftPeer peer : members.all()) {
      Neighbour neighbour = peerMonitor.byId(peer.getId().toString());
      if (neighbour != null && neighbour.isFresh()) {
        moved |=
            members.updateAddress(
                RaftNode.peer(peer.getId().toString(), neighbour.status().address()));
      }
    }
    if (moved) {
      commitAddresses(member, members);
    } else if (members.isAddressChangePending()) {
      changeMembers(member, members, "completes the update of its members' addresses");
    }
    return moved;
  }

  private void commitAddresses(RaftGroupMember member, RaftMembers members) throws IOException {
    changeMembers(
        member,
        members,
        members.isAddressChangePending() ? 0 : 1,
        "updates its members' addresses");
    RaftMembers newMembers = RaftMembers.of(member.members());
    if (newMembers.isAddressChangePending()) {
      changeMembers(member, newMembers, "completes the update of its members' addresses");
    }
  }

  /** Changes a log's members, unless they have changed since the decision. */
  void changeMembers(RaftGroupMember member, RaftMembers members, String note) throws IOException {
    changeMembers(member, members, 0, note);
  }

  private synchronized void changeMembers(
      RaftGroupMember member, RaftMembers target, int priority, String note) throws IOException {
    target.updateAddress(node.self());
    RaftMembers members = target.withPriority(priority);
    LOGGER.atInfo().addKeyValue("shard", member.group()).log("{} {}", member.group(), note);
    steps.onStep(member.group(), MembershipStep.DECIDED);
    Throwable failure;
    try {
      CompletableFuture<RaftClientReply> change =
          member.changeMembers(members.baseConfiguration(), members.voters(), members.listeners());
      steps.onStep(member.group(), MembershipStep.ASKED);
      RaftClientReply reply = change.get(CHANGE_SECONDS, TimeUnit.SECONDS);
      if (reply.isSuccess()) {
        steps.onStep(member.group(), MembershipStep.CHANGED);
        return;
      }
      failure = reply.getException();
    } catch (ExecutionException | TimeoutException e) {
      failure = e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PeerRejectedException("This node is stopping.");
    }
    if (failure != null && NodeHealth.rootCause(failure) instanceof IllegalStateException) {
      // Elected in the middle of a change, the library keeps a sender for whom that change let
      // go, and then cannot take it in again. A leader that was elected afterwards can.
      leadership.transferToBestVoter(member);
    }
    throw new PeerRejectedException(
        "The members of "
            + member.group()
            + " were not changed: "
            + (failure == null ? "no reason given" : NodeHealth.rootMessage(failure)));
  }

  private void reconcile(RaftGroupMember member) {
    try {
      if (member.isOpen()
          && member.division().getInfo().isLeaderReady()
          && !refreshAddresses(member)) {
        replaceMissingVoter(member);
        removeSuperseded(member);
      }
    } catch (IOException | PeerRejectedException e) {
      LOGGER
          .atWarn()
          .addKeyValue("shard", member.group())
          .log("{}: {}", member.group(), e.getMessage());
    }
  }

  /**
   * Promotes a non-voter if a voter is missing. A node that replaces a lost voter is promoted at
   * once, because another failure could cost the majority.
   */
  private synchronized void replaceMissingVoter(RaftGroupMember member) throws IOException {
    RaftMembers members = RaftMembers.of(member.members());
    List<RaftPeer> candidates = promotablePeers(member, members);
    if (candidates.isEmpty()) {
      return;
    }
    List<SilentVoter> others = measureSilences(member, members.voters());
    for (RaftPeer follower : candidates) {
      RaftPeer replacedVoter =
          SilentVoter.findReplacedBy(others, follower, names.apply(follower.getId().toString()))
              .orElse(null);
      if (replacedVoter != null) {
        promote(member, follower, replacedVoter, "which it replaces");
        return;
      }
    }
    RaftPeer lostVoter = SilentVoter.findLost(others, cluster.repairAfterMillis()).orElse(null);
    boolean room = members.voters().size() < cluster.voters();
    if (lostVoter != null || room) {
      promote(
          member,
          bestReplacement(member, candidates, lostVoter),
          lostVoter,
          "which has been unreachable for too long");
    }
  }

  /** A wiped node rejoins with a new id. Where its old id had no vote, no repair removes that. */
  private synchronized void removeSuperseded(RaftGroupMember member) throws IOException {
    RaftMembers members = RaftMembers.of(member.members());
    for (SilentVoter old : measureSilences(member, members.listeners())) {
      for (RaftPeer other : members.all()) {
        String id = other.getId().toString();
        boolean self = member.isSelf(other);
        if (old.isReplacedBy(other, self ? cluster.name() : names.apply(id))
            && !other.equals(old.peer())
            && (self || member.isResponsive(id))) {
          members.remove(old.peer().getId());
          changeMembers(
              member, members, "removes " + old.peer().getId() + ", which " + id + " replaces");
          return;
        }
      }
    }
  }

  /** The non-voters that may vote and have caught up. */
  private List<RaftPeer> promotablePeers(RaftGroupMember member, RaftMembers members)
      throws IOException {
    List<RaftPeer> candidates = new ArrayList<>();
    for (RaftPeer follower : members.listeners()) {
      Neighbour neighbour = peerMonitor.byId(follower.getId().toString());
      if (neighbour != null
          && neighbour.status().votes()
          && leadership.isCaughtUp(member, follower)) {
        candidates.add(follower);
      }
    }
    return candidates;
  }

  private RaftPeer bestReplacement(
      RaftGroupMember member, List<RaftPeer> peers, @Nullable RaftPeer leaver) {
    Comparator<String> order =
        new PlacementPlanner(topology.get(), Map.of())
            .replacementOrder(member.group(), leaver == null ? "" : leaver.getId().toString());
    return Collections.min(peers, Comparator.comparing(peer -> peer.getId().toString(), order));
  }

  /**
   * Promotes a non-voter, in two membership changes.
   *
   * <p>During a change, Ratis elects no node that sees a member as a voter in one configuration and
   * a listener in the other, so losing the leader then would be permanent. Therefore the non-voter
   * is first removed, and a lost voter is removed instead of demoted. A removed node asks to be
   * added again.
   */
  private synchronized void promote(
      RaftGroupMember member, RaftPeer follower, @Nullable RaftPeer lostVoter, String reason)
      throws IOException {
    RaftMembers without = RaftMembers.of(member.members());
    without.remove(follower.getId());
    changeMembers(member, without, "removes " + follower.getId() + " to add it again as a voter");
    RaftMembers newMembers = RaftMembers.of(member.members());
    newMembers.remove(follower.getId());
    newMembers.voters().add(follower);
    String description = "gives " + follower.getId() + " the vote";
    if (lostVoter != null) {
      newMembers.remove(lostVoter.getId());
      description += " of " + lostVoter.getId() + ", " + reason;
    }
    changeMembers(member, newMembers, description);
  }

  /**
   * Removes a member permanently, and gives its vote to a caught-up non-voter.
   *
   * @param successor the node that must get the vote; null for any, if there is one
   */
  synchronized void removeMember(
      RaftGroupMember member, RaftPeer leaver, @Nullable RaftPeer successor) throws IOException {
    RaftMembers members = RaftMembers.of(member.members());
    if (members.isVoter(leaver.getId())) {
      List<RaftPeer> candidates = promotablePeers(member, members);
      // Where the heir has a vote already, any other node keeps the number of voters up.
      if (successor != null && !members.isVoter(successor.getId())) {
        candidates.removeIf(follower -> !follower.getId().equals(successor.getId()));
        if (candidates.isEmpty()) {
          throw new PeerRejectedException(
              "The new node has not caught up with " + member.group() + " yet. Try again later.");
        }
      }
      if (!candidates.isEmpty()) {
        promote(member, bestReplacement(member, candidates, leaver), leaver, "which is leaving");
        return;
      }
    }
    members.remove(leaver.getId());
    changeMembers(member, members, "removes " + leaver.getId() + " permanently");
  }

  /** The silence of each of some members, other than this node. */
  private List<SilentVoter> measureSilences(RaftGroupMember member, List<RaftPeer> peers)
      throws IOException {
    Map<RaftPeerId, Long> logMillis = member.silentMillis();
    long now = time.nanos();
    List<SilentVoter> others = new ArrayList<>();
    for (RaftPeer voter : peers) {
      if (!member.isSelf(voter)) {
        String id = voter.getId().toString();
        Neighbour neighbour = peerMonitor.byId(id);
        long heardNanos = neighbour == null ? startedNanos : neighbour.receivedNanos();
        others.add(
            new SilentVoter(
                voter,
                names.apply(id),
                TimeUnit.NANOSECONDS.toMillis(now - heardNanos),
                logMillis.getOrDefault(voter.getId(), 0L)));
      }
    }
    return others;
  }

  @Override
  public void close() {
    task.stop();
  }
}
