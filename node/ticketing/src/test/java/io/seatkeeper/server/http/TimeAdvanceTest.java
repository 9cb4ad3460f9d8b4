package io.seatkeeper.server.http;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node follows its time source through hours and days. */
class TimeAdvanceTest {
  private static final String SEAT = "Stalls-A-1";

  @TempDir Path directory;

  private TestServer start() {
    return TestServer.startAdjustable(directory);
  }

  private static void put(TestServer server, String path, String body) {
    succeeded(server.put(path, body.replace('\'', '"')));
  }

  @Test
  void shouldRemindCloseTheSaleAndEraseTheBuyerOverSixWeeks() {
    try (TestMailServer smtp = TestMailServer.open();
        TestServer server = smtp.adjustableServerIn(directory)) {
      TestShop shop = TestShop.open(server, "gala");
      Instant starts = server.time().instant().plus(Duration.ofDays(7));
      put(
          server,
          shop.path("/show"),
          "{'startsAt':'%s','saleEndsAt':'%s'}".formatted(starts, starts));
      put(server, "/v1/mails/reminder", "{'hours':24}");
      Opened order = shop.buy(SEAT);
      String buyer = shop.path("/orders/" + order.order() + "/buyer");
      put(server, buyer, "{'name':'Ada','mail':'ada@example.org'}");
      Until.holds("the tickets are sent", () -> server.get(buyer).body().contains("\"sent\""));

      server.advance(Duration.ofDays(5));
      assertThat(server.get(buyer).body()).doesNotContain("reminder");

      server.advance(Duration.ofHours(25));
      Until.holds("the reminder arrives", () -> smtp.emails().size() == 2);
      assertThat(smtp.emails().getLast().subject()).startsWith("Reminder");
      assertThat(server.get(shop.path("/sale")).json("state")).isEqualTo("on-sale");

      server.advance(Duration.ofDays(1));
      Until.holds(
          "the sale closes", () -> server.get(shop.path("/sale")).json("state").equals("closed"));

      server.advance(Duration.ofDays(29));
      assertThat(server.get(buyer).json("name")).isEqualTo("Ada");

      server.advance(Duration.ofDays(2));
      Until.holds("the buyer is erased", () -> "".equals(server.get(buyer).json().get("name")));
      assertThat(shop.state(order)).isEqualTo("captured");
    }
  }

  @Test
  void shouldExpireHoldsAndOpenOrders() {
    try (TestServer server = start()) {
      TestShop shop = TestShop.open(server, "gala");
      shop.holdToken(SEAT);
      Opened order = shop.order("Stalls-A-2");

      server.advance(Duration.ofMinutes(5));
      assertThat(shop.status(SEAT)).isNotEqualTo("free");
      assertThat(shop.state(order)).isEqualTo("open");

      server.advance(Duration.ofHours(1));
      Until.holds("the hold expires", () -> shop.status(SEAT).equals("free"));
      Until.holds("the order expires", () -> shop.state(order).equals("expired"));
      assertThat(shop.pay(shop.order(SEAT), TestCard.SUCCEEDS).json("state")).isEqualTo("captured");
    }
  }

  @Test
  void shouldEndASessionAfterTwelveHours() {
    try (TestServer server = start()) {
      String login = "{\"secretKey\":\"" + server.secretKey() + "\"}";
      String set =
          succeeded(server.send("POST", "/admin/session", null, login, Map.of()))
              .header("set-cookie");
      Map<String, String> cookie = Map.of("Cookie", set.substring(0, set.indexOf(';')));

      server.advance(Duration.ofHours(11));
      assertThat(server.send("GET", "/v1/events", null, null, cookie).status()).isEqualTo(200);

      server.advance(Duration.ofHours(1));
      assertThat(server.send("GET", "/v1/events", null, null, cookie).code())
          .isEqualTo("SESSION_UNKNOWN");
    }
  }

  @Test
  void shouldRefillARateLimit() {
    int burst = 20;
    RateLimits limits =
        new RateLimits(
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            new Rate(1, burst),
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            TrustedProxies.NONE,
            false);
    try (TestServer server =
        TestServer.start(TestServer.adjustableConfig(directory).withLimits(limits))) {
      server.createEvent("gala");
      Until.holds("the limit is reached", () -> readSale(server).status() == 429);

      server.advance(Duration.ofMinutes(1));

      for (int request = 0; request < burst; request++) {
        assertThat(readSale(server).status()).isEqualTo(200);
      }
    }
  }

  private static Response readSale(TestServer server) {
    return server.send("GET", "/v1/events/gala/sale", server.publicKey(), null, Map.of());
  }

  @Test
  void shouldRetryAWebhookForHours() throws IOException {
    // The delays between so many attempts add up to hours.
    int failures = 14;
    AtomicInteger attempts = new AtomicInteger();
    HttpServer receiver =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          synchronized (attempts) {
            exchange.sendResponseHeaders(attempts.incrementAndGet() > failures ? 204 : 500, -1);
          }
          exchange.close();
        });
    receiver.start();
    try (TestServer server = start()) {
      server.createEvent("gala");
      put(
          server,
          "/v1/webhooks/shop",
          "{'url':'http://127.0.0.1:%d/','types':['place.booked']}"
              .formatted(receiver.getAddress().getPort()));
      succeeded(server.post("/v1/events/gala/bookings", "{\"objects\":[\"" + SEAT + "\"]}"));

      // Time stands still from the last attempt on. A jump could expire the write that records the
      // delivery, and the webhook would rightly be sent again.
      Until.holds(
          "the last attempt arrives",
          () -> {
            synchronized (attempts) {
              if (attempts.get() <= failures) {
                server.advance(Duration.ofMinutes(5));
              }
              return attempts.get() > failures;
            }
          });
      Until.holds(
          "it is delivered", () -> server.get("/v1/webhooks").body().contains("\"delivered\""));
      assertThat(attempts).hasValue(failures + 1);
    } finally {
      receiver.stop(0);
    }
  }
}
