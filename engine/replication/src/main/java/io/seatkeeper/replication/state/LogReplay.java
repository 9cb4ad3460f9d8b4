package io.seatkeeper.replication.state;

import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.replication.entry.EntryFormat;
import io.seatkeeper.replication.snapshot.DamagedSnapshotException;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.replication.storage.StoredLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Replays a stopped node's log: its newest snapshot and every later entry, committed or not. Does
 * not modify the node's directory.
 */
public final class LogReplay {
  private static final byte[] NO_COMMANDS = {};

  private final RaftGroupDirectory directory;
  private final long incarnation;
  private final ReplicatedState.Factory states;

  public LogReplay(RaftGroupDirectory directory, long incarnation, ReplicatedState.Factory states) {
    this.directory = directory;
    this.incarnation = incarnation;
    this.states = states;
  }

  /**
   * The end of a log. The copy with the higher last term, then index, has every acknowledged entry
   * of the other.
   *
   * @param last the last entry; index -1 for none
   * @param wallMillis the time of the last command, since the epoch; 0 for none
   * @param lost how many entries it lacks that were on its disk once
   */
  public record Extent(SnapshotId last, long wallMillis, long lost) implements Comparable<Extent> {
    /** A higher index alone could be that of a history which a rollback has abandoned. */
    public boolean endsBefore(Extent other) {
      return last.index() < other.last.index() && wallMillis < other.wallMillis;
    }

    @Override
    public int compareTo(Extent other) {
      int terms = Long.compare(last.term(), other.last.term());
      return terms == 0 ? Long.compare(last.index(), other.last.index()) : terms;
    }
  }

  private static final class LastEntry {
    private SnapshotId last = new SnapshotId(0, -1);
    private long wallMillis;

    void update(LogEntryProto entry) {
      last = idOf(entry);
      if (entry.hasStateMachineLogEntry()) {
        wallMillis = new EntryFormat.Reader(bytesOf(entry)).wallMillis();
      }
    }
  }

  public Extent extent() throws IOException {
    LastEntry lastEntry = new LastEntry();
    StoredLog.read(directory.log(), 0, bytes -> lastEntry.update(LogEntryProto.parseFrom(bytes)));
    List<SnapshotId> snapshots = SnapshotStore.listIn(directory.snapshots());
    if (!snapshots.isEmpty() && snapshots.getLast().index() > lastEntry.last.index()) {
      try (OfflineState newest = openNewestState(auditFolder(), false)) {
        lastEntry.last = newest.lastApplied();
        lastEntry.wallMillis = newest.readState(StateMachineProgressView::wallMillis);
      }
    }
    return new Extent(
        lastEntry.last,
        lastEntry.wallMillis,
        Math.max(0, directory.durableIndex() - lastEntry.last.index()));
  }

  /**
   * Writes the final state and the audit logs into the directory of a node that has not started.
   *
   * @param next that node's identity
   */
  public void writeTo(RaftGroupDirectory target, NodeIdentity next) throws IOException {
    DurableFiles.copyTree(auditFolder(), target.audit());
    try (OfflineState offlineState = openNewestState(target.audit(), true)) {
      StoredLog.read(
          directory.log(),
          offlineState.lastApplied().index() + 1,
          bytes -> apply(LogEntryProto.parseFrom(bytes), offlineState));
      offlineState.writeTo(SnapshotStore.open(target.snapshots()), next.incarnation(), states);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private void apply(LogEntryProto entry, OfflineState offlineState) throws IOException {
    try {
      offlineState.apply(
          idOf(entry), entry.hasStateMachineLogEntry() ? bytesOf(entry) : NO_COMMANDS);
    } catch (RuntimeException e) {
      throw new StorageException(
          "Entry "
              + entry.getIndex()
              + " of the log in "
              + directory.log()
              + " cannot be applied: "
              + e.getMessage()
              + ". Use the build that wrote it, specify another node's directory, or restore a"
              + " backup.",
          e);
    }
  }

  private static SnapshotId idOf(LogEntryProto entry) {
    return new SnapshotId(entry.getTerm(), entry.getIndex());
  }

  private static byte[] bytesOf(LogEntryProto entry) {
    return entry.getStateMachineLogEntry().getLogData().toByteArray();
  }

  /**
   * A node that ended while a snapshot came in may have that snapshot's audit logs beside its own.
   */
  private Path auditFolder() throws IOException {
    List<SnapshotId> snapshots = SnapshotStore.listIn(directory.snapshots());
    Path incoming = directory.incomingAudit(snapshots.isEmpty() ? -1 : snapshots.getLast().index());
    return Files.isDirectory(incoming) ? incoming : directory.audit();
  }

  /** Loads the newest readable snapshot from which the log continues. */
  private OfflineState openNewestState(Path auditRoot, boolean writable) throws IOException {
    long first = StoredLog.firstIndex(directory.log());
    DamagedSnapshotException damage = null;
    for (SnapshotId snapshot : SnapshotStore.listIn(directory.snapshots()).reversed()) {
      try {
        if (first <= snapshot.index() + 1) {
          Path file = directory.snapshots().resolve(snapshot.fileName());
          return OfflineState.load(file, snapshot, incarnation, states, auditRoot, writable);
        }
      } catch (DamagedSnapshotException e) {
        damage = e;
      }
    }
    if (first > 0) {
      throw new StorageException(
          (damage == null
                  ? "No snapshot in " + directory.snapshots() + " can be used."
                  : damage.getMessage())
              + " The log begins at index "
              + first
              + ": earlier entries are gone. Specify another node's directory, or restore a"
              + " backup.");
    }
    return OfflineState.load(null, new SnapshotId(0, -1), incarnation, states, auditRoot, writable);
  }
}
