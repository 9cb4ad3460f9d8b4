package io.seatkeeper.systemtests;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A run of three dates, sold on phones and at the counter. Then one seat is moved, one given back,
 * one date postponed and one cancelled; and whoever looks anywhere reads the same, to the cent and
 * to the person.
 */
@Tag("slow")
class JourneyOfThreeDatesTest {
  private static final String FIRST = "run";
  private static final String SECOND = "run.2099-03-06";
  private static final String THIRD = "run.2099-03-07";

  @TempDir private static Path folder;

  @Started("open")
  private TestMailServer smtp;

  @AutoClose private TestServer server;
  @Started private Browser browser;
  private String pages;

  @BeforeEach
  void open() {
    server = smtp.browsableServerIn(folder);
    pages = server.pages();
    server.createEvent(FIRST);
    put("/v1/events/run/prices", TestShop.ADULT_PRICES);
    put("/v1/events/run/show", show("2099-03-05"));
    String dates =
        "{\"dates\":[{\"startsAt\":\"2099-03-06T19:30:00Z\"},{\"startsAt\":\"2099-03-07T19:30:00Z\"}],"
            + "\"sameGroup\":true,\"sameSale\":true}";
    assertThat(server.post("/v1/events/run/copies", dates).status()).isLessThan(300);
  }

  private static String show(String date) {
    return "{\"startsAt\":\"" + date + "T19:30:00Z\",\"timeZone\":\"UTC\",\"listed\":true}";
  }

  private void put(String path, String body) {
    Response said = server.put(path, body);
    assertThat(said.status()).as(said.body()).isLessThan(300);
  }

  private JsonObject get(String path) {
    return new JsonObject(server.get(path).body());
  }

  /** Somebody buys the two best seats on a phone; answers with the order. */
  private String buy(String event, String mail) {
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      buyer.page().navigate(pages + "/e/" + event);
      buyer.click("#best");
      buyer.click("#checkout");
      buyer.find("#buyer-mail").fill(mail);
      buyer.click("#pay");
      buyer.find("a.order").waitFor();
      String link = requireNonNull(buyer.find("a.order").getAttribute("href"));
      return link.replaceFirst(".*/o/[^/]+/([^?#]+).*", "$1");
    }
  }

  private List<Received> letters(String mail) {
    return smtp.emails().stream().filter(letter -> letter.header("To").contains(mail)).toList();
  }

  private String letter(String mail, int number) {
    Until.holds(number + " letters to " + mail, () -> letters(mail).size() >= number);
    return letters(mail).get(number - 1).text("text/plain");
  }

  private static String path(String event, String order) {
    return "/v1/events/" + event + "/orders/" + order;
  }

  /** What the buyer reads on the order's page. */
  private void assertPage(String event, String order, String... texts) {
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      buyer.page().navigate(get(path(event, order)).getString("url"));
      Stream.of(texts).forEach(buyer::awaitText);
    }
  }

  private void assertMoney(String event, long captured, long refunded, long due) {
    JsonObject money = get("/v1/events/" + event + "/figures").getJsonObject("money");
    assertThat(money.getLong("captured")).as("taken for " + event).isEqualTo(captured);
    assertThat(money.getLong("refunded")).as("returned of " + event).isEqualTo(refunded);
    assertThat(money.getLong("refundDue")).as("due of " + event).isEqualTo(due);
  }

  private void assertShow(String event, String status, String search, String date) {
    String calendar = server.get("/e/" + event + "/show.ics").body();
    assertThat(calendar).contains("STATUS:" + status, "DTSTART:" + date.replace("-", ""));
    assertThat(server.get("/e/" + event).body())
        .contains("schema.org/Event" + search, "\"startDate\":\"" + date);
  }

  @Test
  void shouldShowConsistentDataEverywhere() {
    String ada = buy(FIRST, "ada@example.org");
    String bob = buy(SECOND, "bob@example.org");
    String counter;
    try (BoxOfficeClerk clerk =
        new BoxOfficeClerk(browser, Look.LIGHT, pages, server.secretKey())) {
      clerk.logIn().go("event/" + THIRD + "/till");
      clerk.fill("#till-name", "Foyer");
      clerk.fill("#float", "100");
      clerk.click("#open-till");
      clerk.click("#best");
      clerk.click("#to-pay");
      clerk.fill("#received", "150");
      clerk.click("#cash");
      clerk.find("#given").waitFor();
      counter = clerk.find("#sold code").textContent();

      clerk.go("event/" + FIRST + "/orders/" + ada);
      clerk.click("#change");
      clerk.find("[name=returned]").first().check();
      clerk.click("#moving");
      clerk.awaitMap().find("seatkeeper-map").scrollIntoViewIfNeeded();
      clerk.clickSeat("Stalls-A-8");
      clerk.click("#correct");
      clerk.awaitText(ada + " has been updated.");

      clerk.go("event/" + SECOND + "/orders/" + bob);
      clerk.click("#change");
      clerk.find("[name=returned]").first().check();
      clerk.click("#correct");
      clerk.awaitText(bob + " has been updated, and €65.00 refunded.");

      clerk.go("event/" + THIRD + "/end").click("#call-off");
      clerk.fill("office-calloff textarea", "The singer is ill.");
      clerk.click("#call-off-now");
      clerk.awaitText("1 order is still to be refunded.");

      clerk.go("event/" + THIRD + "/till");
      clerk.fill("#reference", counter);
      clerk.click("#find");
      clerk.click("#found #cash");
      clerk.awaitText(counter + " has been refunded.");
    }
    put("/v1/events/" + SECOND + "/show", show("2099-04-01"));
    server.post("/v1/events/" + SECOND + "/mails", "{\"kind\":\"changed\"}");

    assertThat(letter("ada@example.org", 2)).contains("Row A, Seat 8").doesNotContain("€");
    assertThat(letter("bob@example.org", 2)).contains("€65.00");
    assertThat(letter("bob@example.org", 3)).contains("1 April 2099");
    assertPage(FIRST, ada, "row A, seat 8");
    assertPage(SECOND, bob, "€65.00");
    assertPage(THIRD, counter, "This event has been cancelled");
    assertThat(get("/v1/events/" + FIRST + "/door").getLong("expected")).isEqualTo(2);
    assertThat(get("/v1/events/" + SECOND + "/door").getLong("expected")).isEqualTo(1);
    assertThat(get("/v1/events/" + THIRD + "/door").getLong("expected")).isZero();
    assertMoney(FIRST, 13_000, 0, 0);
    assertMoney(SECOND, 6_500, 6_500, 0);
    assertMoney(THIRD, 0, 13_000, 0);
    assertThat(server.get("/v1/events/" + SECOND + "/orders.csv").body())
        .contains(bob + ",captured");
    assertThat(get("/v1/tills").getJsonArray("items").getJsonObject(0).getLong("expected"))
        .isEqualTo(10_000);
    assertShow(FIRST, "CONFIRMED", "Scheduled", "2099-03-05");
    assertShow(SECOND, "CONFIRMED", "Scheduled", "2099-04-01");
    assertShow(THIRD, "CANCELLED", "Cancelled", "2099-03-07");
  }
}
