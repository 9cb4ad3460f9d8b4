package io.seatkeeper.server.api.admin.events;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.server.api.inventory.context.CommonRequests;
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
          @FieldLimits(least = 1, most = CommonRequests.KEY)
          String key,
      @ApiDoc("The chart's key.") @FieldLimits(least = 1, most = 64) String chart,
      @ApiDoc("The chart's version; defaults to the latest.") @FieldLimits(least = 1)
          @Nullable Integer chartVersion,
      @ApiDoc("The display name; defaults to the key.") @FieldLimits(most = 256)
          @Nullable String name,
      @Nullable Settings settings,
      @ApiDoc(
              "Whether the event is a draft until its sale is scheduled or opened. By default it is"
                  + " on sale immediately.")
          @Nullable Boolean draft) {}

  @Json
  @ApiDoc
  public record EventPatch(
      @ApiDoc("The display name.") @FieldLimits(most = 256) @Nullable String name,
      @Nullable Settings settings,
      @ApiDoc(
              "Another version of the event's chart, sent in a separate request; 0 for the latest."
                  + " If sold or held places would be lost, the request is rejected and lists"
                  + " them.")
          @FieldLimits(least = 0)
          @Nullable Integer chartVersion) {}

  @Json
  @ApiDoc("Omitted fields are unchanged.")
  public record Settings(
      @ApiDoc("The maximum number of places per buyer; 0 for no limit.")
          @FieldLimits(most = 1_000_000)
          @Nullable Integer purchaseLimit,
      @ApiDoc("The maximum number of places that one hold token may hold at once.")
          @FieldLimits(least = 1, most = 1000)
          @Nullable Integer objectsPerToken,
      @ApiDoc("The maximum hold duration that the event accepts.")
          @FieldLimits(least = 1000, most = 2_592_000_000L)
          @Nullable Long maxHoldMillis,
      @ApiDoc("How many times a hold token with holds in this event may be extended.")
          @FieldLimits(most = 100)
          @Nullable Integer maxExtensions,
      @ApiDoc("The maximum total extension.") @FieldLimits(most = 2_592_000_000L)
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
