package io.seatkeeper.server.api.salesrules;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies that say when an event is on sale. */
public final class SaleRequests {
  public static final int TIME = 40;
  public static final int LEAST_CODE = 4;
  public static final int CODE = 64;

  private SaleRequests() {}

  /** An announcement, in place of the one before. */
  @Json
  @ApiDoc(value = "A time, presales, or both.", as = "SaleSchedule")
  public record Schedule(
      @ApiDoc("When everybody may buy, ISO 8601; null when no time is announced.")
          @FieldLimits(least = 1, most = TIME)
          @Nullable String onSaleAt,
      @ApiDoc("The venue's time zone by its IANA name; UTC when left out.") @FieldLimits(most = 64)
          @Nullable String timeZone,
      @ApiDoc("Who may buy before; a presale may outlast the opening.") @FieldLimits(most = 32)
          @Nullable List<Presale> presales) {}

  /**
   * A time in which buyers with a code may buy.
   *
   * @param code null to keep the one that was announced before
   */
  @Json
  @ApiDoc(as = "SalePresale")
  public record Presale(
      @ApiDoc("The channel that the code opens; empty for what belongs to none.")
          @FieldLimits(most = 64)
          String channel,
      @ApiDoc("What buyers type. Left out: the code that the channel's presale has already.")
          @FieldLimits(least = LEAST_CODE, most = CODE)
          @Nullable String code,
      @ApiDoc("Its beginning, ISO 8601.") @FieldLimits(least = 1, most = TIME) String from,
      @ApiDoc("Its end.") @FieldLimits(least = 1, most = TIME) String until) {}

  /** A step of a sale. */
  @Json
  @ApiDoc(as = "SaleStep")
  public record State(
      @ApiDoc("The next state. paused stops buyers, stopped stops everybody.")
          @FieldLimits(words = {"draft", "scheduled", "on-sale", "paused", "stopped", "closed"})
          String state) {}
}
