package io.seatkeeper.server.datakinds;

import java.util.List;
import java.util.stream.Stream;

/** Whether going live copies data from the test workspace, and if not, why. */
public enum OnGoLive {
  COPY,
  /** Created anew in the live workspace, by code of its own. */
  CUSTOM,
  /** Bookkeeping that is of no use outside the test workspace. */
  SKIP,
  /** Orders with their buyers, mails, receipts and disputes: no money was real. */
  SKIP_SALES("sales"),
  /** Announced openings and waiting rooms: nothing goes on sale by itself. */
  SKIP_SCHEDULES("schedules"),
  SKIP_TILLS("tills"),
  /** Scanner codes and scans belong to the test tickets. */
  SKIP_CHECK_IN("door"),
  /** Keys and sessions: a key that was passed around for testing must not open live sales. */
  SKIP_KEYS("keys"),
  /** Live payments need live keys. Mail server and address hold for all workspaces. */
  SKIP_CARD_KEYS("card-keys"),
  /** Every event becomes a draft that is not cancelled; deleted ones are not created again. */
  SKIP_ENDED_EVENTS("ended-events");

  private final String apiName;

  OnGoLive() {
    this("");
  }

  OnGoLive(String apiName) {
    this.apiName = apiName;
  }

  /** The API's names for the data that an organiser loses by going live. */
  public static List<String> skippedCategories() {
    return Stream.of(values()).map(value -> value.apiName).filter(name -> !name.isEmpty()).toList();
  }
}
