package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.failure.UpgradeNeededException;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.BehaviourSwitched;
import io.seatkeeper.core.outcome.Outcome.CheckpointPassed;
import io.seatkeeper.core.outcome.Outcome.PaperStored;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Outcome.Ticked;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.Change;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.Fill;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.Filled;
import io.seatkeeper.replication.snapshot.FrameWriter;
import io.seatkeeper.replication.state.ReplicatedState;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine for personal data. It publishes no changes, neither to audit logs nor to
 * listeners.
 */
public final class PersonalDataState implements ReplicatedState {
  public static final int RECORD_BYTES = 256 * 1024;

  /** Limited because each node holds all records in memory and in each snapshot. */
  public static final long ALL_BYTES = 256L * 1024 * 1024;

  public static final int RECORDS = 2_000_000;

  /** The number of past commands whose hashes a checkpoint can be verified against. */
  private static final int REACH = 1 << 12;

  public static final Factory FACTORY =
      new Factory() {
        @Override
        public byte[] encode(Request request) {
          return CommandCodec.encode(request);
        }

        @Override
        public ReplicatedState empty() {
          return new PersonalDataState(new PersonalDataTable(), new Progress());
        }

        @Override
        public ReplicatedState restore(Frames frames) throws IOException {
          return PersonalDataSnapshot.read(frames);
        }
      };

  private final PersonalDataTable table;
  private final Progress progress;
  private final long[] pastHashes = new long[REACH];
  private long firstPosition;

  /** The log's position, and the progress of purging. */
  static final class Progress {
    long index;
    long position;
    long logMillis;
    long wallMillis;
    int behaviour = VersionedFeature.PEOPLE.since();

    /** The index at which the current padding began; 0 for none. */
    long fillsFrom;

    /** Nothing that is older than this entry may be on a disk. */
    long cleanFrom;

    /** The time of the oldest change that is still to be purged; 0 for none. */
    long usedSinceWallMillis;

    /** The same for changes since the padding began. */
    long usedSinceFillWallMillis;

    private void used() {
      usedSinceWallMillis = usedSinceWallMillis == 0 ? wallMillis : usedSinceWallMillis;
      if (fillsFrom > 0 && usedSinceFillWallMillis == 0) {
        usedSinceFillWallMillis = wallMillis;
      }
    }
  }

  PersonalDataState(PersonalDataTable table, Progress progress) {
    this.table = table;
    this.progress = progress;
    this.firstPosition = progress.position + 1;
  }

  @Override
  public ApplyResult apply(
      long index, long logMillis, long wallMillis, byte[] bytes, int offset, int length) {
    Command command = CommandCodec.decode(bytes, offset, length).command();
    progress.index = index;
    progress.position++;
    progress.logMillis = Math.max(progress.logMillis, logMillis);
    progress.wallMillis = Math.max(progress.wallMillis, wallMillis);
    if (table.end(progress.wallMillis)) {
      progress.used();
    }
    Outcome outcome = carryOut(command);
    pastHashes[(int) (progress.position % REACH)] = hash();
    return new ApplyResult(outcome, false, List.of());
  }

  private Outcome carryOut(Command command) {
    return switch (command) {
      case StorePaper paper -> carryOut(PersonalDataCommand.of(paper));
      case Tick _ -> new Ticked();
      case Checkpoint checkpoint -> {
        check(checkpoint);
        yield new CheckpointPassed(checkpoint.position());
      }
      case SwitchBehaviour(int version) -> {
        if (version > SeatEngine.NEWEST_BEHAVIOUR) {
          throw new UpgradeNeededException(
              "it switches to feature version %d, but this build supports only up to %d"
                  .formatted(version, SeatEngine.NEWEST_BEHAVIOUR));
        }
        progress.behaviour = Math.max(progress.behaviour, version);
        yield new BehaviourSwitched(progress.behaviour);
      }
      default -> new Refused(Rejection.MALFORMED_COMMAND, command.getClass().getSimpleName());
    };
  }

  private Outcome carryOut(PersonalDataCommand command) {
    return switch (command) {
      case Change(var changes) -> {
        // What is refused is in the log, too.
        progress.used();
        Refused refused = check(changes);
        if (refused == null) {
          changes.forEach(this::carryOut);
        }
        yield refused == null
            ? new PaperStored(PersonalDataCommand.CARRIER, progress.position)
            : refused;
      }
      case Fill fill -> {
        if (fill.first()) {
          progress.fillsFrom = progress.index;
          progress.usedSinceFillWallMillis = 0;
        }
        yield new Ticked();
      }
      case Filled() -> {
        if (progress.fillsFrom > 0) {
          progress.cleanFrom = progress.fillsFrom;
          progress.usedSinceWallMillis = progress.usedSinceFillWallMillis;
          progress.fillsFrom = 0;
          progress.usedSinceFillWallMillis = 0;
        }
        yield new Ticked();
      }
    };
  }

  /** A rejection names only the record's kind, because its text may be stored elsewhere. */
  private @Nullable Refused check(List<PersonalDataChange> changes) {
    long bytes = table.bytes();
    for (PersonalDataChange change : changes) {
      PersonalDataRecord there = table.get(change.name());
      long revision = there == null ? 0 : there.revision();
      if (change.revision() != PersonalDataChange.ANY_REVISION && change.revision() != revision) {
        return new Refused(Rejection.PAPER_CHANGED, change.kind());
      }
      if (change.bytes().length() > RECORD_BYTES) {
        return new Refused(Rejection.MALFORMED_COMMAND, change.kind());
      }
      bytes += change.bytes().length() - (there == null ? 0 : there.bytes().length());
    }
    boolean grows = bytes > table.bytes();
    return grows && (bytes > ALL_BYTES || table.size() + changes.size() > RECORDS)
        ? new Refused(Rejection.TOO_MUCH_STATE, "personal data")
        : null;
  }

  private void carryOut(PersonalDataChange change) {
    if (change.forgets() || change.endsWallMillis() <= progress.wallMillis) {
      table.remove(change.name());
    } else {
      table.put(
          new PersonalDataRecord(
              change.workspace(),
              change.kind(),
              change.key(),
              progress.position,
              change.endsWallMillis(),
              change.bytes()));
    }
  }

  private void check(Checkpoint checkpoint) {
    long position = checkpoint.position();
    boolean known =
        position >= firstPosition
            && position < progress.position
            && position > progress.position - REACH;
    if (known && pastHashes[(int) (position % REACH)] != checkpoint.stateHash()) {
      throw new StateDivergedException(
          "the personal data differs from the leader's after command " + position);
    }
  }

  long hash() {
    long hash = PersonalDataRecord.mixed(table.hash(), progress.position);
    return PersonalDataRecord.mixed(
        PersonalDataRecord.mixed(hash, progress.cleanFrom), progress.wallMillis);
  }

  PersonalDataTable table() {
    return table;
  }

  Progress progress() {
    return progress;
  }

  @Override
  public StateMachineProgressView view() {
    return new PersonalDataView(this);
  }

  @Override
  public FrameWriter capture() {
    return PersonalDataSnapshot.of(table, progress);
  }
}
