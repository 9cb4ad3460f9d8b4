package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.failure.UpgradeNeededException;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.CheckpointPassed;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Outcome.FeatureVersionSwitched;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.Ticked;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.Change;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.Fill;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.Filled;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.SetLimits;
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
  public static final int MAX_RECORD_BYTES = 256 * 1024;

  /** The number of past commands whose hashes a checkpoint can be verified against. */
  private static final int HASH_HISTORY = 1 << 12;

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
  private final long[] pastHashes = new long[HASH_HISTORY];
  private long firstPosition;

  /** The log's position and limits, and the progress of purging. */
  static final class Progress {
    long index;
    long position;
    long logMillis;
    long wallMillis;
    int featureVersion = VersionedFeature.PERSONAL_DATA.sinceVersion();
    PersonalDataLimits limits = PersonalDataLimits.DEFAULT;

    /** The index at which the current padding began; 0 for none. */
    long fillsFrom;

    /** Nothing that is older than this entry may be on a disk. */
    long cleanFrom;

    /** The time of the oldest change that is still to be purged; 0 for none. */
    long dirtySinceWallMillis;

    /** The same for changes since the padding began. */
    long dirtySinceFillWallMillis;

    private void markDirty() {
      dirtySinceWallMillis = dirtySinceWallMillis == 0 ? wallMillis : dirtySinceWallMillis;
      if (fillsFrom > 0 && dirtySinceFillWallMillis == 0) {
        dirtySinceFillWallMillis = wallMillis;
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
    if (table.removeExpired(progress.wallMillis, isReviewing())) {
      progress.markDirty();
    }
    Outcome outcome = execute(command);
    pastHashes[(int) (progress.position % HASH_HISTORY)] = hash();
    return new ApplyResult(outcome, false, List.of());
  }

  private Outcome execute(Command command) {
    return switch (command) {
      case StoreDocument document -> execute(PersonalDataCommand.decode(document));
      case Tick _ -> new Ticked();
      case Checkpoint checkpoint -> {
        validate(checkpoint);
        yield new CheckpointPassed(checkpoint.position());
      }
      case SwitchFeatureVersion(int version) -> {
        if (version > SeatEngine.NEWEST_FEATURE_VERSION) {
          throw new UpgradeNeededException(
              "it switches to feature version %d, but this build supports only up to %d"
                  .formatted(version, SeatEngine.NEWEST_FEATURE_VERSION));
        }
        progress.featureVersion = Math.max(progress.featureVersion, version);
        yield new FeatureVersionSwitched(progress.featureVersion);
      }
      default -> new Rejected(Rejection.MALFORMED_COMMAND, command.getClass().getSimpleName());
    };
  }

  private Outcome execute(PersonalDataCommand command) {
    return switch (command) {
      case Change(var changes) -> {
        // What is rejected is in the log, too.
        progress.markDirty();
        Rejected rejection = validate(changes);
        if (rejection == null) {
          changes.forEach(this::execute);
        }
        yield rejection == null
            ? new DocumentStored(PersonalDataCommand.CARRIER, progress.position)
            : rejection;
      }
      case Fill fill -> {
        if (fill.first()) {
          progress.fillsFrom = progress.index;
          progress.dirtySinceFillWallMillis = 0;
        }
        yield new Ticked();
      }
      case SetLimits(var limits) -> {
        progress.limits = limits;
        yield new Ticked();
      }
      case Filled() -> {
        if (progress.fillsFrom > 0) {
          progress.cleanFrom = progress.fillsFrom;
          progress.dirtySinceWallMillis = progress.dirtySinceFillWallMillis;
          progress.fillsFrom = 0;
          progress.dirtySinceFillWallMillis = 0;
        }
        yield new Ticked();
      }
    };
  }

  /** A rejection names only the record's kind, because its text may be stored elsewhere. */
  private @Nullable Rejected validate(List<PersonalDataChange> changes) {
    long bytes = table.totalBytes();
    boolean erases = false;
    for (PersonalDataChange change : changes) {
      PersonalDataRecord current = table.get(change.name());
      long revision = current == null ? 0 : current.revision();
      if (change.revision() != PersonalDataChange.ANY_REVISION && change.revision() != revision) {
        return new Rejected(Rejection.PAPER_CHANGED, change.kind());
      }
      if (change.bytes().length() > MAX_RECORD_BYTES) {
        return new Rejected(Rejection.MALFORMED_COMMAND, change.kind());
      }
      bytes += change.bytes().length() - (current == null ? 0 : current.bytes().length());
      erases |= change.isErasure() && current != null;
    }
    // An erasure's trace may be larger than its record, and no limit may prevent an erasure.
    boolean grows = bytes > table.totalBytes() && !(erases && isReviewing());
    PersonalDataLimits limits = progress.limits;
    return grows && (bytes > limits.bytes() || table.size() + changes.size() > limits.records())
        ? new Rejected(Rejection.TOO_MUCH_STATE, "personal data")
        : null;
  }

  private void execute(PersonalDataChange change) {
    boolean reviewed = isReviewing() && PersonalDataRecord.REVIEWED_KINDS.contains(change.kind());
    if (change.isErasure() || (!reviewed && change.endsWallMillis() <= progress.wallMillis)) {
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

  private void validate(Checkpoint checkpoint) {
    long position = checkpoint.position();
    boolean known =
        position >= firstPosition
            && position < progress.position
            && position > progress.position - HASH_HISTORY;
    if (known && pastHashes[(int) (position % HASH_HISTORY)] != checkpoint.stateHash()) {
      throw new StateDivergedException(
          "the personal data differs from the leader's after command " + position);
    }
  }

  boolean isReviewing() {
    return VersionedFeature.RETENTION_REVIEW.isEnabledAt(progress.featureVersion);
  }

  long hash() {
    long hash = PersonalDataRecord.mixHash(table.hash(), progress.position);
    // Earlier builds must arrive at the same hash.
    if (!progress.limits.equals(PersonalDataLimits.DEFAULT)) {
      hash = PersonalDataRecord.mixHash(hash, progress.limits.records());
      hash = PersonalDataRecord.mixHash(hash, progress.limits.bytes());
    }
    return PersonalDataRecord.mixHash(
        PersonalDataRecord.mixHash(hash, progress.cleanFrom), progress.wallMillis);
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
  public FrameWriter captureSnapshot() {
    return PersonalDataSnapshot.capture(table, progress);
  }
}
