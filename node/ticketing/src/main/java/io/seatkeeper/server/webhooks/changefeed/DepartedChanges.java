package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.network.Gzip;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;

/**
 * The feed's entries from documents that have moved to another cell, at their original positions.
 */
@io.avaje.jsonb.Json
public record DepartedChanges(List<Entry> entries) {
  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "changes/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Workspace(),
          Location.CELL,
          OnGoLive.SKIP,
          OnRestore.ROLL_BACK,
          Archiving.IMMEDIATELY,
          QuotaClass.NORMAL);

  private static final int PER_DOCUMENT = 2000;

  /** A change with its position. */
  @io.avaje.jsonb.Json
  public record Entry(long revision, long number, long wallMillis, WorkspaceChange change) {}

  /**
   * @param entries in the feed's order
   */
  static List<StoredDocument> toDocuments(String workspace, CellMove move, List<Entry> entries) {
    List<StoredDocument> documents = new ArrayList<>();
    for (List<Entry> batch :
        entries.stream().gather(Gatherers.windowFixed(PER_DOCUMENT)).toList()) {
      documents.add(
          MoveParticipant.newDocument(
              workspace,
              KIND.prefix() + move.group() + ".E" + move.epoch() + "." + documents.size(),
              Gzip.compress(
                  Json.type(DepartedChanges.class).toJsonBytes(new DepartedChanges(batch)))));
    }
    return documents;
  }

  static List<Entry> entriesIn(StoredDocument document) {
    return Json.lenientType(DepartedChanges.class)
        .fromJson(Gzip.decompress(document.bytes().toArray()))
        .entries;
  }
}
