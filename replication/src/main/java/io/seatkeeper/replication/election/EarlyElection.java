package io.seatkeeper.replication.election;

import io.seatkeeper.replication.cluster.GroupMember;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.peer.PeerWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a new leader elected at once when the process of the old one is gone, without waiting for the
 * election timeout.
 *
 * <p>A process that is busy or stands still keeps its port, and one that is cut off says nothing.
 * Only a refused connection counts here, and only when a majority of the voters gets one. All else
 * is left to the timeout. The election itself is an ordinary one.
 */
public final class EarlyElection {
  private static final Logger LOGGER = LoggerFactory.getLogger(EarlyElection.class);
  private static final long ANSWER_MILLIS = 400;

  /** The system closes a process's sockets one by one, and its last entries may still arrive. */
  private static final int LOOKS = 12;

  private static final long PAUSE_NANOS = 15_000_000;

  private final List<GroupMember> members;
  private final PeerChannels peers;
  private final Set<GroupMember> lookedAt = ConcurrentHashMap.newKeySet();

  /** What a leader's port says. */
  private enum Port {
    ANSWERS,
    REFUSES,
    UNKNOWN
  }

  /** Answers other nodes from now on. */
  public EarlyElection(List<GroupMember> members, PeerChannels peers, PeerService service) {
    this.members = List.copyOf(members);
    this.peers = peers;
    service.handleAside(PeerMethod.LEADER_GONE, request -> answer(new PeerReader(request)));
  }

  /** A connection on which entries came has broken: looks whether its leader is still there. */
  public void lookForLeaders() {
    for (GroupMember member : members) {
      if (lookedAt.add(member)) {
        Thread.ofVirtual().name(member.group() + "-early-election").start(() -> look(member));
      }
    }
  }

  private void look(GroupMember member) {
    try {
      for (int look = 0; look < LOOKS && !isSettled(member); look++) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    } catch (IOException | IllegalStateException e) {
      LOGGER.debug("{} is not open", member.group(), e);
    } finally {
      lookedAt.remove(member);
    }
  }

  /** Whether there is no more to do here: the leader lives, or an election has begun. */
  private boolean isSettled(GroupMember member) throws IOException {
    Following following = Following.of(member);
    if (following == null) {
      return true;
    }
    Port port = portOf(following.leader());
    if (port != Port.REFUSES) {
      return port == Port.ANSWERS;
    }
    if (!following.self().isChosenBeside(survivors(following), following.voters())
        || !following.stand()) {
      return false;
    }
    LOGGER
        .atInfo()
        .addKeyValue("shard", member.group())
        .log(
            "{}: the leader's process at {} is gone; this node asks to be elected",
            member.group(),
            following.leader().getAddress());
    return true;
  }

  private Port portOf(RaftPeer leader) {
    // The first question may have gone over a connection that was just ending.
    Port first = ask(leader);
    return first == Port.UNKNOWN ? ask(leader) : first;
  }

  private Port ask(RaftPeer leader) {
    try {
      peers.call(leader.getAddress(), PeerMethod.ALIVE, new byte[0], ANSWER_MILLIS).join();
      return Port.ANSWERS;
    } catch (CompletionException e) {
      return e.getCause() instanceof PeerUnreachableException silent && silent.isRefused()
          ? Port.REFUSES
          : Port.UNKNOWN;
    }
  }

  /**
   * The other voters that find the leader gone, too. Builds that do not know the question don't.
   */
  private List<Survivor> survivors(Following following) {
    byte[] question =
        new PeerWriter().text(following.member().group()).number(following.term()).toBytes();
    List<CompletableFuture<Optional<Survivor>>> answers =
        following.others().stream().map(voter -> survivor(voter, question)).toList();
    return answers.stream().flatMap(answer -> answer.join().stream()).toList();
  }

  private CompletableFuture<Optional<Survivor>> survivor(RaftPeer voter, byte[] question) {
    return peers
        .call(voter.getAddress(), PeerMethod.LEADER_GONE, question, ANSWER_MILLIS)
        .handle(
            (answer, failure) ->
                failure != null || answer.length == 0
                    ? Optional.empty()
                    : Optional.of(Survivor.of(new PeerReader(answer)))
                        .filter(said -> said.node().equals(voter.getId().toString())));
  }

  /** How this node stands, if the leader of that term is gone for it, too; else nothing. */
  private byte[] answer(PeerReader question) throws IOException {
    String group = question.text();
    long term = question.number();
    for (GroupMember member : members) {
      Following following = member.group().equals(group) ? Following.of(member) : null;
      if (following != null
          && following.term() == term
          && portOf(following.leader()) == Port.REFUSES) {
        return following.self().toBytes();
      }
    }
    return new byte[0];
  }
}
