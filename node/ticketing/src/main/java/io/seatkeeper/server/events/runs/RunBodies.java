package io.seatkeeper.server.events.runs;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.events.details.EventDetailsBodies;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ApiEnum;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of runs. */
public final class RunBodies {
  static final String RUN_KEY = "The run's key: that of any of its dates, without the date suffix.";
  static final String DATES = "All its dates, earliest first.";

  private RunBodies() {}

  @Json
  @ResponseSchema
  public record Runs(
      @ApiDoc("The runs, sorted by date.") List<Run> items,
      @ApiDoc("Pass it as after to get the next page; absent on the last page.")
          @Nullable String next,
      @ApiDoc("The cells whose runs are missing from this page.") List<String> unreachableCells) {}

  @Json
  @ResponseSchema
  public record Run(
      @ApiDoc(RUN_KEY) String key,
      @ApiDoc("The key of the next date, or of the last if all are past or cancelled.")
          String event,
      @ApiDoc("That date's name.") String name,
      @ApiDoc("That date's poster.") @Nullable String picture,
      @ApiDoc("The places of all dates. Of a cancelled date, only those still sold count.")
          long seats,
      @ApiDoc("The sold places of all dates.") long booked,
      @ApiDoc("The money received for all dates, less refunds, by currency.") List<PaidAmount> paid,
      @ApiDoc(DATES) List<RunDate> dates,
      @ApiDoc("Pass it as after to continue the list after this run.") String cursor) {}

  @Json
  @ResponseSchema
  public record RunDates(@ApiDoc(RUN_KEY) String key, @ApiDoc(DATES) List<RunDate> dates) {}

  @Json
  @ResponseSchema
  public record RunDate(
      @ApiDoc("The event's key.") String key,
      @ApiDoc("The display name.") String name,
      @ApiDoc(value = "The start time; absent if not set.", format = "date-time")
          @Nullable String startsAt,
      @ApiDoc("The time zone for displaying the start time.") String timeZone,
      @ApiDoc("The state of the sale, as in the event.") String saleState,
      @ApiDoc("Whether the sale is stopped for everyone.") boolean saleStopped,
      @ApiDoc("Whether it stopped selling because an invariant was violated.") boolean fenced,
      @ApiDoc("Why changes to the run skip it; absent if they do not.") @Nullable DateLock locked,
      @ApiDoc("The number of places.") long seats,
      @ApiDoc("Sold places, including tickets that are offered for return.") long booked,
      @ApiDoc("Held places.") long held,
      @ApiDoc("Places that anyone can buy now.") long onSale,
      @ApiDoc("The money received, less refunds, by currency.") List<PaidAmount> paid,
      @ApiDoc("Absent for a free event.") @Nullable PriceRange priceRange,
      @ApiDoc(
              "The settings that a change from the requested event would replace. Absent in lists"
                  + " and for locked dates.")
          @Nullable List<String> differences,
      @ApiDoc(value = "The end time; absent if not set.", format = "date-time")
          @Nullable String endsAt) {}

  @Json
  @ResponseSchema
  public record PaidAmount(
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits,
      @ApiDoc("In minor units.") long amount) {
    static PaidAmount of(Map.Entry<String, Long> total) {
      return new PaidAmount(total.getKey(), Currencies.decimals(total.getKey()), total.getValue());
    }
  }

  @Json
  @ResponseSchema
  public record PriceRange(
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits,
      @ApiDoc("The lowest price without fees, in minor units.") long min,
      @ApiDoc("The highest price.") long max) {
    static @Nullable PriceRange of(Prices prices) {
      LongSummaryStatistics amounts =
          prices.prices().stream().mapToLong(Prices.Price::amount).summaryStatistics();
      return amounts.getCount() == 0
          ? null
          : new PriceRange(
              prices.currency(),
              Currencies.decimals(prices.currency()),
              amounts.getMin(),
              amounts.getMax());
    }
  }

  @Json
  @ApiDoc
  public record RunChange(
      @ApiDoc(
              value = "The settings that the other dates take from this event.",
              itemDescription = "A setting.")
          @FieldLimits(
              min = 1,
              max = 50,
              allowed = {
                "prices",
                "taxes",
                "payment-methods",
                "checkout",
                "name",
                "subtitle",
                "description",
                "poster",
                "venue",
                "times",
                "organiser",
                "age-limit",
                "access",
                "listing"
              })
          List<String> settings,
      @ApiDoc(
              value = "The dates to change; defaults to all others.",
              itemDescription = "An event's key.")
          @FieldLimits(min = 1)
          @Nullable List<String> dates,
      @ApiDoc(EventDetailsBodies.NOTIFY_BUYERS) @Nullable Boolean notifyBuyers) {}

  @Json
  @ApiDoc
  public record RunOpening(
      @ApiDoc(
              value = "The dates to put on sale; defaults to all.",
              itemDescription = "An event's key.")
          @FieldLimits(min = 1)
          @Nullable List<String> dates) {}

  @Json
  @ResponseSchema
  public record RunChangeResult(
      @ApiDoc("The outcome for each date, sorted by key.") List<DateOutcome> dates) {}

  @Json
  @ResponseSchema
  public record DateOutcome(
      @ApiDoc("The event's key.") String key,
      @ApiDoc("Past and cancelled dates are skipped. An unchanged one had the settings already.")
          DateResult outcome,
      @ApiDoc("The settings that were replaced, also before a rejection.") List<String> changed,
      @ApiDoc("The error code of a rejection.") @Nullable String code,
      @ApiDoc("The reason for a rejection.") @Nullable String detail,
      @ApiDoc("The labels or keys that a rejection is about.") @Nullable List<String> objects) {}

  @ApiEnum
  enum DateLock {
    PAST,
    CANCELLED
  }

  @ApiEnum
  enum DateResult {
    CHANGED,
    UNCHANGED,
    PAST,
    CANCELLED,
    REJECTED
  }
}
