package io.seatkeeper.server.events.deletion;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies for deleted events. */
public final class DeletionBodies {
  private DeletionBodies() {}

  @Json
  @ApiDoc("Whether the event is deleted.")
  public record Deletion(
      @ApiDoc("false restores the event with all its data; true changes nothing.")
          boolean deleted) {}

  /** A deleted event that has not been purged yet. */
  @Json
  @ResponseSchema
  record DeletedEvent(
      @ApiDoc("The name that identifies the deleted event.") String event,
      @ApiDoc("The event's former key.") String key,
      String name,
      @ApiDoc("Whether another event now uses the key. If so, this one cannot be restored.")
          boolean keyTaken,
      @ApiDoc(format = "date-time") String deletedAt,
      @ApiDoc(
              value = "When the event will be purged. It is retained longer while refunds are due.",
              format = "date-time")
          String until,
      @ApiDoc(value = "The number of booked places.", format = "int64") long booked,
      @ApiDoc(value = "The event's start time; absent if not set.", format = "date-time")
          @Nullable String startsAt,
      @ApiDoc("The time zone for displaying the start time.") @Nullable String timeZone,
      @ApiDoc(value = "The end time; absent if not set.", format = "date-time")
          @Nullable String endsAt) {
    DeletedEvent withStartOf(Show show) {
      return new DeletedEvent(
          event,
          key,
          name,
          keyTaken,
          deletedAt,
          until,
          booked,
          show.startsAt(),
          show.timeZone(),
          show.endsAt());
    }
  }

  /** A workspace's deleted events, the most recently deleted first. */
  @Json
  @ResponseSchema
  record DeletedEvents(List<DeletedEvent> items) {}
}
