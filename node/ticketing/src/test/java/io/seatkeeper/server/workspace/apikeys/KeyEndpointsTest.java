package io.seatkeeper.server.workspace.apikeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.server.auth.BuyerSignatures;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.OperatorKey;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys that are added and revoked while a node sells. */
class KeyEndpointsTest {
  private static final String KEYS = "/v1/keys";

  @TempDir static Path directory;

  @Started private static TestServer server;

  @BeforeAll
  static void start() {
    server.createEvent("show");
  }

  private static String add(String name) {
    Response added = server.post(KEYS, "{\"name\":\"" + name + "\"}");
    assertThat(added.status()).as(added.body()).isEqualTo(201);
    return (String) added.json("key");
  }

  private static void revoke(String name) {
    assertThat(server.delete(KEYS + "/" + name).status()).isEqualTo(204);
  }

  private static Response report(String key) {
    return server.send("GET", "/v1/events/show/report", key, null, Map.of());
  }

  private static void until(BooleanSupplier condition) {
    Until.holds("the node has seen the change of keys", condition);
  }

  private static void awaitUnknown(String key) {
    until(() -> report(key).code().equals("KEY_UNKNOWN"));
  }

  @Test
  void shouldOpenTheWorkspaceWithAnyKey() {
    String shop = add("shop");

    assertThat(report(shop).status()).isEqualTo(200);
    assertThat(report(server.secretKey()).status()).isEqualTo(200);
  }

  @Test
  void shouldAddPublicKeysForBrowsers() {
    Response added = server.post(KEYS, "{\"name\":\"site\",\"kind\":\"public\"}");

    String key = (String) added.json("key");
    assertThat(key).startsWith("pk_test_");
    assertThat(server.post("/v1/hold-tokens", "{}", key).status()).isEqualTo(201);
    assertThat(report(key).code()).isEqualTo("SECRET_KEY_NEEDED");
  }

  @Test
  void shouldReturnTheSameKeyForARepeatedRequest() {
    Map<String, String> idempotencyHeader = TestServer.freshKey();
    String body = "{\"name\":\"twice\"}";

    Response first = server.send("POST", KEYS, server.secretKey(), body, idempotencyHeader);
    Response again = server.send("POST", KEYS, server.secretKey(), body, idempotencyHeader);

    assertThat(again.status()).isEqualTo(201);
    assertThat(again.body()).isEqualTo(first.body());
    assertThat(report((String) again.json("key")).status()).isEqualTo(200);
  }

  @Test
  void shouldRejectARevokedKey() {
    String leaked = add("leaked");
    assertThat(report(leaked).status()).isEqualTo(200);

    revoke("leaked");

    awaitUnknown(leaked);
  }

  @Test
  void shouldEndTheSessionsOfARevokedKey() {
    String key = add("clerk");
    Response loginResponse =
        server.send("POST", "/admin/session", null, "{\"secretKey\":\"" + key + "\"}", Map.of());
    String header = loginResponse.header("set-cookie");
    Map<String, String> browser = Map.of("Cookie", header.substring(0, header.indexOf(';')));
    assertThat(server.send("GET", KEYS, null, null, browser).status()).isEqualTo(200);

    revoke("clerk");

    until(() -> server.send("GET", KEYS, null, null, browser).code().equals("SESSION_UNKNOWN"));
  }

  @Test
  void shouldAcceptSignaturesOfEveryValidKeyAndNoOther() {
    String key = add("signer");
    String body =
        "{\"buyer\":\"anna-7\",\"buyerSignature\":\"%s\"}"
            .formatted(new BuyerSignatures(WorkspaceKeys.hash(key)).sign("anna-7"));
    assertThat(server.post("/v1/hold-tokens", body, server.publicKey()).status()).isEqualTo(201);

    revoke("signer");

    until(() ->
        server
            .post("/v1/hold-tokens", body, server.publicKey())
            .code()
            .equals("BUYER_SIGNATURE_INVALID"));
  }

  @Test
  void shouldGiveARetryUnderAnotherKeyTheEffectOfTheFirst() {
    Map<String, String> idempotencyHeader = TestServer.freshKey();
    String path = "/v1/events/show/bookings";
    String body = "{\"objects\":[\"Stalls-A-1\"]}";
    Response first = server.send("POST", path, server.secretKey(), body, idempotencyHeader);
    assertThat(first.status()).as(first.body()).isEqualTo(201);

    Response again = server.send("POST", path, add("replacement"), body, idempotencyHeader);

    assertThat(again.status()).as(again.body()).isEqualTo(201);
    assertThat(again.body()).isEqualTo(first.body());
  }

  @Test
  void shouldListKeysAndMarkTheCurrentOne() {
    String key = add("listed");

    String listed = server.send("GET", KEYS, key, null, Map.of()).body();

    assertThat(listed)
        .contains("{\"name\":\"secret\",\"kind\":\"secret\",\"current\":false,\"role\":\"owner\"}")
        .containsPattern(
            "\"name\":\"listed\",\"kind\":\"secret\",\"added\":\"[^\"]+\",\"current\":true")
        .doesNotContain(key);
  }

  @Test
  void shouldRejectAnUnknownKindOfKey() {
    Response rejected = server.post(KEYS, "{\"name\":\"odd\",\"kind\":\"both\"}");

    assertThat(rejected.code()).isEqualTo("VALUE_INVALID");
    assertThat(rejected.json("pointer")).isEqualTo("/kind");
  }

  @Test
  void shouldAcceptTheOperatorKeyOnlyWhileItsNodeRuns() throws IOException {
    Path data = directory.resolve("operated");
    OperatorKey key;
    try (TestServer node = TestServer.start(data)) {
      key = OperatorKey.read(data);

      assertThat(node.send("GET", KEYS, key.secretKey(), null, Map.of()).status()).isEqualTo(200);
      assertThat(key.url()).hasToString("http://127.0.0.1:" + node.port() + "/");
      assertThat(
              PosixFilePermissions.toString(
                  Files.getPosixFilePermissions(data.resolve("operator.key"))))
          .isEqualTo("rw-------");
    }

    assertThat(data.resolve("operator.key")).doesNotExist();
    assertThat(server.send("GET", KEYS, key.secretKey(), null, Map.of()).code())
        .isEqualTo("KEY_UNKNOWN");
    assertThatThrownBy(() -> OperatorKey.read(data)).isInstanceOf(NoSuchFileException.class);
  }
}
