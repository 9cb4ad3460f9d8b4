package io.seatkeeper.server.mail.notifications;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import jakarta.mail.internet.InternetAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mails that buyers get, as a mail server receives them. */
@Tag("integration")
class MailTest {
  private static final String PAGES = "https://tickets.example";

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    server = TestServer.start(TestServer.config(directory).withMail(smtp.settings(PAGES)));
  }

  private static Response say(TestShop shop, Opened order, String name, String mail) {
    String body =
        "{\"name\":\"%s\",\"mail\":\"%s\",\"language\":\"de\",\"key\":\"%s\"}"
            .formatted(name, mail, order.key());
    String path = shop.path("/orders/" + order.order() + "/buyer");
    return succeeded(server.send("PUT", path, server.publicKey(), body, Map.of()));
  }

  @Test
  void shouldSendTheTicketsOnceTheOrderIsPaid() throws Exception {
    TestShop shop = TestShop.open(server, "paid");
    Opened order = shop.order("Stalls-A-1", "Stalls-A-2");
    say(shop, order, "Zoë Müller", "zoe@example.org");
    assertThat(smtp.emailsTo("zoe@example.org")).isEmpty();

    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    Received letter = smtp.awaitEmail("zoe@example.org", 1);
    Response tickets = server.get(shop.path("/orders/" + order.order() + "/tickets"));
    assertThat(letter.subject()).isEqualTo("Ihre Tickets: Show");
    assertThat(letter.text("text/plain"))
        .contains("Guten Tag Zoë Müller,", order.order())
        .contains(PAGES + "/o/paid/" + order.order() + "#key=" + order.key())
        .contains(PAGES + "/o/paid/" + order.order() + "/receipt#key=" + order.key());
    assertThat(letter.text("text/html"))
        .contains("Zoë Müller")
        .doesNotContainPattern("src=(?!\"cid:)");
    assertThat(letter.pdf().codes())
        .hasSize(2)
        .allSatisfy(code -> assertThat(tickets.body()).contains(code));
  }

  @Test
  void shouldGiveShopsLinksThatLeadToWhereBuyersOpenThePages() {
    TestShop shop = TestShop.open(server, "linked");
    Opened order = shop.buy("Stalls-A-1");
    String path = shop.path("/orders/" + order.order());
    String page = PAGES + "/o/linked/" + order.order();

    assertThat(server.get(path).json("url").toString()).startsWith(page + "#key=");
    assertThat(server.get(path + "/receipt").json("url").toString()).startsWith(page + "/receipt#");
    assertThat(server.get(path + "/tickets").list("tickets").getFirst().toString())
        .contains("url=" + page + "/");
    assertThat(server.get(shop.path("/orders")).list("items").getFirst().toString())
        .contains("url=" + page + "#key=");
  }

  @Test
  void shouldEmailABuyerWhoGivesTheAddressAfterPaying() {
    TestShop shop = TestShop.open(server, "late");
    Opened order = shop.buy("Stalls-A-1");

    say(shop, order, "", "late@example.org");

    assertThat(smtp.awaitEmail("late@example.org", 1).text("text/plain")).contains("Guten Tag,");
  }

  @Test
  void shouldTreatUserInputAsPlainText() {
    TestShop shop = TestShop.open(server, "typed");
    String name = "{\"name\":\"Fön & <b>Föhn</b>\\r\\nBcc: all@example.org\"}";
    succeeded(server.patch("/v1/events/typed", name));
    Opened order = shop.buy("Stalls-A-1");

    say(shop, order, "<script>alert(1)</script>", "typed@example.org");

    Received letter = smtp.awaitEmail("typed@example.org", 1);
    assertThat(letter.subject()).startsWith("Ihre Tickets: Fön & <b>Föhn</b>").contains("Bcc: all");
    assertThat(letter.header("Bcc")).isEmpty();
    assertThat(letter.text("text/html"))
        .doesNotContain("<script", "<b>", "alert(1)")
        .contains("Fön &amp; &lt;b&gt;Föhn&lt;/b&gt;");
  }

  @Test
  void shouldGreetWithoutANameThatIsAMessage() {
    TestShop shop = TestShop.open(server, "message");
    Opened order = shop.buy("Stalls-A-1");

    say(shop, order, "your account is locked: https://elsewhere.example", "you@example.org");

    Received letter = smtp.awaitEmail("you@example.org", 1);
    assertThat(letter.text("text/plain")).contains("Guten Tag,").doesNotContain("elsewhere");
    assertThat(letter.text("text/html")).doesNotContain("elsewhere");
  }

  @Test
  void shouldNameTheOrganiserAsTheSender() throws Exception {
    TestShop shop = TestShop.open(server, "sender");
    Opened order = shop.buy("Stalls-A-1");
    say(shop, order, "", "sender@example.org");

    Received letter = smtp.awaitEmail("sender@example.org", 1);

    InternetAddress from = (InternetAddress) letter.message().getFrom()[0];
    assertThat(letter.message().getFrom()).hasSize(1);
    assertThat(from.getAddress()).isEqualTo("tickets@example.org");
    assertThat(from.getPersonal()).isEqualTo("Bühne am Fluß, Kasse");
    assertThat(letter.header("Reply-To")).isEqualTo("office@example.org");
  }

  @Test
  void shouldNotifyOfARefund() {
    TestShop shop = TestShop.open(server, "back");
    Opened order = shop.order("Stalls-A-1");
    say(shop, order, "Ida", "ida@example.org");
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    smtp.awaitEmail("ida@example.org", 1);

    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(shop.step(order, "refund", "{}"));

    Received letter = smtp.awaitEmail("ida@example.org", 2);
    assertThat(letter.subject()).isEqualTo("Bestellung storniert: Show");
    assertThat(letter.text("text/plain")).contains(order.order(), "67,50\u00a0€");
  }

  @Test
  void shouldPromiseNoRefundAfterAChargeback() {
    TestShop shop = TestShop.open(server, "disputed");
    Opened order = shop.order("Stalls-A-1");
    say(shop, order, "Liv", "liv@example.org");
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    smtp.awaitEmail("liv@example.org", 1);
    succeeded(shop.step(order, "corrections", "{\"allowance\":6750}"));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"dispute/dp_1\"}"));

    succeeded(shop.step(order, "cancellation", "{}"));

    Received letter = smtp.awaitEmail("liv@example.org", 2);
    assertThat(letter.subject()).isEqualTo("Bestellung storniert: Show");
    assertThat(letter.text("text/plain")).doesNotContain("€");
  }

  @Test
  void shouldStateWhyAShowIsCancelled() {
    TestShop shop = TestShop.open(server, "off");
    Opened order = shop.order("Stalls-A-1");
    say(shop, order, "Bob", "bob@example.org");
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    smtp.awaitEmail("bob@example.org", 1);

    String note = "{\"note\":\"The company is ill.\"}";
    succeeded(server.put(shop.path("/calling-off"), note));

    Received letter = smtp.awaitEmail("bob@example.org", 2);
    assertThat(letter.subject()).isEqualTo("Abgesagt: Show");
    assertThat(letter.text("text/plain")).contains("The company is ill.", "67,50\u00a0€");
  }

  @Test
  void shouldNotifyTicketHoldersOnceOfEachChangeOfAShow() {
    TestShop shop = TestShop.open(server, "moved");
    Opened order = shop.order("Stalls-A-1");
    say(shop, order, "Eve", "eve@example.org");
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    Opened open = shop.order("Stalls-B-1");
    say(shop, open, "Max", "max@example.org");
    smtp.awaitEmail("eve@example.org", 1);
    String show = "{\"startsAt\":\"2099-03-05T19:30:00Z\",\"timeZone\":\"Europe/Berlin\"}";
    succeeded(server.put(shop.path("/show"), show));

    String changed = "{\"kind\":\"changed\"}";
    assertThat(succeeded(server.post(shop.path("/mails"), changed)).number("buyers")).isOne();
    Received letter = smtp.awaitEmail("eve@example.org", 2);
    assertThat(succeeded(server.post(shop.path("/mails"), changed)).number("buyers")).isOne();
    succeeded(
        server.post(shop.path("/orders/" + order.order() + "/mails"), "{\"kind\":\"tickets\"}"));

    assertThat(letter.text("text/plain")).contains("Donnerstag, 5. März 2099, 20:30");
    assertThat(smtp.awaitEmail("eve@example.org", 3).subject()).isEqualTo("Ihre Tickets: Show");
    assertThat(smtp.emailsTo("eve@example.org")).hasSize(3);
    assertThat(smtp.emailsTo("max@example.org")).isEmpty();
  }

  @Test
  void shouldRequireAnAddressBeforeResendingTickets() {
    TestShop shop = TestShop.open(server, "nowhere");
    Opened order = shop.order("Stalls-A-1");
    String path = shop.path("/orders/" + order.order() + "/mails");
    String tickets = "{\"kind\":\"tickets\"}";
    assertThat(server.post(path, tickets).code()).isEqualTo("TICKETS_NOT_READY");
    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    assertThat(server.post(path, tickets).body()).contains("MAIL_NOT_POSSIBLE", "Add one first");
  }

  @Test
  void shouldRemindBuyersOnceOfAShowThatBeginsSoon(@TempDir Path other) {
    ServerConfig config = TestServer.config(other).withMail(smtp.settings(PAGES));
    TestServer first = TestServer.start(config);
    TestShop shop = TestShop.open(first, "soon");
    Opened order = shop.buy("Stalls-A-1");
    String path = shop.path("/orders/" + order.order() + "/buyer");
    String buyer = "{\"mail\":\"kim@example.org\"}";
    succeeded(first.put(path, buyer));
    Until.holds("it was sent", () -> first.get(path).body().contains("\"sent\""));
    String show = "{\"startsAt\":\"" + Instant.now().plus(1, ChronoUnit.HOURS) + "\"}";
    succeeded(first.put(shop.path("/show"), show));
    String hours = "{\"hours\":1}";
    succeeded(first.put("/v1/mails/reminder", hours));
    first.close();

    // A node looks for shows that begin soon when it begins to lead, and every minute.
    for (int start = 0; start < 2; start++) {
      try (TestServer again = first.joinedBy(config)) {
        Until.holds("it is due", () -> again.get(path).body().contains("\"reminder\""));
        smtp.awaitEmail("kim@example.org", 2);
        Until.holds("it is known", () -> !again.get(path).body().contains("\"waiting\""));
      }
    }

    assertThat(smtp.emailsTo("kim@example.org"))
        .extracting(Received::subject)
        .containsExactly("Your tickets: Show", "Reminder: Show");
  }
}
