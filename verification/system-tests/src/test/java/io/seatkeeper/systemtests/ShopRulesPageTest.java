package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.TestStaff;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prices, tiers, closed booking and reservations, as buyers and staff see them. */
@Tag("slow")
class ShopRulesPageTest {
  private static final String TRANSFER =
      "{'transfer':{'days':7,'holder':'Theatre','iban':'DE02120300000000202051'}}";

  @TempDir private static Path folder;
  @Started private static TestServer server;
  @Started private static Browser browser;
  private static String pages;

  @BeforeAll
  static void start() {
    pages = "http://127.0.0.1:" + server.port();
    succeeded(
        server.post(
            "/v1/charts/floor",
            json(
                """
                {'name':'Floor','categories':{'list':[{'key':1,'label':'Floor'}]},'subChart':{'generalAdmissionAreas':[
                 {'label':'Floor','capacity':50,'categoryKey':1,'center':{'x':0,'y':0},'width':100,'height':50}]}}\
                """)));
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static void put(String path, String body) {
    succeeded(server.put(path, json(body)));
  }

  private static PageVisitor buyer(String event) {
    PageVisitor buyer = new PageVisitor(browser, Look.PHONE);
    buyer.page().navigate(pages + "/e/" + event);
    return buyer;
  }

  private static BoxOfficeClerk clerk(String place) {
    return new BoxOfficeClerk(browser, Look.LIGHT, pages, server.secretKey()).logIn().go(place);
  }

  /** One early bird is left. */
  private static void createGig(String event) {
    succeeded(
        server.post("/v1/events", json("{'key':'" + event + "','chart':'floor','name':'Gig'}")));
    put("/v1/events/" + event + "/checkout", "{'ticketList':true}");
    put(
        "/v1/events/" + event + "/prices",
        """
        {'currency':'EUR','feePerTicket':0,'feePerOrder':0,
         'ticketTypes':[{'key':'early','name':'Early bird','tier':{'quantity':1}},{'key':'late','name':'Final release','tier':{'after':'early'}}],
         'prices':[{'category':'1','ticketType':'early','amount':800},{'category':'1','ticketType':'late','amount':1200}]}\
        """);
  }

  private static Opened reserve(TestShop shop) {
    put(shop.path("/payment-ways"), TRANSFER);
    Opened order = shop.order("Stalls-A-1");
    succeeded(shop.step(order, "payment", json("{'way':'transfer'}")));
    return order;
  }

  @Test
  void shouldIncludeFeesInTheFirstPrice() {
    TestShop.open(server, "fees");

    try (PageVisitor buyer = buyer("fees")) {
      buyer.awaitText("€32.50–€67.50");
    }
  }

  @Test
  void shouldAnnounceANewTotalOfAHeldBasket() {
    TestShop shop = TestShop.open(server, "repriced");
    try (PageVisitor buyer = buyer("repriced")) {
      buyer.hold("Stalls-A-1");

      put(shop.path("/prices"), TestShop.PRICES.replace("6500", "7500"));

      buyer.awaitText("Your total has changed from €67.50 to €77.50.");
    }
  }

  @Test
  void shouldShowBothPricesOfABasketThatSpansTwoTiers() {
    createGig("spanning");
    try (PageVisitor buyer = buyer("spanning")) {
      buyer.click("li[data-type=early] .add");
      buyer.click("li[data-type=early] .add");
      buyer.awaitText("Get tickets · €20");

      buyer.click("#get-tickets");

      buyer.awaitText("Pay €20.00");
    }
  }

  @Test
  void shouldNotChargeMoreUnannouncedWhenATierSellsOut() {
    createGig("lost");
    try (PageVisitor slow = buyer("lost");
        PageVisitor quick = buyer("lost")) {
      slow.click("li[data-type=early] .add");
      quick.click("li[data-type=early] .add");
      quick.click("#get-tickets");
      quick.awaitText("Pay €8.00");

      slow.click("#get-tickets");

      slow.awaitText("from €8.00 to €12.00");
    }
  }

  @Test
  void shouldCloseBookingBeforeAnybodyHoldsSeatsThatCannotBePaid() {
    try (TestServer live =
            TestServer.start(
                TestServer.config(folder.resolve("live")).withWorkspace("house", Mode.LIVE));
        PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      TestShop shop = TestShop.open(live, "tonight");
      succeeded(
          live.put(
              shop.path("/show"), json("{'startsAt':'" + Instant.now().plusSeconds(3600) + "'}")));
      succeeded(live.put(shop.path("/payment-ways"), json("{'counter':{'hoursBefore':2}}")));

      buyer.page().navigate("http://127.0.0.1:" + live.port() + "/e/tonight");

      buyer.awaitText("Online booking has closed.");
      assertThat(buyer.find("#best:enabled").count()).isZero();
    }
  }

  @Test
  void shouldLinkTheLegalPagesFromTheWaitingRoom() {
    TestShop shop = TestShop.open(server, "queued");
    put("/v1/seller", "{'name':'Theatre Ltd','privacy':'https://theatre.example/privacy'}");
    put(shop.path("/show"), "{'startsAt':'2099-03-06T19:30:00Z'}");
    put(shop.path("/waiting-room"), "{'on':true}");

    Until.holds(
        "the waiting room has the link",
        () ->
            server
                .get("/e/queued")
                .body()
                .contains("id=\"legal\"><a href=\"https://theatre.example/privacy\""));
  }

  @Test
  void shouldShowSalesByDay() {
    reserve(TestShop.open(server, "daily"));

    try (BoxOfficeClerk clerk = clerk("event/daily/reports")) {
      assertThat(clerk.find("#days tbody").innerText()).contains("€66.50");
    }
  }

  @Test
  void shouldLetABuyerCancelAReservation() {
    TestShop shop = TestShop.open(server, "withdrawn");
    Opened order = reserve(shop);
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      buyer.page().navigate(pages + "/o/withdrawn/" + order.order() + "?key=" + order.key());

      buyer.click("reservation-cancel summary");
      buyer.click("#cancel-reservation");

      buyer.awaitGone("reservation-cancel");
      assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
    }
  }

  @Test
  void shouldMarkAReservationAsPaidOnTheOrder() {
    TestShop shop = TestShop.open(server, "paid");
    Opened order = reserve(shop);
    try (BoxOfficeClerk clerk = clerk("event/paid/orders/" + order.order())) {
      clerk.click("#mark-paid");

      clerk.awaitText("has been marked as paid");
      assertThat(shop.state(order)).isEqualTo("captured");
    }
  }

  @Test
  void shouldExtendAReservationOnTheOrder() {
    TestShop shop = TestShop.open(server, "extended");
    Opened order = reserve(shop);
    String day = LocalDate.now(ZoneOffset.UTC).plusDays(30).toString();
    try (BoxOfficeClerk clerk = clerk("event/extended/orders/" + order.order())) {
      clerk.fill("#until", day + "T12:00");
      clerk.click("#extend");

      clerk.awaitText("The reservation now runs until");
      clerk.awaitText("Order changed");
      clerk.checkLayout("office-extension");
      assertThat(server.get("/v1/payments-due").body()).contains("\"until\":\"" + day);
    }
  }

  @Test
  void shouldReserveForACallerAtTheCounter() {
    put(TestShop.open(server, "caller").path("/payment-ways"), "{'counter':{'days':3}}");
    try (BoxOfficeClerk clerk = clerk("event/caller/till")) {
      clerk.click("#open-till");
      clerk.click("#best");
      clerk.click("#to-pay");
      clerk.fill("#buyer-name", "Margaret");
      clerk.click("#reserve");

      clerk.awaitText("is reserved, awaiting payment");
      assertThat(server.get("/v1/payments-due").body()).contains("Margaret", "\"counter\"");
    }
  }

  @Test
  void shouldPutAddedDatesOnSaleTogether() {
    TestShop.open(server, "tour");
    try (BoxOfficeClerk clerk = clerk("event/tour/dates")) {
      clerk.fill("#first", "2099-03-05");
      clerk.fill("#times", "15:00, 19:30");
      clerk.find("#same").uncheck();
      clerk.click("#make");
      clerk.click("#open-all");

      clerk.awaitText("The dates are on sale.");
      assertThat(
              new JsonObject(server.get("/v1/events").body())
                  .getJsonArray("items").stream()
                      .map(JsonObject.class::cast)
                      .filter(event -> event.getString("key").startsWith("tour."))
                      .map(event -> event.getString("saleState")))
          .containsExactly("on-sale", "on-sale");
    }
  }

  @Test
  void shouldSavePricesTaxesAndPaymentMethodsWithOneButton() {
    TestShop shop = TestShop.open(server, "saved");
    try (BoxOfficeClerk clerk = clerk("event/saved/prices")) {
      clerk.click("#payment-settings summary");
      clerk.fill("#fee-order", "3.21");
      for (String name : List.of("percent adult", "percent child", "percent ")) {
        clerk.fill("[name='" + name + "']", "7.7");
      }
      clerk.find("#counter").check();

      clerk.click("#save");

      clerk.awaitText("Payment methods saved.");
      assertThat(server.get(shop.path("/prices")).number("feePerOrder")).isEqualTo(321);
      assertThat(server.get(shop.path("/taxes")).body()).contains("7.7");
      assertThat(server.get(shop.path("/payment-ways")).body()).contains("hoursBefore");
    }
  }

  @Test
  void shouldKeepTypedTaxRatesInTheirRows() {
    TestShop.open(server, "taxed");
    try (BoxOfficeClerk clerk = clerk("event/taxed/prices")) {
      clerk.click("#payment-settings summary");
      clerk.click("#add-type");
      clerk.find("office-prices [name=type-name]").nth(2).fill("Student");
      clerk.fill("[aria-label^='Adult, '][name^=percent]", "5");
      clerk.fill("[aria-label^='Booking fees'][name^=percent]", "20");

      clerk.click("office-prices #save");

      assertThat(clerk.find("[aria-label^='Student, '][name^=percent]").inputValue()).isEmpty();
      assertThat(clerk.find("[aria-label^='Booking fees'][name^=percent]").inputValue())
          .isEqualTo("20");
    }
  }

  @Test
  void shouldStartANewEventWithTheBankDetailsOfAnEarlierOne() {
    put(TestShop.open(server, "earlier").path("/payment-ways"), TRANSFER);
    put("/v1/events/earlier/show", "{'startsAt':'2099-03-05T19:30:00Z'}");
    try (BoxOfficeClerk clerk = clerk("new/admission")) {
      clerk.fill("#name", "Second hall");
      clerk.fill("#capacity", "80");
      clerk.fill("#price-1", "10");

      clerk.click("#create");

      clerk.find("office-sale").waitFor();
      assertThat(server.get("/v1/events/second-hall/payment-ways").body()).contains("DE02");
    }
  }

  @Test
  void shouldGiveTicketsAwayAtTheCounter() {
    TestShop shop = TestShop.open(server, "comps");
    try (BoxOfficeClerk clerk = clerk("event/comps/till")) {
      clerk.click("#open-till");
      clerk.click("#best");

      clerk.click("#complimentary");
      clerk.click("#cash");

      clerk.find("#sold").waitFor();
      assertThat(server.get(shop.path("/attendees.csv")).body()).contains(",free,");
    }
  }

  @Test
  void shouldLeadFromTheFirstKeyToTheLiveShop() {
    try (TestServer node = TestServer.start(folder.resolve("gone"));
        BoxOfficeClerk clerk =
            new BoxOfficeClerk(
                browser, Look.PHONE, "http://127.0.0.1:" + node.port(), node.secretKey())) {
      TestStaff owner = TestStaff.invite(node, "owner@example.org", "owner");
      owner.join();
      node.createEvent("gala");
      succeeded(node.post("/v1/real-workspace", json("{'endTrial':true}")));

      clerk.logIn().awaitText("Your shop is live");
      clerk.checkLayout("gone-live");
      clerk.click("#to-live");
      clerk.fill("#mail", owner.mail());
      clerk.fill("#password", TestStaff.PASSWORD);
      clerk.page().keyboard().press("Enter");

      clerk.find("a[href*='event/gala']").first().waitFor();
    }
  }
}
