package io.seatkeeper.server.webhooks.changefeed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import io.seatkeeper.server.tickets.checkin.ScanStore.StoredScan;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangeData;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangedPlace;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeedCursor.Position;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes that come from stored documents rather than audit logs: scans, event dates and event
 * cancellations.
 */
public final class DocumentChangeSource implements ChangeSource {
  private final FeedDocuments documents;
  private final List<FeedIndex.Spans> unopened = new ArrayList<>();
  private final ChangeFilter filter;
  private final long lastRevision;
  private final PriorityQueue<Entry> entries =
      new PriorityQueue<>(Comparator.comparing(Entry::position));
  private Position position;

  public record FeedDocuments(Shard catalogue, EventDirectory events, CellMoves moves) {
    List<String> prefixes() {
      return List.of(
          EventDetailsStore.KIND.prefix(),
          EventCancellationStore.KIND.prefix(),
          ScanStore.KIND.prefix(),
          DepartedChanges.KIND.prefix());
    }

    /** The prefix of the types of a document's changes. */
    String changeTypePrefix(String name) {
      if (DepartedChanges.KIND.matches(name)) {
        return "";
      }
      if (ScanStore.KIND.matches(name)) {
        return "scan.";
      }
      return EventDetailsStore.KIND.matches(name) ? "event.show-changed" : "event.called-off";
    }
  }

  private record Entry(
      Position position,
      long wallMillis,
      String event,
      String type,
      @Nullable StoredScan scan,
      @Nullable WorkspaceChange departed) {}

  DocumentChangeSource(
      FeedDocuments documents, FeedIndex index, Position after, ChangeFilter filter) {
    this.documents = documents;
    this.position = after;
    this.filter = filter;
    this.lastRevision = documents.catalogue.read(ShardView::documentRevision);
    for (String prefix : lastRevision < after.index() ? List.<String>of() : documents.prefixes()) {
      if (filter.types().wanted().stream()
          .anyMatch(type -> type.startsWith(documents.changeTypePrefix(prefix)))) {
        unopened.add(index.documentSpans(filter.workspace(), prefix, after.index()));
      }
    }
  }

  /** Reads the documents that can have a change before the next known one. */
  private void readEarlierDocuments(FeedIndex.Spans spans) {
    while (true) {
      Entry next = entries.peek();
      FeedIndex.Span span = spans.takeUpTo(next == null ? lastRevision : next.position.index());
      if (span == null) {
        return;
      }
      StoredDocument document =
          documents.catalogue.read(view -> view.document(filter.workspace(), span.name()));
      if (document != null) {
        entriesOf(documents, document).forEach(this::enqueueIfMatching);
      }
    }
  }

  private static Stream<Entry> entriesOf(FeedDocuments documents, StoredDocument document) {
    String name = document.name();
    if (DepartedChanges.KIND.matches(name)) {
      return DepartedChanges.entriesIn(document).stream()
          .map(change ->
              new Entry(
                  new Position(change.revision(), 0, change.number()),
                  change.wallMillis(),
                  change.change().data().event(),
                  change.change().type(),
                  null,
                  change.change()));
    }
    String type = documents.changeTypePrefix(name);
    long wallMillis = document.storedWallMillis();
    Stream<Entry> entries =
        ScanStore.KIND.matches(name)
            ? ScanStore.scansIn(document).stream()
                .map(scan ->
                    new Entry(
                        new Position(scan.revision(), 0, scan.number() + 1L),
                        wallMillis,
                        scan.event(),
                        type + scan.scan().step().name().toLowerCase(Locale.ROOT),
                        scan,
                        null))
            : Stream.of(
                new Entry(
                    new Position(document.revision(), 0, 1),
                    wallMillis,
                    name.substring(name.indexOf('/') + 1),
                    type,
                    null,
                    null));
    CellMove move = documents.moves.find(DocumentOwner.firstPartOf(name));
    return entries.filter(entry -> move == null || move.isOwnChange(entry.position.index()));
  }

  /** The changes that this cell has reported from a departing group's documents. */
  static List<DepartedChanges.Entry> changesOf(
      FeedDocuments documents, MovingGroup group, String workspace) {
    Function<StoredScan, ChangeData> scans =
        scan ->
            group
                .shard()
                .read(view ->
                    toScanChange(
                        view,
                        view.event(WorkspaceScope.of(workspace).eventNumber(view, scan.event())),
                        scan));
    return documents.prefixes().stream()
        .filter(prefix -> !DepartedChanges.KIND.matches(prefix))
        .flatMap(prefix ->
            documents
                .catalogue
                .read(view -> MovingGroup.documentsNamed(view, workspace, prefix + group.name()))
                .stream())
        .flatMap(document -> entriesOf(documents, document))
        .sorted(Comparator.comparing(Entry::position))
        .map(entry ->
            new DepartedChanges.Entry(
                entry.position.index(),
                entry.position.version(),
                entry.wallMillis,
                toChange(entry, scans)))
        .toList();
  }

  private void enqueueIfMatching(Entry entry) {
    if (entry.position.isAfter(position)
        && entry.position.index() <= lastRevision
        && filter.types().includes(entry.type)
        && filter.includesEvent(filter.workspace(), entry.event)) {
      entries.add(entry);
    }
  }

  @Override
  public long nextWallMillis() {
    unopened.forEach(this::readEarlierDocuments);
    Entry next = entries.peek();
    if (next == null) {
      position = position.max(Position.before(lastRevision + 1));
      return NEVER;
    }
    return next.wallMillis;
  }

  @Override
  public WorkspaceChange takeNext() {
    Entry entry = entries.remove();
    position = entry.position;
    // While its group departs, a change is in two documents.
    while (!entries.isEmpty() && entries.element().position.equals(position)) {
      entries.remove();
    }
    return entry.departed == null ? toChange(entry, this::toScanChange) : entry.departed;
  }

  private static WorkspaceChange toChange(Entry entry, Function<StoredScan, ChangeData> scans) {
    StoredScan scan = entry.scan;
    if (scan == null) {
      return new WorkspaceChange(
          "chg_p%d_%s".formatted(entry.position.index(), Long.toString(entry.wallMillis, 36)),
          entry.type,
          Instant.ofEpochMilli(entry.wallMillis).toString(),
          new ChangeData(entry.event, null, null, null, null, null, null, null, null));
    }
    // By its content: a sheet of an earlier feature version brings its older scans again.
    String content =
        String.join(
            "/",
            scan.event(),
            scan.phone(),
            Integer.toString(scan.number()),
            scan.scan().toBase64());
    return new WorkspaceChange(
        "chg_s"
            + HexFormat.of()
                .formatHex(WorkspaceKeys.sha256().digest(content.getBytes(UTF_8)), 0, 12),
        entry.type,
        Instant.ofEpochSecond(scan.scan().seconds()).toString(),
        scans.apply(scan));
  }

  private ChangeData toScanChange(StoredScan storedScan) {
    ChangeData bareData = withoutPlace(storedScan);
    EventMetadata event;
    try {
      event =
          documents.events.findIncludingDeleted(
              WorkspaceScope.of(filter.workspace()), storedScan.event());
    } catch (ProblemException e) {
      if (e.problem().status() != 404) {
        throw e;
      }
      return bareData;
    }

    return event.readOr(bareData, (view, eventView) -> toScanChange(view, eventView, storedScan));
  }

  private static ChangeData withoutPlace(StoredScan storedScan) {
    return new ChangeData(
        storedScan.event(), null, null, null, null, null, null, null, storedScan.entrance());
  }

  /** A scan has only a hash of its order, which is matched against the owners of the place. */
  private static ChangeData toScanChange(
      ShardView view, @Nullable EventView event, StoredScan storedScan) {
    int object = storedScan.scan().object();
    // A phone can name any place.
    if (event == null || object >= event.venue().objectCount()) {
      return withoutPlace(storedScan);
    }
    Stream<String> owners =
        event.venue().areaOf(object) < 0
            ? Stream.of(event.order(object))
            : event.areaShares(object).stream().map(AreaShareView::order);
    String owner =
        owners
            .filter(reference -> TicketCode.orderNumber(reference) == storedScan.scan().order())
            .findFirst()
            .orElse(null);
    OrderView order = owner == null ? null : view.order(event.event(), owner);
    ChangedPlace place =
        new ChangedPlace(
            event.venue().object(object).label(),
            1,
            null,
            null,
            null,
            order == null ? owner : null);
    return new ChangeData(
        event.key(),
        null,
        null,
        order == null ? null : owner,
        ChangeMapper.shopReference(order),
        null,
        null,
        place,
        storedScan.entrance());
  }

  @Override
  public Position position() {
    return position;
  }
}
