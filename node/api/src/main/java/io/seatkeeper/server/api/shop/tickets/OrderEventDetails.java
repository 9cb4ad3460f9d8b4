package io.seatkeeper.server.api.shop.tickets;

import io.seatkeeper.server.api.inventory.context.EventArchive;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.shows.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.ticketing.ticket.TicketBodies.TicketShow;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The event details shown in emails, for the events in which an order has or had seats. Not for
 * event loops.
 */
public record OrderEventDetails(
    EventArchive past, EventDetailsStore shows, EventCancellationStore calledOff) {
  /**
   * The details of one event.
   *
   * @param event its key
   * @param revision increases with each change to the details
   * @param calledOff null unless it is cancelled
   */
  public record Evening(
      String event, String name, TicketShow show, long revision, @Nullable CalledOff calledOff) {}

  /** Omits events that no longer exist. */
  public List<Evening> of(EventMetadata near, Collection<Integer> events) {
    return events.stream()
        .distinct()
        .map(event -> past.living(near.shard(), event, TicketEventDetails::of))
        .filter(Objects::nonNull)
        .map(event -> of(near.workspace(), event))
        .toList();
  }

  private Evening of(String workspace, TicketEventDetails event) {
    DocumentStore.Kept<Show> told = shows.of(workspace, event.key());
    return new Evening(
        event.key(),
        event.name(),
        event.show(told.record()),
        told.revision(),
        calledOff.of(workspace, event.key()));
  }
}
