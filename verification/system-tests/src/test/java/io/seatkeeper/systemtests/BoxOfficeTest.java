package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.SelectOption;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Somebody runs a show from the box office, in a real browser. */
@Tag("slow")
class BoxOfficeTest {
  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int shows;

  @AutoClose private BoxOfficeClerk clerk;
  private SmallShow show;

  @BeforeEach
  void enter() {
    show = new SmallShow(server, "show" + ++shows);
    clerk = new BoxOfficeClerk(browser, Look.DARK, server);
  }

  @Test
  void shouldRunAShowFromTheSeatingChartToTheExports() {
    clerk.logIn();
    uploadTheDrawing();
    createTheEvent();
    priceTheTickets();
    clerk.click("#onward");
    clerk.find("#open").waitFor();
    assertThat(clerk.find(".told").count()).as("what was said of the prices").isZero();
    clerk.click("#open");
    clerk.click("#sell-anyway");
    clerk.awaitText("On sale: anyone can buy now.");

    String order = show.buy("S-A-1");
    clerk.go("event/" + show.key() + "/live");
    clerk.awaitText("€66.50");
    clerk.navigate("Reports");
    List<List<String>> orders = clerk.downloadSheet("#orders-sheet");
    List<List<String>> report = clerk.downloadSheet("#report-sheet");

    assertThat(orders.get(1)).contains(order, "S-A-1", "captured");
    assertThat(report).anySatisfy(row -> assertThat(row).contains("stalls"));
    clerk.assertContent(422);
  }

  private void uploadTheDrawing() {
    clerk.click("#new");
    clerk.upload("hall.json", SmallHall.faultyDrawing());
    clerk.awaitText("hall.json: 3 errors");
    clerk.find("office-faults canvas").waitFor();
    assertThat(clerk.find("office-faults li").count()).isEqualTo(3);
    assertThat(clerk.find("office-faults li").allInnerTexts())
        .allSatisfy(fault -> assertThat(fault).doesNotContain("not shown"))
        .anySatisfy(fault -> assertThat(fault).contains("S-B-3", "already used"));
    clerk.find("office-faults li button").first().click();

    clerk.upload("hall.json", SmallHall.drawing());
    clerk.awaitText("80 tickets can be sold.");
    assertThat(clerk.find("office-faults").count()).isZero();
  }

  private void createTheEvent() {
    clerk.fill("#name", "A small show");
    assertThat(clerk.find("#key").inputValue()).isEqualTo("a-small-show");
    clerk.click("#more summary");
    clerk.fill("#key", show.key());
    clerk.fill("#limit", "6");
    clerk.click("#create");
    clerk.find("office-prices #free").waitFor();
    clerk.awaitText("A small show has been saved as a draft");
    assertThat(server.get(show.path("")))
        .contains("\"saleState\":\"draft\"", "\"purchaseLimit\":6");
  }

  private void priceTheTickets() {
    clerk.find("#free").uncheck();
    clerk.fill("#fee-ticket", "1.50");
    clerk.fill("[aria-label='Stalls, Adult']", "65");
    clerk.fill("[aria-label='Floor, Adult']", "40.00");
    clerk.click("#save");
    clerk.awaitText("Saved. New orders use these prices");
    assertThat(server.get(show.path("/prices")))
        .contains("\"currency\":\"EUR\"", "\"feePerTicket\":150", "\"amount\":6500");
  }

  /** Browsers give forints no digits after the point, ISO 4217 two; yen have none, dinars three. */
  @ParameterizedTest
  @CsvSource({"HUF,800000", "JPY,8000", "KWD,8000000"})
  void shouldChargeThePriceThatWasTyped(String currency, int minorUnits) {
    show.putOnSale();
    clerk.logIn().go("event/" + show.key() + "/prices");
    clerk.find("#free").uncheck();
    clerk.find("#currency").selectOption(currency);
    clerk.fill("[aria-label='Stalls, Adult']", "8000");
    clerk.click("#save");

    clerk.awaitText("Saved. New orders use these prices");
    assertThat(server.get(show.path("/prices")))
        .contains("\"currency\":\"" + currency + "\"", "\"amount\":" + minorUnits + "}");
  }

  @ParameterizedTest
  @CsvSource({"'65,50',2,6550", "'65.5',2,6550", "'8,000',3,NaN", "'80.50',0,NaN"})
  void shouldRejectAnAmbiguousAmount(String text, int digits, String minorUnits) {
    clerk.page().navigate(server.url("/admin"));
    String read =
        "async ([text, digits]) =>"
            + " String((await import('/page/office-words.js')).minorUnits(text, digits))";

    assertThat(clerk.page().evaluate(read, List.of(text, digits))).isEqualTo(minorUnits);
  }

  @Test
  void shouldCreateAVenueFromAnExcelList() {
    String list = "Saalplan;;\nBereich;Reihe;Platz\nParkett Süd;A;1-12\nParkett Süd;B;1-14\n";
    clerk.logIn();
    clerk.click("#new");

    clerk.upload("saal.csv", "A;1\nA;2\n".getBytes(UTF_8));
    clerk.awaitText("The list has no column headings.");
    clerk.click("#leave-list");
    clerk.upload("saal.csv", list.getBytes(Charset.forName("windows-1252")));
    clerk.click("#use-list");
    clerk.awaitText("Saalplan: 26 tickets can be sold.");
    clerk.awaitText("was read as Windows-1252");
    clerk.fill("#name", "Liederabend");
    clerk.click("#create");

    clerk.awaitText("Liederabend has been saved as a draft");
    assertThat(server.get("/v1/events/liederabend/chart")).contains("Parkett Süd-B-14");
  }

  @Test
  void shouldImportAPretixResponseAndReportAdjustments() {
    String answer =
        """
        {"id":1,"layout":{"name":"Hall","categories":[{"name":"All"}],"zones":[{"name":"Hall",
         "position":{"x":0,"y":0},"rows":[{"row_number":"A","seats":[
          {"seat_guid":"a","seat_number":"1","position":{"x":0,"y":0},"category":"All"},
          {"seat_guid":"a","seat_number":"1","position":{"x":20,"y":0},"category":"All"}]}]}]}}
        """;
    clerk.logIn();
    clerk.click("#new");

    clerk.upload("hall.json", answer.getBytes(UTF_8));
    clerk.awaitText("hall.json: 1 error");
    assertThat(clerk.find("office-faults li").innerText())
        .contains("Hall-A-1", "already used")
        .doesNotContain("not shown");

    clerk.upload("hall.json", answer.replaceFirst("\"a\"", "\"b\"").getBytes(UTF_8));
    clerk.awaitText("such as Hall-A-1 (2)");
  }

  @Test
  void shouldRejectAWrongKeyAndEndTheSessionAtLogout() {
    clerk.page().navigate(server.url("/admin"));
    clerk.fill("#key", "sk_test_wrong");
    clerk.page().keyboard().press("Enter");
    clerk.awaitText("This key is not recognised.");

    clerk.logIn();
    clerk.go("").page().reload();
    clerk.find("#log-out").waitFor();
    assertThat(clerk.page().evaluate("() => document.cookie")).isEqualTo("");

    clerk.click("#log-out");
    clerk.find("#key").waitFor();
    clerk.page().reload();
    clerk.find("#key").waitFor();
    clerk.assertContent(401);
  }

  @Test
  void shouldPauseAtOnceAndUndoIt() {
    show.putOnSale();
    clerk.logIn().go("event/" + show.key());

    clerk.chooseAction("#pause");
    clerk.awaitText("Sales are paused.");
    assertThat(server.get(show.path("/sale"))).contains("\"state\":\"paused\"");

    clerk.click("#undo");
    clerk.awaitSaleState("On sale");
    assertThat(server.get(show.path("/sale"))).contains("\"state\":\"on-sale\"");
    clerk.assertContent();
  }

  @Test
  void shouldAnnounceASaleInTheVenuesTimeAndCloseItForGood() {
    show.putOnSale();
    show = show.later();
    clerk.logIn().go("event/" + show.key() + "/sale");

    assertThat(clerk.find("#zone").inputValue())
        .as("the zone while nothing is announced")
        .isEqualTo(BoxOfficeClerk.ZONE);
    clerk.fill("#zone", "Europe/Zurich");
    clerk.fill("#opens", "2099-07-01T10:00");
    clerk.click("#add-window");
    clerk.find("fieldset input").nth(0).fill("sesame");
    clerk.find("fieldset input").nth(1).fill("fanclub");
    clerk.find("fieldset input").nth(2).fill("2099-06-01T10:00");
    clerk.find("fieldset input").nth(3).fill("2099-06-30T10:00");
    clerk.click("#announce");
    clerk.click("#sell-anyway");
    clerk.awaitText("Scheduled: on sale from");

    JsonObject sale = new JsonObject(server.get(show.path("/sale")));
    assertThat(sale.getString("onSaleAt")).isEqualTo("2099-07-01T08:00:00Z");
    assertThat(sale.getString("timeZone")).isEqualTo("Europe/Zurich");
    assertThat(sale.getJsonArray("presales").getJsonObject(0).getString("channel"))
        .isEqualTo("fanclub");

    clerk.chooseAction("#pause");
    clerk.click("#close");
    clerk.click("#close-now");
    clerk.awaitText("Sales have closed.");
    assertThat(server.get(show.path("/sale"))).contains("\"state\":\"closed\"");
    clerk.assertContent();
  }

  @Test
  void shouldBlockSetAsideSellAndReleaseOnTheMap() {
    show.putOnSale();
    clerk.logIn().go("event/" + show.key() + "/map").awaitMap();

    blockForACamera();

    clerk.click("#tool-channel");
    clerk.click("#box");
    clerk.dragBox("S-B-1", "S-C-4");
    clerk.find("#add-category").selectOption(new SelectOption().setLabel("Floor"));
    clerk.awaitText("9 seats selected");
    clerk.fill("#channel", "fanclub");
    clerk.find("[id^=share-]").fill("20");
    clerk.click("#give");
    clerk.awaitText("9 seats allocated to fanclub.");

    clerk.click("#tool-sell");
    clerk.click("#box");
    clerk.clickSeat("S-B-1");
    clerk.clickSeat("S-A-5");
    clerk.click("#to-pay");
    clerk.click("#paid-elsewhere");
    clerk.find("#sold").waitFor();
    clerk.awaitStatus("S-A-5", "booked");

    // A seat that has an order is released through that order.
    server.post(show.path("/bookings"), "{'objects':['S-A-6']}");
    clerk.awaitStatus("S-A-6", "booked");
    clerk.click("#tool-release");
    clerk.clickSeat("S-A-6");
    clerk.clickSeat("S-A-2");
    clerk.find("#add-category").selectOption(new SelectOption().setLabel("Floor"));
    clerk.awaitText("2 selected items are unchanged");
    clerk.click("#release");
    clerk.awaitStatus("S-A-6", "free");

    JsonObject plan = new JsonObject(server.get(show.path("/plan")));
    assertThat(plan.getJsonArray("blocks").getJsonObject(0).getJsonArray("labels"))
        .containsExactly("S-A-2", "S-A-3");
    assertThat(plan.getJsonArray("channels").getJsonObject(0).getJsonArray("labels")).hasSize(8);
    assertThat(plan.encode()).contains("\"capacity\":20");
    assertThat(show.status("S-B-1")).isEqualTo("booked");
    clerk.assertContent();
  }

  private void blockForACamera() {
    clerk.click("#tool-block");
    clerk.clickSeat("S-A-2");
    clerk.clickSeat("S-A-3");
    clerk.fill("#reason", "Camera");
    clerk.click("#block");
    clerk.awaitText("2 seats blocked: Camera.");
  }

  @Test
  void shouldKeepEarlierBlocksWhenABlockIsUndone() {
    show.putOnSale();
    server.updateObjects(show.key(), "{'label':'S-A-3','blockReason':'Sound desk'}");
    clerk.logIn().go("event/" + show.key() + "/map").awaitMap();

    blockForACamera();
    clerk.click("#undo");
    clerk.awaitText("Change undone.");

    JsonObject plan = new JsonObject(server.get(show.path("/plan")));
    assertThat(plan.getJsonArray("blocks"))
        .containsExactly(JsonObject.of("reason", "Sound desk", "labels", JsonArray.of("S-A-3")));
    clerk.assertContent();
  }

  @Test
  void shouldNameTheTotalOfAFamilyAtTheCounter() {
    show.putOnSale();
    show.setPrices(6500);
    clerk.logIn().go("event/" + show.key() + "/map").awaitMap();

    clerk.click("#tool-sell");
    clerk.click("#box");
    clerk.dragBox("S-B-1", "S-B-4");
    clerk.find("#with-fees").check();
    clerk.awaitText("€266.00");
    clerk.page().getByLabel("Child").selectOption("2");
    clerk.awaitText("€201.00");
    clerk.click("#to-pay");
    assertThat(clerk.find("#total").textContent()).isEqualTo("€201.00");
    clerk.assertContent();
  }

  @Test
  void shouldReceivePriceChangesOfAColleague() {
    show.putOnSale();
    show.setPrices(6500);
    clerk.logIn().go("event/" + show.key() + "/map").awaitMap();
    clerk.click("#tool-sell");
    clerk.clickSeat("S-A-5");
    clerk.find("#with-fees").check();
    clerk.awaitText("€66.50");
    show.setPrices(7000);
    clerk.awaitText("€71.50");

    clerk.go("event/" + show.key() + "/prices");
    clerk.fill("[aria-label='Stalls, Adult']", "80");
    show.setPrices(7500);
    clerk.find("#overtaken").waitFor();
    assertThat(clerk.find("[aria-label='Stalls, Adult']").inputValue()).isEqualTo("80");
    clerk.click("#overtaken button");
    assertThat(clerk.find("[aria-label='Stalls, Adult']").inputValue()).isEqualTo("75.00");
    clerk.assertContent();
  }

  /** Without the drawing no category has a field: what was saved then had no prices. */
  @Test
  void shouldOfferNoPricesToSaveBeforeTheChartIsLoaded() {
    show.putOnSale();
    show.setPrices(6500);
    clerk.logIn();
    clerk.page().route("**/chart", Route::abort);
    clerk.go("event/" + show.key() + "/prices");
    clerk.find("office-prices").getByText("One moment").waitFor();
    assertThat(clerk.find("office-prices #save").count()).isZero();

    clerk.page().unroute("**/chart");
    assertThat(clerk.find("[aria-label='Stalls, Adult']").inputValue()).isEqualTo("65.00");
  }

  @Test
  void shouldUndoThePauseOfTheEventThatWasPaused() {
    show.putOnSale();
    String paused = show.key();
    show = show.later();
    clerk.logIn().go("event/" + paused);
    clerk.chooseAction("#pause");
    clerk.awaitText("Sales are paused.");

    clerk.go("event/" + show.key());
    clerk.find("h1").getByText("Later").waitFor();
    clerk.click("#undo");
    clerk.find("#undo").waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.HIDDEN));
    clerk.go("event/" + paused);
    clerk.awaitSaleState("On sale");

    assertThat(server.get(show.path("/sale"))).contains("\"state\":\"draft\"");
    clerk.assertContent();
  }

  @Test
  void shouldTurnTheMapLightAndDark() {
    show.putOnSale();
    clerk.logIn().go("event/" + show.key() + "/map").awaitMap();

    clerk.click("[aria-label='Light or dark']");
    clerk.awaitColors("light");
    clerk.click("[aria-label='Light or dark']");
    clerk.awaitColors("dark");
    clerk.assertContent();
  }

  @Test
  void shouldChooseAPastedColumnOfLabels() {
    show.putOnSale();
    clerk.logIn().go("event/" + show.key() + "/map").awaitMap();
    clerk.click("#tool-block");
    clerk.fill("#add-label", "S-A-1\nS-A-2");
    clerk.page().keyboard().press("Enter");
    clerk.awaitText("2 seats selected");
    clerk.fill("#add-label", "s-a-3, S\u2013A\u20134, S-Z-9");
    clerk.page().keyboard().press("Enter");
    clerk.awaitText("4 seats selected");
    clerk.awaitText("S-Z-9 is not on this seating chart.");

    assertThat(clerk.find("#add-label").inputValue()).isEqualTo("S-Z-9");
  }

  @Test
  void shouldReadAChartAsItWasSaved() {
    String drawing = new String(SmallHall.drawing(), UTF_8).replace("Stage", "Bühne");
    clerk.logIn().go("new");
    clerk.upload("ansi.json", drawing.getBytes(Charset.forName("windows-1252")));
    clerk.awaitText("most likely in Windows-1252");

    clerk.upload("wide.json", drawing.getBytes(UTF_16));
    clerk.awaitText("80 tickets can be sold.");
  }

  @Test
  void shouldWorkByKeyboardAlone() {
    show.putOnSale();
    clerk.logIn().go("event/" + show.key() + "/map").awaitMap();
    clerk.find("#tool-sell").focus();
    clerk.page().keyboard().press("Enter");
    clerk.find("#add-label").focus();
    clerk.page().keyboard().type("S-B-6");
    clerk.page().keyboard().press("Enter");
    clerk.awaitText("1 seat selected");
    clerk.find("seatkeeper-map").focus();
    clerk.page().keyboard().press("ArrowRight");
    clerk.page().keyboard().press("Enter");
    clerk.awaitText("2 seats selected");
    clerk.find("#to-pay").focus();
    clerk.page().keyboard().press("Enter");
    clerk.find("#paid-elsewhere:enabled").focus();
    clerk.page().keyboard().press("Enter");
    clerk.find("#sold").waitFor();

    assertThat(show.status("S-B-6")).isEqualTo("booked");
    clerk.assertContent();
  }
}
