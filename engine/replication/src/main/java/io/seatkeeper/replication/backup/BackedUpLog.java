package io.seatkeeper.replication.backup;

import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.backup.BackupSegment.Entry;
import io.seatkeeper.replication.backup.LogBackupFolder.State;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.state.OfflineState;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A backed-up state with the contiguous log entries that follow it.
 *
 * @param node whose state and audit logs it has
 * @param state null where the log's first entry is there
 * @param ranges the entries, from any node's backup
 */
record BackedUpLog(NodeLogBackup node, @Nullable State state, List<EntryRange> ranges) {
  private static final SnapshotId NOTHING = new SnapshotId(0, -1);

  /** Receives an entry; returns false to stop. */
  @FunctionalInterface
  interface EntryVisitor {
    boolean visit(Entry entry) throws IOException, InterruptedException;
  }

  LogBackupFolder folder() {
    return node.folder();
  }

  /** The earliest wall time that it is certain to cover. */
  long beginWallMillis() {
    return state == null ? 0 : state.wallMillis();
  }

  /** The earliest wall time that it covers; without a state, that of its first commands. */
  long firstWallMillis() throws IOException, InterruptedException {
    long[] first = {beginWallMillis()};
    if (state == null) {
      forEachEntry(entry -> {
        first[0] = entry.wallMillis();
        return first[0] == 0;
      });
    }
    return first[0];
  }

  SnapshotId startPosition() {
    return state == null ? NOTHING : state.after();
  }

  /** Visits the entries in order, until the visitor returns false. */
  void forEachEntry(EntryVisitor visitor) throws IOException, InterruptedException {
    long next = startPosition().index() + 1;
    for (EntryRange range : ranges) {
      if (!range.forEachEntry(next, visitor)) {
        return;
      }
      next = range.last().index() + 1;
    }
  }

  /** The latest wall time that it covers. */
  long lastWallMillis() {
    return ranges.stream()
        .mapToLong(range -> range.last().wallMillis())
        .reduce(beginWallMillis(), Math::max);
  }

  /**
   * Loads its state, ready for the entries to be applied.
   *
   * @param auditRoot a copy of its audit logs to write to; null to look at the state only
   */
  OfflineState openState(ReplicatedState.Factory states, @Nullable Path auditRoot)
      throws IOException {
    return OfflineState.load(
        state == null ? null : state.file(),
        startPosition(),
        node.incarnation(),
        states,
        auditRoot == null ? folder().auditFolder() : auditRoot,
        auditRoot != null);
  }

  /** Its state at a wall time; each entry up to then is reported as it is applied. */
  StateMachineProgressView stateAt(
      ReplicatedState.Factory states, long wallMillis, Consumer<AppliedShard.Entry> onApplied)
      throws IOException, InterruptedException {
    try (OfflineState offlineState = openState(states, null)) {
      forEachEntry(entry -> {
        boolean wanted = entry.wallMillis() <= wallMillis;
        AppliedShard.Entry appliedEntry =
            wanted ? offlineState.apply(entry.position(), entry.bytes()) : null;
        if (appliedEntry != null) {
          onApplied.accept(appliedEntry);
        }
        return wanted;
      });
      return offlineState.readState(view -> view);
    }
  }

  /** The state of a sales log before the first entry that cannot be applied, if there is one. */
  ShardView lastReadableState() throws IOException, InterruptedException {
    try (OfflineState offlineState = openState(SeatEngineStateMachine.FACTORY, null)) {
      forEachEntry(entry -> {
        try {
          offlineState.apply(entry.position(), entry.bytes());
          return true;
        } catch (RuntimeException _) {
          // Such an entry may be the reason for restoring an earlier point.
          return false;
        }
      });
      return offlineState.read(view -> view);
    }
  }
}
