package io.seatkeeper.replication.state;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.audit.AuditHead;
import io.seatkeeper.replication.snapshot.DamagedSnapshotException;
import io.seatkeeper.replication.snapshot.SnapshotFile;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The contents of a snapshot file: a header with the last log entry included, the positions of the
 * audit logs, then the state's frames.
 */
public final class SnapshotContents {
  private static final int HEAD_BYTES = 24;

  private final long incarnation;
  private final ReplicatedState.Factory states;

  /** A snapshot that was read. */
  public record RestoredState(SnapshotId after, ReplicatedState state, List<AuditHead> auditHeads) {
    /** Whether the state has an event in an archive. */
    public boolean isArchived(int event) {
      EventView view =
          state.view() instanceof ShardView shard && shard.archiveTotals().events() > 0
              ? shard.event(event)
              : null;
      return view != null && view.archived();
    }
  }

  public SnapshotContents(long incarnation, ReplicatedState.Factory states) {
    this.incarnation = incarnation;
    this.states = states;
  }

  /** The initial state of a node without a snapshot. */
  public RestoredState emptyState() {
    return new RestoredState(new SnapshotId(0, -1), states.empty(), List.of());
  }

  /** The first frame of a snapshot. */
  public static byte[] encodeHeader(long incarnation, SnapshotId after) {
    return ByteBuffer.allocate(HEAD_BYTES)
        .putLong(incarnation)
        .putLong(after.term())
        .putLong(after.index())
        .array();
  }

  void write(SnapshotStore store, AppliedShard.Image image, List<AuditHead> auditHeads)
      throws IOException {
    store.write(
        image.after(),
        sink -> {
          sink.frame(encodeHeader(incarnation, image.after()));
          for (byte[] frame : AuditHead.toFrames(auditHeads)) {
            sink.frame(frame);
          }
          image.content().writeTo(sink);
        });
  }

  /**
   * Reads the state a snapshot was taken of.
   *
   * @throws DamagedSnapshotException when the file is corrupt, or is another node's
   */
  RestoredState read(SnapshotStore store, SnapshotId snapshot) throws IOException {
    return read(store.file(snapshot), snapshot);
  }

  /**
   * Verifies a file by reading all of it.
   *
   * @throws DamagedSnapshotException when it is corrupt
   */
  public void verify(Path file, SnapshotId snapshot) throws IOException {
    read(file, snapshot);
  }

  /** Reads the state that a snapshot was taken of, from a file with any name. */
  RestoredState read(Path file, SnapshotId snapshot) throws IOException {
    try (SnapshotFile.Reader reader = new SnapshotFile.Reader(file)) {
      ByteBuffer head = ByteBuffer.wrap(requireFrame(reader, file));
      long writtenIncarnation = head.getLong();
      SnapshotId storedId = new SnapshotId(head.getLong(), head.getLong());
      if (writtenIncarnation != incarnation || !storedId.equals(snapshot)) {
        throw new DamagedSnapshotException(
            file + " was written as a different snapshot: " + storedId + ".");
      }
      List<AuditHead> auditHeads = new ArrayList<>();
      byte[] first = requireFrame(reader, file);
      for (int frame = AuditHead.remainingFrameCount(first); frame > 0; frame--) {
        AuditHead.decodeFrameInto(requireFrame(reader, file), auditHeads);
      }
      ReplicatedState state = states.restore(reader::nextFrame);
      if (reader.nextFrame() != null) {
        throw new DamagedSnapshotException(file + " has extra data after the state.");
      }
      return new RestoredState(snapshot, state, auditHeads);
    }
  }

  private static byte[] requireFrame(SnapshotFile.Reader reader, Path file) throws IOException {
    byte[] frame = reader.nextFrame();
    if (frame == null) {
      throw new DamagedSnapshotException(file + " is too short to be a snapshot.");
    }
    return frame;
  }
}
