package io.seatkeeper.server.api.events;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.shows.ShowRequests.Show;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies about events that are deleted. */
public final class DeletionBodies {
  private DeletionBodies() {}

  /** What is to become of a deleted event. */
  @Json
  @ApiDoc("Whether the event is deleted.")
  public record Deletion(
      @ApiDoc("false brings it back, with everything that was in it; true leaves it as it is.")
          boolean deleted) {}

  /** An event that can be brought back. */
  @Json
  @ResponseSchema
  record DeletedEvent(
      @ApiDoc("By which name it is found.") String event,
      @ApiDoc("The key that it had.") String key,
      String name,
      @ApiDoc("Whether another event has the key now: this one cannot come back then.")
          boolean keyTaken,
      @ApiDoc(format = "date-time") String deletedAt,
      @ApiDoc(
              value = "When it is forgotten. It stays longer while money is to be returned.",
              format = "date-time")
          String until,
      @ApiDoc(value = "Places that people have.", format = "int64") long booked,
      @ApiDoc(value = "When its show begins; absent when nobody has said it.", format = "date-time")
          @Nullable String startsAt,
      @ApiDoc("In which that time is told.") @Nullable String timeZone) {
    DeletedEvent of(Show show) {
      return new DeletedEvent(
          event, key, name, keyTaken, deletedAt, until, booked, show.startsAt(), show.timeZone());
    }
  }

  /** All such events of a workspace, the last deleted one first. */
  @Json
  @ResponseSchema
  record DeletedEvents(List<DeletedEvent> items) {}
}
