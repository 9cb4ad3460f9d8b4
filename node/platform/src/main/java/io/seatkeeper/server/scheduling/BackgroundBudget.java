package io.seatkeeper.server.scheduling;

import io.seatkeeper.replication.snapshot.SnapshotPacing;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.metrics.MetricRegistry;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits background work to a share of the processors during a rush (ADR 0060). At other times it
 * runs at full speed. Thread-safe.
 */
public final class BackgroundBudget {
  /** A rush is this many buyers waiting, on average over {@link #WINDOW}. */
  public static final int RUSH_WAITING = 8;

  /** A node that keeps nobody waiting is also in a rush with this many changes in a window. */
  public static final int RUSH_CHANGES = 250;

  private static final Duration WINDOW = Duration.ofMillis(250);

  /** Less than a client or a load balancer waits for a report. */
  public static final Duration MAX_PAUSE = Duration.ofSeconds(10);

  /**
   * Until a snapshot is written, a restart has to replay the log from the one before. On two slow
   * cores, a large sale's snapshot needs more than a minute of pauses.
   */
  private static final Duration MAX_SNAPSHOT_PAUSE = Duration.ofMinutes(4);

  /** Each kind of work gets one part in this many of the processors' time. */
  private static final int PARTS = 20;

  private static final int SATURATED_DELIVERY_PARTS = 100;

  /** Long work is paused after each such slice, so that it delays no request by more. */
  private static final long SLICE_NANOS = Duration.ofMillis(1).toNanos();

  /** Paused work checks this often whether it has become urgent. */
  private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();

  private static final double NANOS_PER_SECOND = 1e9;

  private final TimeSource time;
  private final int processors;
  private final BooleanSupplier hasSpareProcessor;
  private final Duration window;
  private final MetricRegistry metrics;
  private long windowNanos;
  private int changesInWindow;
  private long waitedNanosInWindow;
  private volatile long rushUntilNanos;

  public BackgroundBudget(TimeSource time, MetricRegistry metrics) {
    this(
        time,
        Runtime.getRuntime().availableProcessors(),
        new SpareProcessor(time),
        WINDOW,
        metrics);
  }

  public BackgroundBudget(
      TimeSource time,
      int processors,
      BooleanSupplier hasSpareProcessor,
      Duration window,
      MetricRegistry metrics) {
    this.hasSpareProcessor = hasSpareProcessor;
    this.window = window;
    this.time = time;
    this.processors = processors;
    this.metrics = metrics;
    this.windowNanos = time.nanos();
    this.rushUntilNanos = windowNanos;
    metrics.gauge(
        "background.throttled",
        "1 while background work is limited because of a rush",
        () -> isRush() ? 1 : 0);
  }

  /** Counts changes of seats and orders that this node has applied. */
  public void recordChanges(int changes) {
    recordLoad(changes, 0);
  }

  /** Counts the time that each of some buyers has waited. A few long waits are no rush. */
  public void recordWait(int buyers, long nanos) {
    recordLoad(0, buyers * Math.clamp(nanos, 0, window.toNanos()));
  }

  /** Counts a buyer who was told to retry, and so waits for longer than the window. */
  public void recordRejection() {
    recordWait(1, window.toNanos());
  }

  private synchronized void recordLoad(int changes, long waitedNanos) {
    long nowNanos = time.nanos();
    if (nowNanos - windowNanos > window.toNanos()) {
      windowNanos = nowNanos;
      changesInWindow = 0;
      waitedNanosInWindow = 0;
    }
    changesInWindow += changes;
    waitedNanosInWindow += waitedNanos;
    if (waitedNanosInWindow >= RUSH_WAITING * window.toNanos() || changesInWindow >= RUSH_CHANGES) {
      rushUntilNanos = nowNanos + window.toNanos();
    }
  }

  private boolean isRush() {
    return hadRushWithin(Duration.ZERO);
  }

  /** Whether a rush, or the node's start, was less than a duration ago. */
  public boolean hadRushWithin(Duration duration) {
    return time.nanos() - rushUntilNanos < duration.toNanos();
  }

  /** Creates the share of a kind of work, so that no kind starves another. */
  public Share newShare(String kind) {
    return register(kind, new Share(PARTS));
  }

  /** Like {@link #newShare}, for messages. On a saturated machine, they only trickle out. */
  public Share newDeliveryShare(String kind) {
    return register(kind, new Share(SATURATED_DELIVERY_PARTS));
  }

  private Share register(String kind, Share share) {
    metrics.counter(
        "background.seconds",
        "Time spent on background work",
        () -> share.spentNanos.sum() / NANOS_PER_SECOND,
        "kind",
        kind);
    return share;
  }

  /** Gives the snapshots of all logs one share. */
  public SnapshotPacing newSnapshotPacing() {
    Share share = newShare("log-snapshot");
    return new SnapshotPacing() {
      @Override
      public boolean isRush() {
        return share.isLimited();
      }

      @Override
      public Pauses begin(BooleanSupplier urgent) {
        return share.beginSliced(MAX_SNAPSHOT_PAUSE, urgent);
      }
    };
  }

  /** Each piece of work is followed by a pause in proportion to the time that it took. */
  public final class Share {
    private final LongAdder spentNanos = new LongAdder();
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile long pausedUntilNanos = time.nanos();

    private final int saturatedParts;

    private Share(int saturatedParts) {
      this.saturatedParts = saturatedParts;
    }

    /** Whether work that nobody waits for should be left until later. */
    public boolean isLimited() {
      return isRush();
    }

    public boolean isPaused() {
      return isRush() && time.nanos() - pausedUntilNanos < 0;
    }

    /** Blocks until the current pause or the rush is over. */
    public void awaitTurn() throws InterruptedException {
      long untilNanos = pausedUntilNanos;
      waiting.incrementAndGet();
      try {
        while (isRush() && time.nanos() - untilNanos < 0) {
          long rushNanos = rushUntilNanos;
          time.sleepUntil(untilNanos - rushNanos < 0 ? untilNanos : rushNanos);
        }
      } finally {
        waiting.decrementAndGet();
      }
    }

    /** The threads in {@link #awaitTurn}. */
    public int waiting() {
      return waiting.get();
    }

    /** Runs work now, and charges its duration. It should not wait for other machines. */
    public <T extends @Nullable Object> T charge(Supplier<T> work) {
      long beganNanos = time.nanos();
      try {
        return work.get();
      } finally {
        chargeSince(beganNanos);
      }
    }

    /** Charges work that cannot be timed, because it also waits for other machines. */
    public void chargeEstimate(Duration cost) {
      chargeSince(time.nanos() - cost.toNanos());
    }

    /** Runs work in its turn, and charges its duration. */
    public <T> T runInTurn(Callable<T> work) throws Exception {
      awaitTurn();
      long beganNanos = time.nanos();
      try {
        return work.call();
      } finally {
        chargeSince(beganNanos);
      }
    }

    /**
     * Begins long work on this thread, which pauses at its checkpoints.
     *
     * @param maxPause limits all its pauses together
     * @param urgent ends a pause while it is true
     */
    public SlicedWork beginSliced(Duration maxPause, BooleanSupplier urgent) {
      return new SlicedWork(this, maxPause, urgent, () -> true);
    }

    /**
     * Like {@link #beginSliced}, for work that may never be needed. During a rush it only begins
     * and continues while there is a processor to spare.
     */
    public SlicedWork beginPostponable(Duration maxPause, BooleanSupplier urgent) {
      SlicedWork work = new SlicedWork(this, maxPause, urgent, hasSpareProcessor);
      work.pause();
      return work;
    }

    private synchronized void chargeSince(long beganNanos) {
      long nowNanos = time.nanos();
      spentNanos.add(nowNanos - beganNanos);
      if (isRush()) {
        long owedNanos = Math.max(pausedUntilNanos - nowNanos, beganNanos - nowNanos);
        int parts = hasSpareProcessor.getAsBoolean() ? PARTS : saturatedParts;
        owedNanos += (nowNanos - beganNanos) * parts / processors;
        pausedUntilNanos = nowNanos + Math.min(owedNanos, MAX_PAUSE.toNanos());
      }
    }
  }

  /** Long work that is charged slice by slice. For one thread. */
  public final class SlicedWork implements SnapshotPacing.Pauses {
    private final Share share;
    private final BooleanSupplier urgent;
    private final BooleanSupplier mayRun;
    private long pauseLeftNanos;
    private long beganNanos = time.nanos();

    private SlicedWork(
        Share share, Duration maxPause, BooleanSupplier urgent, BooleanSupplier mayRun) {
      this.share = share;
      this.mayRun = mayRun;
      this.urgent = urgent;
      this.pauseLeftNanos = maxPause.toNanos();
    }

    /** May block, so the caller must hold no lock. An interrupt ends the pause and stays set. */
    @Override
    public void checkpoint() {
      if (time.nanos() - beganNanos >= SLICE_NANOS) {
        share.chargeSince(beganNanos);
        pause();
      }
    }

    private void pause() {
      long nowNanos = time.nanos();
      long limitNanos = nowNanos + pauseLeftNanos;
      long owedUntilNanos = share.pausedUntilNanos;
      try {
        while (isRush() && !urgent.getAsBoolean()) {
          long untilNanos = mayRun.getAsBoolean() ? owedUntilNanos : limitNanos;
          long leftNanos = Math.min(untilNanos - time.nanos(), limitNanos - time.nanos());
          if (leftNanos <= 0) {
            break;
          }
          time.sleep(Duration.ofNanos(Math.min(leftNanos, POLL_NANOS)));
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      beganNanos = time.nanos();
      pauseLeftNanos -= beganNanos - nowNanos;
    }

    @Override
    public void close() {
      share.chargeSince(beganNanos);
    }
  }
}
