package io.seatkeeper.server.api.payments;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.context.Requests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies about tills, and what is told of them. */
public final class TillRequests {
  static final int NAME = 60;
  static final long MAX_CASH = 1_000_000_000_000L;

  private TillRequests() {}

  /** A till to open. */
  @Json
  @ApiDoc
  public record NewTill(
      @ApiDoc("What people call it.") @FieldLimits(least = 1, most = NAME) String name,
      @ApiDoc("The currency that it takes, ISO 4217.") @FieldLimits(least = 3, most = 3)
          String currency,
      @ApiDoc("The change that is in it, in minor units.") @FieldLimits(most = MAX_CASH)
          long change) {}

  /** Money for an order that somebody at a till has taken. */
  @Json
  @ApiDoc
  public record TillPayment(
      @ApiDoc("The key of an event of the order's.") @FieldLimits(least = 1, most = Requests.KEY)
          String event,
      @ApiDoc("The order's reference.") @FieldLimits(least = 1, most = 20) String order,
      @ApiDoc("How it was paid: in cash, or with the till's own card terminal.")
          @FieldLimits(words = {"cash", "terminal"})
          String way) {}

  /** An order whose money somebody at a till has returned. */
  @Json
  @ApiDoc("All that is due is returned.")
  public record TillRefund(
      @ApiDoc("The key of an event of the order's.") @FieldLimits(least = 1, most = Requests.KEY)
          String event,
      @ApiDoc("The order's reference.") @FieldLimits(least = 1, most = 20) String order,
      @ApiDoc("How it was returned: in cash, or with the till's own card terminal.")
          @FieldLimits(words = {"cash", "terminal"})
          String way) {}

  /** A till to close. */
  @Json
  @ApiDoc
  public record TillClosing(
      @ApiDoc("The cash that was counted, in minor units.") @FieldLimits(most = MAX_CASH)
          long counted) {}

  /**
   * A till as the catalogue keeps it: its sums are those of its orders, until it is closed.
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
  }

  /** An order from elsewhere that is paid at a till: no other one may take its money. */
  @Json
  public record Collected(String till, String way) {
    static final Collected NONE = new Collected("", "");
  }

  /** What a till has taken and returned, in minor units. */
  @Json
  @ResponseSchema
  public record TillSums(
      @ApiDoc("For how many orders it took money.") int orders,
      @ApiDoc("Taken in cash, in minor units.") long cash,
      @ApiDoc("Taken with the card terminal.") long terminal,
      @ApiDoc("Returned in cash.") long cashReturned,
      @ApiDoc("Returned with the card terminal.") long terminalReturned) {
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

  /** A till as people see it. */
  @Json
  @ResponseSchema
  public record Till(
      @ApiDoc("Its id.") String till,
      @ApiDoc("What people call it.") String name,
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("Digits behind the point of an amount.") int currencyDigits,
      @ApiDoc(value = "When it was opened.", format = "date-time") String openedAt,
      @ApiDoc(value = "When it was closed; left out while it is open.", format = "date-time")
          @Nullable String closedAt,
      @ApiDoc("The change that was in it at first, in minor units.") long change,
      TillSums sums,
      @ApiDoc("The cash that should be in it.") long expected,
      @ApiDoc("The cash that was counted at the end.") @Nullable Long counted,
      @ApiDoc("What was counted too much; less than 0 for too little.")
          @Nullable Long difference) {}

  /** The tills of a workspace, the latest first. */
  @Json
  @ResponseSchema
  public record Tills(@ApiDoc("The tills.") List<Till> items) {}
}
