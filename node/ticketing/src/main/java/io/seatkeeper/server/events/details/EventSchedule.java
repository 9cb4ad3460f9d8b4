package io.seatkeeper.server.events.details;

import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The times of all events whose details are not archived. Buyers' pages depend on them, so they are
 * not in the read model, which can be unavailable.
 */
public final class EventSchedule {
  /** The assumed length of an event without an end time. */
  private static final Duration DEFAULT_LENGTH = Duration.ofHours(3);

  private final DocumentStore<Show> documents;
  private final Map<DocumentKey, End> endByEvent = new HashMap<>();
  private final NavigableSet<End> ends =
      new TreeSet<>(Comparator.comparing(End::time).thenComparing(End::event));
  private @Nullable Cursor cursor;

  /**
   * @param event its workspace and key
   */
  private record End(Instant time, DocumentKey event) {}

  public EventSchedule(DocumentStore<Show> documents) {

    this.documents = documents;
  }

  /** The details of the events that have not ended at a time, or have no date. */
  public List<Versioned<Show>> eventsNotEnded(Instant time) {
    return keysNotEnded(time).stream()
        .map(event -> documents.get(event.workspace(), event.name()))
        .filter(document -> document.revision() != 0)
        .toList();
  }

  private synchronized List<DocumentKey> keysNotEnded(Instant time) {
    cursor = documents.replayChanges(cursor, this::clear, this::update);
    return ends.tailSet(new End(time, new DocumentKey("", ""))).stream().map(End::event).toList();
  }

  private void clear() {
    endByEvent.clear();
    ends.clear();
  }

  private void update(DocumentKey event, Optional<Show> show) {
    End before = endByEvent.remove(event);
    if (before != null) {
      ends.remove(before);
    }
    if (show.isPresent()) {
      End end = new End(endTime(show.get()), event);
      endByEvent.put(event, end);
      ends.add(end);
    }
  }

  /** Returns {@link Instant#MAX} if the event has no date. */
  public static Instant endTime(Show show) {
    if (show.startsAt() == null) {
      return Instant.MAX;
    }
    return show.endsAt() == null
        ? Instant.parse(show.startsAt()).plus(DEFAULT_LENGTH)
        : Instant.parse(show.endsAt());
  }
}
