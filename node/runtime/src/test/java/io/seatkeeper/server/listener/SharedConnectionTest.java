package io.seatkeeper.server.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.http.SharedConnection;
import io.seatkeeper.server.http.TestCertificates;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Several people on one HTTP/2 connection: what one of them does is nothing to the others. */
@Timeout(60)
@Tag("integration")
final class SharedConnectionTest {
  private static final String MAP = "/v1/events/gala/changes";
  private static final int MANY = Http2ResetLimit.MAX_RESETS + 50;

  @TempDir private static Path folder;
  private static final Vertx VERTX = Vertx.vertx();
  private static TestServer server;
  private static int port;

  @BeforeAll
  static void start() throws Exception {
    TlsFiles files = TestCertificates.in(folder.resolve("tls"));
    port = FreePort.any();
    server =
        TestServer.start(
            TestServer.config(folder.resolve("data"))
                .withLimits(trustingEverybody())
                .withHttps(new HttpsSettings(port, files.certificate(), files.key())));
    server.createEvent("gala");
  }

  @AfterAll
  static void stop() {
    server.close();
    VERTX.close().await();
  }

  @Test
  void shouldEndOnlyTheUploadThatItRejects() {
    try (SharedConnection connection = SharedConnection.secured(VERTX, port)) {
      AtomicLong read = connection.watch(MAP, key());
      AtomicBoolean ended = new AtomicBoolean();
      HttpClientRequest upload =
          connection.request(
              HttpMethod.POST,
              "/v1/events",
              Map.of(
                  "authorization", "Bearer " + server.secretKey(),
                  "idempotency-key", "large",
                  "content-type", "application/json",
                  "content-length", "500000000"));
      upload.exceptionHandler(_ -> ended.set(true));
      var _ = upload.write(Buffer.buffer(new byte[10_000]));

      HttpClientResponse answer = SharedConnection.done(upload.response());

      assertThat(answer.statusCode()).isEqualTo(413);
      assertThat(answer.headers().contains("connection")).isFalse();
      Until.holds("the upload is stopped", ended::get);
      assertGoesOn(connection, read);
    }
  }

  @Test
  void shouldNotWaitForTheRestOfABodyAfterResponding() {
    try (SharedConnection connection = SharedConnection.secured(VERTX, port)) {
      AtomicLong read = connection.watch(MAP, key());
      AtomicBoolean ended = new AtomicBoolean();
      HttpClientRequest withoutKey =
          connection.request(HttpMethod.POST, "/v1/hold-tokens", Map.of("content-length", "10"));
      withoutKey.exceptionHandler(_ -> ended.set(true));
      var _ = withoutKey.writeHead();

      assertThat(SharedConnection.done(withoutKey.response()).statusCode()).isEqualTo(401);

      Until.holds("it takes no place any more", ended::get);
      assertGoesOn(connection, read);
    }
  }

  @Test
  void shouldKeepTheConnectionWhenManyMapFeedsAreCancelled() {
    try (SharedConnection connection = SharedConnection.secured(VERTX, port)) {
      AtomicLong read = connection.watch(MAP, key());

      for (int leaving = 0; leaving < MANY; leaving++) {
        SharedConnection.done(connection.unread(MAP, key()).request().reset());
      }

      assertGoesOn(connection, read);
    }
  }

  private static RateLimits trustingEverybody() {
    RateLimits usual = RateLimits.DEFAULT;
    return new RateLimits(
        Rate.UNLIMITED,
        usual.liveAddress(),
        Rate.UNLIMITED,
        usual.testAddress(),
        usual.publicKey(),
        usual.admission(),
        TrustedProxies.of(List.of("127.0.0.1")),
        false);
  }

  private static Map<String, String> key() {
    return Map.of("authorization", "Bearer " + server.publicKey());
  }

  private static void assertGoesOn(SharedConnection connection, AtomicLong read) {
    long before = read.get();
    String seat =
        """
        {"holdToken":"%s","objects":[{"label":"Floor","quantity":1}]}\
        """
            .formatted(server.token());
    assertThat(server.post("/v1/events/gala/holds", seat).status()).isEqualTo(201);
    Until.holds("the other one reads on", () -> read.get() > before);
    assertThat(connection.isClosed()).isFalse();
  }
}
