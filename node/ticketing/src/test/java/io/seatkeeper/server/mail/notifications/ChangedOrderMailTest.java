package io.seatkeeper.server.mail.notifications;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What buyers hear when something of their order has changed. */
@Tag("integration")
class ChangedOrderMailTest {
  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    server =
        TestServer.start(
            TestServer.config(directory).withMail(smtp.settings("https://tickets.example")));
  }

  private static Response put(String path, String body) {
    return succeeded(server.put(path, body));
  }

  private static void say(TestShop shop, Opened order, String mail) {
    put(
        shop.path("/orders/" + order.order() + "/buyer"),
        "{\"mail\":\"" + mail + "\",\"language\":\"en\"}");
  }

  /** A paid order whose buyer has got the tickets. */
  private static Opened sold(TestShop shop, String mail, String... seats) {
    return sold(shop, mail, shop.order(seats));
  }

  private static Opened sold(TestShop shop, String mail, Opened order) {
    say(shop, order, mail);
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    smtp.awaitEmail(mail, 1);
    Until.holds(
        "it is noted that the tickets were sent",
        () ->
            server
                .get(shop.path("/orders/" + order.order() + "/buyer"))
                .body()
                .contains("\"sent\""));
    return order;
  }

  /** An order of one seat for an evening in March and one for the next, which has its own event. */
  private static Opened forTwoEvenings(TestShop shop, String mail) {
    put(shop.path("/show"), "{\"startsAt\":\"2099-03-05T19:30:00Z\",\"timeZone\":\"UTC\"}");
    String dates =
        "{\"dates\":[{\"startsAt\":\"2099-03-13T18:15:00Z\"}],\"sameGroup\":true,\"sameSale\":true}";
    succeeded(server.post(shop.path("/copies"), dates));
    String token = shop.holdToken("Stalls-A-1");
    succeeded(new TestShop(server, second(shop), 0).hold(token, "Stalls-A-1"));
    return sold(shop, mail, TestShop.opened(token, succeeded(shop.requestOrder(token))));
  }

  private static String second(TestShop shop) {
    return shop.event() + ".2099-03-13";
  }

  @Test
  void shouldSendTheTicketForTheNewSeat() throws Exception {
    TestShop shop = TestShop.open(server, "moved");
    Opened order = sold(shop, "ada@example.org", "Stalls-A-1");

    succeeded(
        shop.step(
            order,
            "corrections",
            "{\"returned\":[{\"label\":\"Stalls-A-1\"}],"
                + "\"taken\":[{\"label\":\"Stalls-A-2\",\"ticketType\":\"adult\"}]}"));

    Received letter = smtp.awaitEmail("ada@example.org", 2);
    assertThat(letter.subject()).isEqualTo("Your new tickets: Show");
    assertThat(letter.text("text/plain")).contains("Row A, Seat 2").doesNotContain("Seat 1", "€");
    Response tickets = server.get(shop.path("/orders/" + order.order() + "/tickets"));
    assertThat(letter.pdf().codes())
        .singleElement()
        .satisfies(code -> assertThat(tickets.body()).contains(code));
  }

  @Test
  void shouldStateTheAmountOfEachRefund() {
    TestShop shop = TestShop.open(server, "parted");
    Opened order = sold(shop, "bea@example.org", "Stalls-A-1", "Stalls-A-2");

    succeeded(shop.step(order, "corrections", "{\"returned\":[{\"label\":\"Stalls-A-1\"}]}"));
    Received part = smtp.awaitEmail("bea@example.org", 2);
    succeeded(shop.step(order, "refund", "{}"));
    succeeded(shop.step(order, "cancellation", "{}"));
    Received rest = smtp.awaitEmail("bea@example.org", 3);

    assertThat(part.text("text/plain")).contains("€66.50", "Seat 2").doesNotContain("Seat 1");
    assertThat(rest.subject()).isEqualTo("Order cancelled: Show");
    assertThat(rest.text("text/plain")).contains("€67.50");
  }

  @Test
  void shouldSendTicketsToACorrectedAddress() {
    TestShop shop = TestShop.open(server, "mistyped");
    Opened order = sold(shop, "cleo@exmaple.org", "Stalls-A-1");

    say(shop, order, "cleo@example.org");

    assertThat(smtp.awaitEmail("cleo@example.org", 1).subject()).isEqualTo("Your tickets: Show");
  }

  @Test
  void shouldStateTheDateOfEachEvent() {
    Opened order = forTwoEvenings(TestShop.open(server, "run"), "dora@example.org");

    assertThat(order.order()).isNotEmpty();
    assertThat(smtp.awaitEmail("dora@example.org", 1).text("text/plain"))
        .contains("5 March 2099", "19:30", "13 March 2099", "18:15");
  }

  @Test
  void shouldListTheChangedEventFirst() {
    TestShop shop = TestShop.open(server, "later");
    forTwoEvenings(shop, "edda@example.org");
    put(
        "/v1/events/" + second(shop) + "/show",
        "{\"startsAt\":\"2099-03-14T20:45:00Z\",\"timeZone\":\"UTC\"}");
    succeeded(server.post("/v1/events/" + second(shop) + "/mails", "{\"kind\":\"changed\"}"));

    assertThat(smtp.awaitEmail("edda@example.org", 2).text("text/plain"))
        .containsSubsequence("have changed", "14 March 2099", "is unchanged", "5 March 2099");
  }

  @Test
  void shouldNotifyThatOneOfTwoEventsIsCancelled() {
    TestShop shop = TestShop.open(server, "half");
    forTwoEvenings(shop, "fay@example.org");

    put(shop.path("/calling-off"), "{\"note\":\"The singer is ill.\"}");

    Received letter = smtp.awaitEmail("fay@example.org", 2);
    assertThat(letter.text("text/plain"))
        .containsSubsequence(
            "This event has been cancelled",
            "5 March 2099",
            "The singer is ill.",
            "13 March 2099",
            "€")
        .contains("€66.50");
  }

  @Test
  void shouldNotifyOfARefundThatTheTicketEmailDidNotMention() {
    TestShop shop = TestShop.open(server, "again");
    Opened order = sold(shop, "gus@example.org", "Stalls-A-1");
    succeeded(shop.step(order, "corrections", "{\"allowance\":300}"));
    succeeded(
        server.post(shop.path("/orders/" + order.order() + "/mails"), "{\"kind\":\"tickets\"}"));
    smtp.awaitEmail("gus@example.org", 2);

    succeeded(shop.step(order, "refund", "{}"));

    Received letter = smtp.awaitEmail("gus@example.org", 3);
    assertThat(letter.subject()).isEqualTo("Your refund: Show");
    assertThat(letter.text("text/plain")).contains("€3.00");
  }
}
