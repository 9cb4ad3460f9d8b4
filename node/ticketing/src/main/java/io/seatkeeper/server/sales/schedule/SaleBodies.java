package io.seatkeeper.server.sales.schedule;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.livefeed.LiveAnnouncement;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The public status of an event's sale. Contains neither presale codes nor their hashes. */
public final class SaleBodies {

  private static final JsonType<Sale> SALE = Json.type(Sale.class);
  private static final int EXPECTED_BYTES = 512;

  private final LongSupplier wallMillis;

  public SaleBodies(LongSupplier wallMillis) {
    this.wallMillis = wallMillis;
  }

  /** The status of a sale. */
  @io.avaje.jsonb.Json
  @ResponseSchema(schemaName = "EventSale", writesNulls = true)
  public record Sale(
      @ApiDoc("The state of the sale.") SaleState state,
      @ApiDoc("Whether it has ever been on general sale.") boolean opened,
      @ApiDoc(
              value = "When the general sale starts or started; null if no time is scheduled.",
              format = "date-time")
          @Nullable String onSaleAt,
      @ApiDoc("Time until it opens automatically; null if it will not.")
          @Nullable Long opensInMillis,
      @ApiDoc("The venue's IANA time zone.") String timeZone,
      @ApiDoc("The presales, which require a code.") List<Presale> presales,
      @ApiDoc(value = "The node's time at this response.", format = "date-time") String now,
      @ApiDoc("Whether sales are also stopped for the shop's servers and the box office.")
          boolean stopped,
      @ApiDoc(
              value =
                  "Notes on the change made by this request, such as a presale whose channel has no"
                      + " seats.",
              itemDescription = "A sentence.")
          List<String> notes) {}

  /** The status of a presale. */
  @io.avaje.jsonb.Json
  @ResponseSchema(schemaName = "PresaleState")
  record Presale(
      @ApiDoc("The channel that its code unlocks; empty for seats without a channel.")
          String channel,
      @ApiDoc(value = "When the presale starts.", format = "date-time") String from,
      @ApiDoc(value = "When the presale ends.", format = "date-time") String until,
      @ApiDoc("Whether it is running now.") boolean running,
      @ApiDoc("Time until it starts; 0 once it has started.") long startsInMillis,
      @ApiDoc("Time until it ends.") long endsInMillis) {}

  /**
   * Returns the live feed message sent first on connection, and whenever the sale changes or the
   * withheld seats may have.
   */
  public LiveAnnouncement announcement() {
    return new LiveAnnouncement(
        "sale",
        Set.of(EventFact.SALE_CHANGED, EventFact.SALE_OPENED),
        true,
        true,
        (view, event) -> {
          EventSale sale = event.sale();
          long appliedMillis = view.wallMillis();
          return () -> toJson(sale, appliedMillis, List.of());
        });
  }

  /**
   * Serialises a sale's current status.
   *
   * @param appliedWallMillis the wall time that the sale's shard has reached
   * @param notes warnings for the organiser
   */
  public byte[] toJson(EventSale sale, long appliedWallMillis, List<String> notes) {
    Sale document = describeSale(sale, Math.max(appliedWallMillis, now()), notes);
    return Json.write(
        EXPECTED_BYTES,
        writer -> {
          writer.serializeNulls(true);
          SALE.toJson(document, writer);
        });
  }

  public long now() {
    return wallMillis.getAsLong();
  }

  private static Sale describeSale(EventSale sale, long now, List<String> notes) {
    SaleSchedule schedule = sale.schedule();
    long opensAt = sale.opensAtWallMillis();
    return new Sale(
        sale.state(),
        sale.opened(),
        schedule.onSaleWallMillis() == 0 ? null : formatTime(schedule.onSaleWallMillis()),
        opensAt == Long.MAX_VALUE ? null : Math.max(0, opensAt - now),
        ApiTimes.timeZoneOf(schedule),
        schedule.presales().stream().map(window -> describePresale(window, now)).toList(),
        formatTime(now),
        sale.stopped(),
        notes);
  }

  private static Presale describePresale(PresaleWindow window, long now) {
    return new Presale(
        window.channel(),
        formatTime(window.fromWallMillis()),
        formatTime(window.untilWallMillis()),
        window.fromWallMillis() <= now && now < window.untilWallMillis(),
        Math.max(0, window.fromWallMillis() - now),
        Math.max(0, window.untilWallMillis() - now));
  }

  private static String formatTime(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }

  public static SaleState parseState(String word) {
    return SaleState.valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }
}
