package io.seatkeeper.server.payment.tills;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of tills. */
public final class TillRequests {
  static final int NAME = 60;
  static final long MAX_CASH = 1_000_000_000_000L;

  private TillRequests() {}

  @Json
  @ApiDoc
  public record NewTill(
      @ApiDoc("The till's name.") @FieldLimits(min = 1, max = NAME) String name,
      @ApiDoc("The till's currency, ISO 4217.") @FieldLimits(min = 3, max = 3) String currency,
      @ApiDoc("The opening float, in minor units.") @FieldLimits(max = MAX_CASH) long change) {}

  @Json
  @ApiDoc
  public record TillPayment(
      @ApiDoc("The key of one of the order's events.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_KEY)
          String event,
      @ApiDoc("The order's reference.") @FieldLimits(min = 1, max = 20) String order,
      @ApiDoc("How it was paid: in cash, or with the till's own card terminal.")
          @FieldLimits(allowed = {"cash", "terminal"})
          String way,
      @ApiDoc(
              "The amount taken, in minor units; defaults to all that is still to be paid. After a"
                  + " part, the order is a reservation for the rest. Needs feature version 34.")
          @FieldLimits(min = 1, max = MAX_CASH)
          @Nullable Long amount) {}

  @Json
  @ApiDoc("Refunds the full amount due.")
  public record TillRefund(
      @ApiDoc("The key of one of the order's events.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_KEY)
          String event,
      @ApiDoc("The order's reference.") @FieldLimits(min = 1, max = 20) String order,
      @ApiDoc("How it was refunded: in cash, or with the till's own card terminal.")
          @FieldLimits(allowed = {"cash", "terminal"})
          String way) {}

  @Json
  @ApiDoc
  public record TillClosing(
      @ApiDoc("The cash that was counted, in minor units.") @FieldLimits(max = MAX_CASH)
          long counted) {}

  /**
   * A stored till. Until it is closed, its sums are computed from its orders.
   *
   * @param closedAt null while it is open
   */
  @Json
  public record KeptTill(
      String name,
      String currency,
      long change,
      String openedAt,
      @Nullable String closedAt,
      long counted,
      @Nullable TillSums sums) {
    static final KeptTill NONE = new KeptTill("", "", 0, "", null, 0, null);

    KeptTill withSums(TillSums total) {
      return new KeptTill(name, currency, change, openedAt, closedAt, counted, total);
    }
  }

  /** The till that collected a reservation before feature version 34. */
  @Json
  public record Collected(String till, String way) {
    static final Collected NONE = new Collected("", "");
  }

  /** A till's payments and refunds, in minor units. */
  @Json
  @ResponseSchema
  public record TillSums(
      @ApiDoc("The number of orders paid at the till.") int orders,
      @ApiDoc("Taken in cash, in minor units.") long cash,
      @ApiDoc("Taken with the card terminal.") long terminal,
      @ApiDoc("Refunded in cash.") long cashReturned,
      @ApiDoc("Refunded with the card terminal.") long terminalReturned) {
    static final TillSums NONE = new TillSums(0, 0, 0, 0, 0);

    TillSums plus(TillSums other) {
      return new TillSums(
          orders + other.orders,
          cash + other.cash,
          terminal + other.terminal,
          cashReturned + other.cashReturned,
          terminalReturned + other.terminalReturned);
    }
  }

  @Json
  @ResponseSchema
  public record Till(
      @ApiDoc("The till's id.") String till,
      @ApiDoc("The till's name.") String name,
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits,
      @ApiDoc(value = "When it was opened.", format = "date-time") String openedAt,
      @ApiDoc(value = "When it was closed; absent while it is open.", format = "date-time")
          @Nullable String closedAt,
      @ApiDoc("The opening float, in minor units.") long change,
      TillSums sums,
      @ApiDoc("The expected cash.") long expected,
      @ApiDoc("The cash counted at closing.") @Nullable Long counted,
      @ApiDoc("Counted minus expected cash; negative for a shortfall.")
          @Nullable Long difference) {}

  /** The tills of a workspace, the latest first. */
  @Json
  @ResponseSchema
  public record Tills(@ApiDoc("The tills.") List<Till> items) {}

  @Json
  @ResponseSchema
  public record TillPage(
      @ApiDoc("The tills, the latest opened first.") List<Till> items,
      @ApiDoc("Pass it as after to get the next page; absent on the last page.")
          @Nullable String next) {}
}
