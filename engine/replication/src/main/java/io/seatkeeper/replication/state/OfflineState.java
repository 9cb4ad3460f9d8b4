package io.seatkeeper.replication.state;

import io.seatkeeper.core.codec.ArchiveCodec;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.archive.ArchiveStore;
import io.seatkeeper.replication.audit.AuditHead;
import io.seatkeeper.replication.audit.ShardAuditLogs;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A log's state outside a node, advanced from a snapshot to a later entry. The log contains state
 * hashes, so applying an entry fails if the state differs from what the nodes had.
 */
public final class OfflineState implements AutoCloseable {
  private static final long SYNC_SECONDS = 600;

  private final AppliedShard applied;
  private final @Nullable ShardAuditLogs logs;
  private final ArchiveStore archives;
  private final ReplicatedState state;
  private final List<AuditHead> auditHeads;
  private SnapshotId last;
  private volatile @Nullable IOException broken;

  private OfflineState(SnapshotContents.RestoredState begin, Path auditRoot, boolean writable)
      throws IOException {
    this.archives =
        writable
            ? ArchiveStore.open(auditRoot, ArchiveStore.CopySource.NONE)
            : ArchiveStore.readOnly(auditRoot);
    this.applied = new AppliedShard(begin, archives);
    this.state = begin.state();
    this.auditHeads = begin.auditHeads();
    this.last = begin.after();
    this.logs =
        !writable
            ? null
            : ShardAuditLogs.open(
                auditRoot,
                begin.auditHeads(),
                begin::isArchived,
                last.index(),
                failure -> broken = failure);
    if (logs != null) {
      logs.dropLaterDeletions(event -> applied.read(view -> view.event(event) != null));
    }
  }

  /**
   * Loads a snapshot.
   *
   * @param file the snapshot; null for a log that begins with nothing
   * @param after the entry it was taken after
   * @param auditRoot the audit logs, which may be longer than the snapshot knows, and the archives
   * @param writable false to look at the state only, and leave these files as they are
   */
  public static OfflineState load(
      @Nullable Path file,
      SnapshotId after,
      long incarnation,
      ReplicatedState.Factory states,
      Path auditRoot,
      boolean writable)
      throws IOException {
    SnapshotContents contents = new SnapshotContents(incarnation, states);
    return new OfflineState(
        file == null ? contents.emptyState() : contents.read(file, after), auditRoot, writable);
  }

  /** Applies the next entry; one without bytes has no commands, and gives null. */
  public AppliedShard.@Nullable Entry apply(SnapshotId entry, byte[] bytes) throws IOException {
    AppliedShard.Entry result = null;
    if (bytes.length == 0) {
      applied.skipEntry(entry);
    } else {
      result = applied.apply(entry, bytes);
      ShardAuditLogs writes = logs;
      if (writes != null) {
        result.deleted().forEach(writes::saveDeletedEvent);
        writes.append(result.index(), result.logMillis(), result.wallMillis(), result.changes());
        archives.flush();
      }
    }
    last = entry;
    IOException failure = broken;
    if (failure != null) {
      throw failure;
    }
    return result;
  }

  /** The positions of the audit logs in the snapshot that it began with. */
  public List<AuditHead> auditHeads() {
    return auditHeads;
  }

  /** The entry applied last. */
  public SnapshotId lastApplied() {
    return last;
  }

  /** Reads any kind of state machine, also the personal data log's. */
  public <T> T readState(Function<? super StateMachineProgressView, ? extends T> reader) {
    return applied.readState(reader);
  }

  /** Reads a shard of events. */
  public <T> T read(Function<? super ShardView, ? extends T> reader) {
    return applied.read(reader);
  }

  /** The commands that return an archive to memory. */
  public List<UnarchiveChunk> unarchiveCommands(String name) {
    Archive archive = Objects.requireNonNull(read(view -> view.indexes().archive(name)));
    return ArchiveCodec.toUnarchiveChunks(archive, archives.readVerifiedBytes(archive));
  }

  /** The names of the archives whose files are missing or damaged. */
  public List<String> damagedArchives() {
    return read(view -> view.indexes().archives()).stream()
        .filter(archive -> !archives.verify(archive))
        .map(Archive::name)
        .toList();
  }

  /** Checks all invariants of a shard of events, and throws if one does not hold. */
  public void verify() {
    ((SeatEngineStateMachine) state).verify();
  }

  /** Writes the state as the initial snapshot of a new incarnation. */
  public void writeTo(SnapshotStore store, long incarnation, ReplicatedState.Factory states)
      throws IOException, InterruptedException {
    // The restored cluster counts Raft terms from 1 again, so its first snapshot gets term 0. With
    // the old cluster's term, the snapshot would seem newer than the entries that follow it.
    SnapshotId after = new SnapshotId(0, last.index());
    ShardAuditLogs auditLogs = Objects.requireNonNull(logs);
    try {
      new SnapshotContents(incarnation, states)
          .write(
              store,
              new AppliedShard.Image(after, applied.captureImage().content()),
              auditLogs.syncHeads().get(SYNC_SECONDS, TimeUnit.SECONDS));
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the audit logs cannot be written", e);
    }
    store.adopt(after, store.file(after));
  }

  @Override
  public void close() {
    if (logs != null) {
      logs.close();
    }
  }
}
