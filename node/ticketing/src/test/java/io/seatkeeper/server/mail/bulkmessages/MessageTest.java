package io.seatkeeper.server.mail.bulkmessages;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The organiser's message to all buyers of an event. */
class MessageTest {
  private static final String SUBJECT = "Doors at eight";

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    server = smtp.adjustableServerIn(directory);
  }

  private static JsonObject message() {
    return JsonObject.of("subject", SUBJECT, "text", "Bring <b>ID</b>.\n\nSee you!");
  }

  private static void sell(TestShop shop, int seat, String mail) {
    Opened order = shop.order("Stalls-A-" + seat);
    succeeded(
        server.put(
            shop.path("/orders/" + order.order() + "/buyer"),
            JsonObject.of("mail", mail).encode()));
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
  }

  private static void awaitProgress(TestShop shop, String progress) {
    server.advanceUntil(
        progress,
        Duration.ofSeconds(1),
        () -> server.get(shop.path("/messages")).body().contains(progress));
  }

  private static List<TestMailServer.Received> received(String mail) {
    return smtp.emailsTo(mail).stream().filter(letter -> letter.subject().equals(SUBJECT)).toList();
  }

  @Test
  void shouldSendOneEmailToAnAddressWithTwoOrders() {
    TestShop shop = TestShop.open(server, "twice");
    sell(shop, 1, "twice@example.org");
    sell(shop, 2, "twice@example.org");

    succeeded(server.post(shop.path("/messages"), message().encode()));

    awaitProgress(shop, "\"state\":\"sent\"");
    assertThat(received("twice@example.org"))
        .singleElement()
        .satisfies(letter -> assertThat(letter.text("text/html")).contains("Bring &lt;b&gt;ID"));
  }

  @Test
  void shouldSendATestEmailThatMatchesThePreview() {
    TestShop shop = TestShop.open(server, "preview");
    sell(shop, 1, "buyer@example.org");

    Response preview =
        succeeded(
            server.post(
                shop.path("/messages/previews"),
                message().put("testTo", "office@example.org").encode()));

    assertThat(preview.number("recipients")).isEqualTo(1);
    assertThat(received("office@example.org").getFirst().text("text/plain"))
        .isEqualToIgnoringNewLines(String.valueOf(preview.json("text")));
    assertThat(received("buyer@example.org")).isEmpty();
  }

  @Test
  void shouldKeepToTheHourlyLimit() {
    TestShop shop = TestShop.open(server, "slow");
    IntStream.rangeClosed(1, 3).forEach(seat -> sell(shop, seat, "slow" + seat + "@example.org"));

    succeeded(server.post(shop.path("/messages"), message().put("perHour", 2).encode()));

    awaitProgress(shop, "\"sent\":2");
    Instant paused = server.time().instant();
    server.advanceUntil(
        "the rest is sent",
        Duration.ofMinutes(2),
        () -> server.get(shop.path("/messages")).body().contains("\"sent\":3"));
    assertThat(Duration.between(paused, server.time().instant()))
        .isGreaterThan(Duration.ofMinutes(55));
  }

  @Test
  void shouldRejectASubjectWithAControlCharacter() {
    TestShop shop = TestShop.open(server, "header");

    assertThat(
            server
                .post(
                    shop.path("/messages"),
                    message().put("subject", "Hi\u0000Bcc: x@example.org").encode())
                .status())
        .isBetween(400, 422);
  }
}
