package io.seatkeeper.server.workspace.golive;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys and scanner codes from test mode give no access to the live workspace. */
class EndedTestModeTest {
  private static final String GO_LIVE = "/v1/real-workspace";
  private static final String END_TEST_MODE = "{'endTrial':true}";
  private static final Map<String, String> GO_LIVE_KEY = TestServer.freshKey();

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;
  private static String testModeScannerCode;
  private static String live;
  private static String connectionsAtOnce;

  @BeforeAll
  static void goLive() {
    server = smtp.connectedServerIn(directory);
    TestShop.open(server, "gala");
    testModeScannerCode = scannerCode(server.secretKey());
    live =
        succeeded(send("POST", GO_LIVE, server.secretKey(), END_TEST_MODE, GO_LIVE_KEY))
            .json("secretKey")
            .toString();
    connectionsAtOnce = succeeded(server.get("/v1/connections")).body();
  }

  private static Response send(
      String method, String path, @Nullable String key, String body, Map<String, String> headers) {
    return server.send(method, path, key, body.isEmpty() ? null : body.replace('\'', '"'), headers);
  }

  private static Response send(String method, String path, @Nullable String key, String body) {
    return send(method, path, key, body, TestServer.freshKey());
  }

  private static String scannerCode(String key) {
    String body = "{'events':['gala'],'entrance':'North'}";
    return succeeded(send("POST", "/v1/door-passes", key, body)).json("pass").toString();
  }

  @Test
  void shouldScanALiveEventOnlyWithALiveScannerCode() {
    String places = "{'pass':'%s','event':'gala'}";
    String scans =
        "{'pass':'%s','event':'gala','phone':'0123456789ab','from':0,'scans':[],'heard':[]}";

    for (Map.Entry<String, String> request :
        Map.of("/v1/door", "{'pass':'%s'}", "/v1/door/places", places, "/v1/door/scans", scans)
            .entrySet()) {
      succeeded(
          send(
              "POST", request.getKey(), null, request.getValue().replace("%s", scannerCode(live))));
      assertThat(
              send(
                      "POST",
                      request.getKey(),
                      null,
                      request.getValue().replace("%s", testModeScannerCode))
                  .code())
          .as(request.getKey())
          .isEqualTo("EVENT_UNKNOWN");
    }
  }

  @Test
  void shouldReplayTheLiveKeyOnlyToTheKeyThatWentLive() {
    Response other = send("POST", GO_LIVE, testModeKey("agency"), END_TEST_MODE, GO_LIVE_KEY);
    Response same = send("POST", GO_LIVE, server.secretKey(), END_TEST_MODE, GO_LIVE_KEY);

    assertThat(other.code()).isEqualTo("REAL_WORKSPACE_EXISTS");
    assertThat(same.json("secretKey")).isEqualTo(live);
  }

  @Test
  void shouldReplayANewKeyOnlyToTheKeyThatCreatedIt() {
    Map<String, String> once = TestServer.freshKey();
    String body = "{'name':'counter'}";
    String creator = testModeKey("creator");
    Response first = succeeded(send("POST", "/v1/keys", creator, body, once));

    assertThat(send("POST", "/v1/keys", server.secretKey(), body, once).status()).isEqualTo(409);
    assertThat(send("POST", "/v1/keys", creator, body, once).body()).isEqualTo(first.body());
  }

  private static String testModeKey(String name) {
    String body = "{'name':'%s'}".formatted(name);
    return succeeded(send("POST", "/v1/keys", server.secretKey(), body)).json("key").toString();
  }

  @Test
  void shouldReserveTheKeyOfADeletedLiveEvent() {
    String event = "{'key':'matinee','chart':'house'}";
    succeeded(send("POST", "/v1/events", live, event));
    succeeded(send("DELETE", "/v1/events/matinee", live, ""));

    assertThat(send("POST", "/v1/events", server.secretKey(), event).code())
        .isEqualTo("EVENT_EXISTS");
    succeeded(send("PUT", "/v1/deleted-events/matinee", live, "{'deleted':false}"));
  }

  @Test
  void shouldShowTheMailServerToTheLiveWorkspaceOnly() {
    succeeded(send("PUT", "/v1/connections/mail", live, smtp.account()));

    assertThat(succeeded(send("GET", "/v1/connections", live, "")).body())
        .contains("tickets@example.org");
    assertThat(succeeded(server.get("/v1/connections")).body())
        .doesNotContain("tickets@example.org");
  }

  @Test
  void shouldRemoveTheMailServerFromTestModeAtOnce() {
    assertThat(connectionsAtOnce).doesNotContain("tickets@example.org");
  }

  @Test
  void shouldSendNoMailForTestMode() {
    succeeded(send("PUT", "/v1/connections/address", live, "{'address':'tickets.example'}"));
    succeeded(send("PUT", "/v1/connections/mail", live, smtp.account()));
    TestShop shop = TestShop.open(server, "practice");
    TestShop.Opened order = shop.order("Stalls-A-1");
    String buyer = shop.path("/orders/" + order.order() + "/buyer");
    succeeded(send("PUT", buyer, server.secretKey(), "{'name':'Ada','mail':'ada@example.org'}"));

    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    Until.holds("the mail is dropped", () -> server.get(buyer).body().contains("dropped"));
    assertThat(smtp.emails()).isEmpty();
  }
}
