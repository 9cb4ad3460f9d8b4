package io.seatkeeper.server.tickets;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.TicketBodies.TicketShow;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The event details shown in emails, for the events in which an order has or had seats. Not for
 * event loops.
 */
public record OrderEventDetails(
    EventArchive archive, EventDetailsStore eventDetails, EventCancellationStore cancellations) {
  /**
   * The details of one event.
   *
   * @param event its key
   * @param revision increases with each change to the details
   * @param cancellation null unless it is cancelled
   */
  public record EventDescription(
      String event,
      String name,
      TicketShow show,
      long revision,
      @Nullable CalledOff cancellation,
      Venue venue) {
    /** Marks a wheelchair space or a companion seat, as on a ticket; null for other places. */
    public @Nullable String accessibilityOf(String label) {
      int object = venue.indexOf(label);
      return object < 0 ? null : TicketEventDetails.accessibilityOf(venue.object(object));
    }
  }

  /** Omits events that no longer exist. */
  public List<EventDescription> describe(EventMetadata home, Collection<Integer> events) {
    return events.stream()
        .distinct()
        .map(event -> archive.readUnpurged(home.shard(), event, TicketEventDetails::of))
        .filter(Objects::nonNull)
        .map(event -> describe(home.workspace(), event))
        .toList();
  }

  private EventDescription describe(String workspace, TicketEventDetails event) {
    DocumentStore.Versioned<Show> document = eventDetails.get(workspace, event.key());
    return new EventDescription(
        event.key(),
        event.name(),
        event.toTicketShow(document.record()),
        eventDetails.documents().editionOf(document),
        cancellations.find(workspace, event.key()),
        event.venue());
  }
}
