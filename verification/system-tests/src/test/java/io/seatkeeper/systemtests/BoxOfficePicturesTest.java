package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.SelectOption;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.demo.DemoArena;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The box office, view by view: each held to axe-core and to the width of the screen. With {@code
 * -Dseatkeeper.pictures=../../docs/images} each is written there as a picture.
 */
@Tag("long")
class BoxOfficePicturesTest {
  /** How many seats each row has, which may be the numbers of single seats. */
  private static final String ROWS =
      """
      Section,Row,Seats,Category
      Stalls,A,18,Gold
      Stalls,B,20,Gold
      Stalls,C,22,Gold
      Stalls,D,24,Gold
      Stalls,E,24,Silver
      Stalls,F,26,Silver
      Stalls,G,26,Silver
      Stalls,H,26,Silver
      Balcony,A,28,Bronze
      Balcony,B,28,Bronze
      Balcony,C,28,Bronze
      Balcony,D,28,Bronze
      """;

  private static final String EVENT = "/v1/events/parade";
  private static final String CARD = "'card':{'number':'4242424242424242'}";

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static Venue arena;
  private static String paid;
  private static String cancelled;

  @BeforeAll
  static void start() {
    arena = DemoArena.venue();
    server.putOnSale("parade", "Midnight Parade", DemoArena.drawing(), "'purchaseLimit':8");
    server.post("/v1/events", "{'key':'gala','chart':'parade','name':'Gala Night','draft':true}");
    server.put(EVENT + "/prices", prices());
    server.put(EVENT + "/show", "{'startsAt':'2099-03-06T19:00:00Z','timeZone':'Europe/Zurich'}");
    sell();
    paid = buy("adult", List.of("109-C-4", "109-C-5"));
    cancelled = buy("adult", List.of("109-D-4", "109-D-5"));
    server.post(EVENT + "/orders/" + cancelled + "/cancellation", "{}");
  }

  /** A price for every category, the dearer the earlier it is listed. */
  private static String prices() {
    StringBuilder prices = new StringBuilder();
    int amount = 12_000;
    for (Category category : arena.categories()) {
      for (String type : List.of("adult", "young")) {
        prices
            .append(prices.isEmpty() ? "" : ",")
            .append(
                "{'category':'%s','ticketType':'%s','amount':%d}"
                    .formatted(category.key(), type, type.equals("adult") ? amount : amount / 2));
      }
      amount -= 1_500;
    }
    return "{'currency':'EUR','feePerTicket':150,'feePerOrder':0,'ticketTypes':[{'key':'adult',"
        + "'name':'Adult'},{'key':'young','name':'Under 16'}],'prices':["
        + prices
        + "]}";
  }

  private static void sell() {
    List<String> labels = new ArrayList<>();
    for (int object = 0; object < arena.objectCount() && labels.size() < 1800; object++) {
      String label = arena.object(object).label();
      if (object % 5 < 3 && !label.startsWith("109-") && arena.areaOf(object) < 0) {
        labels.add(label);
      }
    }
    for (int from = 0; from < labels.size(); from += 6) {
      buy(from % 30 == 0 ? "young" : "adult", labels.subList(from, from + 6));
    }
  }

  private static String buy(String ticketType, List<String> labels) {
    List<JsonObject> items =
        labels.stream()
            .map(label -> JsonObject.of("label", label, "ticketType", ticketType))
            .toList();
    JsonObject order =
        new JsonObject(server.post(EVENT + "/purchases", "{'items':" + items + "}"))
            .getJsonObject("order");
    String path = EVENT + "/orders/" + order.getString("order");
    server.post(
        path + "/payment",
        "{'buyer':{'name':'Ada Example','mail':'ada@example.org'}," + CARD + "}");
    Until.holds(
        "the order is paid",
        Duration.ofSeconds(20),
        () -> server.get(path).contains("\"state\":\"captured\""));
    return order.getString("order");
  }

  private static BoxOfficeClerk clerk(Look look) {
    return new BoxOfficeClerk(browser, look, server);
  }

  @Test
  void shouldShowHowAnEventIsMade() {
    try (BoxOfficeClerk clerk = clerk(Look.DARK)) {
      clerk.page().navigate(server.url("/admin"));
      clerk.find("#key").waitFor();
      clerk.checkLayout("office-login");

      clerk.logIn().go("new");
      clerk.find("#sample-arena").waitFor();
      clerk.checkLayout("office-start");
      clerk.go("new/describe");
      clerk.fill("#house-name", "Harbour Theatre");
      clerk.fill("#balconyRows", "3");
      clerk.fill("#boxes", "3");
      clerk.checkLayout("office-house");
      clerk.go("new");
      clerk.upload("harbour.csv", ROWS.getBytes(UTF_8));
      clerk.awaitText("capacity 298");
      clerk.checkLayout("office-list");
      clerk.click("#leave-list");
      clerk.upload("hall.json", SmallHall.faultyDrawing());
      clerk.find("office-faults li button").nth(1).click();
      clerk.checkLayout("office-faults");
      clerk.upload("hall.json", SmallHall.drawing());
      clerk.fill("#name", "Chamber Music");
      clerk.checkLayout("office-new");

      clerk.go("event/gala/prices");
      clerk.find("#free").uncheck();
      clerk.click("#add-type");
      clerk.checkLayout("office-prices-new");
      clerk.go("event/gala/sale").click("#leave-unsaved");
      clerk.fill("#zone", "Europe/Zurich");
      clerk.fill("#opens", "2099-12-01T10:00");
      clerk.click("#add-window");
      clerk.checkLayout("office-sale");
      clerk.assertContent(422);
    }
  }

  @Test
  void shouldShowHowASaleIsWatchedAndStopped() {
    try (BoxOfficeClerk clerk = clerk(Look.DARK)) {
      clerk.logIn();
      clerk.find("table").getByText("Midnight Parade").waitFor();
      clerk.find("td .bar").first().waitFor();
      clerk.checkLayout("office-events");

      clerk.go("event/parade/live");
      clerk.find("#checklist").waitFor();
      clerk.checkLayout("office-live");
      clerk.navigate("On-sale monitor");
      clerk.find("office-plot .uplot").first().waitFor();
      clerk.checkLayout("office-monitor");
      clerk.chooseAction("#pause");
      clerk.find("#resume").waitFor();
      clerk.checkLayout("office-paused");
      clerk.click("#close");
      clerk.checkLayout("office-closing");
      clerk.click("dialog[open] >> text=Go back");
      clerk.click("#resume");
      clerk.awaitSaleState("On sale");
      clerk.go("event/parade/rules");
      clerk.find("#save").waitFor();
      clerk.checkLayout("office-limits");
      clerk.go("event/parade/prices");
      clerk.find("#currency").waitFor();
      clerk.checkLayout("office-prices");
      clerk.assertContent();
    }
  }

  @Test
  void shouldShowTheQuestionsAboutAGuestList() {
    String list =
        """
        Name,Seat,Order date,Membership status
        Ada Example,109-E-1,2026-11-01,Active
        Ben Example,109-E-2,2026-11-01,Lapsed
        Cleo Example,109-E-3,2026-11-03,Active
        Dan Example,109-E-4,2026-11-04,Suspended
        """;
    try (BoxOfficeClerk clerk = clerk(Look.DARK)) {
      clerk.logIn().go("event/parade/orders").click("#guests");
      clerk
          .find("#list")
          .first()
          .setInputFiles(new FilePayload("guests.csv", "text/csv", list.getBytes(UTF_8)));
      clerk.awaitText("2 tickets would be booked.");
      clerk.find("#confirm-columns").scrollIntoViewIfNeeded();
      clerk.checkLayout("office-list-questions");
      clerk.assertContent(422);
    }
  }

  @Test
  void shouldShowTheMapWithItsTools() {
    try (BoxOfficeClerk clerk = clerk(Look.DARK)) {
      clerk.logIn().go("event/parade/map").awaitMap();
      clerk.click("#tool-channel");
      clerk.find("#add-section").selectOption(new SelectOption().setLabel("108"));
      clerk.fill("#channel", "fanclub");
      clerk.click("#give");
      clerk.awaitText("allocated to fanclub.");
      clerk.find("#add-section").selectOption(new SelectOption().setLabel("110"));
      clerk.fill("#channel", "sponsor");
      clerk.click("#give");
      clerk.awaitText("allocated to sponsor.");
      clerk.checkLayout("office-map");

      clerk.click("#tool-block");
      clerk.fill("#add-label", "109-C-7");
      clerk.page().keyboard().press("Enter");
      clerk.click("#box");
      clerk.fill("#reason", "Camera");
      clerk.checkLayout("office-block");
      clerk.assertContent();
    }
  }

  @Test
  void shouldShowOrdersAndSeats() {
    try (BoxOfficeClerk clerk = clerk(Look.DARK)) {
      clerk.logIn().go("event/parade/orders/" + paid);
      clerk.find("#order").waitFor();
      clerk.awaitText("Refund ticket…");
      clerk.checkLayout("office-order");
      clerk.click("#order-menu");
      clerk.click("#cancel");
      clerk.checkLayout("office-cancelling");
      clerk.go("refunds");
      clerk.find("office-refunds").getByText(cancelled).waitFor();
      clerk.checkLayout("office-refunds");
      clerk.go("event/parade/seat/109-C-4");
      clerk.find("#history").waitFor();
      clerk.checkLayout("office-seat");
      clerk.assertContent();
    }
  }

  @Test
  void shouldShowHowALeakedKeyIsReplaced() {
    server.post("/v1/keys", "{'name':'shop'}");
    try (BoxOfficeClerk clerk = clerk(Look.DARK)) {
      clerk.logIn().go("keys");
      clerk.click("[aria-label='Replace shop']");
      clerk.checkLayout("office-keys-replacing");
      clerk.click("#add");
      clerk.find("#key-shop-2").waitFor();
      clerk.checkLayout("office-keys");
      clerk.click("[aria-label='Revoke secret']");
      clerk.checkLayout("office-revoking");
      clerk.assertContent();
    }
  }

  @Test
  void shouldShowItInTheLightAndOnAPhone() {
    for (Look look : List.of(Look.LIGHT, Look.PHONE.with(2))) {
      String name = look.width() < 500 ? "office-phone" : "office-light";
      try (BoxOfficeClerk clerk = clerk(look)) {
        clerk.logIn();
        long revenue =
            new JsonObject(server.get(EVENT + "/figures"))
                .getJsonObject("money")
                .getLong("captured");
        clerk
            .find("office-events td")
            .getByText(String.format(Locale.UK, "€%,.2f", revenue / 100.0))
            .waitFor();
        clerk.checkLayout(name + "-events");
        clerk.go("keys");
        clerk.find("#key-secret").waitFor();
        clerk.checkLayout(name + "-keys");
        clerk.go("event/parade/live");
        clerk.find("#checklist").waitFor();
        clerk.checkLayout(name);
        clerk.go("event/parade/map").awaitMap();
        clerk.click("#tool-sell");
        clerk.page().evaluate("() => scrollTo(0, 0)");
        clerk.checkLayout(name + "-map");
        for (String place : List.of("orders/" + paid, "seat/109-C-4", "sale", "prices", "rules")) {
          clerk.go("event/parade/" + place);
          clerk.find("office-event .head h1").waitFor();
          clerk.checkLayout(name + "-" + place.replaceAll("/.*", ""));
        }
        clerk.assertContent();
      }
    }
  }
}
