package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.Objects;

/** A connection that reads the feed. */
public final class Watching implements AutoCloseable {
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final BufferedReader lines;

  public Watching(TestServer server, String event) throws IOException, InterruptedException {
    URI feed = URI.create("http://localhost:" + server.port() + "/v1/events/" + event + "/changes");
    HttpRequest request =
        HttpRequest.newBuilder(feed)
            .header("authorization", "Bearer " + server.secretKey())
            .build();
    lines =
        new BufferedReader(
            new InputStreamReader(
                client.send(request, BodyHandlers.ofInputStream()).body(), UTF_8));
  }

  /** The next message about the sale. */
  public Map<String, Object> nextSale() throws IOException {
    return next("sale");
  }

  /** The next message that is called so. */
  @SuppressWarnings("unchecked")
  public Map<String, Object> next(String name) throws IOException {
    String line = line();
    while (!line.equals("event: " + name)) {
      line = line();
    }
    String data = line().substring("data: ".length());
    return (Map<String, Object>) Objects.requireNonNull(Json.type(Object.class).fromJson(data));
  }

  private String line() throws IOException {
    return Objects.requireNonNull(lines.readLine(), "the feed ended");
  }

  @Override
  public void close() throws IOException {
    lines.close();
    client.shutdownNow();
  }
}
