package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.GroupChunkStored;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.PlacementGroupMoveTable;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import org.jspecify.annotations.Nullable;

/**
 * Collects the chunks of a placement group or an archive. An upload that has been idle for ten
 * minutes is dropped when the next chunk of any upload arrives.
 */
final class GroupUploads {
  private final ShardState state;
  private final PlacementGroupMoveTable groups;

  GroupUploads(ShardState state) {
    this.state = state;
    this.groups = state.groups();
  }

  static @Nullable Rejected checkShape(ActivateGroupChunk chunk) {
    if (chunk.chunk() < 0 || chunk.chunk() >= chunk.chunks()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "chunk");
    }
    int length = chunk.bytes().length();
    return length == 0 || length > Limits.GROUP_CHUNK_BYTES
        ? new Rejected(Rejection.MALFORMED_COMMAND, "bytes")
        : null;
  }

  static boolean isLastChunk(ActivateGroupChunk chunk) {
    return chunk.chunk() == chunk.chunks() - 1;
  }

  /** Null if the chunk is the next one and there is room for it. */
  @Nullable Outcome check(ActivateGroupChunk chunk) {
    if (groups.hasChunk(chunk) && !mustRestart(chunk)) {
      return new GroupChunkStored(chunk.group(), chunk.chunk());
    }
    if (!groups.expectsChunk(chunk, uploadExpiryCutoff())) {
      return new Rejected(Rejection.GROUP_CHUNK_UNEXPECTED, chunk.group());
    }
    long others = groups.uploadBytes(uploadExpiryCutoff());
    long replacedBytes =
        chunk.chunk() == 0 ? groups.uploadBytes(chunk.group(), uploadExpiryCutoff()) : 0;
    return !isLastChunk(chunk)
            && others - replacedBytes + chunk.bytes().length() > Limits.GROUP_UPLOAD_BYTES
        ? new Rejected(Rejection.TOO_MUCH_STATE, "groups on their way")
        : null;
  }

  /**
   * An expired upload cannot continue. If its first chunk still counted as stored, an archive's
   * file, which is always sent under the same number, could never be sent again.
   */
  private boolean mustRestart(ActivateGroupChunk chunk) {
    return VersionedFeature.ARCHIVE.isEnabledAt(state.featureVersion())
        && groups.uploadBytes(chunk.group(), uploadExpiryCutoff()) == 0;
  }

  /** Stores a checked chunk. The last one ends its upload instead, and returns true. */
  boolean addChunk(ActivateGroupChunk chunk) {
    groups.dropUploadsUntouchedSince(uploadExpiryCutoff());
    if (isLastChunk(chunk)) {
      groups.dropUpload(chunk.group());
    } else {
      groups.addChunk(chunk, state.logMillis());
    }
    return isLastChunk(chunk);
  }

  private long uploadExpiryCutoff() {
    return state.logMillis() - Limits.UPLOAD_MILLIS;
  }
}
