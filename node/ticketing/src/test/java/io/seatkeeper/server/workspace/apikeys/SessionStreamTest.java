package io.seatkeeper.server.workspace.apikeys;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stream of changes ends with the session that opened it. */
class SessionStreamTest {
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private TestServer server;
  private Response session;

  @AfterEach
  void close() {
    client.shutdownNow();
    server.close();
  }

  @BeforeEach
  void logIn(@TempDir Path directory) {
    server = TestServer.start(directory);
    server.createEvent("gala");
    String key = "{\"secretKey\":\"%s\"}".formatted(server.secretKey());
    session = succeeded(server.send("POST", "/admin/session", null, key, Map.of()));
  }

  @Test
  void shouldEndAtLogout() throws IOException, InterruptedException {
    Iterator<String> changes =
        open("/v1/changes/stream?after=now").filter(line -> line.startsWith("data: ")).iterator();
    book("Stalls-A-1");
    assertThat(changes.next()).contains("Stalls-A-1");

    logOut();
    book("Stalls-A-2");

    assertThat(changes.hasNext()).isFalse();
  }

  @Test
  void shouldGiveALongPollNoChangeFromAfterTheLogout() throws IOException, InterruptedException {
    Stream<String> page = open("/v1/changes?after=now&wait=15");

    logOut();
    book("Stalls-A-2");

    assertThat(page.collect(Collectors.joining())).contains("\"items\":[]");
  }

  private String cookie() {
    return session.header("set-cookie").replaceFirst(";.*", "");
  }

  private void logOut() {
    Map<String, String> headers =
        Map.of("Cookie", cookie(), "Seatkeeper-Csrf", session.json("csrf").toString());
    succeeded(server.send("DELETE", "/admin/session", null, null, headers));
  }

  private void book(String seat) {
    succeeded(server.post("/v1/events/gala/bookings", "{\"objects\":[\"" + seat + "\"]}"));
  }

  /** Returns once the response's head is there. */
  private Stream<String> open(String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + server.port() + path);
    return client
        .send(
            HttpRequest.newBuilder(uri).header("Cookie", cookie()).build(),
            HttpResponse.BodyHandlers.ofLines())
        .body();
  }
}
