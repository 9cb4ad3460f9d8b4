package io.seatkeeper.replication.backup;

import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.replication.backup.BackupSegment.Entry;
import io.seatkeeper.replication.backup.LogBackupFolder.State;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.state.OfflineState;
import io.seatkeeper.replication.state.ReplicatedState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A backed-up state with the contiguous log entries that follow it.
 *
 * @param state null where the log's first entry is there
 * @param beginWallMillis the first moment that it shows for sure
 */
record BackedUpLog(
    LogBackupFolder folder, long incarnation, @Nullable State state, long beginWallMillis) {
  private static final SnapshotId NOTHING = new SnapshotId(0, -1);

  /** Takes an entry; false to have no more. */
  @FunctionalInterface
  interface Taker {
    boolean take(Entry entry) throws IOException, InterruptedException;
  }

  /** What a node has copied of a log, the newest state first. */
  static List<BackedUpLog> in(LogBackupFolder folder, long incarnation) throws IOException {
    List<BackedUpLog> copies = new ArrayList<>();
    for (State state : folder.states().reversed()) {
      copies.add(new BackedUpLog(folder, incarnation, state, state.wallMillis()));
    }
    TreeMap<Long, Path> entries = folder.entries();
    if (!entries.isEmpty() && entries.firstKey() == 0) {
      copies.add(new BackedUpLog(folder, incarnation, null, 0));
    }
    return copies;
  }

  /** The first moment that it shows; of a log without a state, when it got its first commands. */
  long firstWallMillis() throws IOException, InterruptedException {
    long[] first = {beginWallMillis};
    if (state == null) {
      each(
          entry -> {
            first[0] = entry.wallMillis();
            return first[0] == 0;
          });
    }
    return first[0];
  }

  private SnapshotId begin() {
    return state == null ? NOTHING : state.after();
  }

  /** Has entries taken in order, until there is a gap or nobody wants more. */
  void each(Taker taker) throws IOException, InterruptedException {
    long next = begin().index() + 1;
    TreeMap<Long, Path> entries = folder.entries();
    Long first = entries.floorKey(next);
    if (first == null) {
      return;
    }
    for (Map.Entry<Long, Path> file : entries.tailMap(first).entrySet()) {
      if (file.getKey() > next) {
        return;
      }
      try (BackupSegment.Reader reader = new BackupSegment.Reader(file.getValue(), incarnation)) {
        for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
          if (entry.place().index() == next) {
            next++;
            if (!taker.take(entry)) {
              return;
            }
          }
        }
      }
    }
  }

  /**
   * Up to when it goes, by the log's wall time, or to a moment if it goes so far.
   *
   * @param enough the moment
   */
  long reach(long enough) throws IOException, InterruptedException {
    long[] reached = {beginWallMillis};
    each(
        entry -> {
          reached[0] = Math.max(reached[0], entry.wallMillis());
          return reached[0] < enough;
        });
    return reached[0];
  }

  /**
   * Begins to apply it.
   *
   * @param trailsRoot a copy of its audit logs to write to; null to look at the state only
   */
  OfflineState replay(ReplicatedState.Factory states, @Nullable Path trailsRoot)
      throws IOException {
    return OfflineState.from(
        state == null ? null : state.file(),
        begin(),
        incarnation,
        states,
        trailsRoot == null ? folder.trails() : trailsRoot,
        trailsRoot != null);
  }

  /** Its state at a wall time; each entry up to then is reported as it is applied. */
  StateMachineProgressView stateAt(
      ReplicatedState.Factory states, long wallMillis, Consumer<AppliedShard.Entry> applied)
      throws IOException, InterruptedException {
    try (OfflineState offlineState = replay(states, null)) {
      each(
          entry -> {
            boolean wanted = entry.wallMillis() <= wallMillis;
            AppliedShard.Entry done =
                wanted ? offlineState.apply(entry.place(), entry.bytes()) : null;
            if (done != null) {
              applied.accept(done);
            }
            return wanted;
          });
      return offlineState.readLog(view -> view);
    }
  }
}
