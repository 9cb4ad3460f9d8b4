package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A clerk sells seats on the box office's seating chart, in a real browser. */
@Tag("slow")
class SeatingChartSaleTest {
  static final List<Look> SCREENS = List.of(Look.PHONE, Look.LIGHT);

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int shows;

  private final SmallShow show = new SmallShow(server, "show" + ++shows);
  @AutoClose private @Nullable BoxOfficeClerk clerk;

  @ParameterizedTest
  @FieldSource("SCREENS")
  void shouldCountASaleWithoutATillInTheSettlement(Look look) {
    enter(look);
    select("S-A-5");
    clerk().checkLayout("chart-sale-selected-" + look.width());
    clerk().click("#to-pay");
    clerk().find("#paid-elsewhere").waitFor();
    clerk().checkLayout("chart-sale-paying-" + look.width());

    clerk().click("#paid-elsewhere");

    assertThat(soldOrder().getString("state")).isEqualTo("captured");
    clerk().checkLayout("chart-sale-sold-" + look.width());
    JsonObject settlement = new JsonObject(server.get(show.path("/settlement")));
    assertThat(
            settlement
                .getJsonArray("sheets")
                .getJsonObject(0)
                .getJsonObject("sums")
                .getLong("total"))
        .isEqualTo(6500);
    assertThat(settlement.getInteger("bookedWithoutOrder")).isZero();
    clerk().assertContent();
  }

  @Test
  void shouldTakeCashIntoThisBrowsersTill() {
    enter(Look.LIGHT);
    clerk().go("event/" + show.key() + "/till");
    clerk().click("#open-till");
    clerk().find("#best").waitFor();
    select("S-A-5");
    clerk().click("#to-pay");
    clerk().find("#cash").waitFor();
    clerk().checkLayout("chart-sale-till");

    clerk().click("#cash");

    assertThat(soldOrder().getString("state")).isEqualTo("captured");
    JsonObject till =
        new JsonObject(server.get("/v1/open-tills")).getJsonArray("items").getJsonObject(0);
    assertThat(till.getLong("expected")).isEqualTo(6500);
    clerk().assertContent();
  }

  @Test
  void shouldGiveAwayASeatWithAnOrder() {
    enter(Look.LIGHT);
    select("S-A-5");

    clerk().click("#complimentary");
    clerk().click("#paid-elsewhere");

    assertThat(soldOrder().getLong("total")).isZero();
    assertThat(show.status("S-A-5")).isEqualTo("booked");
    clerk().assertContent();
  }

  @Test
  void shouldSellWhileThePublicSaleIsPaused() {
    enter(Look.LIGHT);
    server.put(show.path("/sale/state"), "{'state':'paused'}");
    select("S-A-5");

    clerk().click("#to-pay");
    clerk().click("#paid-elsewhere");

    assertThat(soldOrder().getString("state")).isEqualTo("captured");
  }

  @Test
  void shouldReleaseTheSeatsOfACancelledSale() {
    enter(Look.LIGHT);
    select("S-A-5");
    clerk().click("#to-pay");

    clerk().click("#give-up");

    clerk().find("#to-pay").waitFor();
    assertThat(show.status("S-A-5")).isEqualTo("free");
    clerk().assertContent();
  }

  @ParameterizedTest
  @FieldSource("SCREENS")
  void shouldPointOutPlacesThatWereBookedWithoutAnOrder(Look look) {
    enter(look);
    server.post(show.path("/bookings"), "{'objects':['S-C-3','S-C-4']}");

    clerk().go("event/" + show.key() + "/books");
    clerk().awaitText("Places booked without an order (not included): 2");
    clerk().checkLayout("without-order-settlement-" + look.width());
    clerk().go("event/" + show.key() + "/end");
    clerk().click("#call-off");
    clerk().awaitText("2 places were booked without an order. The cancellation voids");
    clerk().checkLayout("without-order-cancelling-" + look.width());
    clerk().click("#call-off-now");
    clerk().find("#called-off #without-order").waitFor();
    clerk().checkLayout("without-order-cancelled-" + look.width());
    clerk().assertContent();
  }

  private BoxOfficeClerk clerk() {
    return Objects.requireNonNull(clerk, "a test enters first");
  }

  private void enter(Look look) {
    show.putOnSale();
    show.setPrices(6500);
    clerk = new BoxOfficeClerk(browser, look, server);
    clerk().logIn();
  }

  private void select(String label) {
    clerk().go("event/" + show.key() + "/map").awaitMap();
    clerk().click("#tool-sell");
    clerk().fill("#add-label", label);
    clerk().page().keyboard().press("Enter");
    clerk().find("#to-pay").waitFor();
  }

  private JsonObject soldOrder() {
    return new JsonObject(
        server.get(show.path("/orders/" + clerk().find("#sold code").textContent())));
  }
}
