package io.seatkeeper.server.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a gateway lets through, and what of it reaches the data nodes. */
class GatewayPassageTest extends GatewayCase {
  @Test
  void shouldForwardRequestsAndResponses() throws Exception {
    eachTreats(request ->
        request
            .response()
            .setStatusCode(201)
            .putHeader("seatkeeper-token", "t1")
            .putHeader("etag", request.getHeader("x-forwarded-for"))
            .end("made"));

    HttpResponse<String> answer = post("/v1/charts?name=a", "body", "k1");

    assertThat(answer.statusCode()).isEqualTo(201);
    assertThat(answer.body()).isEqualTo("made");
    assertThat(answer.headers().firstValue("seatkeeper-token")).contains("t1");
    assertThat(answer.headers().firstValue("etag")).contains("127.0.0.1");
    assertThat(asked()).containsExactly("POST /v1/charts?name=a body");
  }

  @Test
  void shouldPassWebhooksOnAsTheyWereSigned() throws Exception {
    eachTreats(request -> request.response().end(request.getHeader("stripe-signature")));
    String message = "{ \"id\" :\"evt_1\",\n  \"amount\":1.0}\n";

    HttpResponse<String> answer =
        client.send(
            request("/v1/payments/webhook")
                .header("Stripe-Signature", "t=1,v1=00, v1=01")
                .POST(BodyPublishers.ofString(message))
                .build(),
            BodyHandlers.ofString());

    assertThat(answer.body()).isEqualTo("t=1,v1=00, v1=01");
    assertThat(asked()).containsExactly("POST /v1/payments/webhook " + message);
  }

  @Test
  void shouldForwardTheClientPort() throws Exception {
    eachTreats(request ->
        request.response().end(String.valueOf(request.getHeader("x-forwarded-client-port"))));

    assertThat(post("/v1/hold-tokens", "{}", "k1").body()).matches("[1-9][0-9]{3,4}");
  }

  @ParameterizedTest
  @EnumSource
  void shouldUseTheSameRequestIdAsItsDataNodes(HttpClient.Version version) throws Exception {
    List<String> named = new CopyOnWriteArrayList<>();
    eachTreats(request -> {
      named.add(request.getHeader("x-request-id"));
      request.connection().close();
    });

    HttpResponse<String> answer =
        client.send(
            request("/v1/events/e").version(version).header("x-request-id", "not: mine").build(),
            BodyHandlers.ofString());

    String name = answer.headers().firstValue("x-request-id").orElseThrow();
    assertThat(name).isNotEqualTo("not: mine");
    assertThat(named).hasSize(2).containsOnly(name);
    assertThat(new JsonObject(answer.body()).getString("requestId")).isEqualTo(name);
  }

  @Test
  void shouldRespondToExpect100Continue() throws Exception {
    String head =
        String.join(
            "\r\n",
            "POST /v1/charts HTTP/1.1",
            "Host: gateway",
            "Expect: 100-continue",
            "Content-Length: 4",
            "",
            "");
    try (Socket careful = say(head);
        BufferedReader answer =
            new BufferedReader(new InputStreamReader(careful.getInputStream(), US_ASCII))) {
      assertThat(answer.readLine()).isEqualTo("HTTP/1.1 100 Continue");
      assertThat(answer.readLine()).isEmpty();

      careful.getOutputStream().write("body".getBytes(US_ASCII));

      assertThat(answer.readLine()).isEqualTo("HTTP/1.1 200 OK");
      assertThat(asked()).containsExactly("POST /v1/charts body");
    }
  }

  @Test
  void shouldRejectUnknownHttpMethods() throws Exception {
    HttpRequest invented = request("/v1/charts").method("BREW", BodyPublishers.noBody()).build();

    HttpResponse<String> answer = client.send(invented, BodyHandlers.ofString());

    assertThat(answer.statusCode()).isEqualTo(405);
    assertThat(answer.headers().firstValue("allow").orElse("")).startsWith("GET, ");
    assertThat(asked()).isEmpty();
    assertThat(metrics()).contains("method=\"other\"").doesNotContain("BREW");
  }

  @Test
  void shouldLimitTheAdmittedPurchases() throws Exception {
    int rejected = 0;
    for (int turn = 0; turn < 6; turn++) {
      HttpResponse<String> answer = post("/v1/events/e/holds", "b", "k" + turn);
      if (answer.statusCode() == 503) {
        assertThat(answer.body()).contains("OVERLOADED");
        assertThat(answer.headers().firstValue("retry-after")).isPresent();
        rejected++;
      }
    }

    assertThat(rejected).isPositive();
    assertThat(post("/v1/events/e/bookings", "b", "k").statusCode()).isEqualTo(200);
    String counted = "route=\"none\",status=\"503\"} " + rejected;
    assertThat(metrics().lines())
        .contains("seatkeeper_refused_total{reason=\"admission\"} " + rejected + ".0")
        .contains("seatkeeper_refused_total{reason=\"requests-in-progress\"} 0.0")
        .anyMatch(line ->
            line.startsWith("seatkeeper_http_requests_seconds_count{") && line.endsWith(counted));
  }

  @Test
  void shouldNotCountPurchasesThatDataNodesReject() throws Exception {
    eachTreats(request -> request.response().setStatusCode(401).end("no key"));
    for (int turn = 0; turn < 12; turn++) {
      assertThat(post("/v1/events/e/holds", "b", "k" + turn).statusCode()).isEqualTo(401);
    }
    eachTreats(request -> request.response().end("well"));

    assertThat(post("/v1/events/e/holds", "b", "k").statusCode()).isEqualTo(200);
  }

  @Test
  void shouldNotCountPurchasesWhoseBodyNeverComes() throws Exception {
    for (int turn = 0; turn < 12; turn++) {
      say("POST /v1/holds HTTP/1.1\r\nHost: gateway\r\nContent-Length: 4\r\n\r\n").close();
    }

    assertThat(post("/v1/events/e/holds", "b", "k").statusCode()).isEqualTo(200);
  }

  @Test
  void shouldAcceptLargeBodiesForImportsOnly() throws Exception {
    String large = "b".repeat(2 * 1024 * 1024);

    assertThat(post("/v1/events/e/bookings", large, "k1").statusCode()).isEqualTo(413);
    assertThat(asked()).isEmpty();
    assertThat(post("/v1/charts/hall", large, "k2").statusCode()).isEqualTo(200);
    assertThat(post("/v1/events/e/guest-imports", large, "list").statusCode()).isEqualTo(200);
  }

  @Test
  void shouldForwardLargeSeatingChartsCompressed() throws Exception {
    eachTreats(request ->
        request
            .response()
            .end(
                request.getHeader("content-encoding") + " " + request.getHeader("content-length")));

    assertThat(post("/v1/charts/hall", " ".repeat(20_000_000), "k").body())
        .matches("gzip \\d{4,6}");
  }

  @Test
  void shouldSupportOnlyHttp1() throws Exception {
    try (Socket modern = say("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")) {
      assertThat(new String(modern.getInputStream().readNBytes(12), US_ASCII))
          .isEqualTo("HTTP/2.0 501");
    }
  }

  @Test
  void shouldStreamALiveFeedWithoutBuffering() throws Exception {
    eachTreats(request ->
        request
            .response()
            .setChunked(true)
            .putHeader("content-type", "text/event-stream")
            .write("id: " + request.getHeader("last-event-id") + "\n\n"));

    HttpResponse<Stream<String>> feed = watch("42");

    assertThat(feed.body().findFirst()).contains("id: 42");
    assertThat(metrics()).contains("seatkeeper_watchers");
  }

  @Test
  void shouldServeNoMetricsOnTheBuyersPort() {
    assertThat(status("/metrics")).isEqualTo(404);
    assertThat(asked()).isEmpty();
  }

  @Test
  void shouldSpreadPurchasesRegardlessOfOpenLiveFeeds() throws Exception {
    eachTreats(request -> {
      if (request.path().endsWith("/changes")) {
        request.response().setChunked(true).write("id: 1\n\n");
      } else {
        request.response().end("well");
      }
    });
    try (Stream<String> feed = watch("1").body()) {
      assertThat(asked()).hasSize(1);

      for (int turn = 0; turn < 40; turn++) {
        assertThat(post("/v1/events/e/bookings", "b", "k" + turn).statusCode()).isEqualTo(200);
      }

      assertThat(first.requests()).contains("POST /v1/events/e/bookings b");
      assertThat(second.requests()).contains("POST /v1/events/e/bookings b");
      assertThat(feed).isNotNull();
    }
  }

  private HttpResponse<Stream<String>> watch(String lastEventId)
      throws IOException, InterruptedException {
    return client.send(
        request("/v1/events/e/changes").header("last-event-id", lastEventId).build(),
        BodyHandlers.ofLines());
  }
}
