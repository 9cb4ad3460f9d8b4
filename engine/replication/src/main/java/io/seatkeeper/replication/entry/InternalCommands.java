package io.seatkeeper.replication.entry;

import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.replication.NodeConfig.Maintenance;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The commands that a leader writes itself: checkpoints, and ticks while deadlines exist or a sale
 * is due to open. Used by the batcher's thread only.
 */
public final class InternalCommands {
  /** The delay before another tick is written for a sale that has not opened yet. */
  static final long OPENING_RETRY_MILLIS = 200;

  /** An opening that is farther away than this is looked at again later. */
  private static final long FAR_AWAY_MILLIS = 60_000;

  private final Maintenance maintenance;
  private final LogClock clock;
  private final AppliedState applied;
  private final Function<Request, byte[]> encoder;
  private long stampedLogMillis;
  private long stampedWallMillis;
  private long checkpointPosition;
  private long checkpointLogMillis;

  public interface AppliedState {
    long logMillis();

    long wallMillis();

    /** The next deadline, in log time; {@link Long#MAX_VALUE} for none. */
    long nextDeadlineLogMillis();

    /** The next opening of a sale, in wall time; {@link Long#MAX_VALUE} for none. */
    long nextOpeningWallMillis();

    /** Commands applied so far. */
    long position();

    <T> T readState(Function<? super StateMachineProgressView, ? extends T> reader);
  }

  public InternalCommands(
      Maintenance maintenance,
      LogClock clock,
      AppliedState applied,
      Function<Request, byte[]> encoder) {
    this.maintenance = maintenance;
    this.clock = clock;
    this.applied = applied;
    this.encoder = encoder;
  }

  /** Resumes log time from the applied state. */
  public void beginLeadership() {
    clock.continueFrom(applied.logMillis(), applied.wallMillis());
    stampedLogMillis = applied.logMillis();
    stampedWallMillis = applied.wallMillis();
    checkpointPosition = applied.position();
    checkpointLogMillis = applied.logMillis();
  }

  /** The log time for the next entry, never less than the last one's. */
  public long stampLogTime(long logMillis) {
    stampedLogMillis = Math.max(stampedLogMillis, logMillis);
    return stampedLogMillis;
  }

  /** The wall time for the next entry. */
  public long stampWallTime() {
    stampedWallMillis = clock.wallMillis();
    return stampedWallMillis;
  }

  /** A checkpoint of the state as it is now, if one is due. */
  public byte @Nullable [] checkpointIfDue(long logMillis) {
    long commands = applied.position() - checkpointPosition;
    boolean due =
        commands >= maintenance.checkpointCommands()
            || (commands > 1 && logMillis - checkpointLogMillis >= maintenance.checkpointMillis());
    if (!due) {
      return null;
    }
    Checkpoint checkpoint =
        applied.readState(view -> new Checkpoint(view.position(), view.stateHash()));
    checkpointPosition = checkpoint.position();
    checkpointLogMillis = logMillis;
    return encoder.apply(Request.unkeyed(checkpoint));
  }

  /** A tick, if one is due. */
  public byte @Nullable [] tickIfDue(long logMillis) {
    return logMillis >= nextTickLogMillis() ? encoder.apply(Request.unkeyed(new Tick())) : null;
  }

  public long nanosUntilTick(long logMillis) {
    long next = nextTickLogMillis();
    return next == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : Math.max(0, Duration.ofMillis(next - logMillis).toNanos());
  }

  private long nextTickLogMillis() {
    long opening = applied.nextOpeningWallMillis();
    return opening == Long.MAX_VALUE
        ? nextDeadlineTick()
        : Math.min(nextDeadlineTick(), nextOpeningTick(opening));
  }

  /** Any entry that is stamped with the time of an opening opens the sale once it is applied. */
  private long nextOpeningTick(long opening) {
    return opening > stampedWallMillis
        ? clock.logMillis() + Math.clamp(opening - clock.peekWallMillis(), 0, FAR_AWAY_MILLIS)
        : stampedLogMillis + OPENING_RETRY_MILLIS;
  }

  private long nextDeadlineTick() {
    long deadline = applied.nextDeadlineLogMillis();
    if (deadline == Long.MAX_VALUE) {
      return Long.MAX_VALUE;
    }
    long regular = stampedLogMillis + maintenance.tickMillis();
    return deadline > stampedLogMillis ? Math.min(regular, deadline) : regular;
  }
}
