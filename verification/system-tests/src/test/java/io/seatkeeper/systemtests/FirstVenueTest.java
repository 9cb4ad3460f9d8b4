package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.options.FilePayload;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Somebody who has never seen Seatkeeper sells a first event, and every step is counted. */
@Tag("slow")
class FirstVenueTest {
  private static final String XLSX =
      "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

  @Started private static Browser browser;
  @Started private static RunningServer server;

  @AutoClose private BoxOfficeClerk clerk;
  private int steps;

  @BeforeEach
  void enter() {
    clerk = new BoxOfficeClerk(browser, Look.DARK, server);
  }

  private void click(String selector) {
    steps++;
    clerk.click(selector);
  }

  private void fill(String selector, String text) {
    steps++;
    clerk.fill(selector, text);
  }

  /** Shows the key that the node's first start has told. */
  private void logIn() {
    clerk.page().navigate(server.url("/"));
    fill("#key", server.secretKey());
    click("office-login button");
  }

  private static JsonObject event(String key) {
    return new JsonObject(server.get("/v1/events/" + key));
  }

  @Test
  void shouldSellASelfMadeTheatreInThirtySteps() {
    logIn();
    click("#new");
    click("#describe");
    fill("#house-name", "Harbour Theatre");
    fill("#rows", "20");
    clerk.awaitText("capacity 400");
    click("#use-house");
    fill("#name", "Opening Night");
    fill("[aria-label='Price for Front']", "45");
    fill("[aria-label='Price for Middle']", "35");
    fill("[aria-label='Price for Back']", "25.50");
    click("#sell");
    click("#sell-anyway");
    clerk.awaitText("Opening Night is on sale.");

    assertThat(steps).isLessThanOrEqualTo(30);
    assertThat(event("opening-night").getInteger("seats")).isEqualTo(400);
    assertThat(server.get("/v1/events/opening-night/sale")).contains("\"state\":\"on-sale\"");
    assertThat(server.get("/v1/events/opening-night/prices"))
        .contains("\"currency\":\"USD\"", "\"amount\":4500", "\"amount\":2550");
    try (PageVisitor buyer = new PageVisitor(browser, Look.DARK)) {
      buyer.open(server.url("/e/opening-night"));
      buyer.awaitStatus("T-20", "free", 20_000);
      buyer.picture("first-house");
    }
    clerk.assertContent();
  }

  @Test
  void shouldSellAGermanSeatListInTenSteps() throws IOException {
    logIn();
    click("#new");
    steps++;
    clerk
        .find("#drawing")
        .setInputFiles(new FilePayload("Stadthalle.xlsx", XLSX, germanList(50, 40)));
    click("#use-list");
    fill("#name", "Sommernachtstraum");
    fill("[aria-label='Price for Kategorie 1']", "49,50");
    fill("[aria-label='Price for Kategorie 2']", "29");
    click("#sell");
    click("#sell-anyway");
    clerk.awaitText("Sommernachtstraum is on sale.");

    assertThat(steps).isLessThanOrEqualTo(10);
    assertThat(event("sommernachtstraum").getInteger("seats")).isEqualTo(2000);
    assertThat(server.get("/v1/events/sommernachtstraum/prices")).contains("\"amount\":4950");
    clerk.assertContent();
  }

  @Test
  void shouldTakeThePricesOfAListThatHasThem() {
    String list = "Reihe;Platz;Preis\nA;1-10;45,00 €\nB;1-10;30,50 €\n";
    clerk.logIn().go("new");
    clerk.upload("kino.csv", list.getBytes(UTF_8));
    clerk.click("#use-list");
    clerk.fill("#name", "Kinonacht");
    clerk.click("#sell");
    clerk.click("#sell-anyway");
    clerk.awaitText("Kinonacht is on sale.");

    assertThat(server.get("/v1/events/kinonacht/prices"))
        .contains("\"currency\":\"EUR\"", "\"amount\":4500", "\"amount\":3050");
  }

  @Test
  void shouldNotMistakeANumberedCategoryForAPrice() {
    clerk.logIn().go("new");
    clerk.upload("studio.csv", "Reihe;Platz;Kategorie\nA;1-10;1\nB;1-10;2\n".getBytes(UTF_8));
    clerk.click("#use-list");
    clerk.find("[aria-label='Price for Kategorie 1']").waitFor();

    assertThat(clerk.find("[aria-label='Price for Kategorie 1']").inputValue()).isEmpty();
    clerk.assertContent();
  }

  private static byte[] germanList(int rows, int seats) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Workbook book = new Workbook(bytes, "Saalplan", "1.0")) {
      Worksheet sheet = book.newWorksheet("Saalplan");
      List<String> headers = List.of("Reihe", "Platz", "Kategorie");
      for (int column = 0; column < headers.size(); column++) {
        sheet.value(0, column, headers.get(column));
      }
      for (int seat = 0; seat < rows * seats; seat++) {
        int row = seat / seats;
        sheet.value(seat + 1, 0, row + 1);
        sheet.value(seat + 1, 1, seat % seats + 1);
        sheet.value(seat + 1, 2, row < rows / 2 ? "Kategorie 1" : "Kategorie 2");
      }
    }
    return bytes.toByteArray();
  }

  @Test
  void shouldSellInASampleHallAndInTheSameVenueAgain() {
    clerk.logIn().go("new");
    clerk.click("#sample-club");
    clerk.fill("#name", "Club Night");
    clerk.find("#free").check();
    clerk.click("#sell");
    clerk.click("#sell-anyway");
    clerk.awaitText("Club Night is on sale.");
    assertThat(server.get("/v1/events/club-night/prices")).contains("\"amount\":0");

    clerk.go("new");
    clerk.find("a[href='#/new/house/club']").click();
    clerk.fill("#name", "Club Night");
    clerk.click("#create");
    clerk.awaitText("Club Night has been saved as a draft");

    assertThat(event("club-night-2").getString("chart")).isEqualTo("club");
    assertThat(server.get("/v1/events/club-night-2/sale")).contains("\"state\":\"draft\"");
    clerk.assertContent(409);
  }

  @Test
  void shouldSellNothingBeforeItHasAPrice() {
    server.importDrawing("small", SmallHall.drawing());
    clerk.logIn().go("new/house/small");
    clerk.fill("#name", "Too Soon");
    clerk.click("#sell");
    clerk.awaitText("Enter a price, or choose “All tickets are free”.");
    clerk.fill("[aria-label='Price for Stalls']", "ten");
    clerk.click("#sell");
    clerk.awaitText("“ten” is not a valid amount in USD.");

    assertThat(server.get("/v1/events?limit=100")).doesNotContain("too-soon");
    clerk.assertContent();
  }

  /** The drawing table goes on with what was described, not only with its seats. */
  @Test
  void shouldKeepTheVenueDescription() {
    clerk.logIn().go("new/describe");
    clerk.fill("#house-name", "Wide Hall");
    clerk.fill("#seats", "30");
    clerk.click("#use-house");
    clerk.find("#name").waitFor();

    assertThat(server.get("/v1/charts/wide-hall/drawing"))
        .contains("\"aisles\":[{\"after\":15,\"width\":120}]");
    clerk.assertContent();
  }

  @Test
  void shouldHaveWheelchairPlacesWithCompanions() {
    clerk.logIn().go("new/describe");
    clerk.fill("#house-name", "Open Hall");
    clerk.find("plan-panel summary").getByText("Wheelchair spaces").click();
    clerk.fill("#wheelchairs", "2");
    clerk.find("#wheelchair-row").selectOption("C");
    clerk.checkLayout("wheelchair-places");
    clerk.click("#use-house");
    clerk.find("#name").waitFor();

    JsonObject row =
        new JsonObject(server.get("/v1/charts/open-hall/drawing"))
            .getJsonArray("floors")
            .getJsonObject(0)
            .getJsonArray("things")
            .getJsonObject(1)
            .getJsonArray("rows")
            .getJsonObject(2);
    assertThat(row.getString("name")).isEqualTo("C");
    assertThat(row.getJsonArray("seats").getJsonObject(0).getBoolean("wheelchair")).isTrue();
    assertThat(row.getJsonArray("seats").getJsonObject(1).getBoolean("companion")).isTrue();
    clerk.go("house/open-hall");
    clerk.find("house-canvas canvas").press("Tab");
    clerk.find("house-canvas canvas").press("Tab");
    clerk.find("plan-panel").waitFor();
    clerk.assertContent();
  }

  /** Every kind of room, with all that can be added to it. */
  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = '|',
      value = {
        "theatre  | {'balconyRows':3,'boxes':2,'standing':100} | 416",
        "hall     | {'levels':1,'standing':50}                 | 290",
        "tables   | {'tables':7,'chairs':6,'standing':20}      | 62",
        "standing | {'standing':500,'balconyRows':2}           | 540",
      })
  void shouldGenerateSellableVenues(String room, String choices, int places) {
    clerk.page().navigate(server.url("/admin"));
    String drawing =
        String.valueOf(
            clerk
                .page()
                .evaluate(
                    "async ([room, choices]) => { const plan = await import('/page/house-plan.js');"
                        + " const names = Object.fromEntries(plan.NAMES.map(name => [name, name]));"
                        + " return JSON.stringify(plan.drawingOf({ ...plan.FIRST_HOUSE, name: room,"
                        + " room, ...JSON.parse(choices) }, names)); }",
                    List.of(room, choices.replace('\'', '"'))));

    JsonObject chart = new JsonObject(server.post("/v1/charts/drawn-" + room, drawing));

    assertThat(chart.getInteger("seats")).isEqualTo(places);
    assertThat(chart.getJsonArray("notes")).isNull();
  }

  @ParameterizedTest
  @CsvSource({"de-CH,CHF", "de,EUR", "en-GB,GBP", "ja,JPY", "fr-BE,EUR", "pt-BR,BRL"})
  void shouldGuessTheCurrencyOfTheRegion(String language, String currency) {
    clerk.page().navigate(server.url("/admin"));

    assertThat(
            clerk
                .page()
                .evaluate(
                    "language => import('/page/start-currency.js')"
                        + ".then(its => its.currencyOf(its.likelyCountry([language])))",
                    language))
        .isEqualTo(currency);
  }

  @Test
  void shouldFitAPhoneAndTheLightTheme() {
    server.importDrawing("looks", SmallHall.drawing());
    for (Look look : List.of(Look.PHONE, Look.LIGHT)) {
      try (BoxOfficeClerk other = new BoxOfficeClerk(browser, look, server)) {
        other.logIn().go("new");
        other.find("#sample-arena").waitFor();
        other.checkLayout("the choice of a house");
        other.go("new/describe");
        other.find("plan-panel summary").first().click();
        other.checkLayout("a house that is described");
        other.go("new/house/looks");
        other.find("#name").waitFor();
        other.checkLayout("an event's name and prices");
        other.assertContent();
      }
    }
  }
}
