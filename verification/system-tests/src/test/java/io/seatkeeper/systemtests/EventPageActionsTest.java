package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The prices, buttons and notices that a buyer sees on a phone, on a node without email. */
@Tag("slow")
class EventPageActionsTest {
  @Started private static TestServer server;
  @Started private static Browser browser;

  @AutoClose private final PageVisitor buyer = new PageVisitor(browser, Look.PHONE);

  private void open(String path) {
    buyer.page().navigate("http://localhost:" + server.port() + path);
  }

  @Test
  void shouldKeepOnePriceFromTheMapToTheCheckout() {
    TestResale.open(server, "priced", 4);
    open("/e/priced");
    buyer.awaitText("€32.50–€67.50");

    buyer.click("#best");
    assertThat(buyer.find("#total").innerText()).isEqualTo("€134.00");
    buyer.find("#countdown").waitFor();
    assertThat(buyer.find(".mine option:checked").allTextContents())
        .map(String::strip)
        .containsExactly("Adult €67.50", "Adult €67.50");
    assertThat(buyer.find(".sum dd").innerText()).isEqualTo("-€1.00");

    buyer.click("#checkout");
    buyer.find("#pay").waitFor();
    assertThat(buyer.find(".lines em, .sum dd").allInnerTexts())
        .containsExactly("€67.50", "€67.50", "-€1.00", "€134.00", "€4.00");
  }

  @Test
  void shouldOfferTheWaitingListOnlyOnceSoldOut() {
    TestResale resale = TestResale.open(server, "full", 1);
    open("/e/full");
    buyer.find("footer select").waitFor();
    assertThat(buyer.find("a[href$=waiting-list]").count()).isZero();

    resale.sell("ada@example.org", "A-1");

    assertThat(buyer.find(".onward:has(a)").innerText()).isEqualTo("Join the waiting list");
  }

  @Test
  void shouldOfferTheWaitingListWhenTheLastTierSellsOut() {
    TestResale resale = TestResale.openStanding(server, "tiers", 10);
    succeeded(server.put("/v1/events/tiers/checkout", "{\"ticketList\":true}"));
    succeeded(
        server.put(
            "/v1/events/tiers/prices",
            """
            {"currency":"EUR","feePerTicket":0,"feePerOrder":0,
             "ticketTypes":[{"key":"adult","name":"Adult","tier":{"quantity":1}}],
             "prices":[{"category":"1","ticketType":"adult","amount":800}]}
            """));
    resale.sell("ada@example.org", "Floor");

    open("/e/tiers");

    assertThat(buyer.find(".onward:has(a)").innerText()).isEqualTo("Join the waiting list");
  }

  @Test
  void shouldNotOfferTheWaitingListToTheBuyerOfTheLastTickets() {
    TestResale.open(server, "last", 2);
    open("/e/last");
    buyer.click("#best");
    buyer.click("#checkout");
    buyer.find("#pay").waitFor();
    buyer.awaitMap("map.soldOut");

    assertThat(buyer.find("a[href$=waiting-list]").count()).isZero();
  }

  @Test
  void shouldPutTheTestModeNoticeBeforeTheButtonAndTheSmallPrintAfterIt() {
    TestShop.open(server, "layout");
    open("/e/layout");

    double button = buyer.find("#best").boundingBox().y;
    assertThat(buyer.find(".note.test").boundingBox().y).isLessThan(button);
    assertThat(buyer.find("language-choice").boundingBox().y).isGreaterThan(button);
  }

  @Test
  void shouldPromiseNoEmailWithoutAMailServer() {
    TestShop.open(server, "unmailed");
    open("/e/unmailed");
    buyer.click("#best");
    buyer.click("#checkout");
    buyer.find("#buyer-mail").fill("ada@example.org");
    buyer.click("#pay");

    assertThat(buyer.find(".confirmation").innerText()).contains("going").doesNotContain("email");
  }

  @Test
  void shouldNotifyASellerOfTheSaleAndTheRefund() {
    TestResale resale = TestResale.open(server, "resold", 2);
    Opened order = resale.sell("ada@example.org", "A-1", "A-2");
    succeeded(resale.offerReturn(order));
    buyer.page().clock().install();
    open("/o/resold/" + order.order() + "?key=" + order.key());
    buyer.find("#keep").waitFor();

    resale.sell("ben@example.org", "A-1");
    buyer.page().clock().fastForward(10_000);

    assertThat(buyer.find("#resold").innerText()).contains("Your ticket has sold", "€66.50");
    assertThat(buyer.find("ticket-card").count()).isOne();
  }
}
