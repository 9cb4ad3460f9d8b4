package io.seatkeeper.server.sales.waitingroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The key that everybody finds in the page of a live event's line lets people in, and that is all.
 */
class LineKeyTest {
  private static final Pattern KEY = Pattern.compile("key=\"(pk_live_[^\"]+)\"");

  @TempDir static Path directory;

  @AutoClose private static TestServer server;
  private static String key;

  @BeforeAll
  static void start() {
    server = TestServer.start(TestServer.config(directory).withWorkspace("main", Mode.LIVE));
    server.createEvent("gala");
    server.put("/v1/events/gala/waiting-room", "{\"on\":true}");
    String shop = "http://localhost:" + server.port() + "/shop";
    Response page = server.get("/e/gala?shop=" + shop);
    Matcher matcher = KEY.matcher(page.body());
    assertThat(matcher.find()).as(page.toString()).isTrue();
    key = matcher.group(1);
  }

  private static Response ask(String method, String path, String body) {
    return server.send(method, path, key, body, TestServer.freshKey());
  }

  @Test
  void shouldAuthoriseEntryRequests() {
    Response entered =
        ask(
            "POST",
            "/v1/events/gala/line/entries",
            "{\"secret\":\"AAAAAAAAAAAAAAAAAAAAAA\",\"batch\":0,\"leaf\":0,\"path\":\"\"}");

    assertThat(entered.code()).isEqualTo("SLIP_UNKNOWN");
  }

  @Test
  void shouldMakeNoHoldToken() {
    assertThat(ask("POST", "/v1/hold-tokens", "{}").code()).isEqualTo("KEY_OF_LINE");
  }

  @Test
  void shouldHoldNothing() {
    String token =
        server.post("/v1/hold-tokens", "{}", server.publicKey()).json("holdToken").toString();
    String body = "{\"holdToken\":\"" + token + "\",\"objects\":[\"R1-1\"]}";

    assertThat(ask("POST", "/v1/events/gala/holds", body).code()).isEqualTo("KEY_OF_LINE");
  }

  @Test
  void shouldReadNoOrders() {
    assertThat(server.send("GET", "/v1/refunds-due", key, null, Map.of()).code())
        .isEqualTo("SECRET_KEY_NEEDED");
  }
}
