package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ticket types and the standing capacity in the box office. */
@Tag("slow")
class TicketTypesPageTest {
  /** No net price gives 10.05 with 19% tax, and category 2 has no places. */
  private static final String PRICES =
      """
      {"currency":"GBP","feePerTicket":0,"feePerOrder":0,"ticketTypes":[
        {"key":"early","name":"Early","tier":{"quantity":2,"until":"2099-03-05T23:59:59Z"}},
        {"key":"second","name":"Second","tier":{"quantity":2,"after":"early"}},
        {"key":"last","name":"Last","needsCode":true,"tier":{"after":"second"}}],
       "prices":[{"category":"1","ticketType":"early","amount":1005},{"category":"2","ticketType":"last","amount":900}]}
      """;

  @Started private static TestServer server;
  @Started private static Browser browser;

  private static BoxOfficeClerk clerk(String place) {
    return new BoxOfficeClerk(
            browser, Look.LIGHT, "http://127.0.0.1:" + server.port(), server.secretKey())
        .logIn()
        .go(place);
  }

  private static TestShop gig(String event) {
    TestShop shop = TestResale.openStanding(server, event, 8).shop();
    succeeded(server.put(shop.path("/prices"), PRICES));
    return shop;
  }

  private static JsonObject prices(TestShop shop) {
    return new JsonObject(server.get(shop.path("/prices")).body()).putNull("tiersChangeInMillis");
  }

  private static void save(BoxOfficeClerk clerk) {
    clerk.click("#save");
    clerk.awaitText("Saved. New orders use these prices");
  }

  @Test
  void shouldSaveUneditedFieldsExactlyAsTheyWereStored() {
    TestShop shop = gig("exact");
    succeeded(
        server.put(shop.path("/taxes"), "{\"included\":false,\"tickets\":{\"percent\":\"19\"}}"));
    JsonObject before = prices(shop);
    try (BoxOfficeClerk clerk = clerk("event/exact/prices")) {
      clerk.fill("#fee-order", "1");
      save(clerk);
    }

    assertThat(prices(shop)).isEqualTo(before.put("feePerOrder", 119));
  }

  @Test
  void shouldKeepTheSequenceWhenATierIsRemoved() {
    TestShop shop = gig("sequence");
    try (BoxOfficeClerk clerk = clerk("event/sequence/prices")) {
      clerk.click("[aria-label='Remove Second']");
      save(clerk);
    }

    assertThat(prices(shop).getJsonArray("ticketTypes").getJsonObject(1).getJsonObject("tier"))
        .isEqualTo(JsonObject.of("after", "early"));
  }

  @Test
  void shouldNameTheLowestCapacityAndAcceptIt() {
    TestShop shop = gig("lower");
    succeeded(
        server.post(
            shop.path("/bookings"),
            "{\"order\":\"sold\",\"objects\":[{\"label\":\"Floor\",\"quantity\":5}]}"));
    try (BoxOfficeClerk clerk = clerk("event/lower/prices")) {
      clerk.fill("[name=capacity]", "4");
      clerk.click("#save-capacity");
      clerk.awaitText("Floor: enter at least 5.");
      clerk.fill("[name=capacity]", "5");
      clerk.click("#save");
      clerk.awaitText("Capacity saved.");
    }

    assertThat(server.get(shop.path("")).number("seats")).isEqualTo(5);
  }

  @Test
  void shouldOfferTheSameFormForASecondGig() {
    try (BoxOfficeClerk clerk = clerk("new/admission")) {
      clerk.fill("#name", "First");
      clerk.fill("#capacity", "80");
      clerk.fill("#price-1", "10");
      clerk.click("#create");
      clerk.find("office-sale").waitFor();

      clerk.go("new").click("text=General admission (80)");

      assertThat(clerk.find("#capacity").inputValue()).isEqualTo("80");
      assertThat(clerk.find("#poster, #add-tier").count()).isEqualTo(2);
    }
  }
}
