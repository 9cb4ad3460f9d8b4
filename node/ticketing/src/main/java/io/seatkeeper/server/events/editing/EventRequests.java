package io.seatkeeper.server.events.editing;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.replication.placement.Locality;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import org.jspecify.annotations.Nullable;

/** Request bodies that create and update events. */
public final class EventRequests {
  private EventRequests() {}

  @Json
  @ApiDoc
  public record NewEvent(
      @ApiDoc(
              "name or group.name, each [a-z0-9][a-z0-9_-]{0,63}; the part before the dot is the"
                  + " placement group.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_KEY)
          String key,
      @ApiDoc("The chart's key.") @FieldLimits(min = 1, max = 64) String chart,
      @ApiDoc("The chart's version; defaults to the latest.") @FieldLimits(min = 1)
          @Nullable Integer chartVersion,
      @ApiDoc("The display name; defaults to the key.") @FieldLimits(max = 256)
          @Nullable String name,
      @Nullable Settings settings,
      @ApiDoc(
              "Whether the event is a draft until its sale is scheduled or opened. By default it is"
                  + " on sale immediately.")
          @Nullable Boolean draft,
      @ApiDoc(
              "The region of the cell that stores the event and its buyers' data; by default the"
                  + " cell with the fewest events. All events of a placement group are in one"
                  + " cell.")
          @FieldLimits(min = 1, max = Locality.MAX_NAME)
          @Nullable String region) {}

  @Json
  @ApiDoc
  public record EventPatch(
      @ApiDoc("The display name.") @FieldLimits(max = 256) @Nullable String name,
      @Nullable Settings settings,
      @ApiDoc(
              "Another version of the event's chart, sent in a separate request; 0 for the latest."
                  + " If sold or held places would be lost, the request is rejected and lists"
                  + " them.")
          @FieldLimits(min = 0)
          @Nullable Integer chartVersion) {}

  @Json
  @ApiDoc("Omitted fields are unchanged.")
  public record Settings(
      @ApiDoc("The maximum number of places per buyer; 0 for no limit.")
          @FieldLimits(max = 1_000_000)
          @Nullable Integer purchaseLimit,
      @ApiDoc("The maximum number of places that one hold token may hold at once.")
          @FieldLimits(min = 1, max = 1000)
          @Nullable Integer objectsPerToken,
      @ApiDoc("The maximum hold duration that the event accepts.")
          @FieldLimits(min = 1000, max = 2_592_000_000L)
          @Nullable Long maxHoldMillis,
      @ApiDoc("How many times a hold token with holds in this event may be extended.")
          @FieldLimits(max = 100)
          @Nullable Integer maxExtensions,
      @ApiDoc("The maximum total extension.") @FieldLimits(max = 2_592_000_000L)
          @Nullable Long maxExtendedMillis,
      @ApiDoc(
              "Whether to reject a buyer's selection that leaves a single-seat gap, if shifting it"
                  + " by one seat would avoid the gap. Does not apply to the secret key. Requires"
                  + " feature version 5.")
          @Nullable Boolean refuseLoneSeats,
      @ApiDoc(
              "Whether buyers may omit their email address on the event's own page. API orders"
                  + " never need one. Requires feature version 8.")
          @Nullable Boolean mailOptional) {
    static SettingsChange toSettingsChange(@Nullable Settings settings) {
      return settings == null
          ? SettingsChange.NONE
          : new SettingsChange(
              settings.purchaseLimit,
              settings.objectsPerToken,
              settings.maxHoldMillis,
              settings.maxExtensions,
              settings.maxExtendedMillis,
              settings.refuseLoneSeats);
    }
  }
}
