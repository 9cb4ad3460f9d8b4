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
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mails about orders that cost nothing: anybody can name any address there. */
@Tag("integration")
class FreeOrderMailTest {
  private static final String PAGES = "https://tickets.example";
  private static final String FREE =
      """
      {"currency":"EUR","feePerTicket":0,"feePerOrder":0,
       "ticketTypes":[{"key":"adult","name":"Adult"}],
       "prices":[{"category":"1","ticketType":"adult","amount":0},
        {"category":"2","ticketType":"adult","amount":0}]}
      """;

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    server = TestServer.start(TestServer.config(directory).withMail(smtp.settings(PAGES)));
  }

  private static TestShop free(TestServer node, String event) {
    TestShop shop = TestShop.open(node, event);
    succeeded(node.put(shop.path("/prices"), FREE));
    return shop;
  }

  /** An order whose buyer names an address, and gets the places. */
  private static Opened booked(TestShop shop, String seat, String name, String mail) {
    Opened order = shop.order(seat);
    say(shop, order, name, mail);
    succeeded(shop.buyerStep(order, "payment"));
    return order;
  }

  /** Uses the order's current key, because a changed address replaces it. */
  private static void say(TestShop shop, Opened order, String name, String mail) {
    Object key = shop.getAsShop(order).json("key");
    String buyer = "{\"name\":\"%s\",\"mail\":\"%s\",\"key\":\"%s\"}".formatted(name, mail, key);
    TestServer node = shop.server();
    succeeded(node.send("PUT", buyerOf(shop, order), node.publicKey(), buyer, Map.of()));
  }

  private static String buyerOf(TestShop shop, Opened order) {
    return shop.path("/orders/" + order.order() + "/buyer");
  }

  private static Response confirm(TestShop shop, Opened order, String code) {
    String body = "{\"code\":\"" + code + "\"}";
    return shop.server().send("PUT", buyerOf(shop, order) + "/confirmation", null, body, Map.of());
  }

  /** What the box office says of an order's mails. */
  private static String mails(TestShop shop, Opened order) {
    return shop.server().get(buyerOf(shop, order)).list("mails").toString();
  }

  private static List<Received> to(String mail) {
    return smtp.emails().stream().filter(letter -> letter.header("To").contains(mail)).toList();
  }

  private static Received awaited(String mail, int count) {
    Until.holds(count + " letters to " + mail, () -> to(mail).size() >= count);
    return to(mail).get(count - 1);
  }

  private static String codeIn(Received letter) {
    String text = letter.text("text/plain");
    return text.substring(text.indexOf("&mail=") + 6).lines().findFirst().orElseThrow();
  }

  @Test
  void shouldSendTheTicketsOnceTheAddressIsConfirmed() throws Exception {
    TestShop shop = free(server, "asked");
    Opened order = booked(shop, "Stalls-A-1", "Ada Example", "ada@example.org");

    Received question = awaited("ada@example.org", 1);
    assertThat(question.text("text/plain"))
        .contains(PAGES + "/o/asked/" + order.order() + "#key=" + order.key() + "&mail=")
        .doesNotContain("Ada Example");
    assertThat(question.text("text/html")).doesNotContain("Ada Example");
    Response tickets = server.get(shop.path("/orders/" + order.order() + "/tickets"));
    assertThat(tickets.list("tickets")).hasSize(1);

    assertThat(confirm(shop, order, order.key()).code()).isEqualTo("VALUE_INVALID");
    assertThat(confirm(shop, order, codeIn(question)).status()).isEqualTo(204);
    assertThat(confirm(shop, order, codeIn(question)).status()).isEqualTo(204);

    assertThat(awaited("ada@example.org", 2).pdf().codes()).hasSize(1);
    Until.holds("it is known", () -> !mails(shop, order).contains("waiting"));
    assertThat(to("ada@example.org")).hasSize(2);
  }

  @Test
  void shouldRejectTheLinkOfAnotherAddress() {
    TestShop shop = free(server, "other");
    Opened order = booked(shop, "Stalls-A-1", "", "mine@example.org");
    String code = codeIn(awaited("mine@example.org", 1));
    Until.holds("it is noted", () -> mails(shop, order).contains("state=sent"));

    say(shop, order, "", "stranger@example.org");

    assertThat(confirm(shop, order, code).code()).isEqualTo("VALUE_INVALID");
  }

  @Test
  void shouldSendTheTicketsAtOnceToAnAddressFromTheShop() {
    TestShop shop = free(server, "named");
    Opened order = shop.order("Stalls-A-1");
    succeeded(shop.buyerStep(order, "payment"));

    String buyer = "{\"mail\":\"guest@example.org\"}";
    succeeded(server.put(buyerOf(shop, order), buyer));

    assertThat(awaited("guest@example.org", 1).subject()).isEqualTo("Your tickets: Show");
  }

  @Test
  void shouldNotifyOnlyConfirmedAddressesOfChanges() {
    TestShop shop = free(server, "changed");
    booked(shop, "Stalls-A-1", "", "silent@example.org");
    Opened order = booked(shop, "Stalls-A-2", "", "known@example.org");
    confirm(shop, order, codeIn(awaited("known@example.org", 1)));

    Response told = succeeded(server.post(shop.path("/mails"), "{\"kind\":\"changed\"}"));

    assertThat(told.number("buyers")).isOne();
  }

  @Test
  void shouldLimitConfirmationRequestsToAnAddressAndReportWhy() {
    TestShop shop = free(server, "many");
    for (int seat = 1; seat <= 5; seat++) {
      booked(shop, "Stalls-A-" + seat, "", "victim+" + seat + "@example.org");
      booked(shop, "Stalls-B-" + seat, "", "victim+b" + seat + "@example.org");
    }
    awaited("victim+", 10);

    Opened last = booked(shop, "Stalls-B-8", "", "Victim@example.org");

    Until.holds("it is dropped", () -> mails(shop, last).contains("state=dropped"));
    assertThat(mails(shop, last)).contains("More than 10 mails an hour");
    assertThat(to("ictim")).hasSize(10);
  }

  @Test
  void shouldNotWriteToOneAddressAfterTheOtherAboutOneOrder() {
    TestShop shop = TestShop.open(server, "row");
    Opened order = shop.buy("Stalls-A-1");
    for (int mail = 1; mail <= 10; mail++) {
      say(shop, order, "", "row" + mail + "@example.org");
      awaited("row" + mail + "@example.org", 1);
      Until.holds("it is noted", () -> mails(shop, order).contains("state=sent"));
      say(shop, order, "", "");
    }

    say(shop, order, "", "row11@example.org");

    Until.holds("it is dropped", () -> mails(shop, order).contains("state=dropped"));
    assertThat(to("row11@example.org")).isEmpty();
  }

  @Test
  void shouldAcceptALinkAfterARestart(@TempDir Path other) {
    ServerConfig config = TestServer.config(other).withMail(smtp.settings(PAGES));
    TestServer first = TestServer.start(config);
    TestShop shop = free(first, "restarted");
    Opened order = booked(shop, "Stalls-A-1", "", "later@example.org");
    String code = codeIn(awaited("later@example.org", 1));
    Until.holds("it is noted", () -> mails(shop, order).contains("state=sent"));
    first.close();

    try (TestServer second = first.joinedBy(config)) {
      assertThat(confirm(shop.on(second), order, code).status()).isEqualTo(204);

      assertThat(awaited("later@example.org", 2).subject()).isEqualTo("Your tickets: Show");
    }
  }
}
