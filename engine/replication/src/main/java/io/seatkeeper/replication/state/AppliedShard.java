package io.seatkeeper.replication.state;

import io.seatkeeper.core.codec.ArchiveDecoder;
import io.seatkeeper.core.codec.ArchiveDecoder.Decoded;
import io.seatkeeper.core.codec.ArchiveIndex;
import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.core.state.ArchiveSource;
import io.seatkeeper.core.state.DeletedEvent;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ShardObserver;
import io.seatkeeper.replication.archive.ArchiveStore;
import io.seatkeeper.replication.entry.EntryFormat;
import io.seatkeeper.replication.entry.InternalCommands;
import io.seatkeeper.replication.snapshot.FrameWriter;
import io.seatkeeper.replication.snapshot.SnapshotId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The shard's state behind a single lock, with the log position that it reflects. One thread
 * applies entries; any thread may read between two entries.
 */
public final class AppliedShard implements InternalCommands.AppliedState {
  /** The number of other outcomes that one rejection for taken seats outweighs. */
  private static final int TAKEN_WEIGHT = 16;

  private static final int MAX_TAKEN = 100 * TAKEN_WEIGHT;

  private final ReentrantLock lock = new ReentrantLock();
  private final LongSupplier nanoTime;
  private final ArchiveStore archives;
  private final ArchiveSource archiveSource = new ArchiveDecoder(this::loadUnlocked);
  private ReplicatedState state;
  private SnapshotId appliedEntry;
  private volatile long index;
  private volatile long changedIndex;
  private volatile long logMillis;
  private volatile long wallMillis;
  private volatile long position;
  private volatile long nextDeadlineLogMillis;
  private volatile long nextOpeningWallMillis;
  private volatile double retryMemoryUse;

  /** Above zero while many requests are for taken seats. */
  private volatile int contention;

  private volatile ShardObserver observer = ShardObserver.NONE;

  /**
   * The results of one entry, command by command.
   *
   * @param deleted the final state of the events that it deleted
   */
  public record Entry(
      long index,
      long logMillis,
      long wallMillis,
      List<ApplyResult> results,
      List<Change> changes,
      List<DeletedEvent> deleted) {}

  /** A rejection based on the state after an entry. */
  public record EarlyRejection(long index, long logMillis, Rejected rejection) {}

  /** An image of the state with the entry it was taken after. */
  record Image(SnapshotId after, FrameWriter content) {}

  public record IndexAndHash(long index, long stateHash) {}

  /** A state whose entries are not timed, as in a replay. */
  public AppliedShard(SnapshotContents.RestoredState restoredState, ArchiveStore archives) {
    this(restoredState, archives, () -> 0);
  }

  public AppliedShard(
      SnapshotContents.RestoredState restoredState, ArchiveStore archives, LongSupplier nanoTime) {
    this.archives = archives;
    this.nanoTime = nanoTime;
    this.state = restoredState.state();
    this.appliedEntry = restoredState.after();
    this.changedIndex = appliedEntry.index();
    publishProgress();
  }

  public void setObserver(ShardObserver other) {
    observer = other;
  }

  /** Replaces the whole state, after a snapshot came from elsewhere. */
  void replace(ReplicatedState newState, SnapshotId newAppliedEntry) {
    lock.lock();
    try {
      state = newState;
      changedIndex = newAppliedEntry.index();
      appliedEntry = newAppliedEntry;
      publishProgress();
    } finally {
      lock.unlock();
    }
  }

  /** Applies an entry's commands in order. */
  Entry apply(SnapshotId entry, byte[] bytes) {
    long beganNanos = nanoTime.getAsLong();
    EntryFormat.Reader reader = new EntryFormat.Reader(bytes);
    List<ApplyResult> results = new ArrayList<>(reader.commandCount());
    List<Change> changes = new ArrayList<>();
    List<DeletedEvent> deletedEvents;
    lock.lock();
    try {
      int score = contention;
      for (int command = 0; command < reader.commandCount(); command++) {
        reader.nextCommand();
        ApplyResult result =
            state.apply(
                entry.index(),
                reader.logMillis(),
                reader.wallMillis(),
                reader.bytes(),
                reader.offset(),
                reader.length());
        results.add(result);
        ArchiveContent archive = state.takeArchived();
        if (archive != null) {
          archives.enqueueWrite(archive);
        }
        changes.addAll(result.changes());
        score = isTakenRejection(result) ? score + TAKEN_WEIGHT : score - 1;
      }
      contention = Math.clamp(score, 0, MAX_TAKEN);
      deletedEvents = state.takeDeleted();
      if (!changes.isEmpty()) {
        changedIndex = entry.index();
      }
      appliedEntry = entry;
      publishProgress();
    } finally {
      lock.unlock();
    }
    observer.entryApplied(nanoTime.getAsLong() - beganNanos);
    return new Entry(
        entry.index(), reader.logMillis(), reader.wallMillis(), results, changes, deletedEvents);
  }

  /** The last entry with changes, or the one after which the state was loaded if that is later. */
  public long changedIndex() {
    return changedIndex;
  }

  public static boolean isTakenRejection(ApplyResult result) {
    return result.outcome() instanceof Rejected outcome && outcome.rejection().isSeatTaken();
  }

  /** See {@link ReplicatedState#findRejection}. */
  public @Nullable Rejected findRejection(Command command) {
    return read(_ -> Optional.ofNullable(state.findRejection(command))).orElse(null);
  }

  /**
   * Whether enough recent requests were for taken seats to make {@link #rejectIfTaken} worthwhile.
   */
  public boolean isContended() {
    return contention > 0;
  }

  /**
   * Returns the rejection of a request for taken seats. Never blocks, so null only means that the
   * log must decide.
   */
  public @Nullable EarlyRejection rejectIfTaken(long nowLogMillis, Request request) {
    if (!lock.tryLock()) {
      return null;
    }
    try {
      Rejected rejection = state.rejectIfTaken(nowLogMillis, request);
      if (rejection == null) {
        return null;
      }
      contention = Math.min(contention + TAKEN_WEIGHT, MAX_TAKEN);
      return new EarlyRejection(appliedEntry.index(), logMillis, rejection);
    } finally {
      lock.unlock();
    }
  }

  /** Notes an entry that carries no commands. */
  void skipEntry(SnapshotId entry) {
    lock.lock();
    try {
      appliedEntry = entry;
      index = entry.index();
    } finally {
      lock.unlock();
    }
  }

  /** Takes an image of the state as it is now. */
  Image captureImage() {
    lock.lock();
    try {
      FrameWriter content = state.captureSnapshot();
      return new Image(
          appliedEntry,
          sink -> {
            // The snapshot replaces the log entries from which the files could be written again.
            archives.flush();
            content.writeTo(sink);
          });
    } finally {
      lock.unlock();
    }
  }

  /** The applied index and the state hash, read atomically. */
  public IndexAndHash indexAndHash() {
    lock.lock();
    try {
      return new IndexAndHash(appliedEntry.index(), state.view().stateHash());
    } finally {
      lock.unlock();
    }
  }

  /** A copy of a group that is frozen for a move; null when it is not. */
  @Nullable
  public PlacementGroupExport exportGroup(String group, long epoch) {
    lock.lock();
    try {
      return state.exportGroup(group, epoch);
    } finally {
      lock.unlock();
    }
  }

  /** Reads a shard of events. The personal data log has only {@link #readState}. */
  public <T> T read(Function<? super ShardView, ? extends T> reader) {
    return readState(view -> reader.apply((ShardView) view));
  }

  @Override
  public <T> T readState(Function<? super StateMachineProgressView, ? extends T> reader) {
    lock.lock();
    try {
      return reader.apply(state.view(archiveSource));
    } finally {
      lock.unlock();
    }
  }

  /** Releases the lock while reading the file, so that entries can be applied meanwhile. */
  private <T> T loadUnlocked(
      Archive archive, String part, Function<ArchiveIndex.File, Decoded<T>> decoder) {
    T cachedValue = archives.cachedPart(archive, part);
    if (cachedValue != null) {
      return cachedValue;
    }
    int holds = lock.getHoldCount();
    IntStream.range(0, holds).forEach(_ -> lock.unlock());
    try {
      return archives.load(archive, part, decoder);
    } finally {
      IntStream.range(0, holds).forEach(_ -> lock.lock());
    }
  }

  /** See {@link ReplicatedState#archiveContent}. */
  public @Nullable ArchiveContent archiveContent(ArchiveCommand.Drop command) {
    return readState(_ -> Optional.ofNullable(state.archiveContent(command))).orElse(null);
  }

  private void publishProgress() {
    StateMachineProgressView view = state.view();
    logMillis = view.logMillis();
    wallMillis = view.wallMillis();
    position = view.position();
    nextDeadlineLogMillis = view.nextDeadlineLogMillis();
    nextOpeningWallMillis = view.nextOpeningWallMillis();
    retryMemoryUse =
        view instanceof ShardView shard
            ? (double) shard.pinnedRequestCount() / shard.requestCapacity()
            : 0;
    index = appliedEntry.index();
  }

  public double retryMemoryUse() {
    return retryMemoryUse;
  }

  public long index() {
    return index;
  }

  @Override
  public long logMillis() {
    return logMillis;
  }

  @Override
  public long wallMillis() {
    return wallMillis;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public long nextDeadlineLogMillis() {
    return nextDeadlineLogMillis;
  }

  @Override
  public long nextOpeningWallMillis() {
    return nextOpeningWallMillis;
  }
}
