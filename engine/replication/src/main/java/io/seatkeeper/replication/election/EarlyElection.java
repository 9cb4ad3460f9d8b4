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
  private static final int MAX_PROBES = 12;

  private static final long PAUSE_NANOS = 15_000_000;

  private final Map<RaftGroupMember, LeaderSilenceTimer> watches = new ConcurrentHashMap<>();
  private final long timeoutMillis;
  private final PeerChannels peers;
  private final Set<RaftGroupMember> probing = ConcurrentHashMap.newKeySet();
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Registers the handlers for peers' calls. */
  public EarlyElection(PeerChannels peers, PeerService service, long timeoutMillis) {
    this.peers = peers;
    this.timeoutMillis = timeoutMillis;
    service.registerBlocking(
        PeerMethod.LEADER_GONE, request -> handleLeaderGone(new PeerReader(request)));
    service.onLostLeader(this::probeLeaders);
  }

  /** Starts the leader silence timer for a log. */
  public void watch(RaftGroupMember member) {
    LeaderSilenceTimer timer = new LeaderSilenceTimer(member, peers, timeoutMillis);
    watches.put(member, timer);
    Thread.ofVirtual()
        .name(member.group() + "-silence-watch")
        .start(() -> timer.watch(closed, followerTerm -> tryStartElection(followerTerm, false)));
  }

  /** Probes the leaders after a connection that carried entries has closed. */
  private void probeLeaders() {
    for (RaftGroupMember member : watches.keySet()) {
      if (probing.add(member)) {
        Thread.ofVirtual()
            .name(member.group() + "-early-election")
            .start(() -> probeUntilSettled(member));
      }
    }
  }

  private void probeUntilSettled(RaftGroupMember member) {
    try {
      for (int look = 0; look < MAX_PROBES && !probeAndElect(member); look++) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    } catch (IOException | IllegalStateException e) {
      LOGGER.debug("{} is not open", member.group(), e);
    } finally {
      probing.remove(member);
    }
  }

  /** Returns true if nothing is left to do: the leader is alive, or an election has begun. */
  private boolean probeAndElect(RaftGroupMember member) throws IOException {
    FollowerTerm followerTerm = FollowerTerm.of(member);
    if (followerTerm == null) {
      return true;
    }
    LeaderPortProbe probe = probePort(followerTerm.leader());
    return probe == LeaderPortProbe.REFUSES
        ? tryStartElection(followerTerm, true)
        : probe == LeaderPortProbe.ANSWERS;
  }

  private LeaderPortProbe probePort(RaftPeer leader) {
    // The first question may have gone over a connection that was just ending.
    LeaderPortProbe first = LeaderPortProbe.probe(leader, peers, ANSWER_MILLIS);
    return first == LeaderPortProbe.UNKNOWN
        ? LeaderPortProbe.probe(leader, peers, ANSWER_MILLIS)
        : first;
  }

  /**
   * Starts an election if the other voters also find the leader gone, and this node is the best
   * candidate.
   *
   * @param refused whether the leader's port refuses connections, rather than being silent
   */
  private boolean tryStartElection(FollowerTerm followerTerm, boolean refused) throws IOException {
    if (!followerTerm
            .self()
            .isBestCandidate(collectWitnesses(followerTerm, refused), followerTerm.voterCount())
        || !followerTerm.startElection()) {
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
  private List<LeaderLossWitness> collectWitnesses(FollowerTerm followerTerm, boolean refused) {
    byte[] question =
        new PeerWriter()
            .text(followerTerm.member().group())
            .number(followerTerm.term())
            .bool(refused)
            .toBytes();
    List<CompletableFuture<Optional<LeaderLossWitness>>> responses =
        followerTerm.others().stream().map(voter -> queryWitness(voter, question)).toList();
    return responses.stream().flatMap(response -> response.join().stream()).toList();
  }

  private CompletableFuture<Optional<LeaderLossWitness>> queryWitness(
      RaftPeer voter, byte[] question) {
    return peers
        .call(voter.getAddress(), PeerMethod.LEADER_GONE, question, ANSWER_MILLIS)
        .handle((response, failure) ->
            failure != null || response.length == 0
                ? Optional.empty()
                : Optional.of(LeaderLossWitness.decode(new PeerReader(response)))
                    .filter(witness -> witness.node().equals(voter.getId().toString())));
  }

  /** Responds with this node's claim if it also finds that term's leader gone; otherwise empty. */
  private byte[] handleLeaderGone(PeerReader question) throws IOException {
    String group = question.text();
    long term = question.number();
    // Only a port that refuses is called for the answer: a silent one would hold it up.
    boolean refused = question.bool();
    for (Map.Entry<RaftGroupMember, LeaderSilenceTimer> entry : watches.entrySet()) {
      RaftGroupMember member = entry.getKey();
      FollowerTerm followerTerm = member.group().equals(group) ? FollowerTerm.of(member) : null;
      if (followerTerm != null
          && followerTerm.term() == term
          && (entry.getValue().isSilent(followerTerm)
              || (refused && probePort(followerTerm.leader()) == LeaderPortProbe.REFUSES))) {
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
