package io.seatkeeper.server.events.editing;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The order in which a filling document store rejects things, and the ways out of it. */
@Tag("slow")
class FullDocumentStoreTest {
  @Started("startAdjustable")
  private TestServer server;

  private TestShop shop;
  private int fillers;

  @BeforeEach
  void start() {
    shop = TestShop.open(server, "gala");
  }

  private long usedBytes() {
    return server.shard().read(view -> view.indexes().usage().documentBytes());
  }

  private void fillTo(long bytes) {
    for (long left = bytes - usedBytes(); left > 0; left = bytes - usedBytes()) {
      Bytes filler = Bytes.copyOf(new byte[(int) Math.min(left, 1_000_000)]);
      server
          .shard()
          .submit(Request.unkeyed(new StoreDocument("main", "filler/" + fillers++, 0, filler)))
          .join();
    }
  }

  private Response uploadPicture() {
    return server.sendBytes(
        "POST",
        "/v1/pictures",
        server.secretKey(),
        "RIFF    WEBPVP8 ".getBytes(UTF_8),
        Map.of("Content-Type", "image/webp"));
  }

  @Test
  void shouldArchiveEarlyWhenFull() {
    String start = server.time().instant().truncatedTo(ChronoUnit.MINUTES).toString();
    succeeded(server.put(shop.path("/show"), JsonObject.of("startsAt", start).encode()));
    succeeded(TestShop.uploadScans(server, "gala", 0, 100));
    server.advance(Duration.ofDays(3));
    assertThat(TestArchives.isArchived(server, "gala")).isFalse();
    fillTo(Limits.ALL_DOCUMENT_BYTES);

    server.advance(Duration.ofHours(1));

    assertThat(TestArchives.isArchived(server, "gala")).isTrue();
    assertThat(Limits.ALL_DOCUMENT_BYTES - usedBytes()).isGreaterThan(100L * Scan.BYTES);
  }

  @Test
  void shouldRejectPicturesFirstAndStayRecoverableWhenFull() throws IOException {
    AtomicInteger calls = new AtomicInteger();
    HttpServer receiver =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          calls.incrementAndGet();
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    receiver.start();
    try {
      String url = "http://127.0.0.1:" + receiver.getAddress().getPort();
      succeeded(
          server.put(
              "/v1/webhooks/shop",
              JsonObject.of("url", url, "types", List.of("order.paid")).encode()));
      fillTo(Limits.LEGACY_ALL_DOCUMENT_BYTES);
      assertThat(uploadPicture().body()).contains("TOO_MUCH_STATE", "pictures");
      succeeded(TestShop.uploadScans(server, "gala", 0, 100));
      succeeded(server.post("/v1/tills", "{\"name\":\"Foyer\",\"currency\":\"EUR\",\"change\":0}"));

      fillTo(Limits.ALL_DOCUMENT_BYTES - (8 << 20));
      assertThat(TestShop.uploadScans(server, "gala", 100, 100).code()).isEqualTo("TOO_MUCH_STATE");
      succeeded(shop.pay(shop.order("Stalls-A-1"), TestCard.SUCCEEDS));
      server.advanceUntil("the webhook is called", Duration.ofMillis(250), () -> calls.get() > 0);
      Until.holds(
          "its delivery is stored",
          () -> server.get("/v1/webhooks").body().contains("\"delivered\""));
      shop.delete();
      long before = usedBytes();
      succeeded(server.delete("/v1/deleted-events/gala"));

      assertThat(before - usedBytes()).isGreaterThan(100L * Scan.BYTES);
      assertThat(calls).hasValue(1);
    } finally {
      receiver.stop(0);
    }
  }
}
