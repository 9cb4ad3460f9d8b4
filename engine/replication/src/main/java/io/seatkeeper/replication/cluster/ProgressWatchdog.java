package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.NodeConfig.StallTimeouts;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops a node whose logs make no progress despite pending work. */
public final class ProgressWatchdog implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ProgressWatchdog.class);
  private static final long MAX_EVERY_MILLIS = 1_000;

  private final Map<Replica, WatchedLog> all = new HashMap<>();
  private final BooleanSupplier member;
  private final NodeHealth health;
  private final ScheduledTask task;

  /** A log with a counter for each of the four kinds of stall. */
  private record WatchedLog(
      Replica replica,
      StallCounter applying,
      StallCounter writing,
      StallCounter following,
      StallCounter electing) {}

  /**
   * A log's indexes at one check.
   *
   * @param leaders the applied index that the leader recently reported; -1 if this node leads or
   *     has no such report
   */
  record Indexes(long applied, long committed, long flushed, long appended, long leaders) {}

  /**
   * Creates a watchdog.
   *
   * @param member whether this node has been added to the logs; until then it receives no entries
   */
  public ProgressWatchdog(
      Supplier<List<Replica>> replicas,
      BooleanSupplier member,
      StallTimeouts timeouts,
      NodeHealth health) {
    this.member = member;
    this.health = health;
    long everyMillis = Math.clamp(timeouts.stuckMillis() / 5, 1, MAX_EVERY_MILLIS);
    Duration interval = Duration.ofMillis(everyMillis);
    long stuckLooks = timeouts.stuckMillis() / everyMillis;
    long standstillLooks = timeouts.standstillMillis() / everyMillis;
    Function<Replica, WatchedLog> watch =
        replica ->
            new WatchedLog(
                replica,
                new StallCounter(stuckLooks),
                new StallCounter(stuckLooks),
                new StallCounter(standstillLooks),
                new StallCounter(stuckLooks));
    // Real time: a run for each advance of the node's time would count a short wait as a long one.
    this.task =
        new Scheduler(TimeSource.SYSTEM)
            .newTask(
                () -> interval,
                "progress",
                () ->
                    replicas
                        .get()
                        .forEach(target -> checkProgress(all.computeIfAbsent(target, watch))));
  }

  public void start() {
    task.start();
  }

  private void checkProgress(WatchedLog watchedLog) {
    Replica replica = watchedLog.replica();
    try {
      Indexes now = readIndexes(replica);
      boolean replacing = replica.isInstallingSnapshot();
      String log = "The log " + replica.group();
      if (watchedLog
          .applying()
          .checkStalled(now.applied(), !replacing && now.applied() < now.committed())) {
        health.failNode(
            StopReason.STUCK,
            log
                + " has stalled at applied entry "
                + now.applied()
                + ", although entry "
                + now.committed()
                + " is committed. Restart the node; report it if it stalls there again.",
            null);
      } else if (watchedLog.writing().checkStalled(now.flushed(), now.flushed() < now.appended())) {
        health.failNode(
            StopReason.DISK,
            log
                + " is flushed only up to entry "
                + now.flushed()
                + ": the disk is not responding. Check the disk, then restart the node.",
            null);
      } else if (watchedLog
          .following()
          .checkStalled(
              now.applied(),
              !replacing
                  && now.applied() < now.leaders()
                  && replica.isServed()
                  && member.getAsBoolean())) {
        health.failNode(
            StopReason.STUCK,
            log
                + " has stalled at entry "
                + now.applied()
                + ", although its leader responds and has applied "
                + now.leaders()
                + ". Restart the node, and check that the leader can reach its address.",
            null);
      } else if (watchedLog
          .electing()
          .checkStalled(
              replica.member().voteRequestCount(),
              replica.member().division().getInfo().isCandidate() && replica.member().isVoter())) {
        // The library gives up for good where it cannot write a vote down.
        health.failNode(
            StopReason.DISK,
            log
                + " has no leader, and this node's own vote cannot be written. Free up disk space"
                + " or replace the disk, then restart: no acknowledged data is lost.",
            null);
      }
    } catch (IOException | IllegalStateException e) {
      // It is not open yet, or not any more.
      LOGGER.debug("{} is not open", replica.group(), e);
    }
  }

  private static Indexes readIndexes(Replica replica) throws IOException {
    RaftLog log = replica.member().division().getRaftLog();
    // What is applied is read first: it must not seem to be behind what came between.
    long appliedIndex = replica.appliedState().index();
    long flushIndex = log.getFlushIndex();
    TermIndex last = log.getLastEntryTermIndex();
    return new Indexes(
        appliedIndex,
        log.getLastCommittedIndex(),
        flushIndex,
        last == null ? flushIndex : last.getIndex(),
        replica.shard().time().leaderAppliedIndex());
  }

  @Override
  public void close() {
    task.stop();
  }
}
