package io.seatkeeper.server.api.events;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.shows.ShowRequests.Show;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Says;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies about events that are deleted. */
public final class DeletionDocuments {
  private DeletionDocuments() {}

  /** What is to become of a deleted event. */
  @Json
  @Says("Whether the event is deleted.")
  public record Deletion(
      @Says("false brings it back, with everything that was in it; true leaves it as it is.")
          boolean deleted) {}

  /** An event that can be brought back. */
  @Json
  @Answered
  record DeletedEvent(
      @Says("By which name it is found.") String event,
      @Says("The key that it had.") String key,
      String name,
      @Says("Whether another event has the key now: this one cannot come back then.")
          boolean keyTaken,
      @Says(format = "date-time") String deletedAt,
      @Says(
              value = "When it is forgotten. It stays longer while money is to be returned.",
              format = "date-time")
          String until,
      @Says(value = "Places that people have.", format = "int64") long booked,
      @Says(value = "When its show begins; absent when nobody has said it.", format = "date-time")
          @Nullable String startsAt,
      @Says("In which that time is told.") @Nullable String timeZone) {
    DeletedEvent of(Show show) {
      return new DeletedEvent(
          event, key, name, keyTaken, deletedAt, until, booked, show.startsAt(), show.timeZone());
    }
  }

  /** All such events of a workspace, the last deleted one first. */
  @Json
  @Answered
  record DeletedEvents(List<DeletedEvent> items) {}
}
