package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journeys of a seller, a waiting fan and a recipient, each on a phone. */
@Tag("slow")
class ResaleJourneyTest {
  @Started private static Browser browser;

  @Started("open")
  private TestMailServer smtp;

  @AutoClose private TestServer server;
  private String pages;

  @BeforeEach
  void start(@TempDir Path folder) {
    server = smtp.browsableServerIn(folder);
    pages = server.pages();
  }

  @Test
  void shouldPassOneTicketToAWaitingFanAndAnotherToAFriend() {
    try (PageVisitor seller = new PageVisitor(browser, Look.PHONE);
        PageVisitor fan = new PageVisitor(browser, Look.PHONE);
        PageVisitor friend = new PageVisitor(browser, Look.PHONE)) {
      TestResale resale = TestResale.open(server, "gala", 2);
      Opened order = resale.shop().order("A-1", "A-2");
      TestShop.succeeded(resale.shop().pay(order, TestCard.SUCCEEDS));
      String soldCode = resale.tickets(order).getFirst().getString("code");
      String oldCode = resale.tickets(order).getLast().getString("code");

      join(fan, smtp);
      seller.page().navigate(pages + "/o/gala/" + order.order() + "?key=" + order.key());
      offerFirstTicket(seller);
      buyOffer(fan, smtp);
      Until.holds(
          "the seller is refunded",
          () -> resale.shop().getAsShop(order).number("refunded") == 6650);

      seller.page().reload();
      transfer(seller, friend, smtp);
      checkAtDoor(browser, server, soldCode, oldCode);
      try (BoxOfficeClerk clerk =
          new BoxOfficeClerk(browser, Look.LIGHT, pages, server.secretKey())) {
        clerk.logIn().go("event/gala/resale");
        assertThat(clerk.page().locator("#count-resold b").innerText()).isEqualTo("1");
        clerk.checkLayout("resale-office");
        clerk.go("event/gala/orders/" + order.order());
        clerk.awaitText("Held by Ben, friend@example.org");
        clerk.checkLayout("resale-office-holders");
      }
    }
  }

  @Test
  void shouldLetStaffReturnAndTransferTicketsForABuyer() {
    try (BoxOfficeClerk clerk =
        new BoxOfficeClerk(browser, Look.PHONE, pages, server.secretKey())) {
      TestResale resale = TestResale.open(server, "gala", 3);
      Opened order = resale.sell("buyer@example.org", "A-1", "A-2", "A-3");
      clerk.logIn().go("event/gala/orders/" + order.order());

      clerk.click("office-order-tickets li:nth-child(1) summary");
      clerk.click("office-order-tickets li:nth-child(1) .return");
      clerk.click("office-order-tickets li:nth-child(1) form .go");
      clerk.awaitText("Offered for return");
      clerk.click("office-order-tickets li:nth-child(2) summary");
      clerk.click("office-order-tickets li:nth-child(2) .transfer");
      clerk.fill("office-order-tickets li:nth-child(2) input", "friend@example.org");
      clerk.click("office-order-tickets li:nth-child(2) form .go");
      clerk.awaitText("Sent, but not accepted yet");
      assertThat(states(resale, order)).containsExactly("offered", "sent", "none");
      clerk.click("office-order-tickets li:nth-child(3) summary");
      clerk.click("office-order-tickets li:nth-child(3) .transfer");
      clerk.checkLayout("resale-office-order-phone");

      clerk.click("office-order-tickets li:nth-child(1) summary");
      clerk.click("office-order-tickets .withdraw");
      clerk.find("office-order-tickets li:nth-child(1)").getByText("Valid").waitFor();
      clerk.click("office-order-tickets li:nth-child(2) summary");
      clerk.click("office-order-tickets .cancel");
      clerk.find("office-order-tickets li:nth-child(2)").getByText("Valid").waitFor();
      assertThat(states(resale, order)).containsOnly("none");

      clerk.go("event/gala/resale").find("#count-waiting").waitFor();
      clerk.checkLayout("resale-office-phone");
    }
  }

  private static List<String> states(TestResale resale, Opened order) {
    return resale.tickets(order).stream()
        .map(each -> each.getJsonObject("resale").getString("status"))
        .toList();
  }

  @Test
  void shouldKeepTheWaitingRoomsOrderOnTheList() {
    try (PageVisitor fan = new PageVisitor(browser, Look.PHONE)) {
      TestResale resale = TestResale.open(server, "gala", 1);
      TestShop.succeeded(server.put("/v1/events/gala/waiting-room", "{\"on\":true}"));
      TestShop.succeeded(server.put("/v1/events/gala/waiting-room/door", "{\"paused\":true}"));
      fan.page().navigate(pages + "/e/gala");
      fan.find("dt:text-is('Your place') + dd").waitFor();
      TestShop.succeeded(server.post("/v1/events/gala/bookings", "{\"objects\":[\"A-1\"]}"));
      Link quicker = resale.join("quicker@example.org", 1);

      fan.click("#waiting-list");
      fan.find("#mail").fill("fan@example.org");
      fan.click("#join");
      fan.page().navigate(link(smtp, "fan@example.org", "Confirm"));
      fan.click("#confirm");

      assertThat(fan.find("#position").innerText()).isEqualTo("1");
      assertThat(resale.entry(quicker).getInteger("position")).isEqualTo(2);
    }
  }

  private void join(PageVisitor fan, TestMailServer smtp) {
    fan.page().navigate(pages + "/e/gala");
    fan.find("#join-waiting-list").waitFor();
    fan.picture("resale-1-sold-out");
    fan.click("#join-waiting-list");
    fan.find("#mail").fill("fan@example.org");
    fan.inspect("resale-2-join");
    fan.click("#join");
    fan.awaitText("fan@example.org");
    fan.page().navigate(link(smtp, "fan@example.org", "Confirm"));
    fan.click("#confirm");
    assertThat(fan.find("#position").innerText()).isEqualTo("1");
    fan.inspect("resale-3-position");
  }

  private static void offerFirstTicket(PageVisitor seller) {
    seller.find("#return summary").first().click();
    seller.inspect("resale-4-return");
    seller.find("#return button").first().click();
    seller.find("#keep").scrollIntoViewIfNeeded();
    seller.inspect("resale-5-offered");
  }

  private void buyOffer(PageVisitor fan, TestMailServer smtp) {
    fan.page().navigate("about:blank");
    fan.page().navigate(link(smtp, "fan@example.org", "Tickets are held"));
    assertThat(fan.find("#total").innerText()).endsWith("€67.50");
    fan.inspect("resale-6-offer");
    fan.click("#buy");
    assertThat(fan.find("#buyer-mail").inputValue()).isEqualTo("fan@example.org");
    fan.picture("resale-7-checkout");
    fan.click("#pay");
    fan.find("a.order").waitFor();
  }

  private void transfer(PageVisitor sender, PageVisitor friend, TestMailServer smtp) {
    sender.click("#transfer summary");
    sender.find("#transfer input").fill("friend@example.org");
    sender.inspect("resale-8-transfer");
    sender.click("#transfer button");
    sender.find("#cancel-transfer").waitFor();
    friend.page().navigate(link(smtp, "friend@example.org", "Someone sent"));
    friend.find("input[name=name]").fill("Ben");
    friend.inspect("resale-9-invitation");
    friend.click("#accept");
    friend.find("ticket-card figure").waitFor();
    friend.inspect("resale-10-received");
    sender.page().reload();
    sender.awaitText("transferred");
    sender.inspect("resale-11-sender");
  }

  private void checkAtDoor(Browser browser, TestServer server, String soldCode, String oldCode) {
    Object link =
        server
            .post("/v1/door-passes", "{\"events\":[\"gala\"],\"entrance\":\"Main\"}")
            .json("link");
    try (DoorPhone door = new DoorPhone(browser, pages + link)) {
      door.awaitExpected(2);
      door.photograph(soldCode, "Resold");
      door.photograph(oldCode, "Transferred");
      door.picture("resale-12-door");
      door.page().locator("#search").click();
      door.page().locator("#seat").fill("A-");
      door.page().locator("#found li").nth(1).waitFor();
      assertThat(door.page().locator("#found li").allInnerTexts())
          .map(place -> place.contains("The buyer has transferred this ticket"))
          .containsExactly(false, true);
      door.picture("resale-12-door-search");
    }
  }

  private String link(TestMailServer smtp, String address, String subject) {
    Supplier<Optional<Received>> mail =
        () ->
            smtp.emailsTo(address).stream()
                .filter(each -> each.subject().startsWith(subject))
                .findFirst();
    Until.holds(address + " gets " + subject, () -> mail.get().isPresent());
    return Pattern.compile(Pattern.quote(pages) + "\\S+#\\S+")
        .matcher(mail.get().orElseThrow().text("text/plain"))
        .results()
        .findFirst()
        .orElseThrow()
        .group();
  }
}
