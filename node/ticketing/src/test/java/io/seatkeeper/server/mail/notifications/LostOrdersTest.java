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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Buyers who have lost the links to their orders ask for them by mail. */
@Tag("integration")
class LostOrdersTest {
  private static final String PAGES = "https://tickets.example";

  @TempDir private Path directory;

  @Started("open")
  private TestMailServer smtp;

  @AutoClose private TestServer server;

  @BeforeEach
  void start() {
    server = smtp.serverIn(directory);
  }

  private Response ask(String mail) {
    String body = "{\"mail\":\"" + mail + "\"}";
    return server.send("POST", "/v1/mails/orders", null, body, Map.of());
  }

  private void say(TestShop shop, Opened order, String mail) {
    String body = "{\"mail\":\"%s\",\"key\":\"%s\"}".formatted(mail, order.key());
    String path = shop.path("/orders/" + order.order() + "/buyer");
    succeeded(server.send("PUT", path, server.publicKey(), body, Map.of()));
  }

  private Opened bought(TestShop shop, String seat, String mail) {
    Opened order = shop.order(seat);
    say(shop, order, mail);
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    return order;
  }

  private List<Received> withLinks() {
    return smtp.emails().stream().filter(letter -> letter.subject().equals("Your orders")).toList();
  }

  private static String link(String event, Opened order) {
    return PAGES + "/o/" + event + "/" + order.order() + "#key=" + order.key();
  }

  @Test
  void shouldSendTheLinksOfAllOrdersOfAnAddress() {
    TestShop gala = TestShop.open(server, "gala");
    TestShop ball = TestShop.open(server, "ball");
    Opened first = bought(gala, "Stalls-A-1", "ada@example.org");
    Opened second = bought(ball, "Stalls-A-1", "Ada@Example.org");
    Opened other = bought(gala, "Stalls-A-2", "ben@example.org");

    assertThat(ask(" ada@example.org").status()).isEqualTo(204);

    Until.holds("the links have come", () -> !withLinks().isEmpty());
    Received letter = withLinks().getFirst();
    assertThat(letter.header("To")).containsIgnoringCase("ada@example.org");
    assertThat(letter.text("text/plain"))
        .contains(link("gala", first), link("ball", second))
        .doesNotContain(other.order());
  }

  @Test
  void shouldRespondTheSameButSendNothingToANonBuyer() {
    TestShop gala = TestShop.open(server, "gala");
    Opened unpaid = gala.order("Stalls-A-1");
    say(gala, unpaid, "unpaid@example.org");
    bought(gala, "Stalls-A-2", "ada@example.org");

    Response stranger = ask("stranger@example.org");
    Response unpaying = ask("unpaid@example.org");
    Response known = ask("ada@example.org");

    assertThat(stranger.status()).isEqualTo(known.status());
    assertThat(stranger.body()).isEqualTo(known.body());
    assertThat(unpaying.status()).isEqualTo(known.status());
    // All of them are looked up together, or in the order in which they were asked for.
    Until.holds("the links have come", () -> !withLinks().isEmpty());
    assertThat(smtp.emails())
        .allSatisfy(letter -> assertThat(letter.header("To")).contains("ada@example.org"));
  }

  @Test
  void shouldSendOneEmailForRepeatedRequests() {
    TestShop gala = TestShop.open(server, "gala");
    bought(gala, "Stalls-A-1", "ada@example.org");
    bought(gala, "Stalls-A-2", "ben@example.org");
    ask("ada@example.org");
    Until.holds("the links have come", () -> withLinks().size() == 1);

    ask("ada@example.org");
    ask("ben@example.org");

    Until.holds("the other's have come", () -> withLinks().size() >= 2);
    // The mailboxes are read one after the other, not in the order in which letters came.
    assertThat(withLinks())
        .extracting(letter -> letter.header("To"))
        .containsExactlyInAnyOrder("ada@example.org", "ben@example.org");
  }

  @Test
  void shouldRateLimitVisitorsWhoRequestTooManyEmails() {
    for (int asked = 1; asked <= 10; asked++) {
      assertThat(ask("guess" + asked + "@example.org").status()).isEqualTo(204);
    }

    assertThat(ask("guess11@example.org").code()).isEqualTo("TOO_MANY_REQUESTS");
  }

  @Test
  void shouldSendTheLinkOfAnOrderWhoseEventWasDeleted() {
    TestShop gala = TestShop.open(server, "gala");
    Opened order = bought(gala, "Stalls-A-1", "ada@example.org");
    Until.holds("the tickets have come", () -> smtp.emails().size() == 1);
    gala.delete();

    ask("ada@example.org");

    Until.holds("the links have come", () -> !withLinks().isEmpty());
    assertThat(withLinks().getFirst().text("text/plain")).contains(order.order());
  }
}
