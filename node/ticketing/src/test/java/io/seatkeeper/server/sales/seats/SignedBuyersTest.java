package io.seatkeeper.server.sales.seats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.auth.BuyerSignatures;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose live events sell to nobody whom the shop has not signed. */
class SignedBuyersTest {
  private static final byte[] SECRET = "sixteen letters.".getBytes(UTF_8);
  private static final String LINE = "/v1/events/gala/line";

  @TempDir static Path directory;

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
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
    server =
        TestServer.start(
            TestServer.config(directory).withLimits(limits).withWorkspace("main", Mode.LIVE));
    server.createEvent("gala");
    server.put("/v1/events/gala/waiting-room", "{\"on\":true,\"puzzleBits\":0}");
  }

  private static String signed(String buyer) {
    String signature = new BuyerSignatures(WorkspaceKeys.hash(server.secretKey())).sign(buyer);
    return "\"buyer\":\"" + buyer + "\",\"buyerSignature\":\"" + signature + "\"";
  }

  private static Response ask(String path, @Nullable String key, String fields) {
    return server.send("POST", path, key, "{" + fields + "}", Map.of());
  }

  private static String slip() {
    return "\"slip\":\"" + Base64Url.of(new QueueDrawHasher().entryHash("gala", SECRET)) + "\"";
  }

  /** What lets somebody in, but for who it is. */
  private static String place(Response joined, String secret) {
    return "\"secret\":\"%s\",\"batch\":%d,\"leaf\":%d,\"path\":\"%s\""
        .formatted(secret, joined.number("batch"), joined.number("leaf"), joined.json("path"));
  }

  @Test
  void shouldGiveHoldTokensToSignedBuyersOnly() {
    assertThat(ask("/v1/hold-tokens", server.publicKey(), "").json("pointer"))
        .isEqualTo("/buyerSignature");
    assertThat(ask("/v1/hold-tokens", server.publicKey(), signed("anna")).status()).isEqualTo(201);
  }

  @Test
  void shouldLetNoUnsignedBuyerJoinTheLineWithOrWithoutAKey() {
    assertThat(ask(LINE, null, slip()).json("pointer")).isEqualTo("/buyerSignature");
    assertThat(ask(LINE, server.publicKey(), slip()).json("pointer")).isEqualTo("/buyerSignature");
    assertThat(
            ask(LINE, null, slip() + ",\"buyerSignature\":\"" + "0".repeat(64) + "\"")
                .json("pointer"))
        .isEqualTo("/buyerSignature");
    assertThat(ask(LINE, server.publicKey(), signed("bert")).status()).isEqualTo(201);
  }

  @Test
  void shouldLetNobodyElseInWithAPlaceThatTheOrganiserTook() {
    String place = place(ask(LINE, server.secretKey(), slip()), Base64Url.of(SECRET));

    Response unsigned = ask(LINE + "/entries", server.publicKey(), place);

    assertThat(unsigned.json("pointer")).isEqualTo("/buyerSignature");
    Until.holds(
        "a signed buyer comes in",
        () ->
            ask(LINE + "/entries", server.publicKey(), place + "," + signed("dora")).status()
                == 201);
  }
}
