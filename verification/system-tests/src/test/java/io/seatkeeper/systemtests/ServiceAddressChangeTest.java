package io.seatkeeper.systemtests;

import static io.seatkeeper.systemtests.MovingHosts.FOLLOWED_WITHIN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.systemtests.MovingHosts.Host;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node process whose external services keep their host names but change their IP addresses. */
@Timeout(180)
class ServiceAddressChangeTest {
  private static final String STRIPE_KEY = "sk_test_standin";
  private static final String ORDERS = "/v1/events/night/orders";

  @TempDir private static Path folder;
  private static HttpServer httpServer;
  private static TestMailServer mailServer;
  private static FakeStripeServer stripeServer;
  private static MovingHosts hosts;
  private static Host shop;
  private static Host mail;
  private static Host stripe;
  private static Host alertmanager;
  private static RunningNode node;
  private static ApiClient api;

  @BeforeAll
  static void start() throws Exception {
    httpServer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    httpServer.createContext("/", ServiceAddressChangeTest::respondWithEmptyList);
    httpServer.start();
    mailServer = TestMailServer.open();
    stripeServer = new FakeStripeServer(STRIPE_KEY);
    hosts = new MovingHosts(folder);
    shop = hosts.add("shop.test", httpServer.getAddress().getPort());
    alertmanager = hosts.add("alertmanager.test", httpServer.getAddress().getPort());
    mail = hosts.add("mail.test", mailServer.port());
    stripe = hosts.add("stripe.test", URI.create(stripeServer.url()).getPort());
    node = RunningNode.start(folder, hosts.surroundings(), "--config", config().toString());
    api = new ApiClient(node.url(), node.secretKey());
    node.createEvent("night", new GeneratedVenue(2, 5, 0, 0, 0));
  }

  @AfterAll
  static void stop() {
    if (api != null) {
      api.close();
    }
    if (node != null) {
      node.close();
    }
    hosts.close();
    stripeServer.close();
    mailServer.close();
    httpServer.stop(0);
  }

  @Test
  void shouldDeliverWebhooksToTheNewAddress() throws IOException {
    api.put("/v1/webhooks/shop", "{'url':'http://" + shop.nameAndPort() + "/','types':['scan']}");
    assertThat(deliversWebhook()).isTrue();

    shop.shutDown();
    shop.move();

    Until.holds("a webhook is delivered", FOLLOWED_WITHIN, () -> deliversWebhook());
  }

  @Test
  void shouldSendMailToTheNewAddress() throws IOException {
    order("before@example.org");
    Until.holds("the first email arrives", () -> hasMail("before@example.org"));

    mail.shutDown();
    mail.move();
    order("after@example.org");

    Until.holds("the next email arrives", FOLLOWED_WITHIN, () -> hasMail("after@example.org"));
  }

  /** If its address went silent, a pooled connection would stall an email for ten minutes. */
  @Test
  void shouldCloseIdleMailConnectionsWithinSeconds() {
    order("idle@example.org");
    Until.holds("the email arrives", () -> hasMail("idle@example.org"));

    Until.holds("no connection is open", FOLLOWED_WITHIN, () -> mail.connections() == 0);
  }

  @Test
  void shouldCallStripeAtTheNewAddress() throws IOException {
    assertThat(authorisesPayment()).isTrue();
    assertThat(stripeServer.calls()).contains("POST /v1/payment_intents");

    stripe.shutDown();
    stripe.move();

    Until.holds("a payment is authorised", FOLLOWED_WITHIN, () -> authorisesPayment());
  }

  @Test
  void shouldFetchAlertsFromTheNewAddress() throws IOException {
    Until.holds("alerts are fetched", () -> fetchesAlerts());

    alertmanager.shutDown();
    alertmanager.move();

    // The node caches the alerts, so only a connection shows that these are new.
    Until.holds(
        "alerts are fetched again",
        FOLLOWED_WITHIN,
        () -> fetchesAlerts() && alertmanager.connections() > 0);
  }

  private static boolean deliversWebhook() {
    return api.post("/v1/webhooks/shop/deliveries", "{}").contains("\"delivered\"");
  }

  private static boolean authorisesPayment() {
    String card = stripeServer.token(FakeStripeCard.GOOD);
    String payment = "{'currency':'EUR','amount':100,'card':'" + card + "'}";
    return api.post("/v1/connections/cards/tests", payment).contains("\"works\"");
  }

  private static boolean fetchesAlerts() {
    return new JsonObject(api.get("/v1/cluster/alerts")).getBoolean("reachable");
  }

  private static boolean hasMail(String buyer) {
    return !mailServer.emailsTo(buyer).isEmpty();
  }

  /** A test email would not do: it has a client of its own, without the node's connection pool. */
  private static void order(String buyer) {
    String held = "{'holdToken':'" + api.token(600_000) + "'";
    api.post("/v1/events/night/holds", held + ",'bestAvailable':{'count':1}}");
    String order = ORDERS + "/" + new JsonObject(api.post(ORDERS, held + "}")).getString("order");
    api.put(order + "/buyer", "{'mail':'" + buyer + "'}");
    api.post(order + "/confirmation", "{'payment':''}");
  }

  private static void respondWithEmptyList(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = "[]".getBytes(UTF_8);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static Path config() throws IOException {
    Path keys =
        Files.writeString(
            folder.resolve("stripe.keys"),
            "secret: " + STRIPE_KEY + "\npublishable: pk_test_standin\n");
    return Files.writeString(
        folder.resolve("node.yaml"),
        """
        webhooks:
          own-network: [shop.test]
        mail:
          host: mail.test
          port: %d
          security: none
          from: tickets@example.org
          pages: https://tickets.example
        payments:
          stripe-keys: '%s'
          stripe-stand-in: http://%s
        monitoring:
          alertmanager: http://%s
        """
            .formatted(mail.port(), keys, stripe.nameAndPort(), alertmanager.nameAndPort()));
  }
}
