package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.testbed.http.ConnectionPool;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class CallerTest {
  private static final BuyerRetryPolicy SHORT = new BuyerRetryPolicy(1, 10, 300);

  private final Deque<Integer> statuses = new ArrayDeque<>();
  private final List<String> keys = Collections.synchronizedList(new ArrayList<>());
  private final LoadStatistics statistics = new LoadStatistics();
  private HttpServer server;
  private ConnectionPool pool;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            exchange.getRequestBody().readAllBytes();
            int status = statuses.size() > 1 ? statuses.poll() : statuses.peek();
            if (status > 0) {
              byte[] body = "{\"code\":\"WORD\"}".getBytes(UTF_8);
              exchange.sendResponseHeaders(status, body.length);
              exchange.getResponseBody().write(body);
            }
          }
        });
    server.start();
    pool = new ConnectionPool(URI.create("http://127.0.0.1:" + port()), "", 2);
  }

  @AfterEach
  void stop() {
    pool.close();
    server.stop(0);
  }

  @Test
  void shouldTreatARejectionAsFinal() throws InterruptedException {
    FinalReply reply = call(409);

    assertThat(reply.verdict()).isEqualTo(FinalReply.Verdict.FAILED);
    assertThat(reply.code()).isEqualTo("WORD");
    assertThat(reply.sends()).isEqualTo(1);
  }

  @Test
  void shouldRetryWithTheSameKey() throws InterruptedException {
    FinalReply reply = call(BuyerRetryPolicy.PATIENT, 503, 504, 0, 500, 201);

    assertThat(reply.verdict()).isEqualTo(FinalReply.Verdict.OK);
    assertThat(reply.sends()).isEqualTo(5);
    assertThat(keys).hasSize(5).containsOnly("the-key");
    assertThat(statistics.retries()).isEqualTo(4);
    assertThat(statistics.lostConnections()).isEqualTo(1);
  }

  @Test
  void shouldReportNotExecutedWhenEveryAttemptWasRejected() throws InterruptedException {
    assertThat(call(503).verdict()).isEqualTo(FinalReply.Verdict.FAILED);
  }

  @Test
  void shouldReportAnUnknownOutcomeAfterATimeout() throws InterruptedException {
    assertThat(call(504, 503).verdict()).isEqualTo(FinalReply.Verdict.UNKNOWN);
  }

  @Test
  void shouldReportAnUnknownOutcomeAfterALostConnection() throws InterruptedException {
    assertThat(call(0, 503).verdict()).isEqualTo(FinalReply.Verdict.UNKNOWN);
  }

  @Test
  void shouldReportNotExecutedWhenNoNodeIsReachable() throws InterruptedException {
    server.stop(0);

    FinalReply reply = call(201);

    assertThat(reply.verdict()).isEqualTo(FinalReply.Verdict.FAILED);
    assertThat(reply.status()).isZero();
  }

  private int port() {
    return server.getAddress().getPort();
  }

  /** Calls a server that answers so, and in the end always the last; 0 hangs up. */
  private FinalReply call(Integer... answers) throws InterruptedException {
    return call(SHORT, answers);
  }

  private FinalReply call(BuyerRetryPolicy policy, Integer... answers) throws InterruptedException {
    statuses.addAll(Arrays.asList(answers));
    return new RetryingCaller(pool, policy, statistics)
        .call(LoadHttpRequest.post("/v1/x", "the-key", "{}"), () -> 0.5);
  }
}
