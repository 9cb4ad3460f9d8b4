package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The event page after a purchase, on a node that sends email. */
@Tag("slow")
class ConfirmationPageTest {
  @TempDir private static Path folder;
  @Started private static Browser browser;
  @AutoClose private static TestMailServer smtp;
  @AutoClose private static TestServer server;
  private static String pages;

  @AutoClose private final PageVisitor buyer = new PageVisitor(browser, Look.PHONE);

  @BeforeAll
  static void start() {
    smtp = TestMailServer.open();
    server = smtp.browsableServerIn(folder);
    pages = server.pages();
  }

  private static void put(TestShop shop, String path, String json) {
    succeeded(server.put(shop.path(path), json.replace('\'', '"')));
  }

  private void checkOut(String event) {
    buyer.open(pages + "/e/" + event).click("#best");
    buyer.click("#checkout");
  }

  private String pay() {
    buyer.find("#buyer-mail").fill("ada@example.org");
    buyer.click("#pay");
    return buyer.find(".confirmation").innerText();
  }

  @Test
  void shouldShowTheEventAndAReadableTicket() throws IOException {
    TestShop shop = TestResale.openStanding(server, "gig", 10).shop();
    put(shop, "/checkout", "{'ticketList':true}");
    put(
        shop,
        "/show",
        "{'startsAt':'2099-03-06T19:30:00Z','place':{'name':'Club','street':'1 Quay'}}");
    buyer.page().navigate(pages + "/e/gig");
    buyer.click("li[data-type=adult] .add");
    buyer.click("#get-tickets");

    assertThat(pay())
        .contains(
            "You’re going",
            "2099",
            "Club, 1 Quay",
            "Add to calendar",
            "tickets to ada@example.org");

    String path = shop.path("/orders/" + buyer.find("#reference").innerText() + "/tickets");
    JsonObject ticket =
        new JsonObject(server.get(path).body()).getJsonArray("tickets").getJsonObject(0);
    byte[] picture = buyer.find(".ticket svg").screenshot();
    assertThat(ParsedPdf.codes(ImageIO.read(new ByteArrayInputStream(picture))))
        .containsExactly(ticket.getString("code"));
    buyer.inspect("confirmation");
    buyer.assertContent();
  }

  @Test
  void shouldMentionTheEmailAfterAReloadWithoutStoringTheAddress() {
    TestShop.open(server, "reloaded");
    checkOut("reloaded");
    pay();

    buyer.page().reload();

    assertThat(buyer.find("#mailed").innerText()).endsWith("your tickets to your address.");
  }

  @Test
  void shouldClaimNoTicketsForAReservation() {
    put(TestShop.open(server, "reserved"), "/payment-ways", "{'counter':{'days':3}}");
    checkOut("reserved");
    buyer.page().getByLabel("At the box office").check();

    assertThat(pay())
        .contains("Reserved for you", "payment details to ada@")
        .doesNotContain("going");
    assertThat(buyer.find(".ticket figure").count()).isZero();
    assertThat(buyer.find("a.order").innerText()).isEqualTo("How to pay");
  }

  @Test
  void shouldAnnounceOnlyALinkForFreeTickets() {
    put(TestShop.open(server, "free"), "/prices", TestShop.PRICES.replaceAll("\\d{4}", "0"));
    checkOut("free");

    assertThat(pay()).contains("You’re going", "a link to ada@example.org");
  }
}
