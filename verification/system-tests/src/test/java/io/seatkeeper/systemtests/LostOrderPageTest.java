package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Response;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Buyers say a mail address, and find their orders by it when they have lost the link. */
@Tag("slow")
class LostOrderPageTest {
  @TempDir private static Path folder;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;
  @Started private static Browser browser;
  private static String pages;

  @BeforeAll
  static void start() {
    server = smtp.browsableServerIn(folder);
    pages = server.pages();
  }

  private static PageVisitor atTheTill(String event, Look look) {
    server.createEvent(event);
    String prices = "/v1/events/" + event + "/prices";
    assertThat(server.put(prices, TestShop.ADULT_PRICES).status()).isEqualTo(200);
    PageVisitor buyer = new PageVisitor(browser, look);
    buyer.page().navigate(pages + "/e/" + event);
    buyer.click("#best");
    buyer.click("#checkout");
    buyer.find("#buyer-mail").waitFor();
    return buyer;
  }

  private static List<Received> withLinks() {
    return smtp.emails().stream().filter(letter -> letter.subject().equals("Your orders")).toList();
  }

  @Test
  void shouldResendALostOrderLink() {
    try (PageVisitor buyer = atTheTill("gala", Look.PHONE)) {
      buyer.find("#buyer-mail").fill("ada@example.org");
      buyer.picture("till-mail");
      buyer.click("#pay");
      buyer.find("a.order").waitFor();
    }

    try (PageVisitor later = new PageVisitor(browser, Look.PHONE)) {
      later.page().navigate(pages + "/e/gala");
      later.find(".find a").waitFor();
      later.picture("event-find");
      later.click(".find a");
      Accessibility.assertAccessible(later.page(), "where orders are found again");
      later.find("#mail").fill("Ada@example.org");
      later.click("#send");
      later.awaitText("If we have orders for this address, an email is on its way.");
      later.picture("orders-sent");

      Until.holds("the links have come", () -> !withLinks().isEmpty());
      String link =
          withLinks()
              .getFirst()
              .text("text/plain")
              .lines()
              .filter(line -> line.startsWith(pages + "/o/gala/"))
              .findFirst()
              .orElseThrow();
      later.page().navigate(link);
      later.find("ticket-card figure").first().waitFor();
    }
  }

  @Test
  void shouldLeadFromTheListOfShowsToWhereOrdersAreFound() {
    server.createEvent("listed");
    String show = "{\"startsAt\":\"2040-03-05T19:30:00+01:00\",\"listed\":true}";
    String path = "/v1/events/listed/show";
    assertThat(server.put(path, show).status()).isEqualTo(200);
    Until.holds("the show is listed", () -> server.get("/").body().contains("/e/listed"));
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      buyer.page().navigate(pages);
      buyer.picture("list-find");
      buyer.click("footer a[href='/orders']");

      buyer.find("#mail").waitFor();
    }
  }

  @Test
  void shouldLetTheOrganiserMakeTheAddressOptional() {
    server.createEvent("eased");
    try (BoxOfficeClerk clerk =
        new BoxOfficeClerk(browser, Look.LIGHT, pages, server.secretKey())) {
      clerk.logIn().go("event/eased/rules");
      clerk.click("#mail-optional");
      clerk.click("#save");

      Until.holds(
          "it is saved",
          () -> server.get("/v1/events/eased").body().contains("\"mailOptional\":true"));
    }
  }

  @Test
  void shouldLeadFromAnOrdersIncompleteLinkToWhereOrdersAreFound() {
    server.createEvent("torn");
    try (PageVisitor buyer = new PageVisitor(browser, Look.DARK)) {
      buyer.page().navigate(pages + "/o/torn/K7Q2-9XFD");
      buyer.find(".find a").waitFor();
      buyer.picture("order-torn");

      Response found =
          buyer.page().waitForResponse(pages + "/orders", () -> buyer.click(".find a"));

      assertThat(found.status()).isEqualTo(200);
      assertThat(buyer.find("#mail").isVisible()).isTrue();
      buyer.picture("orders-desktop");
    }
  }

  @Test
  void shouldSellWithoutAnAddressOnlyWhereTheOrganiserAllowsIt() {
    try (PageVisitor buyer = atTheTill("asked", Look.DARK)) {
      buyer.find("#buyer-mail[required]").waitFor();
      buyer.click("#pay");
      assertThat(buyer.find("#buyer-mail:invalid").count()).isOne();
      assertThat(buyer.find("a.order").count()).isZero();

      String optional = "{\"settings\":{\"mailOptional\":true}}";
      assertThat(server.patch("/v1/events/asked", optional).status()).isEqualTo(200);
      buyer.page().reload();
      buyer.find("#buyer-mail:not([required])").waitFor();
      buyer.click("#pay");

      buyer.find("a.order").waitFor();
    }
  }

  @Test
  void shouldWarnOnApplesBrowsersThatSavedTicketsAreEvicted() {
    try (PageVisitor buyer = atTheTill("kept", Look.PHONE)) {
      buyer.find("#buyer-mail").fill("kept@example.org");
      buyer.click("#pay");
      String order = pages + buyer.find("a.order").getAttribute("href");
      buyer.page().navigate(order);
      buyer.find("ticket-card figure").first().waitFor();
      assertThat(buyer.find(".soon").count()).isZero();

      buyer
          .page()
          .addInitScript(
              "Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' })");
      buyer.page().reload();

      buyer.awaitText("This device removes saved tickets that have not been opened for a week.");
      buyer.picture("order-apple");
    }
  }
}
