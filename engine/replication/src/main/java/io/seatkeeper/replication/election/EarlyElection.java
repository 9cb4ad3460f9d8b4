package io.seatkeeper.replication.election;

import io.seatkeeper.replication.cluster.RaftGroupMember;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election before the Raft library's own timer would: immediately when the old leader's
 * port refuses connections, or when the leader has been {@linkplain LeaderSilenceTimer silent} for
 * the election timeout.
 *
 * <p>Either counts only if a majority of the voters finds the leader gone. Everything else is left
 * to the library. The election itself is an ordinary one.
 */
public final class EarlyElection implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(EarlyElection.class);
  private static final long ANSWER_MILLIS = 400;

  /** The system closes a process's sockets one by one, and its last entries may still arrive. */
  private static final int LOOKS = 12;

  private static final long PAUSE_NANOS = 15_000_000;

  private final Map<RaftGroupMember, LeaderSilenceTimer> watches = new ConcurrentHashMap<>();
  private final long timeoutMillis;
  private final PeerChannels peers;
  private final Set<RaftGroupMember> lookedAt = ConcurrentHashMap.newKeySet();
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Registers the handlers for peers' calls. */
  public EarlyElection(PeerChannels peers, PeerService service, long timeoutMillis) {
    this.peers = peers;
    this.timeoutMillis = timeoutMillis;
    service.handleAside(PeerMethod.LEADER_GONE, request -> answer(new PeerReader(request)));
    service.onLostLeader(this::lookForLeaders);
  }

  /** Starts the leader silence timer for a log. */
  public void watch(RaftGroupMember member) {
    LeaderSilenceTimer timer = new LeaderSilenceTimer(member, peers, timeoutMillis);
    watches.put(member, timer);
    Thread.ofVirtual()
        .name(member.group() + "-silence-watch")
        .start(() -> timer.watch(closed, followerTerm -> stands(followerTerm, false)));
  }

  /** Probes the leaders after a connection that carried entries has closed. */
  private void lookForLeaders() {
    for (RaftGroupMember member : watches.keySet()) {
      if (lookedAt.add(member)) {
        Thread.ofVirtual().name(member.group() + "-early-election").start(() -> look(member));
      }
    }
  }

  private void look(RaftGroupMember member) {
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

  /** Returns true if nothing is left to do: the leader is alive, or an election has begun. */
  private boolean isSettled(RaftGroupMember member) throws IOException {
    FollowerTerm followerTerm = FollowerTerm.of(member);
    if (followerTerm == null) {
      return true;
    }
    LeaderPortProbe probe = portOf(followerTerm.leader());
    return probe == LeaderPortProbe.REFUSES
        ? stands(followerTerm, true)
        : probe == LeaderPortProbe.ANSWERS;
  }

  private LeaderPortProbe portOf(RaftPeer leader) {
    // The first question may have gone over a connection that was just ending.
    LeaderPortProbe first = LeaderPortProbe.of(leader, peers, ANSWER_MILLIS);
    return first == LeaderPortProbe.UNKNOWN
        ? LeaderPortProbe.of(leader, peers, ANSWER_MILLIS)
        : first;
  }

  /**
   * Starts an election if the other voters also find the leader gone, and this node is the best
   * candidate.
   *
   * @param refused whether the leader's port refuses connections, rather than being silent
   */
  private boolean stands(FollowerTerm followerTerm, boolean refused) throws IOException {
    if (!followerTerm.self().isChosenBeside(survivors(followerTerm, refused), followerTerm.voters())
        || !followerTerm.stand()) {
      return false;
    }
    LOGGER
        .atInfo()
        .addKeyValue("shard", followerTerm.member().group())
        .log(
            "{}: the leader's process at {} {}; starting an election",
            followerTerm.member().group(),
            followerTerm.leader().getAddress(),
            refused ? "is gone" : "has been silent for the election timeout");
    return true;
  }

  /** The other voters that also find the leader gone. Builds without this call are left out. */
  private List<LeaderLossWitness> survivors(FollowerTerm followerTerm, boolean refused) {
    byte[] question =
        new PeerWriter()
            .text(followerTerm.member().group())
            .number(followerTerm.term())
            .yes(refused)
            .toBytes();
    List<CompletableFuture<Optional<LeaderLossWitness>>> answers =
        followerTerm.others().stream().map(voter -> survivor(voter, question)).toList();
    return answers.stream().flatMap(answer -> answer.join().stream()).toList();
  }

  private CompletableFuture<Optional<LeaderLossWitness>> survivor(RaftPeer voter, byte[] question) {
    return peers
        .call(voter.getAddress(), PeerMethod.LEADER_GONE, question, ANSWER_MILLIS)
        .handle(
            (answer, failure) ->
                failure != null || answer.length == 0
                    ? Optional.empty()
                    : Optional.of(LeaderLossWitness.of(new PeerReader(answer)))
                        .filter(said -> said.node().equals(voter.getId().toString())));
  }

  /** Responds with this node's claim if it also finds that term's leader gone; otherwise empty. */
  private byte[] answer(PeerReader question) throws IOException {
    String group = question.text();
    long term = question.number();
    // Only a port that refuses is called for the answer: a silent one would hold it up.
    boolean refused = question.yes();
    for (Map.Entry<RaftGroupMember, LeaderSilenceTimer> watched : watches.entrySet()) {
      RaftGroupMember member = watched.getKey();
      FollowerTerm followerTerm = member.group().equals(group) ? FollowerTerm.of(member) : null;
      if (followerTerm != null
          && followerTerm.term() == term
          && (watched.getValue().isSilent(followerTerm)
              || (refused && portOf(followerTerm.leader()) == LeaderPortProbe.REFUSES))) {
        return followerTerm.self().toBytes();
      }
    }
    return new byte[0];
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
