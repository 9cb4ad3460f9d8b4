package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.NumberEvents;
import io.seatkeeper.core.command.Command.ShardCommand;
import io.seatkeeper.core.command.Command.StartReceiptSeries;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.failure.UpgradeNeededException;
import io.seatkeeper.core.hash.RecentStateHashes;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.BehaviourSwitched;
import io.seatkeeper.core.outcome.Outcome.CheckpointPassed;
import io.seatkeeper.core.outcome.Outcome.EventsNumbered;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Outcome.ShardConfigured;
import io.seatkeeper.core.outcome.Outcome.Ticked;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import org.jspecify.annotations.Nullable;

/**
 * Applies the node's internal commands. Time has already advanced when a tick gets here.
 *
 * <p>A checkpoint is compared if its position is among the latest {@link RecentStateHashes#REACH}
 * that this engine applied itself. Older ones, and those from before a restore, are skipped.
 */
final class InternalCommandHandler implements Handler<ShardCommand> {
  private static final long SHORTEST_WINDOW_MILLIS = 1000;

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
      case Checkpoint checkpoint -> compare(checkpoint);
      case SwitchBehaviour to -> behaviour(to.version());
      case ConfigureShard configure -> bounds(configure);
      case NumberEvents number -> numbers(number);
      case StartReceiptSeries start -> series(start.series());
    };
  }

  @Override
  public Outcome carryOut(ShardCommand command) {
    return switch (command) {
      case SwitchBehaviour to -> {
        state.switchBehaviour(to.version());
        yield new BehaviourSwitched(to.version());
      }
      case ConfigureShard configure -> {
        state.boundRequests(configure.requestCapacity(), configure.requestWindowMillis());
        yield new ShardConfigured();
      }
      case NumberEvents number -> {
        state.numberEvents(number.firstEvent(), number.lastEvent());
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

  private Outcome compare(Checkpoint checkpoint) {
    long position = checkpoint.position();
    if (position < 0 || position >= state.position()) {
      return new Refused(Rejection.MALFORMED_COMMAND, "position");
    }
    if (pastHashes.knows(position) && pastHashes.at(position) != checkpoint.stateHash()) {
      throw new StateDivergedException(
          "after command %d this replica's state hash was %016x, but the log says %016x"
              .formatted(position, pastHashes.at(position), checkpoint.stateHash()));
    }
    return new CheckpointPassed(position);
  }

  private @Nullable Outcome behaviour(int version) {
    if (version > SeatEngine.NEWEST_BEHAVIOUR) {
      throw new UpgradeNeededException(
          "the log asks for behaviour version %d, but this build knows none above %d: upgrade it"
              .formatted(version, SeatEngine.NEWEST_BEHAVIOUR));
    }
    if (version < state.behaviourVersion()) {
      return new Refused(Rejection.MALFORMED_COMMAND, "version");
    }
    return version == state.behaviourVersion() ? new BehaviourSwitched(version) : null;
  }

  private @Nullable Outcome bounds(ConfigureShard configure) {
    if (configure.requestCapacity() < 1 || configure.requestCapacity() > Limits.REQUEST_CAPACITY) {
      return new Refused(Rejection.MALFORMED_COMMAND, "requestCapacity");
    }
    if (configure.requestWindowMillis() < SHORTEST_WINDOW_MILLIS) {
      return new Refused(Rejection.MALFORMED_COMMAND, "requestWindowMillis");
    }
    return configure.requestCapacity() == state.requestCapacity()
            && configure.requestWindowMillis() == state.requestWindowMillis()
        ? new ShardConfigured()
        : null;
  }

  private @Nullable Outcome series(int series) {
    Refused refused = SelectionCheck.behaviour(state, VersionedFeature.RESTORING);
    if (refused != null) {
      return refused;
    }
    if (series < 1) {
      return new Refused(Rejection.MALFORMED_COMMAND, "series");
    }
    return series == state.receiptSeries() ? new ShardConfigured() : null;
  }

  private @Nullable Outcome numbers(NumberEvents number) {
    if (number.firstEvent() < 1
        || number.lastEvent() < number.firstEvent()
        || number.lastEvent() == Integer.MAX_VALUE) {
      return new Refused(Rejection.MALFORMED_COMMAND, "event numbers");
    }
    if (number.firstEvent() == state.firstEvent() && number.lastEvent() == state.lastEvent()) {
      return new EventsNumbered(number.firstEvent(), number.lastEvent());
    }
    boolean narrows =
        VersionedFeature.ADDING_SHARDS.isIn(state.behaviourVersion())
            && number.firstEvent() == state.firstEvent()
            && number.lastEvent() < state.lastEvent()
            && number.lastEvent() >= state.nextEvent() - 1;
    return state.hasCreatedEvents() && !narrows
        ? new Refused(Rejection.EVENT_NUMBERS_GIVEN, Integer.toString(state.firstEvent()))
        : null;
  }
}
