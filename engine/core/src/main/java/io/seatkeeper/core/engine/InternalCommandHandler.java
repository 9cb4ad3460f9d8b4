package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.NumberEvents;
import io.seatkeeper.core.command.Command.ShardCommand;
import io.seatkeeper.core.command.Command.StartReceiptSeries;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.failure.UpgradeNeededException;
import io.seatkeeper.core.hash.RecentStateHashes;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.CheckpointPassed;
import io.seatkeeper.core.outcome.Outcome.EventsNumbered;
import io.seatkeeper.core.outcome.Outcome.FeatureVersionSwitched;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.ShardConfigured;
import io.seatkeeper.core.outcome.Outcome.Ticked;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import org.jspecify.annotations.Nullable;

/**
 * Applies the node's internal commands. Time has already advanced when a tick gets here.
 *
 * <p>A checkpoint is compared if its position is among the latest {@link
 * RecentStateHashes#CAPACITY} that this engine applied itself. Older ones, and those from before a
 * restore, are skipped.
 */
final class InternalCommandHandler implements Handler<ShardCommand> {
  private static final long MIN_WINDOW_MILLIS = 1000;

  private final ShardState state;
  private final RecentStateHashes pastHashes;

  InternalCommandHandler(ShardState state, RecentStateHashes pastHashes) {
    this.state = state;
    this.pastHashes = pastHashes;
  }

  @Override
  public @Nullable Outcome check(ShardCommand command) {
    return switch (command) {
      case Tick() -> new Ticked();
      case Checkpoint checkpoint -> verifyCheckpoint(checkpoint);
      case SwitchFeatureVersion to -> checkFeatureVersionSwitch(to.version());
      case ConfigureShard configure -> checkCacheLimits(configure);
      case NumberEvents number -> checkEventRange(number);
      case StartReceiptSeries start -> checkReceiptSeries(start.series());
    };
  }

  @Override
  public Outcome apply(ShardCommand command) {
    return switch (command) {
      case SwitchFeatureVersion to -> {
        state.switchFeatureVersion(to.version());
        yield new FeatureVersionSwitched(to.version());
      }
      case ConfigureShard configure -> {
        state.setCacheLimits(configure.requestCapacity(), configure.requestWindowMillis());
        yield new ShardConfigured();
      }
      case NumberEvents number -> {
        state.setEventRange(number.firstEvent(), number.lastEvent());
        yield new EventsNumbered(number.firstEvent(), number.lastEvent());
      }
      case StartReceiptSeries start -> {
        state.startReceiptSeries(start.series());
        yield new ShardConfigured();
      }
      case Tick tick -> throw new IllegalStateException("a tick changes nothing by itself");
      case Checkpoint point -> throw new IllegalStateException("a checkpoint changes nothing");
    };
  }

  private Outcome verifyCheckpoint(Checkpoint checkpoint) {
    long position = checkpoint.position();
    if (position < 0 || position >= state.position()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "position");
    }
    if (pastHashes.contains(position) && pastHashes.hashAt(position) != checkpoint.stateHash()) {
      throw new StateDivergedException(
          "after command %d this replica's state hash was %016x, but the log says %016x"
              .formatted(position, pastHashes.hashAt(position), checkpoint.stateHash()));
    }
    return new CheckpointPassed(position);
  }

  private @Nullable Outcome checkFeatureVersionSwitch(int version) {
    if (version > SeatEngine.NEWEST_FEATURE_VERSION) {
      throw new UpgradeNeededException(
          "the log asks for feature version %d, but this build knows none above %d: upgrade it"
              .formatted(version, SeatEngine.NEWEST_FEATURE_VERSION));
    }
    if (version < state.featureVersion()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "version");
    }
    return version == state.featureVersion() ? new FeatureVersionSwitched(version) : null;
  }

  private @Nullable Outcome checkCacheLimits(ConfigureShard configure) {
    if (configure.requestCapacity() < 1 || configure.requestCapacity() > Limits.REQUEST_CAPACITY) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "requestCapacity");
    }
    if (configure.requestWindowMillis() < MIN_WINDOW_MILLIS) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "requestWindowMillis");
    }
    return configure.requestCapacity() == state.requestCapacity()
            && configure.requestWindowMillis() == state.requestWindowMillis()
        ? new ShardConfigured()
        : null;
  }

  private @Nullable Outcome checkReceiptSeries(int series) {
    Rejected rejection = SelectionCheck.checkFeature(state, VersionedFeature.RESTORING);
    if (rejection != null) {
      return rejection;
    }
    if (series < 1) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "series");
    }
    return series == state.receiptSeries() ? new ShardConfigured() : null;
  }

  private @Nullable Outcome checkEventRange(NumberEvents number) {
    if (number.firstEvent() < 1
        || number.lastEvent() < number.firstEvent()
        || number.lastEvent() == Integer.MAX_VALUE) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "event numbers");
    }
    if (number.firstEvent() == state.firstEvent() && number.lastEvent() == state.lastEvent()) {
      return new EventsNumbered(number.firstEvent(), number.lastEvent());
    }
    boolean narrows =
        VersionedFeature.ADDING_SHARDS.isEnabledAt(state.featureVersion())
            && number.firstEvent() == state.firstEvent()
            && number.lastEvent() < state.lastEvent()
            && number.lastEvent() >= state.nextEvent() - 1;
    return state.hasCreatedEvents() && !narrows
        ? new Rejected(Rejection.EVENT_NUMBERS_GIVEN, Integer.toString(state.firstEvent()))
        : null;
  }
}
