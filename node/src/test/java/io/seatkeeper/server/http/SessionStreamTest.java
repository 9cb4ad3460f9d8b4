package io.seatkeeper.server.http;

import static io.seatkeeper.server.http.TestShop.sound;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer.Response;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stream of changes ends with the session that opened it. */
class SessionStreamTest {
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AfterEach
  void closeClient() {
    client.shutdownNow();
  }

  @Test
  void shouldEndAtLogout(@TempDir Path directory) throws IOException, InterruptedException {
    try (TestServer server = TestServer.start(directory)) {
      server.createEvent("gala");
      String key = "{\"secretKey\":\"%s\"}".formatted(server.secretKey());
      Response session = sound(server.send("POST", "/admin/session", null, key, Map.of()));
      String cookie = session.header("set-cookie").replaceFirst(";.*", "");
      Iterator<String> changes = stream(server, cookie);
      book(server, "Stalls-A-1");
      assertThat(changes.next()).contains("Stalls-A-1");

      Map<String, String> headers =
          Map.of("Cookie", cookie, "Seatkeeper-Csrf", session.json("csrf").toString());
      sound(server.send("DELETE", "/admin/session", null, null, headers));
      book(server, "Stalls-A-2");

      assertThat(changes.hasNext()).isFalse();
    }
  }

  private static void book(TestServer server, String seat) {
    sound(server.post("/v1/events/gala/bookings", "{\"objects\":[\"" + seat + "\"]}"));
  }

  private Iterator<String> stream(TestServer server, String cookie)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + server.port() + "/v1/changes/stream?after=now");
    return client
        .send(
            HttpRequest.newBuilder(uri).header("Cookie", cookie).build(),
            HttpResponse.BodyHandlers.ofLines())
        .body()
        .filter(line -> line.startsWith("data: "))
        .iterator();
  }
}
