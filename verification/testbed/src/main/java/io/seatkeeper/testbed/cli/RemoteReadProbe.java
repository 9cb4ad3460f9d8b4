package io.seatkeeper.testbed.cli;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Keeps reading an event through another region's node, to show the link as a client sees it. */
final class RemoteReadProbe {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final HttpClient client;
  private final HttpRequest request;
  private CompletableFuture<Result> pending;
  private Result latest;

  record Result(long sentNanos, boolean ok, String text) {}

  RemoteReadProbe(HttpClient client, URI node, String event, String secretKey) {
    this.client = client;
    this.request =
        HttpRequest.newBuilder(node.resolve("/v1/events/" + event))
            .header("Authorization", "Bearer " + secretKey)
            .timeout(TIMEOUT)
            .build();
    this.latest = new Result(System.nanoTime(), false, "");
    this.pending = CompletableFuture.completedFuture(latest);
  }

  /** Returns the latest result at once, and starts the next read if none is under way. */
  Result poll() {
    if (pending.isDone()) {
      latest = pending.join();
      long sentNanos = System.nanoTime();
      pending =
          client
              .sendAsync(request, HttpResponse.BodyHandlers.discarding())
              .thenApply(response -> resultOf(sentNanos, response.statusCode()))
              .exceptionally(_ -> new Result(sentNanos, false, "no response"));
    }
    return latest;
  }

  private static Result resultOf(long sentNanos, int status) {
    long millis = Duration.ofNanos(System.nanoTime() - sentNanos).toMillis();
    boolean ok = status == 200;
    return new Result(sentNanos, ok, ok ? millis + " ms" : "status " + status);
  }
}
