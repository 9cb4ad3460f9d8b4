package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.cluster.PeerMonitor.Neighbour;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers a log's leadership when the leader's own disk hangs.
 *
 * <p>The Raft library acknowledges nothing that is not on the leader's disk, even if a majority has
 * it, so one disk would stop all sales. If the other nodes' disks hang too, a transfer would not
 * help.
 */
final class HungDiskDetector implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(HungDiskDetector.class);
  private static final Duration INTERVAL = Duration.ofMillis(50);
  private static final long PAUSED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long TRANSFER_MILLIS = 1_000;

  /** A disk works no faster when the node's time is advanced. */
  private static final TimeSource DISK_TIME = TimeSource.SYSTEM;

  private final Map<RaftGroupMember, FlushStallTimer> timers = new HashMap<>();
  private final Supplier<List<RaftGroupMember>> groups;
  private final PeerMonitor peerMonitor;
  private final DiskProbation probation = new DiskProbation();
  private final Set<RaftGroupMember> handingOver = ConcurrentHashMap.newKeySet();
  private final long hungMillis;
  private final TimeSource time;
  private final ScheduledTask task;
  private long checkedNanos;

  HungDiskDetector(
      Supplier<List<RaftGroupMember>> groups,
      PeerMonitor peerMonitor,
      long hungMillis,
      TimeSource time) {
    this.groups = groups;
    this.peerMonitor = peerMonitor;
    this.hungMillis = hungMillis;
    this.time = time;
    this.task = new Scheduler(DISK_TIME).newTask(() -> INTERVAL, "disk-watch", this::checkAllLogs);
  }

  void start() {
    checkedNanos = DISK_TIME.nanos();
    task.start();
  }

  /** Whether the disk is reliable enough for this node to lead. */
  boolean isTrusted() {
    return probation.isTrusted(time.nanos());
  }

  private void checkAllLogs() {
    if (DISK_TIME.nanos() - checkedNanos > PAUSED_NANOS) {
      // This process stood still, and knows nothing of its disk.
      timers.clear();
    }
    for (RaftGroupMember group : groups.get()) {
      checkLog(group, timers.computeIfAbsent(group, _ -> new FlushStallTimer()));
    }
    boolean trusted = isTrusted();
    timers.keySet().forEach(group -> group.setAvoidsLeading(!trusted));
    checkedNanos = DISK_TIME.nanos();
  }

  private void checkLog(RaftGroupMember group, FlushStallTimer timer) {
    try {
      RaftServer.Division division = group.division();
      long flushIndex = division.getRaftLog().getFlushIndex();
      TermIndex last = division.getRaftLog().getLastEntryTermIndex();
      long now = time.nanos();
      long stillMillis =
          timer.stalledMillis(
              flushIndex, last == null ? flushIndex : last.getIndex(), DISK_TIME.nanos());
      if (stillMillis >= DiskProbation.STEADY_MILLIS) {
        probation.recordStall(now);
      }
      if (stillMillis >= hungMillis && last != null && division.getInfo().isLeader()) {
        List<RaftPeer> peers = group.votersWithEntry(last.getIndex());
        if (2 * peers.size() > group.members().getCurrentPeers().size() && handingOver.add(group)) {
          probation.recordFailure(now);
          group.setAvoidsLeading(true);
          // The library may wait for the disk itself.
          Thread.startVirtualThread(() -> transferLeadership(group, peers));
        }
      }
    } catch (IOException | IllegalStateException e) {
      LOGGER.debug("{} is not open", group.group(), e);
    }
  }

  private void transferLeadership(RaftGroupMember group, List<RaftPeer> candidates) {
    try {
      RaftPeerId next = bestSuccessor(candidates).getId();
      LOGGER
          .atWarn()
          .addKeyValue("shard", group.group())
          .log(
              "This node's disk has written nothing of {} for a second, unlike its peers';"
                  + " transferring leadership to {}. Check the disk.",
              group.group(),
              next);
      group
          .transferLeadership(next, TRANSFER_MILLIS)
          .get(2 * TRANSFER_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      LOGGER
          .atWarn()
          .addKeyValue("shard", group.group())
          .log(
              "Could not transfer the leadership of {} yet: {}",
              group.group(),
              NodeHealth.rootMessage(e));
    } finally {
      handingOver.remove(group);
    }
  }

  /** Prefers a reachable node that has a trusted disk and is not draining. */
  private RaftPeer bestSuccessor(List<RaftPeer> candidates) {
    return candidates.stream().filter(this::canLead).findFirst().orElse(candidates.getFirst());
  }

  private boolean canLead(RaftPeer peer) {
    Neighbour neighbour = peerMonitor.byId(peer.getId().toString());
    return neighbour != null
        && neighbour.isFresh()
        && neighbour.status().diskTrusted()
        && !neighbour.status().draining();
  }

  @Override
  public void close() {
    task.stop();
  }
}
