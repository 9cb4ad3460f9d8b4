package io.seatkeeper.systemtests.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.contentOf;

import io.seatkeeper.testsupport.HttpCalls;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A real Prometheus or Alertmanager, which only this machine reaches. */
public final class WatchProgram implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long END_SECONDS = 15;

  private final HttpClient client = HttpClient.newHttpClient();
  private final Process process;
  private final Path log;
  private final URI url;

  private WatchProgram(Process process, Path log, URI url) {
    this.process = process;
    this.log = log;
    this.url = url;
  }

  /**
   * Starts one and waits until it answers; skips the test where it is not installed.
   *
   * @param log the file that gets what it says
   * @param port where it answers
   */
  public static WatchProgram start(RequiredProgram program, Path log, int port, String... options)
      throws IOException {
    String address = "127.0.0.1:" + port;
    List<String> command = new ArrayList<>(List.of(program.path().toString()));
    command.add("--web.listen-address=" + address);
    command.addAll(List.of(options));
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    WatchProgram started = new WatchProgram(process, log, URI.create("http://" + address));
    try {
      Until.holds("it is ready", TIMEOUT, started::isReady);
      return started;
    } catch (RuntimeException | Error e) {
      started.close();
      throw e;
    }
  }

  private boolean isReady() {
    if (!process.isAlive()) {
      throw new AssertionError("it has ended: " + contentOf(log.toFile()));
    }
    return HttpCalls.status(client, HttpRequest.newBuilder(url.resolve("/-/ready")).build()) == 200;
  }

  /** Asks it; the answer's body. */
  public String get(String path, Map<String, String> parameters) {
    return get(url, path, parameters);
  }

  /** Asks one that somebody else has started. */
  public static String get(URI url, String path, Map<String, String> parameters) {
    String query =
        parameters.entrySet().stream()
            .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
            .collect(Collectors.joining("&"));
    URI whole = url.resolve(path + (query.isEmpty() ? "" : "?" + query));
    try (HttpClient client = HttpClient.newHttpClient()) {
      return send(client, HttpRequest.newBuilder(whole).build());
    }
  }

  /** Posts JSON. */
  void post(String path, String json) {
    send(
        client,
        HttpRequest.newBuilder(url.resolve(path))
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofString(json))
            .build());
  }

  private static String send(HttpClient client, HttpRequest request) {
    HttpResponse<String> response = HttpCalls.send(client, request, BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new AssertionError(
          request.uri() + " answered " + response.statusCode() + ": " + response.body());
    }
    return response.body();
  }

  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    client.close();
  }
}
