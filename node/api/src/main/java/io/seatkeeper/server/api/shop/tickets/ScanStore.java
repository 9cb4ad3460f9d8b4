package io.seatkeeper.server.api.shop.tickets;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.DocumentOwner.OnDeletion;
import io.seatkeeper.server.lifecycle.DocumentOwner.OnNewDate;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.ticketing.ticket.PhoneScans;
import io.seatkeeper.server.ticketing.ticket.Scan;
import io.seatkeeper.server.ticketing.ticket.ScanChunk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Stores an event's check-in scans in documents such as {@code scan/gala.P4f1c09ab37de.0001}. Each
 * scanner has its own documents and numbers its scans, so duplicate or out-of-order scans are
 * stored once, in order.
 */
public final class ScanStore {

  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "scan/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.DELETE),
          OnGoLive.SKIP_CHECK_IN,
          OnRestore.KEEP_LATEST,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  /** Precedes the scanner's id in a document name. */
  private static final String PHONE = ArchiveDocuments.PART;

  private static final int MAX_SHEETS = 10_000;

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
    String folder = folder(event) + phone + ".";
    while (true) {
      List<StoredDocument> papers = catalogue.read(view -> view.papers(workspace, folder));
      StoredDocument last = papers.isEmpty() ? null : papers.getLast();
      ScanChunk chunk = last == null ? new ScanChunk(entrance, List.of()) : toGoOn(last);
      int kept = Math.max(0, papers.size() - 1) * ScanChunk.MOST + chunk.scans().size();
      int known = kept - from;
      if (known < 0 || known >= scans.size()) {
        return kept;
      }
      boolean full = chunk.scans().size() == ScanChunk.MOST;
      if (full || last == null) {
        requireRoom(workspace, event);
      }
      ScanChunk next =
          (full ? new ScanChunk(entrance, List.of()) : chunk)
              .with(scans.subList(known, scans.size()));
      String name = folder + "%04d".formatted(kept / ScanChunk.MOST);
      store(workspace, name, full || last == null ? 0 : last.revision(), next);
    }
  }

  /** Older builds cannot read a chunk that records the revisions of its scans. */
  private ScanChunk toGoOn(StoredDocument document) {
    ScanChunk chunk = ScanChunk.read(document.bytes().toArray());
    return VersionedFeature.DATING_SCANS.isIn(catalogue.read(ShardView::behaviourVersion))
        ? chunk.dated(document.revision())
        : chunk;
  }

  /**
   * A stored scan.
   *
   * @param number counts the scanner's scans from 0
   * @param revision of the document that first contained it
   */
  public record Stored(
      String event, String phone, String entrance, int number, long revision, Scan scan) {}

  /** The scans in one of this store's documents. */
  public static List<Stored> scansIn(StoredDocument document) {
    String name = document.name();
    int mark = name.indexOf(PHONE);
    int dot = name.lastIndexOf('.');
    String event = name.substring(KIND.prefix().length(), mark);
    String phone = name.substring(mark + PHONE.length(), dot);
    int first = Integer.parseInt(name.substring(dot + 1)) * ScanChunk.MOST;
    ScanChunk chunk = ScanChunk.read(document.bytes().toArray());
    return IntStream.range(0, chunk.scans().size())
        .mapToObj(
            at ->
                new Stored(
                    event,
                    phone,
                    chunk.entrance(),
                    first + at,
                    chunk.revisionOf(at, document.revision()),
                    chunk.scans().get(at)))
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

  /** Otherwise the holder of a scanner token could exhaust the quota of all documents. */
  private void requireRoom(String workspace, String event) {
    String folder = folder(event);
    if (catalogue.read(view -> view.papers(workspace, folder)).size() >= MAX_SHEETS) {
      throw Problems.invalidValue(
          "/scans",
          "This event has reached the maximum of "
              + MAX_SHEETS * ScanChunk.MOST
              + " scans. Scanners continue to work offline.");
    }
  }

  private void store(String workspace, String name, long revision, ScanChunk chunk)
      throws InterruptedException {
    try {
      dispatcher.submit(
          catalogue,
          Request.unkeyed(new StorePaper(workspace, name, revision, Bytes.copyOf(chunk.write()))));
    } catch (ProblemException refused) {
      // The scanner has also uploaded to another node; the caller reads the document again.
      if (!refused.problem().is(Rejection.PAPER_CHANGED)) {
        throw refused;
      }
    }
  }

  /** Returns an event's scans by scanner. */
  public List<PhoneScans> of(String workspace, String event) {
    return after(workspace, event, Map.of());
  }

  /** Returns the scans of a deleted event that can still be restored. */
  public List<PhoneScans> ofDeleted(String workspace, int event) {
    return in(workspace, DocumentStore.nameAfterDeletion(KIND, event) + PHONE, Map.of());
  }

  /**
   * Reads only the scans that the caller does not have.
   *
   * @param heard the number of known scans, by scanner
   */
  List<PhoneScans> after(String workspace, String event, Map<String, Integer> heard) {
    return in(workspace, folder(event), heard);
  }

  private List<PhoneScans> in(String workspace, String folder, Map<String, Integer> heard) {
    Map<String, PhoneScans> phones = new TreeMap<>();
    for (StoredDocument document : catalogue.read(view -> view.papers(workspace, folder))) {
      int dot = document.name().lastIndexOf('.');
      String phone = document.name().substring(folder.length(), dot);
      int first = Integer.parseInt(document.name().substring(dot + 1)) * ScanChunk.MOST;
      int known = heard.getOrDefault(phone, 0) - first;
      if (known < ScanChunk.MOST) {
        ScanChunk chunk = ScanChunk.read(document.bytes().toArray());
        List<Scan> scans = chunk.scans();
        phones
            .computeIfAbsent(phone, _ -> new PhoneScans(phone, chunk.entrance(), new ArrayList<>()))
            .scans()
            .addAll(scans.subList(Math.clamp(known, 0, scans.size()), scans.size()));
      }
    }
    return List.copyOf(phones.values());
  }

  /** Event keys have no capital letters, so no other event's documents have this prefix. */
  private static String folder(String event) {
    return KIND.prefix() + event + PHONE;
  }

  /** Returns the tickets that any scanner has scanned, ignoring scans that were undone. */
  public Set<PhoneScans.Ticket> scanned(String workspace, String event) {
    return of(workspace, event).stream()
        .flatMap(phone -> phone.standing().stream())
        .map(PhoneScans.Ticket::of)
        .collect(Collectors.toSet());
  }
}
