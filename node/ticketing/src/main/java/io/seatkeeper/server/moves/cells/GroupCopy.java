package io.seatkeeper.server.moves.cells;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.server.cellcalls.Binary;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.moves.cells.MoveMessages.Batch;
import io.seatkeeper.server.moves.cells.MoveMessages.Chart;
import io.seatkeeper.server.moves.cells.MoveMessages.Item;
import io.seatkeeper.server.moves.cells.MoveMessages.MoveId;
import io.seatkeeper.server.personaldata.store.GroupFences;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.auditlog.ImportedHistory;
import io.seatkeeper.server.state.purged.ImportedPurgedEvents;
import io.seatkeeper.server.state.purged.PurgedEvents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a group's documents, audit log and personal records to another cell: everything at first,
 * then what has changed.
 */
final class GroupCopy {
  /** A batch's records must fit into one log entry, even after the largest is added. */
  private static final int BATCH_BYTES = 400_000;

  private static final int BATCH_ITEMS = 1000;

  /** Too large to compare in each round. */
  private static final Set<DocumentKind<?>> SENT_SEPARATELY =
      Set.of(ImportedHistory.KIND, ImportedPurgedEvents.HEADERS, ImportedPurgedEvents.PARTS);

  private final MoveId id;
  private final ShardRouter shards;
  private final GroupDocuments stored;
  private final GroupFences.Tracker personalData;
  private final List<MoveParticipant> participants;
  private final CellCall.Handler<Batch, Empty> destination;
  private final Map<Integer, Long> sentVersions = new HashMap<>();
  private final Set<Integer> sentPurged = new HashSet<>();
  private final List<Item> documents = new ArrayList<>();
  private final List<Item> records = new ArrayList<>();
  private Map<DocumentKey, StoredDocument> sentDocuments = Map.of();
  private int batches;
  private int bytes;

  GroupCopy(
      MoveId id,
      ShardRouter shards,
      GroupDocuments stored,
      GroupFences fences,
      List<MoveParticipant> participants,
      CellCall.Handler<Batch, Empty> destination) {
    this.id = id;
    this.shards = shards;
    this.stored = stored;
    this.personalData = fences.new Tracker(id.group());
    this.participants = participants;
    this.destination = destination;
  }

  /**
   * Returns the number of batches that it took.
   *
   * @param feedCursor null unless the group is frozen
   */
  int sendChanges(MovingGroup group, @Nullable String feedCursor) throws InterruptedException {
    int before = batches;
    sendHistory(group);
    sendPurged(group);
    sendDocuments(group);
    for (PersonalDataChange change : personalData.nextChanges()) {
      records.add(
          new Item(
              change.workspace(),
              change.kind(),
              change.key(),
              change.endsWallMillis(),
              encode(change.bytes())));
      flushIfFull(group);
    }
    flush(
        group,
        group
            .shard()
            .read(view ->
                MovingGroup.eventsIn(view, group.name())
                    .map(event -> new Chart(event.workspace(), event.chart(), event.chartVersion()))
                    .distinct()
                    .toList()),
        feedCursor);
    return batches - before;
  }

  private void sendHistory(MovingGroup group) throws InterruptedException {
    for (DeletedEvents.Name event : group.allEvents()) {
      long version =
          group.purged().contains(event)
              ? lastAuditedVersion(event)
              : group
                  .shard()
                  .read(view ->
                      Optional.ofNullable(view.event(event.number()))
                          .map(EventView::version)
                          .orElse(0L));
      long sentVersion = Objects.requireNonNullElse(sentVersions.put(event.number(), version), 0L);
      for (int chunk = ImportedHistory.chunkOf(sentVersion + 1);
          sentVersion < version && chunk <= ImportedHistory.chunkOf(version);
          chunk++) {
        send(group, ImportedHistory.export(new EventAuditLog(shards), event, chunk));
      }
    }
  }

  private long lastAuditedVersion(DeletedEvents.Name event) {
    return new EventAuditLog(shards)
            .read(
                new AuditQuery(
                    event.number(), Direction.NEWEST_FIRST, 0, 0, new About.Everything(), 1))
            .records()
            .stream()
            .mapToLong(record -> record.change().eventVersion())
            .findFirst()
            .orElse(0);
  }

  private void sendPurged(MovingGroup group) throws InterruptedException {
    for (DeletedEvents.Name event : group.purged()) {
      if (sentPurged.add(event.number())) {
        DeletedEvents store = new PurgedEvents(shards).find(event.number()).orElseThrow().store();
        for (StoredDocument document : ImportedPurgedEvents.export(store, event)) {
          send(group, document);
        }
      }
    }
  }

  private void sendDocuments(MovingGroup group) throws InterruptedException {
    Map<DocumentKey, StoredDocument> current = new TreeMap<>();
    Consumer<StoredDocument> add = document -> current.put(DocumentKey.of(document), document);
    for (Shard shard : shards.shards()) {
      stored
          .list(shard, group.name(), group.numbers(), kind -> !SENT_SEPARATELY.contains(kind))
          .forEach(add);
    }
    for (String workspace : group.workspaces()) {
      participants.forEach(
          participant -> participant.exportDocuments(group, workspace).forEach(add));
    }
    for (DocumentKey key : sentDocuments.keySet()) {
      if (!current.containsKey(key)) {
        send(group, MoveParticipant.newDocument(key.workspace(), key.name(), new byte[0]));
      }
    }
    for (StoredDocument document : current.values()) {
      if (!document.equals(sentDocuments.get(DocumentKey.of(document)))) {
        send(group, document);
      }
    }
    sentDocuments = current;
  }

  private void send(MovingGroup group, StoredDocument document) throws InterruptedException {
    documents.add(
        new Item(
            document.workspace(),
            "",
            document.name(),
            document.storedWallMillis(),
            encode(document.bytes())));
    flushIfFull(group);
  }

  private Binary encode(Bytes content) {
    bytes += content.length();
    return Binary.of(content.toArray());
  }

  private void flushIfFull(MovingGroup group) throws InterruptedException {
    if (bytes >= BATCH_BYTES || documents.size() + records.size() >= BATCH_ITEMS) {
      flush(group, List.of(), null);
    }
  }

  private void flush(MovingGroup group, List<Chart> charts, @Nullable String feedCursor)
      throws InterruptedException {
    var _ =
        destination.handle(
            new Batch(
                id,
                ++batches,
                group.numbers(),
                charts,
                List.copyOf(documents),
                List.copyOf(records),
                feedCursor));
    documents.clear();
    records.clear();
    bytes = 0;
  }
}
