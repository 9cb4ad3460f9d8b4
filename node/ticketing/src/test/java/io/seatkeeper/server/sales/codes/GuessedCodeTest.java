package io.seatkeeper.server.sales.codes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.TrustedProxies;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nobody finds a code by trying, whichever request takes it. */
class GuessedCodeTest {
  private static final int MAX_WRONG = 30;
  private static final String KEPT = "/v1/events/guessed/kept";
  private static final String PRESALE = "{\"presaleCode\":\"%s\"}";

  @TempDir static Path directory;

  @AutoClose private static TestServer server;
  private static String token;

  @BeforeAll
  static void start() {
    RateLimits limits = RateLimits.DEFAULT;
    server =
        TestServer.start(
            TestServer.config(directory)
                .withLimits(
                    new RateLimits(
                        Rate.UNLIMITED,
                        limits.liveAddress(),
                        Rate.UNLIMITED,
                        limits.testAddress(),
                        limits.publicKey(),
                        limits.admission(),
                        TrustedProxies.of(List.of("127.0.0.1", "::1")),
                        false)));
    TestShop.open(server, "guessed");
    Instant now = Instant.now();
    String schedule =
        """
        {"presales":[{"channel":"club","code":"SESAME","from":"%s","until":"%s"}]}
        """
            .formatted(now.minusSeconds(10), now.plusSeconds(3600));
    succeeded(server.put("/v1/events/guessed/sale/schedule", schedule));
    succeeded(server.put("/v1/events/guessed/codes/SUMMER", "{\"percent\":10}"));
    token = server.token();
  }

  private static Response ask(String path, String body, @Nullable String key, String address) {
    Map<String, String> headers = new HashMap<>(TestServer.freshKey());
    headers.put("X-Forwarded-For", address);
    return server.send("POST", path, key, body, headers);
  }

  private static List<String> guess(String path, String body, String address) {
    return IntStream.range(0, MAX_WRONG)
        .mapToObj(guess -> ask(path, body.formatted("GUESS" + guess), publicKey(), address).code())
        .toList();
  }

  private static String publicKey() {
    return server.publicKey();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "10.1.0.1; /v1/events/guessed/prices; {'code':'%s'}",
        "10.1.0.2; /v1/events/guessed/kept; {'presaleCode':'%s'}",
        "10.1.0.3; /v1/events/guessed/holds;"
            + " {'holdToken':'TOKEN','objects':['Stalls-A-1'],'presaleCode':'%s'}",
        "10.1.0.4; /v1/events/guessed/holds;"
            + " {'holdToken':'TOKEN','bestAvailable':{'count':1},'presaleCode':'%s'}",
        "10.1.0.5; /v1/holds; {'holdToken':'TOKEN','selections':"
            + "[{'event':'guessed','objects':['Stalls-A-1']}],'presaleCode':'%s'}",
        "10.1.0.6; /v1/events/guessed/bookings;"
            + " {'holdToken':'TOKEN','objects':['Stalls-B-1'],'presaleCode':'%s'}",
        "10.1.0.7; /v1/bookings; {'holdToken':'TOKEN','selections':"
            + "[{'event':'guessed','objects':['Stalls-B-1']}],'presaleCode':'%s'}",
        "10.1.0.8; /v1/events/guessed/orders; {'holdToken':'TOKEN','presaleCode':'%s'}",
        "10.1.0.9; /v1/events/guessed/orders; {'holdToken':'TOKEN','code':'%s'}"
      },
      quoteCharacter = '`')
  void shouldThrottleGuessesHoweverTheCodeIsSent(String address, String path, String body) {
    String json = body.replace('\'', '"').replace("TOKEN", token);

    List<String> guessed = guess(path, json, address);
    Response right = ask(path, json.formatted("SESAME"), publicKey(), address);
    Response elsewhere = ask(KEPT, PRESALE.formatted("SESAME"), null, address);

    assertThat(guessed).doesNotContain("TOO_MANY_REQUESTS");
    assertThat(List.of(right, elsewhere)).extracting(Response::status).containsOnly(429);
    assertThat(Integer.parseInt(right.header("Retry-After"))).isBetween(1, 60);
    // The buyer's page knows by the field that it is about codes.
    assertThat(right.json("field")).isIn("code", "presaleCode");
  }

  @Test
  void shouldCountCodesOfAllKindsTogether() {
    for (int guess = 0; guess < MAX_WRONG / 2; guess++) {
      ask(KEPT, PRESALE.formatted("EARLY" + guess), null, "10.2.0.1");
      ask("/v1/events/guessed/prices", "{\"code\":\"CHEAP" + guess + "\"}", null, "10.2.0.1");
    }

    assertThat(ask(KEPT, PRESALE.formatted("SESAME"), null, "10.2.0.1").status()).isEqualTo(429);
    assertThat(ask(KEPT, PRESALE.formatted("SESAME"), null, "10.2.0.2").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"10.3.0.1, sesame", "10.3.0.2, SUMMER", "10.3.0.3, wrong"})
  void shouldLetAPageResendItsCodeWheneverTheMapChanges(String address, String code) {
    for (int change = 0; change <= MAX_WRONG; change++) {
      assertThat(ask(KEPT, PRESALE.formatted(code), null, address).status()).isEqualTo(200);
    }
  }

  @Test
  void shouldNotCountRequestsOfTheShopsServer() {
    for (int guess = 0; guess <= MAX_WRONG; guess++) {
      String body = PRESALE.formatted("BUYER" + guess);
      assertThat(ask(KEPT, body, server.secretKey(), "10.4.0.1").status()).isEqualTo(200);
    }
  }
}
