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
    long term() {
      return StateHashTerms.groupUpload(group, epoch, pieces);
    }
  }

  /** A group's record; an unknown group is active at epoch 1. */
  public PlacementGroupMoveRecord group(String group) {
    PlacementGroupMoveRecord known = groups.get(group);
    return known == null ? PlacementGroupMoveRecord.active(group, 1, 1) : known;
  }

  public boolean knows(String group) {
    return groups.containsKey(group);
  }

  public int size() {
    return groups.size();
  }

  /** The group with which an event has left; null when it has not. */
  public @Nullable String movedWith(int event) {
    return groupOfMovedEvent.get(event);
  }

  /** Tokens parked in all frozen groups. */
  public int parkedTokens() {
    return parkedTokens;
  }

  /** The first frozen group, by name, of which a token holds something; null when there is none. */
  public @Nullable String parkedIn(long token) {
    if (parkedTokens > 0) {
      for (String group : frozen) {
        if (group(group).parkedOf(token) != null) {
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
      bytes += alive ? upload.pieces().bytes() : 0;
    }
    return bytes;
  }

  /** Bytes of one group's upload, if it was active at or after a log time. */
  public long uploadBytes(String group, long sinceLogMillis) {
    GroupUpload upload = uploads.get(group);
    boolean alive = upload != null && upload.pieces().touchedLogMillis() >= sinceLogMillis;
    return upload != null && alive ? upload.pieces().bytes() : 0;
  }

  /** Whether a chunk starts an upload, or continues one that was active at or after a log time. */
  public boolean expects(ActivateGroupChunk piece, long sinceLogMillis) {
    GroupUpload upload = uploads.get(piece.group());
    return piece.chunk() == 0
        || (upload != null
            && upload.epoch() == piece.epoch()
            && upload.pieces().touchedLogMillis() >= sinceLogMillis
            && upload.pieces().continuesWith(piece.upload(), piece.chunk(), piece.chunks()));
  }

  public boolean has(ActivateGroupChunk piece) {
    GroupUpload upload = uploads.get(piece.group());
    return upload != null
        && upload.epoch() == piece.epoch()
        && upload.pieces().has(piece.upload(), piece.chunk(), piece.chunks(), piece.bytes());
  }

  /** Stores a chunk; the first one replaces any earlier upload. */
  public void addPiece(ActivateGroupChunk piece, long logMillis) {
    if (piece.chunk() == 0) {
      dropUpload(piece.group());
      add(new GroupUpload(piece.group(), piece.epoch(), upload(piece.upload(), piece.chunks())));
    }
    GroupUpload upload = uploads.get(piece.group());
    if (upload == null) {
      throw new IllegalArgumentException("no upload of " + piece.group());
    }
    long before = upload.term();
    upload.pieces().add(piece.bytes(), logMillis);
    hash.replace(before, upload.term());
  }

  /** The bytes of the whole group, given its last chunk. */
  public byte[] joinWith(ActivateGroupChunk last) {
    GroupUpload upload = last.chunk() == 0 ? null : uploads.get(last.group());
    return ChunkedUpload.join(upload == null ? List.of() : upload.pieces().pieces(), last.bytes());
  }

  public void dropUpload(String group) {
    GroupUpload upload = uploads.remove(group);
    if (upload != null) {
      hash.remove(upload.term());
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
  List<PlacementGroupMoveRecord> images() {
    return List.copyOf(groups.values());
  }

  List<PlacementGroupUploadSnapshot> uploadImages() {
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
    ChunkedUpload pieces = upload(image.upload(), image.chunks());
    image.pieces().forEach(piece -> pieces.add(piece, image.touchedLogMillis()));
    add(new GroupUpload(image.group(), image.epoch(), pieces));
  }

  long terms() {
    long sum = groups.values().stream().mapToLong(StateHashTerms::group).sum();
    for (GroupUpload upload : uploads.values()) {
      sum += StateHashTerms.groupUpload(upload.group(), upload.epoch(), upload.pieces().counted());
    }
    return sum;
  }

  private void add(GroupUpload upload) {
    uploads.put(upload.group(), upload);
    hash.add(upload.term());
  }

  private static ChunkedUpload upload(long number, int chunks) {
    return new ChunkedUpload(number, chunks);
  }
}
