package io.seatkeeper.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpServerRequest;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests in flight on a data node that stops responding and closes no connection. */
@Tag("integration")
class GatewayFailoverTest extends GatewayCase {
  /** Checks are sequential, and two mark a node as down: by the fourth, the gateway has acted. */
  private static final int CHECKS_UNTIL_ACTED = 4;

  private final CompletableFuture<HttpServerRequest> inFlight = new CompletableFuture<>();

  /** Far longer than the client waits, so that no response is due to this timeout. */
  @Override
  long answerMillis() {
    return 120_000;
  }

  @Test
  void shouldRetryARequestWithAnIdempotencyKeyOnTheOtherNode() throws Exception {
    var response = sendToFirst(booking().header("idempotency-key", "k1"));
    startSecond();

    first.silence();

    assertThat(response.get().statusCode()).isEqualTo(200);
    assertThat(second.requests()).containsExactly("POST /v1/events/e/bookings b");
  }

  @Test
  void shouldNotRetryAPostWithoutAnIdempotencyKey() throws Exception {
    var response = sendToFirst(booking());
    startSecond();

    silenceFirstThenRespond("late");

    assertThat(response.get().body()).isEqualTo("late");
    assertThat(second.requests()).isEmpty();
  }

  @Test
  void shouldKeepWaitingWhileNoOtherNodeIsReady() throws Exception {
    var response = sendToFirst(booking().header("idempotency-key", "k1"));

    silenceFirstThenRespond("late");

    assertThat(response.get().body()).isEqualTo("late");
  }

  private HttpRequest.Builder booking() {
    return request("/v1/events/e/bookings").POST(BodyPublishers.ofString("b"));
  }

  private CompletableFuture<HttpResponse<String>> sendToFirst(HttpRequest.Builder request) {
    second.health(503, 503);
    awaitReadyNodes(1);
    first.treating(inFlight::complete);
    var response = client.sendAsync(request.build(), BodyHandlers.ofString());
    await("the first node has the request", inFlight::isDone);
    return response;
  }

  private void startSecond() {
    second.health(200, 200);
    awaitReadyNodes(2);
  }

  private void silenceFirstThenRespond(String body) {
    first.silence();
    await("the first node counts as down", () -> first.ignoredChecks() >= CHECKS_UNTIL_ACTED);
    var _ = inFlight.join().response().end(body);
  }
}
