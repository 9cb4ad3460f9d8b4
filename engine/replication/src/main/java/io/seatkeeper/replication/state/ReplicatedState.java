package io.seatkeeper.replication.state;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.core.state.ArchiveSource;
import io.seatkeeper.core.state.DeletedEvent;
import io.seatkeeper.replication.snapshot.FrameWriter;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that the log drives: an engine with its wire formats. Not safe for concurrent
 * use.
 */
public interface ReplicatedState {

  /** Applies one encoded request. */
  ApplyResult apply(
      long index, long logMillis, long wallMillis, byte[] bytes, int offset, int length);

  /**
   * Returns the rejection of a request for taken seats; null if they are free or only the log can
   * decide. Changes nothing.
   */
  default @Nullable Rejected rejectIfTaken(long logMillis, Request request) {
    return null;
  }

  /** The final state of the events that were deleted since the last call. */
  default List<DeletedEvent> takeDeleted() {
    return List.of();
  }

  StateMachineProgressView view();

  /** A view that includes archived content. */
  default StateMachineProgressView view(ArchiveSource archives) {
    return view();
  }

  /** See {@link io.seatkeeper.core.engine.SeatEngine#archiveContent}. */
  default @Nullable ArchiveContent archiveContent(ArchiveCommand.Drop command) {
    return null;
  }

  /** Removes and returns the content that was archived last; null if there is none. */
  default @Nullable ArchiveContent takeArchived() {
    return null;
  }

  /** An image of the state as it is now, cheap to take, written later by another thread. */
  FrameWriter captureSnapshot();

  /** A copy of a group that is frozen for a move; null when it is not. */
  default @Nullable PlacementGroupExport exportGroup(String group, long epoch) {
    return null;
  }

  interface Factory {
    byte[] encode(Request request);

    ReplicatedState empty();

    /** The state that an image was taken of. */
    ReplicatedState restore(Frames frames) throws IOException;
  }

  @FunctionalInterface
  interface Frames {
    /** The next frame, or null after the last. */
    byte @Nullable [] next() throws IOException;
  }

  /** Checks a change of an event's description; returns the rejection, or null. */
  default @Nullable Rejected findRejection(Command command) {
    return null;
  }
}
