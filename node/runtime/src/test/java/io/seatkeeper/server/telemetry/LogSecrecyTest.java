package io.seatkeeper.server.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.auth.BuyerSignatures;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Neither logs nor traces hold what they must not. */
@ResourceLock(CapturedLog.LOCK)
class LogSecrecyTest {
  private static final String BUYER = "buyer-ann-4711";
  private static final String CODE = "SESAME-OPEN-77";
  private static final String NOTE = "note-of-the-shop-31";

  @TempDir private Path directory;

  @Test
  void shouldKeepKeysTokensBuyersCodesAndCardsOutOfLogsAndTraces() throws IOException {
    List<String> secrets = new ArrayList<>(List.of(BUYER, CODE, NOTE));
    try (Collector collector = new Collector();
        CapturedLog log = new CapturedLog()) {
      TraceSettings all = new TraceSettings(collector.endpoint(), 1, 1_000, 5_000, 8_192);
      ServerConfig config =
          TestServer.config(directory)
              .withTelemetry(Telemetry.DEFAULT.withTraces(all).withSlowRequestMillis(1));
      try (TestServer server = TestServer.start(config)) {
        secrets.add(server.secretKey());
        secrets.add(server.publicKey());
        secrets.add(WorkspaceKeys.hash(server.secretKey()));
        buy(server, secrets);
        complain(server, secrets);
      }

      assertThat(log.json().lines().count()).isGreaterThan(10);
      assertThat(collector.told()).hasSizeGreaterThan(10);
      String traces = collector.told().toString();
      for (String secret : secrets) {
        assertThat(log.text()).doesNotContainIgnoringCase(secret);
        assertThat(log.json()).doesNotContainIgnoringCase(secret);
        assertThat(traces).doesNotContainIgnoringCase(secret);
      }
      assertThat(traces).doesNotContain("127.0.0.1");
    }
  }

  /** A purchase in a presale, by a buyer whom the shop knows, paid by card. */
  private static void buy(TestServer server, List<String> secrets) {
    server.createEvent("house-is-there");
    TestShop shop = new TestShop(server, "show", 600_000);
    String draft = "{\"key\":\"show\",\"chart\":\"house\",\"draft\":true}";
    TestShop.succeeded(server.post("/v1/events", draft));
    String presale =
        """
        {"presales":[{"channel":"","code":"%s","from":"2020-01-01T00:00:00Z",
          "until":"2090-01-01T00:00:00Z"}]}
        """
            .formatted(CODE);
    for (String[] put :
        new String[][] {{"/prices", TestShop.PRICES}, {"/sale/schedule", presale}}) {
      TestShop.succeeded(server.put(shop.path(put[0]), put[1]));
    }
    String signature = new BuyerSignatures(WorkspaceKeys.hash(server.secretKey())).sign(BUYER);
    secrets.add(signature);
    Response tokenResponse =
        TestShop.succeeded(
            server.post(
                "/v1/hold-tokens",
                "{\"buyer\":\"" + BUYER + "\",\"buyerSignature\":\"" + signature + "\"}",
                server.publicKey()));
    String token = String.valueOf(tokenResponse.json("holdToken"));
    secrets.add(token);
    String hold =
        "{\"holdToken\":\"%s\",\"objects\":[\"Stalls-A-1\"],\"presaleCode\":\"%s\"}"
            .formatted(token, CODE);
    TestShop.succeeded(server.post(shop.path("/holds"), hold, server.publicKey()));
    String order = "{\"holdToken\":\"%s\",\"presaleCode\":\"%s\"}".formatted(token, CODE);
    Opened opened =
        TestShop.opened(
            token,
            TestShop.succeeded(server.post(shop.path("/orders"), order, server.publicKey())));
    secrets.add(opened.key());
    secrets.add(TestCard.SUCCEEDS.number());
    assertThat(shop.pay(opened, TestCard.SUCCEEDS).json("state")).isEqualTo("captured");
    shop.step(opened, "cancellation", "{\"note\":\"" + NOTE + "\"}");
  }

  /** Requests that are rejected, in ways that somebody could think of logging. */
  private static void complain(TestServer server, List<String> secrets) {
    String unknown = "sk_test_" + "unknownKEY0".repeat(3);
    secrets.add(unknown);
    server.send("GET", "/v1/events/show?key=" + unknown, unknown, null, Map.of());
    server.send("GET", "/v1/" + CODE, server.secretKey(), null, Map.of("X-Request-Id", unknown));
    server.post("/v1/events/show/holds", "{\"holdToken\":\"" + CODE + "\"", server.publicKey());
    server.post("/v1/events/show/holds", "{\"" + BUYER + "\":1}", server.publicKey());
  }
}
