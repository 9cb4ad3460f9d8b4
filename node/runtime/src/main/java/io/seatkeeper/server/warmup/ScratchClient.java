package io.seatkeeper.server.warmup;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.warmup.ScratchConnection.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Sends API requests with the headers of shops, browsers and proxies. For one thread. */
final class ScratchClient {
  private static final Set<Integer> RETRIED = Set.of(202, 429, 503, 504);
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final int MAX_ATTEMPTS = 200;
  private static final int CONFLICT = 409;

  private final ScratchCluster cluster;
  private final ScratchConnection connection;
  private final TimeSource time;
  private List<String> identity = List.of();
  private String causalToken = "";
  private volatile boolean closed;

  ScratchClient(ScratchCluster cluster, int number, TimeSource time) {
    this.cluster = cluster;
    this.connection = cluster.connectionFor(number);
    this.time = time;
  }

  /** Chooses the headers of the following requests. */
  void actAs(boolean secretKey, boolean browser, boolean proxied) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    List<String> headers = new ArrayList<>();
    Collections.addAll(
        headers,
        browser ? "Authorization" : "authorization",
        "Bearer " + (secretKey ? cluster.keys().secretKey() : cluster.keys().publicKey()));
    if (browser) {
      Collections.addAll(
          headers,
          "Accept",
          "*/*",
          "Accept-Language",
          "de-DE,de;q=0.9,en;q=0.8",
          "Origin",
          "https://tickets.example.org",
          "User-Agent",
          "Mozilla/5.0",
          "Cookie",
          cluster.pageCookie());
    }
    if (proxied) {
      Collections.addAll(
          headers,
          "x-forwarded-for",
          "192.0.2." + random.nextInt(1, 255),
          "x-forwarded-proto",
          "https",
          TrustedProxies.CLIENT_PORT,
          Integer.toString(random.nextInt(1024, 65_536)));
    }
    identity = headers;
  }

  /** Reads this client's own writes, and discards the response. */
  void get(String path, String... extraHeaders) throws IOException, InterruptedException {
    List<String> headers = new ArrayList<>(identity);
    Collections.addAll(headers, extraHeaders);
    if (!causalToken.isEmpty()) {
      Collections.addAll(headers, ScratchConnection.CAUSAL_TOKEN, causalToken);
    }
    if (ThreadLocalRandom.current().nextBoolean()) {
      Collections.addAll(headers, "accept-encoding", "gzip");
    }
    if (path.startsWith("/health") && connection instanceof ScratchConnection.Http1) {
      // As a load balancer's check does.
      Collections.addAll(headers, "connection", "close");
    }
    var _ = requireExpected(path, send("GET", path, headers, ""));
  }

  /**
   * @param body JSON, with apostrophes for quotation marks
   * @throws IOException for any rejection but a conflict
   */
  Response write(String method, String path, String body) throws IOException, InterruptedException {
    return requireExpected(path, tryWrite(method, path, body));
  }

  Response tryWrite(String method, String path, String body)
      throws IOException, InterruptedException {
    List<String> headers = new ArrayList<>(identity);
    Collections.addAll(
        headers,
        "content-type",
        "application/json",
        "idempotency-key",
        UUID.randomUUID().toString());
    Response response = send(method, path, headers, body.replace('\'', '"'));
    causalToken = response.causalToken();
    return response;
  }

  private static Response requireExpected(String path, Response response) throws IOException {
    if (response.status() >= 400 && response.status() != CONFLICT) {
      throw new IOException(path + " responded " + response.status() + " " + response.body());
    }
    return response;
  }

  private Response send(String method, String path, List<String> headers, String body)
      throws IOException, InterruptedException {
    for (int attempt = 1; !closed; attempt++) {
      Response response = connection.send(method, path, headers, body);
      if (attempt == MAX_ATTEMPTS || !RETRIED.contains(response.status())) {
        return response;
      }
      time.sleep(RETRY_DELAY);
    }
    throw new InterruptedException();
  }

  void reconnect() {
    connection.disconnect();
  }

  /** Aborts the current request and all later ones. Any thread may call this. */
  void close() {
    closed = true;
    connection.disconnect();
  }
}
