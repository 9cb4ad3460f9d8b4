package io.seatkeeper.server.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.auth.BuyerSignatures;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.testsupport.Until;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How often one may ask, and what is done in test workspaces only. */
@Order(2)
@Tag("integration")
class RateLimitTest {
  private static final Rate FEW = new Rate(1, 5);
  private static final int BURST = 5;

  @TempDir Path directory;

  private static RateLimits limits(Rate live, Rate test, Rate key) {
    return new RateLimits(
        Rate.UNLIMITED,
        live,
        Rate.UNLIMITED,
        test,
        key,
        Rate.UNLIMITED,
        TrustedProxies.NONE,
        false);
  }

  private TestServer start(Mode mode, RateLimits limits) {
    return TestServer.start(
        TestServer.config(directory).withWorkspace("main", mode).withLimits(limits));
  }

  private static Response ask(TestServer server, @Nullable String key, String... headers) {
    return server.send(
        "GET",
        "/v1/events/show/sale",
        key,
        null,
        headers.length == 0 ? Map.of() : Map.of(headers[0], headers[1]));
  }

  /** Asks until it was too often, which a slow machine reaches later. */
  private static Response tooOften(Supplier<Response> asking) {
    for (int request = 0; request < 200; request++) {
      Response answer = asking.get();
      if (answer.status() == 429) {
        assertThat(request).as("requests that passed").isGreaterThanOrEqualTo(BURST);
        return answer;
      }
    }
    throw new AssertionError("as often as one likes");
  }

  @Test
  void shouldLimitAnAddressOnLiveButNotTheSecretKey() {
    try (TestServer server = start(Mode.LIVE, limits(FEW, Rate.UNLIMITED, Rate.UNLIMITED))) {
      server.createEvent("show");

      Response limited = tooOften(() -> server.post("/v1/hold-tokens", "{}", server.publicKey()));

      assertThat(limited.code()).isEqualTo("TOO_MANY_REQUESTS");
      assertThat(limited.header("Retry-After")).isEqualTo("1");
      for (int request = 0; request < 2 * BURST; request++) {
        assertThat(ask(server, server.secretKey()).status()).isEqualTo(200);
        assertThat(server.post("/v1/hold-tokens", "{}").status()).isEqualTo(201);
        assertThat(server.send("GET", "/health/live", null, null, Map.of()).status())
            .isEqualTo(200);
        assertThat(server.send("GET", "/e/show", null, null, Map.of()).status()).isEqualTo(200);
      }
      assertThat(server.get("/metrics").body())
          .containsPattern("refused_total\\{reason=\"rate-limit\"\\} [1-9]");
    }
  }

  @Test
  void shouldLimitAnAddressThatShowsNoKey() {
    try (TestServer server = start(Mode.LIVE, limits(FEW, Rate.UNLIMITED, Rate.UNLIMITED))) {
      server.createEvent("show");

      assertThat(tooOften(() -> ask(server, null)).code()).isEqualTo("TOO_MANY_REQUESTS");
    }
  }

  @Test
  void shouldLimitNobodyInTestModeByDefault() {
    try (TestServer server = start(Mode.TEST, RateLimits.DEFAULT)) {
      AtomicInteger served = new AtomicInteger();
      Until.holds(
          "300 tokens are given",
          () -> {
            int status = server.post("/v1/hold-tokens", "{}", server.publicKey()).status();
            // On a busy machine a node may have no time for once. That is no limit.
            assertThat(status).isIn(201, 503);
            return status == 201 && served.incrementAndGet() == 300;
          });
    }
  }

  @Test
  void shouldAllowABurstOfAHundredInLiveModeByDefault() {
    try (TestServer server = start(Mode.LIVE, RateLimits.DEFAULT)) {
      int passed = 0;
      while (passed < 2000
          && server.post("/v1/hold-tokens", "{}", server.publicKey()).status() == 201) {
        passed++;
      }

      assertThat(passed).isBetween(100, 1999);
    }
  }

  /** Limits of one buyer, with none for the address. */
  private static RateLimits ofBuyers(TrustedProxies proxies) {
    return new RateLimits(
        FEW,
        Rate.UNLIMITED,
        Rate.UNLIMITED,
        Rate.UNLIMITED,
        Rate.UNLIMITED,
        Rate.UNLIMITED,
        proxies,
        false);
  }

  @Test
  void shouldDistinguishBuyersBehindOneAddressByConnection() throws Exception {
    try (TestServer server = start(Mode.LIVE, ofBuyers(TrustedProxies.NONE));
        HttpClient other = HttpClient.newHttpClient()) {
      server.createEvent("show");
      tooOften(() -> ask(server, null));

      HttpRequest request =
          HttpRequest.newBuilder(
                  URI.create("http://localhost:" + server.port() + "/v1/events/show/sale"))
              .build();
      assertThat(other.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
      assertThat(ask(server, server.secretKey()).status()).isEqualTo(200);
    }
  }

  @Test
  void shouldAcceptManyWebhooksOverOneConnection() {
    try (TestServer server = start(Mode.LIVE, ofBuyers(TrustedProxies.NONE))) {
      for (int message = 0; message < 10 * BURST; message++) {
        assertThat(server.post("/v1/payments/webhook", "{}", null).code())
            .isEqualTo("WEBHOOK_INVALID");
      }
    }
  }

  @Test
  void shouldDistinguishBuyersBehindAProxyByForwardedPort() {
    try (TestServer server =
        start(Mode.LIVE, ofBuyers(TrustedProxies.of(List.of("127.0.0.1", "::1"))))) {
      server.createEvent("show");
      String path = "/v1/events/show/sale";
      Function<String, Response> from =
          port ->
              server.send(
                  "GET",
                  path,
                  null,
                  null,
                  Map.of("X-Forwarded-For", "198.51.100.7", "X-Forwarded-Client-Port", port));

      tooOften(() -> from.apply("40001"));

      assertThat(from.apply("40002").status()).isEqualTo(200);
      tooOften(() -> ask(server, null, "X-Forwarded-For", "198.51.100.7:40003"));
      for (int request = 0; request < 4 * BURST; request++) {
        // Nobody says whose connection it is: it may be anybody's.
        assertThat(ask(server, null, "X-Forwarded-For", "198.51.100.7").status()).isEqualTo(200);
        assertThat(ask(server, null, "X-Forwarded-For", "10.1.1.1, 198.51.100.7:40004").status())
            .isEqualTo(200);
      }
    }
  }

  @Test
  void shouldLimitABuyerByTheHoldTokenWhateverTheConnection() {
    try (TestServer server =
        start(Mode.LIVE, ofBuyers(TrustedProxies.of(List.of("127.0.0.1", "::1"))))) {
      server.createEvent("show");
      String token = (String) server.post("/v1/hold-tokens", "{}").json("holdToken");
      String other = (String) server.post("/v1/hold-tokens", "{}").json("holdToken");
      AtomicInteger ports = new AtomicInteger(40_000);
      Function<String, Response> look =
          shown ->
              server.send(
                  "GET",
                  "/v1/hold-tokens/" + shown,
                  server.publicKey(),
                  null,
                  Map.of("X-Forwarded-For", "198.51.100.7:" + ports.incrementAndGet()));

      assertThat(tooOften(() -> look.apply(token)).code()).isEqualTo("TOO_MANY_REQUESTS");

      assertThat(look.apply(other).status()).isEqualTo(200);
      assertThat(server.get("/v1/hold-tokens/" + token).status()).isEqualTo(200);
    }
  }

  @Test
  void shouldLimitAPublicKeyAsAWhole() {
    try (TestServer server = start(Mode.TEST, limits(Rate.UNLIMITED, Rate.UNLIMITED, FEW))) {
      server.createEvent("show");

      Response limited = tooOften(() -> server.post("/v1/hold-tokens", "{}", server.publicKey()));

      assertThat(limited.code()).isEqualTo("TOO_MANY_REQUESTS");
      assertThat(server.post("/v1/hold-tokens", "{}").status()).isEqualTo(201);
      assertThat(ask(server, null).status()).isEqualTo(200);
    }
  }

  @Test
  void shouldCountClientsBehindATrustedProxy() {
    RateLimits limits =
        new RateLimits(
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            FEW,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            TrustedProxies.of(List.of("127.0.0.1", "::1")),
            false);
    try (TestServer server = start(Mode.TEST, limits)) {
      server.createEvent("show");

      tooOften(() -> ask(server, null, "X-Forwarded-For", "198.51.100.7"));

      assertThat(ask(server, null, "X-Forwarded-For", "198.51.100.8").status()).isEqualTo(200);
      assertThat(ask(server, null, "X-Forwarded-For", "198.51.100.7, 198.51.100.9").status())
          .isEqualTo(200);
    }
  }

  @Test
  void shouldHoldOnlyForSignedBuyersWhenThatIsRequired() {
    RateLimits limits =
        new RateLimits(
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            TrustedProxies.NONE,
            true);
    try (TestServer server = start(Mode.LIVE, limits)) {
      String key = server.publicKey();
      String signature = new BuyerSignatures(WorkspaceKeys.hash(server.secretKey())).sign("anna-7");
      String signed = "{\"buyer\":\"anna-7\",\"buyerSignature\":\"" + signature + "\"}";

      assertThat(server.post("/v1/hold-tokens", "{}", key).code()).isEqualTo("FIELD_MISSING");
      assertThat(server.post("/v1/hold-tokens", signed, key).status()).isEqualTo(201);
      assertThat(server.post("/v1/hold-tokens", "{}", server.secretKey()).status()).isEqualTo(201);
    }
  }

  @Test
  void shouldLimitAdmittedPurchasesButFinishThoseInProgress() {
    RateLimits limits =
        new RateLimits(
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            new Rate(1, 2),
            TrustedProxies.NONE,
            false);
    try (TestServer server = start(Mode.TEST, limits).withoutRetries()) {
      server.createEvent("show");
      String token = (String) server.post("/v1/hold-tokens", "{}").json("holdToken");
      List<Response> holds = new ArrayList<>();
      for (int seat = 1; seat <= 8; seat++) {
        String body = "{\"holdToken\":\"%s\",\"objects\":[\"Stalls-A-%d\"]}".formatted(token, seat);
        holds.add(server.post("/v1/events/show/holds", body));
      }

      Response booked =
          server.post(
              "/v1/events/show/bookings",
              "{\"holdToken\":\"%s\",\"objects\":[\"Stalls-A-1\"],\"order\":\"o\"}"
                  .formatted(token));

      assertThat(holds.getFirst().status()).isEqualTo(201);
      List<Response> rejected = holds.stream().filter(hold -> hold.status() == 503).toList();
      assertThat(rejected).isNotEmpty().allMatch(hold -> hold.code().equals("OVERLOADED"));
      assertThat(rejected).allMatch(hold -> Integer.parseInt(hold.header("Retry-After")) >= 1);
      assertThat(booked.status()).as(booked.body()).isEqualTo(201);
    }
  }

  @Test
  void shouldNotTrustAnAddressFromAnUntrustedCaller() {
    try (TestServer server = start(Mode.TEST, limits(Rate.UNLIMITED, FEW, Rate.UNLIMITED))) {
      server.createEvent("show");
      AtomicInteger names = new AtomicInteger();

      tooOften(() -> ask(server, null, "X-Forwarded-For", "198.51.100." + names.incrementAndGet()));
    }
  }

  @Test
  void shouldRejectSimulatedFansOnLive() {
    Map<String, String> simulated =
        Map.of("Seatkeeper-Simulation", "fans", "Idempotency-Key", "simulated-1");
    try (TestServer server = start(Mode.LIVE, RateLimits.DEFAULT)) {
      Response rejected =
          server.send("POST", "/v1/hold-tokens", server.secretKey(), "{}", simulated);

      assertThat(rejected.code()).isEqualTo("TEST_MODE_ONLY");
    }
    try (TestServer server = TestServer.start(directory.resolve("test"))) {
      assertThat(
              server.send("POST", "/v1/hold-tokens", server.secretKey(), "{}", simulated).status())
          .isEqualTo(201);
    }
  }
}
