package io.seatkeeper.server.api.events;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.server.api.context.Requests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import org.jspecify.annotations.Nullable;

/** Requests that make and change events. */
public final class EventRequests {
  private EventRequests() {}

  /** An event to put on sale. */
  @Json
  @ApiDoc
  public record NewEvent(
      @ApiDoc(
              "name or group.name, each [a-z0-9][a-z0-9_-]{0,63}; what stands before the dot is the"
                  + " placement group.")
          @FieldLimits(least = 1, most = Requests.KEY)
          String key,
      @ApiDoc("The chart's key.") @FieldLimits(least = 1, most = 64) String chart,
      @ApiDoc("The chart's version; the newest when left out.") @FieldLimits(least = 1)
          @Nullable Integer chartVersion,
      @ApiDoc("What people read; the key when left out.") @FieldLimits(most = 256)
          @Nullable String name,
      @Nullable Settings settings,
      @ApiDoc(
              "Whether buyers wait until its sale is announced or opened; on sale at once when left"
                  + " out.")
          @Nullable Boolean draft) {}

  /** What to change of an event. */
  @Json
  @ApiDoc
  public record EventPatch(
      @ApiDoc("What people read.") @FieldLimits(most = 256) @Nullable String name,
      @Nullable Settings settings,
      @ApiDoc(
              "Another version of its chart, in a request of its own; 0 for the newest. Refused"
                  + " with the places where something sold or held would go.")
          @FieldLimits(least = 0)
          @Nullable Integer chartVersion) {}

  /** An event's rules; what is left out stays as it is. */
  @Json
  @ApiDoc("What is left out stays as it is.")
  public record Settings(
      @ApiDoc("People one buyer may have; 0 for no limit.") @FieldLimits(most = 1_000_000)
          @Nullable Integer purchaseLimit,
      @ApiDoc("People one hold token may hold at once.") @FieldLimits(least = 1, most = 1000)
          @Nullable Integer objectsPerToken,
      @ApiDoc("The longest lease the event accepts.")
          @FieldLimits(least = 1000, most = 2_592_000_000L)
          @Nullable Long maxHoldMillis,
      @ApiDoc("How often a hold token may be extended that holds something here.")
          @FieldLimits(most = 100)
          @Nullable Integer maxExtensions,
      @ApiDoc("By how much in all.") @FieldLimits(most = 2_592_000_000L)
          @Nullable Long maxExtendedMillis,
      @ApiDoc(
              "Whether buyers are refused a choice that leaves a single free seat between taken"
                  + " ones, where one seat further would leave none. With the secret key everything"
                  + " can be held. Needs behaviour version 5.")
          @Nullable Boolean refuseLoneSeats,
      @ApiDoc(
              "Whether buyers may leave out their mail address on the event's own page. Orders over"
                  + " the API need none. Needs behaviour version 8.")
          @Nullable Boolean mailOptional) {
    /** What the engine is to change. */
    static SettingsChange change(@Nullable Settings wanted) {
      return wanted == null
          ? SettingsChange.NONE
          : new SettingsChange(
              wanted.purchaseLimit,
              wanted.objectsPerToken,
              wanted.maxHoldMillis,
              wanted.maxExtensions,
              wanted.maxExtendedMillis,
              wanted.refuseLoneSeats);
    }
  }
}
