package io.seatkeeper.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a gateway does with requests when data nodes are lost. */
@Tag("integration")
class GatewayTest extends GatewayCase {
  private static final String UNAVAILABLE =
      "{\"status\":503,\"code\":\"UNAVAILABLE\",\"detail\":\"it stops\"}";
  private static final String OVERLOADED =
      "{\"status\":503,\"code\":\"OVERLOADED\",\"detail\":\"too much\"}";

  @Test
  void shouldRetryOnAnotherNodeWithAnIdempotencyKey() throws Exception {
    oneDies(request -> request.response().end("well"));

    HttpResponse<String> answer = post("/v1/events/e/bookings", "b", "k1");

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(asked()).hasSizeBetween(1, 2).allMatch("POST /v1/events/e/bookings b"::equals);
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void shouldReportAnUnknownOutcomeForARejectionAfterANodeWasLost(int status) throws Exception {
    oneDies(request -> request.response().setStatusCode(status).end(OVERLOADED));

    HttpResponse<String> answer = post("/v1/events/e/bookings", "b", "k1");

    assertThat(asked()).hasSize(2);
    assertThat(answer.statusCode()).isEqualTo(504);
    assertThat(answer.body()).contains("OUTCOME_UNKNOWN");
  }

  @Test
  void shouldReportAnUnknownOutcomeForARequestWithoutAKey() throws Exception {
    each(FakeDataNode::dying);

    HttpResponse<String> answer = post("/v1/session", "b", "");

    assertThat(answer.statusCode()).isEqualTo(504);
    assertThat(answer.body()).contains("OUTCOME_UNKNOWN");
    assertThat(asked()).hasSize(1);
    assertThat(answer.headers().firstValue("retry-after")).contains("1");
  }

  @Test
  void shouldReportAReadWithoutAResponseAsNotExecuted() throws Exception {
    each(FakeDataNode::dying);

    HttpResponse<String> answer = get("/v1/events/e");

    assertThat(answer.statusCode()).isEqualTo(503);
    assertThat(answer.body()).contains("UNAVAILABLE");
    assertThat(asked()).hasSize(2);
  }

  @Test
  void shouldTryAnotherNodeWhenOneIsShuttingDown() throws Exception {
    second.treating(request -> request.response().setStatusCode(503).end(UNAVAILABLE));

    for (int turn = 0; turn < 8; turn++) {
      assertThat(post("/v1/events/e/bookings", "b", "").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void shouldForwardTheOverloadResponseOfANode() throws Exception {
    eachTreats(request ->
        request.response().setStatusCode(503).putHeader("retry-after", "7").end(OVERLOADED));

    HttpResponse<String> answer = post("/v1/events/e/bookings", "b", "k1");

    assertThat(answer.statusCode()).isEqualTo(503);
    assertThat(answer.headers().firstValue("retry-after")).contains("7");
    assertThat(asked()).hasSize(1);
  }

  @Test
  void shouldReportAnUnknownOutcomeForARequestThatTimesOut() throws Exception {
    eachTreats(_ -> {});

    HttpResponse<String> answer = post("/v1/events/e/bookings", "b", "k1");

    assertThat(answer.statusCode()).isEqualTo(504);
    assertThat(answer.body()).contains("OUTCOME_UNKNOWN");
  }

  @Test
  void shouldKeepItsNodesAvailableWhenCallersDisconnect() throws Exception {
    eachTreats(_ -> {});
    for (int turn = 0; turn < 4; turn++) {
      HttpRequest impatient = request("/v1/events/e").timeout(Duration.ofMillis(100)).build();
      assertThatIOException().isThrownBy(() -> client.send(impatient, BodyHandlers.discarding()));
    }
    eachTreats(request -> request.response().end("well"));

    assertThat(get("/v1/events/e").statusCode()).isEqualTo(200);
  }

  @Test
  void shouldBeReadyWhileADataNodeIs() throws Exception {
    assertThat(get("/health/ready").statusCode()).isEqualTo(200);
    first.close();
    second.close();

    await("no node is ready", () -> status("/health/ready") == 503);

    assertThat(get("/health/live").statusCode()).isEqualTo(200);
    assertThat(get("/v1/events/e").statusCode()).isEqualTo(503);
  }

  @Test
  void shouldSendBuyersToANodeThatWaitsForItsVote() throws Exception {
    first.close();
    second.health(200, 503);
    awaitReadyNodes(1);

    assertThat(get("/v1/events/e").statusCode()).isEqualTo(200);
    assertThat(status("/health/serving")).isEqualTo(200);

    second.health(503, 503);
    awaitReadyNodes(0);

    assertThat(status("/health/serving")).isEqualTo(503);
  }

  /** One of the two, whichever is asked first; the other one goes on. */
  private void oneDies(Handler<HttpServerRequest> other) {
    boolean[] died = {false};
    eachTreats(request -> {
      synchronized (died) {
        if (died[0]) {
          other.handle(request);
        } else {
          died[0] = true;
          request.connection().close();
        }
      }
    });
  }
}
