package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.Change;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.Fill;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.Filled;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.SetLimits;
import io.seatkeeper.replication.raft.RaftSettings;
import io.seatkeeper.replication.time.PeerLivenessWindow;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's replica of the personal data log, and its erasure.
 *
 * <p>Changed and expired records remain in the log and in older snapshots for a while. Every few
 * hours the leader pads the log until its segment is closed; then each node takes two snapshots and
 * deletes everything older. A node serves no personal data until its own disk has reached that
 * point.
 */
public final class PersonalDataLog implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(PersonalDataLog.class);

  private static final long MAX_EVERY_MILLIS = 1_000;
  private static final long SOON_MILLIS = 100;
  private static final Duration OPEN_POLL = Duration.ofMillis(20);
  private static final Duration LATEST = Duration.ofSeconds(10);

  /** The time for which a node serves data without confirming that it knows all erasures. */
  private static final Duration TRUSTED = Duration.ofMinutes(10);

  private static final long RECHECK_NANOS = Duration.ofMinutes(2).toNanos();

  /** If the disk is not clean after this many snapshots, the log is padded again. */
  private static final int MAX_STEPS = 20;

  private static final long CALM_MILLIS = 60_000;
  private static final int FILL_BYTES = 512 * 1024;
  private static final long FILL_PAUSE_MILLIS = 50;

  private final Replica replica;
  private final PersonalDataBootstrap bootstrap;
  private final PersonalDataSizing sizing;
  private final NodeHealth health;
  private final long eraseMillis;
  private final int fillBytes;
  private final TimeSource time;
  private final ScheduledTask task;
  private long cleanNanos;
  private boolean cleaning;
  private int steps;
  private volatile PeerLivenessWindow lease = PeerLivenessWindow.EXPIRED;
  private volatile boolean trusted;

  /**
   * @param eraseMillis the maximum time that erased data stays on a disk
   * @param entryBytes the maximum size of a log entry
   */
  public PersonalDataLog(
      Replica replica,
      PersonalDataBootstrap bootstrap,
      PersonalDataSizing sizing,
      long eraseMillis,
      int entryBytes,
      Scheduler scheduler,
      NodeHealth health) {
    this.replica = replica;
    this.bootstrap = bootstrap;
    this.sizing = sizing;
    this.eraseMillis = eraseMillis;
    this.fillBytes = Math.min(FILL_BYTES, entryBytes / 2);
    this.health = health;
    this.time = scheduler.time();
    this.task = scheduler.newTask(() -> Duration.ofMillis(pauseMillis()), "people", this::run);
  }

  public void start() {
    task.start();
  }

  /** Whether this node serves personal data now. */
  public boolean isOpen() {
    return trusted && lease.isValid() && replica.shard().status().ready();
  }

  /** Whether the cluster's feature version has this log, so that every node should serve it. */
  public boolean isExpected() {
    return trusted || sizing.cellSupports(VersionedFeature.PERSONAL_DATA);
  }

  /** Whether this node has served personal data since it started. */
  public boolean hasOpened() {
    return trusted;
  }

  /** Whether this node has caught up with a leader of the log. It may still have to purge. */
  public boolean hasCaughtUp() {
    return replica.shard().status().ready();
  }

  /** Waits until this node serves personal data, but no longer than a timeout. */
  public void awaitOpen(Duration timeout) {
    long beganNanos = time.nanos();
    while (!isOpen()
        && time.nanos() - beganNanos < timeout.toNanos()
        && !health.isBroken()
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(OPEN_POLL.toNanos());
    }
  }

  /** Whether this node leads the log. */
  public boolean isLeader() {
    return isOpen() && replica.shard().status().leader();
  }

  /**
   * Stores and erases records atomically. The log's thread completes the future.
   *
   * @return as {@link Shard#submit}; rejected with {@code PAPER_CHANGED} when a revision is not the
   *     one that was named
   */
  public CompletableFuture<Reply> submitChanges(List<PersonalDataChange> changes) {
    return isOpen()
        ? replica
            .shard()
            .submit(
                new Change(changes).toRequest(),
                CommandTrace.NONE,
                CancellationCheck.ALWAYS,
                Runnable::run)
        : CompletableFuture.failedFuture(notOpenError());
  }

  /**
   * Reads the data between two log entries. No view may be kept past the call.
   *
   * @throws ShardUnavailableException while this node does not serve personal data
   */
  public <T> T read(Function<? super PersonalDataView, ? extends T> reader) {
    if (!isOpen()) {
      throw notOpenError();
    }
    return replica.shard().readState(view -> reader.apply(PersonalDataView.of(view)));
  }

  /** Waits until {@link #read} reflects a reply. */
  public CompletableFuture<Void> await(Reply reply, Duration bound) {
    return replica.shard().await(reply.token(), bound);
  }

  /** Waits until {@link #read} reflects every change that any node has confirmed. */
  public CompletableFuture<?> awaitLatest(Duration bound) {
    return replica.shard().awaitLatest(bound);
  }

  private static ShardUnavailableException notOpenError() {
    return new ShardUnavailableException(
        "This node does not serve personal data yet; nothing was executed. Try again in a few"
            + " seconds. After an upgrade, the operator must first switch the cluster's feature"
            + " version.");
  }

  private void run() throws InterruptedException {
    if (health.isBroken()) {
      task.cancel();
      return;
    }
    try {
      maintain();
    } catch (ExecutionException | IOException | RuntimeException e) {
      LOGGER.debug("Could not check the personal data log; will retry", e);
    }
  }

  private long pauseMillis() {
    if (steps > MAX_STEPS) {
      return CALM_MILLIS;
    }
    return cleaning || trusted ? Math.clamp(eraseMillis / 4, 10, MAX_EVERY_MILLIS) : SOON_MILLIS;
  }

  private void maintain() throws InterruptedException, ExecutionException, IOException {
    if (!replica.hasLog()) {
      bootstrap.tryCreateLog();
      return;
    }
    if (!replica.shard().status().ready()) {
      return;
    }
    if (replica.shard().status().leader()) {
      followFeatureVersion();
      // After a long stop a purge is due at once. A running node serves during it, so a starting
      // one opens first.
      if (trusted || steps > MAX_STEPS) {
        padLogIfDue();
      }
      updateLimits();
    }
    long now = time.nanos();
    long cleanFrom =
        replica.shard().readState(view -> PersonalDataView.of(view).purgeBeforeIndex());
    if (!trusted || now - cleanNanos > RECHECK_NANOS || !replica.isPurgedBefore(cleanFrom)) {
      PeerLivenessWindow sinceAsked = PeerLivenessWindow.startingNow(TRUSTED);
      replica.shard().awaitLatest(LATEST).get();
      advancePurge(now, sinceAsked);
    }
  }

  /** Takes the next step, if any, towards purging erased data from the disk. */
  private void advancePurge(long askedNanos, PeerLivenessWindow sinceAsked)
      throws InterruptedException, ExecutionException, IOException {
    long cleanFrom =
        replica.shard().readState(view -> PersonalDataView.of(view).purgeBeforeIndex());
    cleaning = !replica.isPurgedBefore(cleanFrom);
    if (!cleaning) {
      if (!replica.dropUnfinishedSnapshot()) {
        return;
      }
      cleanNanos = askedNanos;
      lease = sinceAsked;
      trusted = true;
      steps = 0;
    } else {
      steps++;
      replica.requestSnapshot();
      replica.shard().submit(Request.unkeyed(new Tick())).get();
    }
  }

  /** Operators switch only the sales logs. */
  private void followFeatureVersion() throws InterruptedException, ExecutionException {
    VersionedFeature review = VersionedFeature.RETENTION_REVIEW;
    if (!replica.shard().readState(view -> PersonalDataView.of(view).isReviewing())
        && sizing.cellSupports(review)) {
      replica
          .shard()
          .submit(Request.unkeyed(new SwitchFeatureVersion(review.sinceVersion())))
          .get();
    }
  }

  private void updateLimits() throws InterruptedException, ExecutionException {
    PersonalDataLimits current =
        replica.shard().readState(view -> PersonalDataView.of(view).limits());
    PersonalDataLimits target = sizing.targetLimits().orElse(current);
    if (!target.equals(current)) {
      replica.shard().submit(new SetLimits(target).toRequest()).get();
      LOGGER.info(
          "Personal data is limited to {} records and {} MiB",
          target.records(),
          target.bytes() >> 20);
    }
  }

  private void padLogIfDue() throws InterruptedException, ExecutionException {
    long usedSince =
        replica.shard().readState(view -> PersonalDataView.of(view).dirtySinceWallMillis());
    boolean due =
        usedSince != 0 && replica.shard().status().wallMillis() - usedSince >= eraseMillis;
    if (!due && steps <= MAX_STEPS) {
      return;
    }
    steps = 0;
    long left = RaftSettings.SEGMENT_BYTES + fillBytes;
    for (boolean first = true; left > 0; first = false) {
      replica.shard().submit(new Fill(first, fillBytes).toRequest()).get();
      left -= fillBytes;
      // A sale may need the same disk meanwhile.
      time.sleep(Duration.ofMillis(FILL_PAUSE_MILLIS));
      if (task.isCancelled()) {
        return;
      }
    }
    replica.shard().submit(new Filled().toRequest()).get();
  }

  /** Does not wait: the task's pending requests complete when the log closes. */
  @Override
  public void close() {
    task.cancel();
  }
}
