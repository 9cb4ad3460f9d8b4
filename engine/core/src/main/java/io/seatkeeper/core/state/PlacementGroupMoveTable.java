package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.upload.PlacementGroupUploadSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** A shard's records of the placement groups that are moving, have left or have arrived. */
public final class PlacementGroupMoveTable {
  private final StateHash hash;
  private final TreeMap<String, PlacementGroupMoveRecord> groups = new TreeMap<>();
  private final TreeSet<String> frozen = new TreeSet<>();
  private final Int2ObjectHashMap<String> groupOfMovedEvent = new Int2ObjectHashMap<>();
  private final TreeMap<String, GroupUpload> uploads = new TreeMap<>();
  private int parkedTokens;

  PlacementGroupMoveTable(StateHash hash) {
    this.hash = hash;
  }

  private record GroupUpload(String group, long epoch, ChunkedUpload pieces) {
    long hashTerm() {
      return StateHashTerms.groupUpload(group, epoch, pieces);
    }
  }

  /** A group's record; an unknown group is active at epoch 1. */
  public PlacementGroupMoveRecord group(String group) {
    PlacementGroupMoveRecord record = groups.get(group);
    return record == null ? PlacementGroupMoveRecord.active(group, 1, 1) : record;
  }

  public boolean contains(String group) {
    return groups.containsKey(group);
  }

  public int size() {
    return groups.size();
  }

  /** The group with which an event has left; null when it has not. */
  public @Nullable String groupOfMovedEvent(int event) {
    return groupOfMovedEvent.get(event);
  }

  /** Tokens parked in all frozen groups. */
  public int parkedTokens() {
    return parkedTokens;
  }

  /** The first frozen group, by name, of which a token holds something; null when there is none. */
  public @Nullable String frozenGroupOf(long token) {
    if (parkedTokens > 0) {
      for (String group : frozen) {
        if (group(group).findParkedToken(token) != null) {
          return group;
        }
      }
    }
    return null;
  }

  /** Bytes of all group uploads that were active at or after a log time. */
  public long uploadBytes(long sinceLogMillis) {
    long bytes = 0;
    for (GroupUpload upload : uploads.values()) {
      boolean alive = upload.pieces().touchedLogMillis() >= sinceLogMillis;
      bytes += alive ? upload.pieces().byteCount() : 0;
    }
    return bytes;
  }

  /** Bytes of one group's upload, if it was active at or after a log time. */
  public long uploadBytes(String group, long sinceLogMillis) {
    GroupUpload upload = uploads.get(group);
    boolean alive = upload != null && upload.pieces().touchedLogMillis() >= sinceLogMillis;
    return upload != null && alive ? upload.pieces().byteCount() : 0;
  }

  /** Whether a chunk starts an upload, or continues one that was active at or after a log time. */
  public boolean expectsChunk(ActivateGroupChunk piece, long sinceLogMillis) {
    GroupUpload upload = uploads.get(piece.group());
    return piece.chunk() == 0
        || (upload != null
            && upload.epoch() == piece.epoch()
            && upload.pieces().touchedLogMillis() >= sinceLogMillis
            && upload.pieces().expectsChunk(piece.upload(), piece.chunk(), piece.chunks()));
  }

  public boolean hasChunk(ActivateGroupChunk piece) {
    GroupUpload upload = uploads.get(piece.group());
    return upload != null
        && upload.epoch() == piece.epoch()
        && upload.pieces().hasChunk(piece.upload(), piece.chunk(), piece.chunks(), piece.bytes());
  }

  /** Stores a chunk; the first one replaces any earlier upload. */
  public void addChunk(ActivateGroupChunk piece, long logMillis) {
    if (piece.chunk() == 0) {
      dropUpload(piece.group());
      addUpload(
          new GroupUpload(piece.group(), piece.epoch(), newUpload(piece.upload(), piece.chunks())));
    }
    GroupUpload upload = uploads.get(piece.group());
    if (upload == null) {
      throw new IllegalArgumentException("no upload of " + piece.group());
    }
    long before = upload.hashTerm();
    upload.pieces().add(piece.bytes(), logMillis);
    hash.replace(before, upload.hashTerm());
  }

  /** The bytes of the whole group, given its last chunk. */
  public byte[] assembleUpload(ActivateGroupChunk last) {
    GroupUpload upload = last.chunk() == 0 ? null : uploads.get(last.group());
    return ChunkedUpload.join(upload == null ? List.of() : upload.pieces().pieces(), last.bytes());
  }

  public void dropUpload(String group) {
    GroupUpload upload = uploads.remove(group);
    if (upload != null) {
      hash.remove(upload.hashTerm());
    }
  }

  public void dropUploadsUntouchedSince(long logMillis) {
    for (GroupUpload upload : List.copyOf(uploads.values())) {
      if (upload.pieces().touchedLogMillis() < logMillis) {
        dropUpload(upload.group());
      }
    }
  }

  void put(PlacementGroupMoveRecord group) {
    PlacementGroupMoveRecord before = groups.put(group.group(), group);
    if (before != null) {
      hash.remove(StateHashTerms.group(before));
      parkedTokens -= before.parked().size();
      for (int event : before.movedEvents()) {
        groupOfMovedEvent.remove(event);
      }
    }
    hash.add(StateHashTerms.group(group));
    parkedTokens += group.parked().size();
    for (int event : group.movedEvents()) {
      groupOfMovedEvent.put(event, group.group());
    }
    if (group.state() == GroupState.FROZEN) {
      frozen.add(group.group());
    } else {
      frozen.remove(group.group());
    }
  }

  /** All records, by group. */
  List<PlacementGroupMoveRecord> records() {
    return List.copyOf(groups.values());
  }

  List<PlacementGroupUploadSnapshot> uploadSnapshots() {
    List<PlacementGroupUploadSnapshot> images = new ArrayList<>();
    for (GroupUpload upload : uploads.values()) {
      images.add(
          new PlacementGroupUploadSnapshot(
              upload.group(),
              upload.epoch(),
              upload.pieces().number,
              upload.pieces().chunks,
              upload.pieces().touchedLogMillis(),
              upload.pieces().pieces()));
    }
    return images;
  }

  void restoreUpload(PlacementGroupUploadSnapshot image) {
    ChunkedUpload pieces = newUpload(image.upload(), image.chunks());
    image.pieces().forEach(piece -> pieces.add(piece, image.touchedLogMillis()));
    addUpload(new GroupUpload(image.group(), image.epoch(), pieces));
  }

  long sumHashTerms() {
    long sum = groups.values().stream().mapToLong(StateHashTerms::group).sum();
    for (GroupUpload upload : uploads.values()) {
      sum +=
          StateHashTerms.groupUpload(
              upload.group(), upload.epoch(), upload.pieces().recomputedCopy());
    }
    return sum;
  }

  private void addUpload(GroupUpload upload) {
    uploads.put(upload.group(), upload);
    hash.add(upload.hashTerm());
  }

  private static ChunkedUpload newUpload(long number, int chunks) {
    return new ChunkedUpload(number, chunks);
  }
}
