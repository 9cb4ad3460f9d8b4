package io.seatkeeper.server.tickets.checkin;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stores an event's check-in scans in documents such as {@code scan/gala.P4f1c09ab37de.0001}. Each
 * scanner has its own documents and numbers its scans, so duplicate or out-of-order scans are
 * stored once, in order.
 */
public final class ScanStore implements MoveParticipant {

  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "scan/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.SKIP_CHECK_IN,
          OnRestore.KEEP_LATEST,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  /** Precedes the scanner's id in a document name. */
  private static final String SCANNER_SEPARATOR = ArchiveDocuments.PART;

  private static final int MAX_CHUNKS = 10_000;

  private final Shard catalogue;
  private final CommandDispatcher dispatcher;

  public ScanStore(ShardRouter shards, CommandDispatcher dispatcher) {
    this.catalogue = shards.catalogue();
    this.dispatcher = dispatcher;
  }

  /**
   * Appends a scanner's scans.
   *
   * @param from the number of its scans that precede these
   * @return the number of its scans that are now stored, from its first
   * @throws ProblemException if they cannot be stored
   */
  int append(
      String workspace, String event, String phone, String entrance, int from, List<Scan> scans)
      throws InterruptedException {
    String prefix = documentPrefix(event) + phone + ".";
    while (true) {
      List<StoredDocument> documents = catalogue.read(view -> view.documents(workspace, prefix));
      StoredDocument last = documents.isEmpty() ? null : documents.getLast();
      ScanChunk chunk = last == null ? new ScanChunk(entrance, List.of()) : readForAppend(last);
      int count = Math.max(0, documents.size() - 1) * ScanChunk.MAX_SCANS + chunk.scans().size();
      int knownCount = count - from;
      if (knownCount < 0 || knownCount >= scans.size()) {
        return count;
      }
      boolean full = chunk.scans().size() == ScanChunk.MAX_SCANS;
      if (full || last == null) {
        requireCapacity(workspace, event);
      }
      ScanChunk next =
          (full ? new ScanChunk(entrance, List.of()) : chunk)
              .withScans(scans.subList(knownCount, scans.size()));
      String name = prefix + "%04d".formatted(count / ScanChunk.MAX_SCANS);
      storeChunk(workspace, name, full || last == null ? 0 : last.revision(), next);
    }
  }

  /** The scans that a chunk has so far keep the revision at which they were stored. */
  private static ScanChunk readForAppend(StoredDocument document) {
    return ScanChunk.read(document.bytes().toArray()).withRevisions(document.revision());
  }

  /**
   * A stored scan.
   *
   * @param number counts the scanner's scans from 0
   * @param revision of the document that first contained it
   */
  public record StoredScan(
      String event, String phone, String entrance, int number, long revision, Scan scan) {}

  /** The scans in one of this store's documents. */
  public static List<StoredScan> scansIn(StoredDocument document) {
    String name = document.name();
    int mark = name.indexOf(SCANNER_SEPARATOR);
    int dot = name.lastIndexOf('.');
    String event = name.substring(KIND.prefix().length(), mark);
    String phone = name.substring(mark + SCANNER_SEPARATOR.length(), dot);
    int first = Integer.parseInt(name.substring(dot + 1)) * ScanChunk.MAX_SCANS;
    ScanChunk chunk = ScanChunk.read(document.bytes().toArray());
    return IntStream.range(0, chunk.scans().size())
        .mapToObj(i ->
            new StoredScan(
                event,
                phone,
                chunk.entrance(),
                first + i,
                chunk.revisionOf(i, document.revision()),
                chunk.scans().get(i)))
        .toList();
  }

  /** Returns the revision of a document's oldest content: its own, unless it has older scans. */
  public static long firstRevision(StoredDocument document) {
    if (!KIND.matches(document.name())) {
      return document.revision();
    }
    try {
      return ScanChunk.read(document.bytes().toArray()).revisionOf(0, document.revision());
    } catch (IllegalArgumentException _) {
      // The error is for those who read the scans.
      return document.revision();
    }
  }

  /** Otherwise the holder of a scanner code could exhaust the quota of all documents. */
  private void requireCapacity(String workspace, String event) {
    String prefix = documentPrefix(event);
    if (catalogue.read(view -> view.documents(workspace, prefix)).size() >= MAX_CHUNKS) {
      throw Problems.invalidValue(
          "/scans",
          "This event has reached the maximum of "
              + MAX_CHUNKS * ScanChunk.MAX_SCANS
              + " scans. Scanners continue to work offline.");
    }
  }

  private void storeChunk(String workspace, String name, long revision, ScanChunk chunk)
      throws InterruptedException {
    try {
      dispatcher.submit(
          catalogue,
          Request.unkeyed(
              new StoreDocument(workspace, name, revision, Bytes.copyOf(chunk.write()))));
    } catch (ProblemException e) {
      // The scanner has also uploaded to another node; the caller reads the document again.
      if (!e.problem().is(Rejection.PAPER_CHANGED)) {
        throw e;
      }
    }
  }

  /** Returns an event's scans by scanner. */
  public List<PhoneScans> scansOf(String workspace, String event) {
    return scansAfter(workspace, event, Map.of());
  }

  /** Returns the scans of a deleted event that can still be restored. */
  public List<PhoneScans> scansOfDeletedEvent(String workspace, int event) {
    return readScans(
        workspace, DocumentStore.nameAfterDeletion(KIND, event) + SCANNER_SEPARATOR, Map.of());
  }

  /**
   * Reads only the scans that the caller does not have.
   *
   * @param knownCounts the number of known scans, by scanner
   */
  List<PhoneScans> scansAfter(String workspace, String event, Map<String, Integer> knownCounts) {
    return readScans(workspace, documentPrefix(event), knownCounts);
  }

  private List<PhoneScans> readScans(
      String workspace, String prefix, Map<String, Integer> knownCounts) {
    Map<String, PhoneScans> phones = new TreeMap<>();
    for (StoredDocument document : catalogue.read(view -> view.documents(workspace, prefix))) {
      int dot = document.name().lastIndexOf('.');
      String phone = document.name().substring(prefix.length(), dot);
      int first = Integer.parseInt(document.name().substring(dot + 1)) * ScanChunk.MAX_SCANS;
      int knownCount = knownCounts.getOrDefault(phone, 0) - first;
      if (knownCount < ScanChunk.MAX_SCANS) {
        ScanChunk chunk = ScanChunk.read(document.bytes().toArray());
        List<Scan> scans = chunk.scans();
        phones
            .computeIfAbsent(phone, _ -> new PhoneScans(phone, chunk.entrance(), new ArrayList<>()))
            .scans()
            .addAll(scans.subList(Math.clamp(knownCount, 0, scans.size()), scans.size()));
      }
    }
    return List.copyOf(phones.values());
  }

  /** Event keys have no capital letters, so no other event's documents have this prefix. */
  private static String documentPrefix(String event) {
    return KIND.prefix() + event + SCANNER_SEPARATOR;
  }

  /** Returns the tickets that any scanner has scanned, ignoring scans that were undone. */
  public Set<PhoneScans.Ticket> scannedTickets(String workspace, String event) {
    return scansOf(workspace, event).stream()
        .flatMap(phone -> phone.effectiveScans().stream())
        .map(PhoneScans.Ticket::of)
        .collect(Collectors.toSet());
  }

  /** Drops the revisions of scans, which mean nothing in another cell's log. */
  @Override
  public List<StoredDocument> exportDocuments(MovingGroup group, String workspace) {
    return Stream.concat(
            Stream.of(KIND.prefix() + group.name() + "."),
            group.numbers().stream()
                .map(event -> DocumentStore.nameAfterDeletion(KIND, event) + SCANNER_SEPARATOR))
        .flatMap(prefix -> catalogue.read(view -> view.documents(workspace, prefix)).stream())
        .map(document -> {
          ScanChunk chunk = ScanChunk.read(document.bytes().toArray());
          return MoveParticipant.newDocument(
              workspace, document.name(), new ScanChunk(chunk.entrance(), chunk.scans()).write());
        })
        .toList();
  }
}
