package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.raft.VoteSendPreconditions;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.PeerAgesFile;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftGroupId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that this node's whole disk was rolled back by a volume or virtual machine snapshot,
 * which leaves no trace on the disk. Peers remember the data directory's age and report it in each
 * response. A node that is younger than that exits and rejoins as a new node.
 *
 * <p>Until enough peers have responded to form a majority with it, the node grants no vote and
 * acknowledges no entry.
 */
public final class DiskRollbackDetector implements VoteSendPreconditions.Step {
  private static final Logger LOGGER = LoggerFactory.getLogger(DiskRollbackDetector.class);
  private static final long SAVE_NANOS = Duration.ofSeconds(10).toNanos();

  /** Peers are polled twice a second, with a timeout of one second. */
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(2).toNanos();

  private final DataDirectory directory;
  private final NodeHealth health;
  private final Function<RaftGroupId, List<String>> voters;
  private final PeerAgesFile peerAges;
  private final Set<String> responded = new HashSet<>();
  private final long ageAtStart;
  private final TimeSource time;
  private long savedNanos;

  /**
   * @param voters the ids of a log's voters
   */
  DiskRollbackDetector(
      DataDirectory directory,
      NodeHealth health,
      Function<RaftGroupId, List<String>> voters,
      TimeSource time) {
    this.directory = directory;
    this.health = health;
    this.voters = voters;
    this.peerAges = directory.peerAges();
    this.ageAtStart = directory.age();
    this.time = time;
    this.savedNanos = time.nanos() - SAVE_NANOS;
  }

  public static DiskRollbackDetector of(
      DataDirectory directory,
      Supplier<List<Replica>> replicas,
      NodeHealth health,
      TimeSource time) {
    return new DiskRollbackDetector(
        directory,
        health,
        log ->
            replicas.get().stream()
                .filter(
                    replica -> directory.identity().groupId(replica.group()).equals(log.getUuid()))
                .flatMap(replica -> replica.member().peers().stream())
                .filter(PeerStatus.Peer::voter)
                .map(PeerStatus.Peer::id)
                .toList(),
        time);
  }

  PeerStatus.Ages agesReportedTo(String node) {
    return new PeerStatus.Ages(ageFor(node), peerAges.ageOf(node));
  }

  /**
   * The highest age that a peer may know. Starting raises the directory's age, which could hide a
   * rollback. So a peer gets the age at startup until it has responded once.
   */
  private long ageFor(String node) {
    synchronized (responded) {
      return responded.contains(node) ? directory.age() : ageAtStart;
    }
  }

  /** A node's last known name, also from an earlier process; empty if unknown. */
  String nameOf(String node) {
    return peerAges.nameOf(node);
  }

  void onPeerStatus(PeerStatus status) {
    peerAges.recordAge(status.node(), status.ages().own());
    peerAges.recordName(status.node(), status.name());
    if (status.ages().requester() > ageFor(status.node())) {
      failAfterRollback(status.name());
    }
    synchronized (responded) {
      responded.add(status.node());
      responded.notifyAll();
    }
  }

  private synchronized void failAfterRollback(String witness) {
    if (health.isBroken()) {
      return;
    }
    try {
      directory.markAsCopy();
    } catch (IOException e) {
      LOGGER.warn(
          "Could not retire the data directory; the next start will detect the rollback again", e);
    }
    health.failNode(
        StopReason.LOG,
        "This node's disk was rolled back to an earlier state: "
            + witness
            + " has seen a later one. Entries that this node acknowledged since then are missing."
            + " Restart the node: it will rejoin its cluster as a new node.",
        null);
  }

  @Override
  public void beforeVote(RaftGroupId log) throws IOException {
    List<String> voterIds = voters.apply(log);
    long deadline = time.nanos() + TIMEOUT_NANOS;
    synchronized (responded) {
      while (voterIds.stream().filter(responded::contains).count() < voterIds.size() / 2) {
        long left = Duration.ofNanos(deadline - time.nanos()).toMillis();
        if (left <= 0) {
          throw new IOException("too few peers have confirmed this node's state");
        }
        try {
          responded.wait(left);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new IOException("interrupted", e);
        }
      }
    }
    if (health.isBroken()) {
      throw new IOException("the node is stopping");
    }
  }

  /** Saves the peers' data for the next start: names at once, ages periodically. */
  public void savePeerAges() {
    long now = time.nanos();
    if (now - savedNanos < SAVE_NANOS && !peerAges.hasNewNames()) {
      return;
    }
    savedNanos = now;
    try {
      peerAges.write();
    } catch (IOException e) {
      LOGGER.warn("Could not save the peers' names and ages: {}", NodeHealth.rootMessage(e));
    }
  }
}
