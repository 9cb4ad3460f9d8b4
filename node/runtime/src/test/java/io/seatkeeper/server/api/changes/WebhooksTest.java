package io.seatkeeper.server.api.changes;

import static io.seatkeeper.server.http.TestShop.sound;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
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
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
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

  private record Posted(String id, String timestamp, String signature, String body) {}

  @BeforeEach
  void start() throws IOException {
    server = TestServer.start(directory);
    server.createEvent("gala");
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.setExecutor(Thread::startVirtualThread);
    receiver.createContext(
        "/",
        exchange -> {
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          Until.holds("it may answer", () -> answering.getCount() == 0);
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
          exchange.sendResponseHeaders(wanted ? 204 : 500, -1);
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
    return sound(server.send("PUT", "/v1/webhooks/shop", server.secretKey(), body, Map.of()));
  }

  private void book(String event, String seat) {
    sound(server.post("/v1/events/" + event + "/bookings", "{\"objects\":[\"" + seat + "\"]}"));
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
  void shouldSignAsStandardWebhooksSays() throws GeneralSecurityException {
    String secret = (String) set("").json("secret");
    book("gala", "Stalls-A-1");

    Until.holds("it is posted", () -> !taken.isEmpty());

    Posted posted = taken.getFirst();
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(
        new SecretKeySpec(
            Base64.getDecoder().decode(secret.substring("whsec_".length())), "HmacSHA256"));
    byte[] signed =
        mac.doFinal((posted.id + "." + posted.timestamp + "." + posted.body).getBytes(UTF_8));
    assertThat(posted.signature).isEqualTo("v1," + Base64.getEncoder().encodeToString(signed));
    assertThat(new JsonObject(posted.body).getMap())
        .containsEntry("id", posted.id)
        .containsEntry("type", "place.booked");
  }

  @Test
  void shouldPostOnlyWhatIsNewAndWanted() {
    server.createEvent("other");
    book("gala", "Stalls-A-1");
    set(",\"types\":[\"place.booked\"],\"events\":[\"gala\"]");
    book("other", "Stalls-A-2");
    sound(server.patch("/v1/events/gala", "{\"name\":\"New\"}"));
    book("gala", "Stalls-A-3");

    Until.holds("it is noted", () -> !deliveries("delivered").isEmpty());

    assertThat(taken).singleElement().extracting(Posted::body).asString().contains("Stalls-A-3");
  }

  @Test
  void shouldGoOnPastAChangeThatTheShopRefuses() {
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
  void shouldDeliverWhatWaitedAfterARestart() throws IOException {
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
  void shouldSendOneAgainWhenAsked() {
    set("");
    book("gala", "Stalls-A-1");
    Until.holds("it is noted", () -> !deliveries("delivered").isEmpty());

    Response again =
        sound(
            server.post(
                "/v1/webhooks/shop/deliveries", "{\"change\":\"" + taken.getFirst().id + "\"}"));

    assertThat(again.number("attempts")).isEqualTo(2);
    assertThat(taken)
        .extracting(Posted::body)
        .containsExactly(taken.getFirst().body, taken.getFirst().body);
  }

  @Test
  void shouldRefuseAnAddressInTheOwnNetworkThatTheConfigurationDoesNotName() {
    Response refused =
        server.send(
            "PUT",
            "/v1/webhooks/shop",
            server.secretKey(),
            "{\"url\":\"https://127.0.0.2:9/\"}",
            Map.of());

    assertThat(refused.body()).contains("webhooks.own-network");
    assertThat(server.get("/v1/webhooks").list("items")).isEmpty();
  }
}
