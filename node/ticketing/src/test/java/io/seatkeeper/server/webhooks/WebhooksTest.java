package io.seatkeeper.server.webhooks;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.webhooks.client.WebhookClient;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Webhooks as a shop's server meets them. */
@Tag("integration")
class WebhooksTest {
  @TempDir private Path directory;
  private TestServer server;
  private HttpServer receiver;
  private final List<Posted> taken = new CopyOnWriteArrayList<>();
  private volatile Predicate<String> takes = _ -> true;
  private volatile CountDownLatch answering = new CountDownLatch(0);

  private volatile boolean throttles;
  private volatile int rejection = 500;
  private final AtomicInteger throttled = new AtomicInteger();

  private record Posted(String id, String timestamp, String signature, String body) {}

  @BeforeEach
  void start() throws IOException {
    server = TestServer.startAdjustable(directory);
    server.createEvent("gala");
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.setExecutor(Thread::startVirtualThread);
    receiver.createContext(
        "/",
        exchange -> {
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          Until.holds("it may answer", () -> answering.getCount() == 0);
          if (throttles) {
            throttled.incrementAndGet();
            exchange.getResponseHeaders().set("Retry-After", "600");
            exchange.sendResponseHeaders(429, -1);
            exchange.close();
            return;
          }
          boolean wanted = takes.test(body);
          if (wanted) {
            Function<String, String> header =
                name -> exchange.getRequestHeaders().getFirst("webhook-" + name);
            taken.add(
                new Posted(
                    header.apply("id"),
                    header.apply("timestamp"),
                    header.apply("signature"),
                    body));
          }
          exchange.sendResponseHeaders(wanted ? 204 : rejection, -1);
          exchange.close();
        });
    receiver.start();
  }

  @AfterEach
  void stop() {
    server.close();
    receiver.stop(0);
  }

  private Response set(String more) {
    String body =
        "{\"url\":\"http://127.0.0.1:%d/told\"%s}".formatted(receiver.getAddress().getPort(), more);
    return succeeded(server.put("/v1/webhooks/shop", body));
  }

  private void book(String event, String seat) {
    succeeded(server.post("/v1/events/" + event + "/bookings", "{\"objects\":[\"" + seat + "\"]}"));
  }

  private List<JsonObject> deliveries(String state) {
    JsonObject hook =
        new JsonObject(server.get("/v1/webhooks").body()).getJsonArray("items").getJsonObject(0);
    return hook.getJsonArray("deliveries").stream()
        .map(JsonObject.class::cast)
        .filter(each -> each.getString("state").equals(state))
        .toList();
  }

  @Test
  void shouldSignPerTheStandardWebhooksSpecification() throws GeneralSecurityException {
    String secret = (String) set("").json("secret");
    book("gala", "Stalls-A-1");

    Until.holds("it is posted", () -> !taken.isEmpty());

    Posted posted = taken.getFirst();
    assertThat(posted.signature).isEqualTo(signature(posted, secret));
    assertThat(new JsonObject(posted.body).getMap())
        .containsEntry("id", posted.id)
        .containsEntry("type", "place.booked");
  }

  @Test
  void shouldPostOnlyNewChangesOfSubscribedTypes() {
    server.createEvent("other");
    book("gala", "Stalls-A-1");
    set(",\"types\":[\"place.booked\"],\"events\":[\"gala\"]");
    book("other", "Stalls-A-2");
    succeeded(server.patch("/v1/events/gala", "{\"name\":\"New\"}"));
    book("gala", "Stalls-A-3");

    Until.holds("it is noted", () -> !deliveries("delivered").isEmpty());

    assertThat(taken).singleElement().extracting(Posted::body).asString().contains("Stalls-A-3");
  }

  @Test
  void shouldContinuePastAChangeThatTheShopRejects() {
    takes = body -> !body.contains("Stalls-A-1");
    set("");
    book("gala", "Stalls-A-1");
    Until.holds("it waits", () -> !deliveries("waiting").isEmpty());

    book("gala", "Stalls-A-2");

    Until.holds("the next one is there", () -> taken.size() == 1);
    assertThat(deliveries("waiting"))
        .singleElement()
        .satisfies(each -> assertThat(each.getInteger("status")).isEqualTo(500));
  }

  @Test
  void shouldDeliverTheBacklogAfterARestart() throws IOException {
    takes = _ -> false;
    set("");
    book("gala", "Stalls-A-1");
    Until.holds("it waits", () -> !deliveries("waiting").isEmpty());
    server.close();

    takes = _ -> true;
    server = server.joinedBy(TestServer.adjustableConfig(directory));

    server.advanceUntil("it is there", Duration.ofSeconds(5), () -> taken.size() == 1);
  }

  @Test
  void shouldSellWhileTheAddressIsSilent() {
    answering = new CountDownLatch(1);
    set("");

    IntStream.rangeClosed(1, 8).forEach(seat -> book("gala", "Stalls-A-" + seat));

    assertThat(taken).isEmpty();
    answering.countDown();
    Until.holds("all are there", () -> taken.size() == 8);
  }

  @Test
  void shouldKeepChangesAndTheSecretOverAPause() {
    Object secret = set(",\"paused\":true").json("secret");
    book("gala", "Stalls-A-1");

    assertThat(set("").json("secret")).isEqualTo(secret);

    Until.holds("it is there", () -> taken.size() == 1);
  }

  @Test
  void shouldResendAChangeOnRequest() {
    set("");
    book("gala", "Stalls-A-1");
    Until.holds("it is noted", () -> !deliveries("delivered").isEmpty());

    Response again =
        succeeded(
            server.post(
                "/v1/webhooks/shop/deliveries", "{\"change\":\"" + taken.getFirst().id + "\"}"));

    assertThat(again.number("attempts")).isEqualTo(2);
    assertThat(taken)
        .extracting(Posted::body)
        .containsExactly(taken.getFirst().body, taken.getFirst().body);
  }

  @Test
  void shouldRejectAnInternalAddressThatIsNotConfigured() {
    Response rejected = server.put("/v1/webhooks/shop", "{\"url\":\"https://127.0.0.2:9/\"}");

    assertThat(rejected.body()).contains("webhooks.own-network");
    assertThat(server.get("/v1/webhooks").list("items")).isEmpty();
  }

  private static String signature(Posted posted, String secret) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(
        new SecretKeySpec(
            Base64.getDecoder().decode(secret.substring("whsec_".length())), "HmacSHA256"));
    byte[] signed =
        mac.doFinal((posted.id + "." + posted.timestamp + "." + posted.body).getBytes(UTF_8));
    return "v1," + Base64.getEncoder().encodeToString(signed);
  }

  private Posted testDelivery() {
    succeeded(server.post("/v1/webhooks/shop/deliveries", "{}"));
    return taken.getLast();
  }

  private String rotate(String body) {
    return (String)
        succeeded(server.post("/v1/webhooks/shop/secret-rotations", body)).json("secret");
  }

  @Test
  void shouldSignWithBothSecretsUntilTheOverlapEnds() throws GeneralSecurityException {
    String old = (String) set("").json("secret");
    String fresh = rotate("{}");
    assertThat(set("").json("secret")).isEqualTo(fresh).isNotEqualTo(old);

    Posted during = testDelivery();
    server.advance(Duration.ofHours(24));
    Posted after = testDelivery();

    assertThat(during.signature).isEqualTo(signature(during, fresh) + " " + signature(during, old));
    assertThat(after.signature).isEqualTo(signature(after, fresh));
  }

  @Test
  void shouldRevokeASecretAtOnceWithoutAnOverlap() throws GeneralSecurityException {
    set("");
    String fresh = rotate("{\"overlapHours\":0}");

    Posted posted = testDelivery();

    assertThat(posted.signature).isEqualTo(signature(posted, fresh));
  }

  @Test
  void shouldPauseAWebhookThatIsGoneAndLoseNothing() {
    rejection = 410;
    takes = _ -> false;
    set("");
    book("gala", "Stalls-A-1");
    Until.holds(
        "it is paused", () -> server.get("/v1/webhooks").body().contains("\"paused\":true"));

    takes = _ -> true;
    set(",\"paused\":false");

    server.advanceUntil("it is delivered", Duration.ofSeconds(5), () -> taken.size() == 1);
  }

  /** Fifteen changes meet a shop that asks for a pause of ten minutes, and then recovers. */
  private void throttleABacklog() {
    throttles = true;
    set(",\"paused\":true");
    IntStream.rangeClosed(1, 8).forEach(seat -> book("gala", "Stalls-A-" + seat));
    IntStream.rangeClosed(1, 7).forEach(seat -> book("gala", "Stalls-B-" + seat));
    set("");
    Until.holds("they wait", () -> deliveries("waiting").size() == 15);
    throttles = false;
  }

  @Test
  void shouldSendNothingUntilRetryAfterAndThenEverything() {
    long beganMillis = server.time().millis();
    throttleABacklog();
    book("gala", "Stalls-B-8");

    server.advanceUntil(
        "all are there",
        Duration.ofMinutes(1),
        () -> taken.stream().map(Posted::id).distinct().count() == 16);

    assertThat(throttled.get()).isBetween(1, WebhookClient.MAX_IN_FLIGHT);
    assertThat(taken).allMatch(each -> Long.parseLong(each.timestamp) >= beganMillis / 1000 + 600);
  }

  @Test
  void shouldEndTheShopsPauseWhenTheOwnerResumes() {
    throttleABacklog();

    set(",\"paused\":true");
    set("");

    Until.holds("all are there", () -> taken.size() == 15);
  }

  @Test
  void shouldEndTheShopsPauseWhenTheUrlChanges() {
    throttleABacklog();
    String moved =
        "{\"url\":\"http://127.0.0.1:%d/moved\"}".formatted(receiver.getAddress().getPort());

    succeeded(server.put("/v1/webhooks/shop", moved));

    Until.holds("all are there", () -> taken.size() == 15);
  }
}
