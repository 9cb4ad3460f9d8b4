package io.seatkeeper.server.state.auditlog;

import io.seatkeeper.core.codec.ChangeCodec;
import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.network.Gzip;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

  /** Part of the stored format: another value would make existing chunks unreadable. */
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

  /**
   * Reads one page. It selects by event version only and ignores the query's log index, because the
   * records' indexes are those of other cells' logs.
   */
  AuditPage read(AuditQuery query) {
    // One record beyond the limit shows that another page follows. Chunks are read only as needed.
    List<AuditRecord> records =
        inDirection(query, storedChunks(query.event()))
            .filter(chunk -> chunk.mayContinue(query))
            .flatMap(chunk -> inDirection(query, readChunk(chunk)))
            .filter(record -> isAfterCursor(query, record.change().eventVersion()))
            .filter(record -> query.filter().matches(record.change()))
            .limit(query.limit() + 1L)
            .toList();
    if (records.size() <= query.limit()) {
      return new AuditPage(records, 0);
    }
    List<AuditRecord> page = records.subList(0, query.limit());
    return new AuditPage(page, page.getLast().change().eventVersion());
  }

  private static <T> Stream<T> inDirection(AuditQuery query, List<T> oldestFirst) {
    return switch (query.direction()) {
      case OLDEST_FIRST -> oldestFirst.stream();
      case NEWEST_FIRST -> oldestFirst.reversed().stream();
    };
  }

  /** Whether a version comes after those that the query's earlier pages have covered. */
  private static boolean isAfterCursor(AuditQuery query, long version) {
    return switch (query.direction()) {
      case OLDEST_FIRST -> version > query.from();
      case NEWEST_FIRST -> query.from() == 0 || version < query.from();
    };
  }

  private record Chunk(String workspace, int event, int number) {
    /** Whether any version in this chunk's range comes after the query's cursor. */
    boolean mayContinue(AuditQuery query) {
      long start = (long) number * VERSIONS_PER_CHUNK;
      return isAfterCursor(query, start) || isAfterCursor(query, start + VERSIONS_PER_CHUNK);
    }
  }

  /**
   * An event's chunks, oldest first. Event numbers are unique, so at most one workspace has any.
   */
  private List<Chunk> storedChunks(int event) {
    return catalogue.read(view ->
        view.workspaces().stream()
            .map(workspace -> storedChunks(view, workspace.workspace(), event))
            .filter(chunks -> !chunks.isEmpty())
            .findFirst()
            .orElse(List.of()));
  }

  private static List<Chunk> storedChunks(ShardView view, String workspace, int event) {
    return IntStream.iterate(0, number -> hasChunk(view, workspace, event, number), n -> n + 1)
        .mapToObj(number -> new Chunk(workspace, event, number))
        .toList();
  }

  /** Looks only at the indexes, so that no archive file is opened. */
  private static boolean hasChunk(ShardView view, String workspace, int event, int chunk) {
    String name = nameOf(event, chunk);
    return view.indexes().residentDocument(workspace, name) != null
        || view.indexes().archive(ArchiveCommand.nameOfDocuments(workspace, KIND.stripPrefix(name)))
            != null;
  }

  private List<AuditRecord> readChunk(Chunk chunk) {
    String name = nameOf(chunk.event(), chunk.number());
    StoredDocument document = catalogue.read(view -> view.document(chunk.workspace(), name));
    if (document == null) {
      throw CellMoves.unsettled();
    }
    return new PeerReader(Gzip.decompress(document.bytes().toArray()))
        .list(from ->
            new AuditRecord(from.number(), from.number(), from.number(), decode(from.bytes())));
  }

  private static Change decode(byte[] change) {
    return ChangeCodec.decode(change, 0, change.length);
  }
}
