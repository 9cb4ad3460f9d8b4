package io.seatkeeper.server.api.inventory.shows;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Versioned;
import io.seatkeeper.server.api.inventory.index.DocumentMirror;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The times of all events whose details are not archived. Buyers' pages and the closing of sales
 * depend on them, so they are not in the read model, which can be unavailable.
 */
public final class EventSchedule {
  /** The assumed length of an event without an end time. */
  private static final Duration DEFAULT_LENGTH = Duration.ofHours(3);

  private final Shard catalogue;
  private final DocumentStore<Show> documents;
  private final Map<DocumentKey, End> endByEvent = new HashMap<>();
  private final NavigableSet<End> ends =
      new TreeSet<>(Comparator.comparing(End::time).thenComparing(End::event));
  private final Map<DocumentKey, Instant> saleEnds = new ConcurrentHashMap<>();
  private @Nullable Cursor cursor;

  /**
   * @param event its workspace and key
   */
  private record End(Instant time, DocumentKey event) {}

  EventSchedule(Shard catalogue, DocumentStore<Show> documents) {
    this.catalogue = catalogue;
    this.documents = documents;
  }

  /** The details of the events that have not ended at a time, or have no date. */
  public List<Versioned<Show>> eventsNotEnded(Instant time) {
    return keysNotEnded(time).stream()
        .map(event -> documents.get(event.workspace(), event.name()))
        .filter(kept -> kept.revision() != 0)
        .toList();
  }

  private synchronized List<DocumentKey> keysNotEnded(Instant time) {
    catchUp();
    return ends.tailSet(new End(time, new DocumentKey("", ""))).stream().map(End::event).toList();
  }

  /** The end times of sales, by the workspace and key of their events. */
  synchronized Map<DocumentKey, Instant> saleEnds() {
    catchUp();
    return saleEnds;
  }

  private void catchUp() {
    Changes<DocumentKey> changes = catalogue.read(view -> view.indexes().changedDocuments(cursor));
    List<DocumentKey> changed = changes.keys();
    Set<DocumentKey> events = new HashSet<>(changed == null ? endByEvent.keySet() : Set.of());
    String prefix = documents.kind().prefix();
    (changed == null
            ? DocumentMirror.listResident(catalogue, prefix).stream().map(DocumentKey::of)
            : changed.stream().filter(key -> key.name().startsWith(prefix)))
        .forEach(
            key ->
                events.add(
                    new DocumentKey(key.workspace(), key.name().substring(prefix.length()))));
    events.forEach(this::update);
    cursor = changes.next();
  }

  private void update(DocumentKey event) {
    StoredDocument document =
        catalogue.read(
            view ->
                view.indexes()
                    .residentDocument(event.workspace(), documents.kind().prefix() + event.name()));
    End before = endByEvent.remove(event);
    if (before != null) {
      ends.remove(before);
    }
    Show show = document == null ? Show.NONE : documents.parse(document);
    String saleEndsAt = show.saleEndsAt();
    saleEnds.compute(event, (_, _) -> saleEndsAt == null ? null : Instant.parse(saleEndsAt));
    if (document != null) {
      End end = new End(endTime(show), event);
      endByEvent.put(event, end);
      ends.add(end);
    }
  }

  /** Returns {@link Instant#MAX} if the event has no date. */
  public static Instant endTime(Show show) {
    if (show.endsAt() != null) {
      return Instant.parse(show.endsAt());
    }
    return show.startsAt() == null
        ? Instant.MAX
        : Instant.parse(show.startsAt()).plus(DEFAULT_LENGTH);
  }
}
