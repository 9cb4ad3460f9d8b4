package io.seatkeeper.systemtests;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.function.IntUnaryOperator;

/**
 * What a browser hears of a sale that went well until nobody could pay any more. The node's own
 * figures are changed on their way: a real one would take minutes and a crowd.
 */
final class StandingSale {
  private static final int SECONDS = 600;
  private static final int WELL_SECONDS = 480;

  private volatile long standstillMillis = 120_000;

  /** Tells the page of it from now on. */
  StandingSale in(Page page) {
    page.route("**/figures", this::tell);
    return this;
  }

  /** Somebody buys again. */
  void goOn() {
    standstillMillis = 0;
  }

  private void tell(Route route) {
    APIResponse response = route.fetch();
    JsonObject figures = new JsonObject(response.text());
    figures
        .put("standstillMillis", standstillMillis)
        .put("onSale", 6214)
        .put("seats", 20_000)
        .put("booked", 9_480)
        .put("held", 4_306)
        .put("free", 6_214);
    figures
        .getJsonObject("series")
        .put("sold", counts(second -> second < WELL_SECONDS ? 30 + wave(second) : 0))
        .put("held", counts(second -> 38 + 2 * wave(second)))
        .put("expired", counts(second -> second < WELL_SECONDS ? 3 : 35))
        .put("attempts", counts(second -> 24 + wave(second)))
        .put("refusals", counts(second -> 2 + wave(second) / 3))
        .put("askedToWait", counts(second -> 12 + 3 * wave(second)));
    route.fulfill(new Route.FulfillOptions().setResponse(response).setBody(figures.encode()));
  }

  private static int wave(int second) {
    return (int) (4 + 3 * Math.sin(second / 9.0) + second * 7 % 3);
  }

  private static JsonArray counts(IntUnaryOperator count) {
    JsonArray counts = new JsonArray();
    for (int second = 0; second < SECONDS; second++) {
      counts.add(count.applyAsInt(second));
    }
    return counts;
  }
}
