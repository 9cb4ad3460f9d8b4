package io.seatkeeper.server.warmup;

import io.seatkeeper.server.cluster.status.SaleOpenings;
import io.seatkeeper.server.cluster.status.WarmUpControl;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when rounds of purchases run, and when the process is warm. Thread-safe. */
final class WarmUp implements WarmUpControl {
  private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

  /** The optimising compiler waits for up to 15,000 calls of a method. */
  static final int MIN_PURCHASES = 30_000;

  /** With fewer at the time limit, the optimising compiler has not seen a purchase's methods. */
  private static final int MIN_USEFUL_PURCHASES = 5_000;

  /** The limit for all rounds together, without pauses. */
  static final Duration MAX_DURATION = Duration.ofMinutes(10);

  /** Other work and the code cache's eviction undo a warm-up over time. */
  static final Duration VALIDITY = Duration.ofDays(1);

  /**
   * Compilation has settled when it takes less than this share of a round's duration. Starting each
   * scratch cluster always causes some.
   */
  private static final double SETTLED_SHARE = 0.25;

  /** Fewer actions a second are hardly delayed by a warm-up, and would never replace it. */
  private static final int CROWD_RATE = 20;

  /** So many actions above that rate are a crowd. */
  static final int CROWD_BURST = 20;

  private static final Duration PAUSE_AFTER_CROWD = Duration.ofMillis(500);

  /** A longer pause means that a sale is running, which needs the scratch cluster's memory. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

  private static final Duration QUIET_BEFORE_ROUND = Duration.ofSeconds(2);
  private static final Duration OPENING_MARGIN = Duration.ofSeconds(15);

  /** Lets a restarted node catch up, and take its share of the buyers. */
  private static final Duration RESTART_DELAY = Duration.ofMinutes(1);

  private static final Duration REQUEST_LIFETIME = Duration.ofMinutes(30);
  private static final int MAX_FAILURES = 3;

  private final boolean automatic;
  private final Supplier<Supplier<Round>> planner;
  private final LongSupplier compilationMillis;
  private final LongSupplier nanoTime;
  private final long startedNanos;
  private volatile State state;
  private long nowNanos;
  private long buyerActions;
  private double excessActions;
  private long crowdNanos;
  private long unpausedNanos;
  private long requestedUntilNanos;
  private long endedNanos;
  private boolean cancelled;
  private @Nullable Attempt attempt;

  /**
   * @param planner called once for each warm-up; its result starts the rounds
   */
  WarmUp(
      boolean automatic,
      Supplier<Supplier<Round>> planner,
      LongSupplier compilationMillis,
      LongSupplier nanoTime) {
    this.automatic = automatic;
    this.planner = planner;
    this.compilationMillis = compilationMillis;
    this.nanoTime = nanoTime;
    this.startedNanos = nanoTime.getAsLong();
    this.nowNanos = startedNanos;
    this.crowdNanos = startedNanos;
    this.requestedUntilNanos = startedNanos;
    this.state = automatic ? State.IDLE : State.OFF;
  }

  @Override
  public State state() {
    return state;
  }

  @Override
  public synchronized void request() {
    if (state != State.READY) {
      requestedUntilNanos = nanoTime.getAsLong() + REQUEST_LIFETIME.toNanos();
      state = state == State.WARMING ? state : State.WAITING;
    }
  }

  /** Stops the current round, and starts no other. */
  synchronized void cancel() {
    cancelled = true;
    if (attempt != null && attempt.round != null) {
      attempt.round.stop();
    }
  }

  synchronized boolean isRunning() {
    return attempt != null && attempt.round != null && !attempt.round.isOver();
  }

  /**
   * @param nodeReady false while the real node is draining, catching up or without a leader
   */
  synchronized void tick(SaleActivity.Sample sale, BooleanSupplier nodeReady) {
    long elapsedNanos = nanoTime.getAsLong() - nowNanos;
    nowNanos += elapsedNanos;
    detectCrowd(sale.buyerActions(), elapsedNanos);
    if (cancelled || keepsResult(sale)) {
      return;
    }
    boolean due = isDue(sale);
    boolean allowed =
        due
            && Math.min(sale.sinceOpeningMillis(), sale.untilOpeningMillis())
                > OPENING_MARGIN.toMillis();
    if (attempt != null && attempt.round != null) {
      attempt.supervise(
          attempt.round,
          elapsedNanos,
          allowed,
          !hasPassed(PAUSE_AFTER_CROWD, crowdNanos) || !nodeReady.getAsBoolean());
    } else if (!due) {
      if (attempt != null) {
        LOG.info("Warm-up stopped: it is no longer due");
      }
      end(automatic ? State.IDLE : State.OFF);
    } else if (allowed && hasPassed(QUIET_BEFORE_ROUND, crowdNanos) && nodeReady.getAsBoolean()) {
      if (attempt == null) {
        attempt = new Attempt(planner.get());
        LOG.info("Warm-up started");
      }
      attempt.startRound();
    } else {
      state = State.WAITING;
    }
  }

  /** A leaky bucket. */
  private void detectCrowd(long actions, long elapsedNanos) {
    double leak = (double) CROWD_RATE * elapsedNanos / TimeUnit.SECONDS.toNanos(1);
    excessActions = Math.clamp(excessActions + (actions - buyerActions) - leak, 0, CROWD_BURST);
    buyerActions = actions;
    if (excessActions >= CROWD_BURST) {
      crowdNanos = nowNanos;
    }
  }

  /** Readiness expires only if there is time to warm up again, and no sale is running. */
  private boolean keepsResult(SaleActivity.Sample sale) {
    return switch (state) {
      case READY -> !hasPassed(VALIDITY, endedNanos) || isDue(sale);
      case FAILED -> !hasPassed(SaleOpenings.WARM_UP_LEAD, endedNanos);
      default -> false;
    };
  }

  private boolean isDue(SaleActivity.Sample sale) {
    boolean before = sale.untilOpeningMillis() <= SaleOpenings.WARM_UP_LEAD.toMillis();
    boolean during =
        sale.sinceOpeningMillis() <= SaleActivity.SALE_DURATION.toMillis()
            && hasPassed(RESTART_DELAY, startedNanos);
    return requestedUntilNanos - nowNanos > 0 || (automatic && (before || during));
  }

  private boolean hasPassed(Duration duration, long sinceNanos) {
    return nowNanos - sinceNanos >= duration.toNanos();
  }

  private void end(State result) {
    attempt = null;
    endedNanos = nowNanos;
    requestedUntilNanos = nowNanos;
    state = result;
  }

  /** One warm-up, which keeps its progress when buyers interrupt it. */
  private final class Attempt {
    private final Supplier<Round> rounds;
    private @Nullable Round round;
    private Duration spent = Duration.ZERO;
    private Duration spentBeforeRound = Duration.ZERO;
    private long compilationBeforeRound;
    private boolean cutShort;
    private int purchases;
    private int failures;

    Attempt(Supplier<Round> rounds) {
      this.rounds = rounds;
    }

    void startRound() {
      spentBeforeRound = spent;
      compilationBeforeRound = compilationMillis.getAsLong();
      cutShort = false;
      unpausedNanos = nowNanos;
      round = rounds.get();
      state = State.WARMING;
    }

    void supervise(Round current, long elapsedNanos, boolean allowed, boolean paused) {
      if (!paused) {
        spent = spent.plusNanos(elapsedNanos);
        unpausedNanos = nowNanos;
      }
      if (current.isOver()) {
        round = null;
        evaluate(current);
      } else if (!allowed || isOutOfTime() || hasPassed(MAX_PAUSE, unpausedNanos)) {
        cutShort = true;
        current.stop();
      } else {
        current.setPaused(paused);
      }
    }

    private boolean isOutOfTime() {
      return spent.compareTo(MAX_DURATION) >= 0;
    }

    private void evaluate(Round round) {
      purchases += round.purchases();
      String failure = round.failure();
      failures += failure == null ? 0 : 1;
      long millis = spent.minus(spentBeforeRound).toMillis();
      long compiling = compilationMillis.getAsLong() - compilationBeforeRound;
      LOG.debug(
          "Warm-up round: {} purchases in {} ms, {} ms of compilation; failure: {}",
          round.purchases(),
          millis,
          compiling,
          failure);
      boolean settled =
          failure == null
              && !cutShort
              && purchases >= MIN_PURCHASES
              && compiling < SETTLED_SHARE * millis;
      if (failures == MAX_FAILURES || (isOutOfTime() && purchases < MIN_USEFUL_PURCHASES)) {
        LOG.warn(
            "Warm-up failed, so a sale will start more slowly: {}",
            Objects.requireNonNullElse(failure, "only " + purchases + " purchases succeeded"));
        end(State.FAILED);
      } else if (settled || isOutOfTime()) {
        LOG.info(
            "Warm-up finished after {} s and {} purchases: {}",
            spent.toSeconds(),
            purchases,
            settled ? "compilation has settled" : "its time limit was reached");
        end(State.READY);
      }
    }
  }
}
