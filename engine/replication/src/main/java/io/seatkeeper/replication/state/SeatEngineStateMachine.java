package io.seatkeeper.replication.state;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.codec.Snapshot;
import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.core.state.ArchiveSource;
import io.seatkeeper.core.state.DeletedEvent;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.snapshot.FrameWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The production state machine: a seat engine. */
public final class SeatEngineStateMachine implements ReplicatedState {
  public static final Factory FACTORY =
      new Factory() {
        @Override
        public byte[] encode(Request request) {
          return CommandCodec.encode(request);
        }

        @Override
        public ReplicatedState empty() {
          return new SeatEngineStateMachine(new SeatEngine());
        }

        @Override
        public ReplicatedState restore(Frames frames) throws IOException {
          return new SeatEngineStateMachine(SnapshotCodec.restore(frames::next));
        }
      };

  private final SeatEngine engine;
  private final List<DeletedEvent> deleted = new ArrayList<>();

  private SeatEngineStateMachine(SeatEngine engine) {
    this.engine = engine;
  }

  @Override
  public ApplyResult apply(
      long index, long logMillis, long wallMillis, byte[] bytes, int offset, int length) {
    Request request = CommandCodec.decode(bytes, offset, length);
    ApplyResult result = engine.apply(index, logMillis, wallMillis, request);
    deleted.addAll(engine.purgedEvents());
    return result;
  }

  @Override
  public @Nullable Rejected rejectIfTaken(long logMillis, Request request) {
    return engine.precheckTaken(logMillis, request);
  }

  @Override
  public List<DeletedEvent> takeDeleted() {
    if (deleted.isEmpty()) {
      return List.of();
    }
    List<DeletedEvent> events = List.copyOf(deleted);
    deleted.clear();
    return events;
  }

  void verify() {
    engine.verify();
  }

  @Override
  public ShardView view() {
    return engine.view();
  }

  @Override
  public ShardView view(ArchiveSource archives) {
    return engine.view(archives);
  }

  @Override
  public @Nullable ArchiveContent archiveContent(ArchiveCommand.Drop command) {
    return engine.archiveContent(command);
  }

  @Override
  public @Nullable ArchiveContent takeArchived() {
    return engine.takeArchived();
  }

  @Override
  public @Nullable PlacementGroupExport exportGroup(String group, long epoch) {
    return PlacementGroupExport.capture(engine, group, epoch);
  }

  @Override
  public FrameWriter captureSnapshot() {
    Snapshot snapshot = SnapshotCodec.capture(engine);
    return sink -> snapshot.writeFrames(sink::frame);
  }

  @Override
  public @Nullable Rejected findRejection(Command command) {
    return engine.precheckRejection(command);
  }
}
