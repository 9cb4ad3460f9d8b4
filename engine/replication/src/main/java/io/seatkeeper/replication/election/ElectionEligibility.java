package io.seatkeeper.replication.election;

import io.seatkeeper.replication.cluster.RaftGroupMember;
import io.seatkeeper.replication.raft.RatisInternals;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node from standing for election in logs where it is not a voter and, while its disk is
 * not trusted, in logs that another node can lead.
 *
 * <p>The Raft library does not notice at run time that it has lost its vote: it would start an
 * election when the leader is lost, find that it is not a voter, and close the log.
 */
public final class ElectionEligibility implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ElectionEligibility.class);

  /** Far below the election timeout. */
  private static final Duration INTERVAL = Duration.ofMillis(50);

  /** A better candidate is elected within this time, or not at all. */
  private static final long NOBODY_LEADS_NANOS = Duration.ofSeconds(3).toNanos();

  private final Map<RaftGroupMember, Candidacy> candidacies = new HashMap<>();
  private final TimeSource time;
  private final ScheduledTask task;

  private enum Reason {
    /** It is not a voter. */
    VOTE("this node follows without a vote", "this node is a voter"),
    /** Its disk is not trusted, and somebody leads. */
    DISK("this node leaves leadership to other nodes", "this node may lead again");

    private final String begins;
    private final String ends;

    Reason(String begins, String ends) {
      this.begins = begins;
      this.ends = ends;
    }
  }

  private static final class Candidacy {
    private final Map<Reason, Boolean> against = new EnumMap<>(Reason.class);
    private long ledNanos;

    /**
     * The last value passed to Ratis, which accepts no such requests while this node joins the log.
     */
    private boolean stands = true;

    private Candidacy(long nowNanos) {
      this.ledNanos = nowNanos;
    }

    private boolean isBlockedBy(Reason reason) {
      return against.getOrDefault(reason, false);
    }

    private boolean isEligible() {
      return !against.containsValue(true);
    }
  }

  public ElectionEligibility(Supplier<List<RaftGroupMember>> groups, Scheduler scheduler) {
    this.time = scheduler.time();
    this.task =
        scheduler.newTask(() -> INTERVAL, "candidacy", () -> groups.get().forEach(this::update));
  }

  public void start() {
    task.start();
  }

  private void update(RaftGroupMember group) {
    Candidacy candidacy = candidacies.computeIfAbsent(group, _ -> new Candidacy(time.nanos()));
    try {
      long now = time.nanos();
      if (group.leader() != null) {
        candidacy.ledNanos = now;
      }
      // Looked at so often that no vote goes and comes back unseen.
      var _ = group.isCommittedVoter();
      boolean led = now - candidacy.ledNanos < NOBODY_LEADS_NANOS;
      updateReason(group, candidacy, Reason.VOTE, group.isNonVoter());
      updateReason(group, candidacy, Reason.DISK, led && group.avoidsLeading());
      boolean may = candidacy.isEligible();
      if (candidacy.stands != may) {
        group.mayBeElected(may);
        candidacy.stands = may;
        if (may) {
          // It may wait for the disk.
          Thread.startVirtualThread(() -> restartElectionTimer(group));
        } else if (group.division().getInfo().isListener()) {
          RatisInternals.makeListenerFollow(group.division());
        }
      }
    } catch (IOException e) {
      LOGGER.debug("{} is not open", group.group(), e);
    }
  }

  private static void updateReason(
      RaftGroupMember group, Candidacy candidacy, Reason reason, boolean against) {
    if (candidacy.isBlockedBy(reason) != against) {
      candidacy.against.put(reason, against);
      LOGGER
          .atInfo()
          .addKeyValue("shard", group.group())
          .log("{}: {}", group.group(), against ? reason.begins : reason.ends);
    }
  }

  private static void restartElectionTimer(RaftGroupMember group) {
    try {
      group.restartElectionTimer();
    } catch (IOException e) {
      LOGGER.warn("{} has no leader, and this node cannot stand for election", group.group(), e);
    }
  }

  @Override
  public void close() {
    task.stop();
  }
}
