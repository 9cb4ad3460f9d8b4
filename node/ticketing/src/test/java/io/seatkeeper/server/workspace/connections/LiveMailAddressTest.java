package io.seatkeeper.server.workspace.connections;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In live mode, no email links to the reader's own machine. */
class LiveMailAddressTest {
  private static final String CONNECTIONS = "/v1/connections";
  private static final String ADA = "ada@example.org";

  @TempDir private Path directory;
  @AutoClose private final TestMailServer smtp = TestMailServer.open();

  private TestServer startLive() {
    return TestServer.start(
        TestServer.adjustableConfig(directory).withWorkspace("main", Mode.LIVE));
  }

  private static Response setAddress(TestServer server, String address) {
    return server.put(CONNECTIONS + "/address", JsonObject.of("address", address).encode());
  }

  @Test
  void shouldHoldEmailsUntilThereIsAPublicAddress() {
    try (TestServer server = startLive()) {
      succeeded(server.put(CONNECTIONS + "/mail", smtp.account()));
      TestResale gala = TestResale.open(server, "gala", 1);
      String buyer = gala.path(gala.sell(ADA, "A-1"), "/buyer");
      Until.holds("it is queued", () -> server.get(buyer).body().contains("\"waiting\""));
      server.advance(Duration.ofSeconds(30));
      assertThat(server.post(CONNECTIONS + "/mail/tests", "{\"to\":\"a@example.org\"}").code())
          .isEqualTo("MAIL_NOT_POSSIBLE");

      succeeded(setAddress(server, "tickets.example"));

      assertThat(smtp.awaitEmail(ADA, 1).text("text/plain"))
          .contains("https://tickets.example/o/gala/")
          .doesNotContain("127.0.0.1", "localhost");
    }
  }

  @Test
  void shouldRejectALoopbackAddress() {
    try (TestServer server = startLive()) {
      for (String address :
          List.of(
              "http://LOCALHOST:8080",
              "shop.localhost",
              "http://127.0.0.2",
              "http://[::1]:8080",
              "http://0.0.0.0")) {
        assertThat(setAddress(server, address).body()).as(address).contains("their own device");
      }
      succeeded(setAddress(server, "localhost.example"));
    }
  }

  @Test
  void shouldLeaveTheLoopbackAddressOfTestModeBehind() {
    try (TestServer server = smtp.connectedServerIn(directory)) {
      String live =
          String.valueOf(
              succeeded(server.post("/v1/real-workspace", "{\"endTrial\":true}"))
                  .json("secretKey"));

      Until.holds(
          "the owner sees a mail server without an address",
          () -> {
            String body = server.send("GET", CONNECTIONS, live, null, Map.of()).body();
            return body.contains("tickets@example.org") && body.contains("\"address\":\"\"");
          });
    }
  }
}
