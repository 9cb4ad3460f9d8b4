package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.HttpCalls;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends a test's requests to a node over loopback. */
final class TestClient implements AutoCloseable {
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(60).toNanos();
  private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final int port;
  private volatile boolean patient = true;

  TestClient(int port) {
    this.port = port;
  }

  void stopRetrying() {
    patient = false;
  }

  /** Repeats a request while it gets 503 with a text, as shops do. */
  Response whileUnavailable(String text, Supplier<Response> request) {
    long beganNanos = System.nanoTime();
    Response response = request.get();
    while (patient
        && response.status() == 503
        && response.body().contains(text)
        && System.nanoTime() - beganNanos < TIMEOUT_NANOS) {
      LockSupport.parkNanos(PAUSE_NANOS);
      response = request.get();
    }
    return response;
  }

  Response send(
      String method,
      String path,
      @Nullable String key,
      byte @Nullable [] body,
      Map<String, String> headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
            .timeout(Duration.ofSeconds(30))
            .method(
                method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
    if (key != null) {
      request.setHeader("Authorization", "Bearer " + key);
    }
    if (body != null) {
      request.setHeader("Content-Type", "application/json");
    }
    headers.forEach(request::setHeader);
    HttpResponse<byte[]> response =
        HttpCalls.send(client, request.build(), BodyHandlers.ofByteArray());
    return new Response(
        response.statusCode(), response.headers().map(), new String(response.body(), UTF_8));
  }

  InputStream download(String path, String key) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
            .header("Authorization", "Bearer " + key)
            .timeout(Duration.ofSeconds(30))
            .build();
    return client.send(request, BodyHandlers.ofInputStream()).body();
  }

  @Override
  public void close() {
    client.close();
  }
}
