package io.seatkeeper.server.sales.schedule;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request bodies that control when an event is on sale. */
public final class SaleRequests {

  private SaleRequests() {}

  /** A sale schedule, which replaces the previous one. */
  @Json
  @ApiDoc(value = "An on-sale time, presales, or both.", schemaName = "SaleSchedule")
  public record Schedule(
      @ApiDoc("When the general sale starts, in ISO 8601; null if no time is scheduled.")
          @FieldLimits(min = 1, max = ApiTimes.MAX_TIME)
          @Nullable String onSaleAt,
      @ApiDoc("The venue's IANA time zone; defaults to UTC.") @FieldLimits(max = 64)
          @Nullable String timeZone,
      @ApiDoc("The presales. A presale may continue after the general sale starts.")
          @FieldLimits(max = 32)
          @Nullable List<Presale> presales) {}

  /**
   * A period in which buyers with a code may buy.
   *
   * @param code null to keep the existing code
   */
  @Json
  @ApiDoc(schemaName = "SalePresale")
  public record Presale(
      @ApiDoc("The channel that the code unlocks; empty for seats without a channel.")
          @FieldLimits(max = 64)
          String channel,
      @ApiDoc("The code that buyers enter; defaults to the code of the channel's existing presale.")
          @FieldLimits(min = CommonRequests.MIN_CODE, max = CommonRequests.MAX_CODE)
          @Nullable String code,
      @ApiDoc("When the presale starts, in ISO 8601.")
          @FieldLimits(min = 1, max = ApiTimes.MAX_TIME)
          String from,
      @ApiDoc("When the presale ends.") @FieldLimits(min = 1, max = ApiTimes.MAX_TIME)
          String until) {}

  /** A change of a sale's state. */
  @Json
  @ApiDoc(schemaName = "SaleStep")
  public record State(
      @ApiDoc("The new state. paused stops buyers; stopped stops everyone.")
          @FieldLimits(allowed = {"draft", "scheduled", "on-sale", "paused", "stopped", "closed"})
          String state) {}
}
