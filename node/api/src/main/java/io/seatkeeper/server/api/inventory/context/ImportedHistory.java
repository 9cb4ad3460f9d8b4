package io.seatkeeper.server.api.inventory.context;

import io.seatkeeper.core.codec.ChangeCodec;
import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.server.cell.CellMoves;
import io.seatkeeper.server.cell.MoveParticipant;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.Location;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.network.Gzip;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The part of an event's audit log that was written in other cells. It is stored in archived
 * documents, each of which has a fixed range of event versions.
 */
public record ImportedHistory(Shard catalogue) {
  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "history/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.EventNumber(),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.ROLL_BACK,
          Archiving.IMMEDIATELY,
          QuotaClass.NORMAL);

  /** Part of the stored format. */
  private static final int VERSIONS_PER_CHUNK = 4096;

  public static int chunkOf(long version) {
    return Math.toIntExact(Math.max(0, version - 1) / VERSIONS_PER_CHUNK);
  }

  /** No event key has a capital letter, so each chunk gets an archive of its own. */
  private static String nameOf(int event, int chunk) {
    return KIND.prefix() + event + ".H" + chunk;
  }

  /** Reads one chunk of an event's whole audit log. */
  public static StoredDocument export(EventAuditLog log, DeletedEvents.Name event, int chunk) {
    List<AuditRecord> records = new ArrayList<>();
    long from = (long) chunk * VERSIONS_PER_CHUNK;
    do {
      AuditPage page =
          log.read(
              new AuditQuery(
                  event.number(),
                  Direction.OLDEST_FIRST,
                  from,
                  0,
                  new About.Everything(),
                  VERSIONS_PER_CHUNK));
      page.records().stream()
          .filter(record -> chunkOf(record.change().eventVersion()) == chunk)
          .forEach(records::add);
      from = page.next();
    } while (from != 0 && chunkOf(from + 1) == chunk);
    PeerWriter content =
        new PeerWriter()
            .list(
                records,
                (to, record) ->
                    to.number(record.index())
                        .number(record.logMillis())
                        .number(record.wallMillis())
                        .bytes(ChangeCodec.encode(record.change())));
    return MoveParticipant.newDocument(
        event.workspace(), nameOf(event.number(), chunk), Gzip.compress(content.toBytes()));
  }

  /** Selects by version only: the records' indexes are those of other logs. */
  AuditPage read(AuditQuery query) {
    List<AuditRecord> found = new ArrayList<>();
    String workspace =
        catalogue.read(
            view ->
                view.workspaces().stream()
                    .map(WorkspaceView::workspace)
                    .filter(each -> hasChunk(view, each, query.event(), 0))
                    .findFirst()
                    .orElse(""));
    int chunks =
        workspace.isEmpty()
            ? 0
            : catalogue.read(
                view ->
                    (int)
                        IntStream.iterate(
                                0,
                                chunk -> hasChunk(view, workspace, query.event(), chunk),
                                chunk -> chunk + 1)
                            .count());
    int step = query.direction() == Direction.OLDEST_FIRST ? 1 : -1;
    long from = step < 0 && query.from() == 0 ? Long.MAX_VALUE : query.from();
    for (int chunk = chunkOf(Math.min(from, (long) chunks * VERSIONS_PER_CHUNK + step));
        chunk >= 0 && chunk < chunks;
        chunk += step) {
      List<AuditRecord> records = readChunk(workspace, nameOf(query.event(), chunk));
      for (AuditRecord record : step > 0 ? records : records.reversed()) {
        if (Long.signum(record.change().eventVersion() - from) == step
            && query.filter().matches(record.change())) {
          if (found.size() == query.limit()) {
            return new AuditPage(found, found.getLast().change().eventVersion());
          }
          found.add(record);
        }
      }
    }
    return new AuditPage(found, 0);
  }

  /** Reads no file. */
  private static boolean hasChunk(ShardView view, String workspace, int event, int chunk) {
    String name = nameOf(event, chunk);
    return view.indexes().residentDocument(workspace, name) != null
        || view.indexes().archive(ArchiveCommand.nameOfDocuments(workspace, KIND.stripPrefix(name)))
            != null;
  }

  private List<AuditRecord> readChunk(String workspace, String name) {
    StoredDocument document = catalogue.read(view -> view.document(workspace, name));
    if (document == null) {
      throw CellMoves.unsettled();
    }
    return new PeerReader(Gzip.decompress(document.bytes().toArray()))
        .list(
            from ->
                new AuditRecord(from.number(), from.number(), from.number(), decode(from.bytes())));
  }

  private static Change decode(byte[] change) {
    return ChangeCodec.decode(change, 0, change.length);
  }
}
