package io.seatkeeper.server.cellcalls;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.Json;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cell's record of a placement group's latest move from or to it (ADR 0071).
 *
 * @param peer the number of the other cell
 * @param shard the local shard that the group leaves, or is to arrive on
 * @param batch the number of the last batch that was imported
 * @param events the numbers of the group's events
 */
@io.avaje.jsonb.Json
public record CellMove(
    String group,
    long epoch,
    Phase phase,
    int peer,
    String shard,
    int batch,
    List<Integer> events,
    Origin origin) {
  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "move/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Cluster(),
          Location.CELL,
          OnGoLive.SKIP,
          OnRestore.CUSTOM,
          Archiving.NEVER,
          QuotaClass.ESSENTIAL);

  /** Stored by name. */
  public enum Phase {
    /** The group is in this cell. */
    HOME,
    /** It sells here while its data is copied. */
    COPYING,
    /** It is read-only. This cell can still abort the move on its own. */
    FROZEN,
    /** It may be active at the destination, which now decides the outcome. */
    COMMITTING,
    /** It is being resumed here. */
    ABORTING,
    /** It sells at the destination, and is still on its shard here. */
    DEPARTED,
    /** Its documents and personal records are being erased here. */
    ERASING,
    /** It is in another cell. */
    AWAY,
    /** Its data is being copied here. */
    INCOMING;

    public boolean isSettled() {
      return this == HOME || this == AWAY;
    }

    public boolean isWritable() {
      return this == HOME || this == COPYING;
    }

    /** Whether requests for the group must wait. */
    public boolean isPaused() {
      return this == FROZEN || this == COMMITTING || this == ABORTING;
    }

    /** Whether two cells may report the group. */
    boolean isHandOver() {
      return isPaused() || this == DEPARTED;
    }
  }

  /**
   * The group's past in other cells.
   *
   * @param revision its documents up to this revision were imported, not changed here
   * @param incarnations those of its earlier homes
   * @param pinned whether an operator has moved it here
   */
  @io.avaje.jsonb.Json
  public record Origin(
      long revision, List<Long> incarnations, boolean pinned, List<Arrival> arrivals) {
    public static final Origin NONE = new Origin(0, List.of(), false, List.of());

    public Origin withRevision(long other) {
      return new Origin(other, incarnations, pinned, arrivals);
    }

    public Origin with(Arrival arrival) {
      return new Origin(
          revision,
          incarnations,
          pinned,
          Stream.concat(arrivals.stream(), Stream.of(arrival)).toList());
    }
  }

  /**
   * Orders two cells' change feeds.
   *
   * @param index the shard's last entry before the arrival
   * @param cursor the end of the source's feed at that time
   */
  @io.avaje.jsonb.Json
  public record Arrival(String shard, long index, String cursor) {}

  /** Null if the group has never moved from or to this catalogue's cell. */
  public static @Nullable StoredDocument documentOf(ShardView catalogue, String group) {
    return catalogue.workspaces().stream()
        .flatMap(workspace ->
            Stream.ofNullable(
                catalogue.indexes().residentDocument(workspace.workspace(), KIND.prefix() + group)))
        .findFirst()
        .orElse(null);
  }

  public static @Nullable CellMove readFrom(ShardView catalogue, String group) {
    StoredDocument document = documentOf(catalogue, group);
    return document == null ? null : parse(document);
  }

  public static CellMove parse(StoredDocument document) {
    return Json.lenientType(CellMove.class).fromJson(document.bytes().toArray());
  }

  /** The command that replaces the record that a catalogue has now. */
  public StoreDocument storeCommand(ShardView catalogue) {
    StoredDocument document = documentOf(catalogue, group);
    return new StoreDocument(
        document == null ? catalogue.workspaces().getFirst().workspace() : document.workspace(),
        KIND.prefix() + group,
        document == null ? 0 : document.revision(),
        Bytes.copyOf(Json.type(CellMove.class).toJsonBytes(this)));
  }

  /** The record of a new move, which inherits the group's past from the previous one. */
  public static CellMove after(
      @Nullable CellMove previous, String group, long epoch, Phase phase, int peer, String shard) {
    return new CellMove(
        group,
        epoch,
        phase,
        peer,
        shard,
        0,
        List.of(),
        previous == null ? Origin.NONE : previous.origin);
  }

  public CellMove in(Phase next) {
    return new CellMove(group, epoch, next, peer, shard, batch, events, origin);
  }

  public CellMove withBatch(int number) {
    return new CellMove(group, epoch, phase, peer, shard, number, events, origin);
  }

  public CellMove withEvents(List<Integer> newEvents) {
    return new CellMove(
        group,
        epoch,
        phase,
        peer,
        shard,
        batch,
        Stream.concat(events.stream(), newEvents.stream()).distinct().toList(),
        origin);
  }

  public CellMove withOrigin(Origin other) {
    return new CellMove(group, epoch, phase, peer, shard, batch, events, other);
  }

  /** Whether a revision of one of the group's documents is a change that this cell reports. */
  public boolean isOwnChange(long revision) {
    return (phase.isWritable() || phase.isHandOver()) && revision > origin.revision;
  }
}
