package io.seatkeeper.server.mail.outbox;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.http.FaultyMailProxy;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestLine;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes work off one event's emails and webhooks. */
@Timeout(240)
@Tag("integration")
class SharedBacklogTest {
  private static final GeneratedVenue VENUE =
      new GeneratedVenue(7, MailConnection.MAILS_PER_TURN, 0, 0, 0);
  private static final int ORDERS = (int) VENUE.places();
  private static final String PAGES = "https://tickets.example";

  private final AdjustableTime time = new AdjustableTime();
  private final List<TestServer> nodes = new ArrayList<>();
  private final TestMailServer smtp = TestMailServer.open();
  private final FaultyMailProxy relay = new FaultyMailProxy(smtp);

  @TempDir private Path directory;

  private TestShop start(String helpersPages) {
    String seed = "127.0.0.1:" + FreePort.any();
    for (String name : List.of("n1", "n2", "n3")) {
      boolean first = nodes.isEmpty();
      String address = first ? seed : "127.0.0.1:" + FreePort.any();
      NodeConfig node =
          TestServer.stableMember(
                  directory.resolve(name), ClusterConfig.of(name, address, List.of(seed)))
              .withTime(time);
      try (ClusterSetup setup = new ClusterSetup(node)) {
        var _ = first ? setup.init(1) : setup.join();
      }
      ServerConfig config =
          TestServer.config(node.dataDirectory())
              .withNode(node)
              .withMail(TestMailServer.settings(relay.port(), first ? PAGES : helpersPages));
      nodes.add(first ? TestServer.start(config) : nodes.getFirst().joinedBy(config));
      nodes.getLast().awaitPersonalData();
      nodes.getLast().pinPlacement();
    }
    TestServer founder = nodes.getFirst();
    succeeded(founder.post("/v1/charts/hall", new String(VENUE.drawing(), UTF_8)));
    succeeded(founder.post("/v1/events", "{\"key\":\"gala\",\"chart\":\"hall\"}"));
    succeeded(
        founder.put(
            "/v1/events/gala/prices",
            """
            {"currency": "EUR", "feePerTicket": 0, "feePerOrder": 0, "ticketTypes": [{"key": "adult", "name": "Adult"}],
             "prices": [{"category": "1", "ticketType": "adult", "amount": 4500}]}\
            """));
    // A new sender first leaves some time to its predecessor.
    founder.advance(Duration.ofSeconds(20));
    return new TestShop(founder, "gala", 600_000);
  }

  @AfterEach
  void stop() throws IOException {
    nodes.reversed().forEach(TestServer::close);
    relay.close();
    smtp.close();
  }

  private void sellOutAndAwaitEmails(TestShop shop) {
    List<String> addresses = new ArrayList<>();
    for (String seat : VENUE.seatLabels()) {
      addresses.add("buyer" + addresses.size() + "@example.org");
      Opened order = shop.order(seat);
      succeeded(
          shop.server()
              .put(
                  shop.path("/orders/" + order.order() + "/buyer"),
                  "{\"mail\":\"" + addresses.getLast() + "\"}"));
      succeeded(shop.pay(order, TestCard.SUCCEEDS));
    }
    Until.holds("all are recorded", () -> metric(shop.server(), "mail_sent_total") == ORDERS);
    assertThat(smtp.emails())
        .extracting(letter -> letter.header("To"))
        .containsExactlyInAnyOrderElementsOf(addresses);
  }

  private static double metric(TestServer node, String name) {
    String prefix = "seatkeeper_" + name + " ";
    return node.get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(prefix))
        .mapToDouble(line -> Double.parseDouble(line.substring(prefix.length())))
        .findAny()
        .orElseThrow();
  }

  private double helpersTotal(String name) {
    return nodes.stream().skip(1).mapToDouble(node -> metric(node, name)).sum();
  }

  @Test
  void shouldSendEachEmailOnceFromSeveralNodesOverThreeConnections() {
    sellOutAndAwaitEmails(start(PAGES));

    assertThat(helpersTotal("background_seconds_total{kind=\"mail\"}")).isPositive();
    assertThat(relay.peakSessions()).isBetween(1, SmtpClient.MAX_CONNECTIONS);
  }

  @Test
  void shouldSendOneRegistrationLinkWhicheverNodesAreCalled() {
    TestServer founder = start(PAGES).server();
    founder.createEvent("with-the-usual-chart");
    TestLine line = TestLine.open(founder, "tour", "");
    succeeded(line.put("/waiting-room/registration", "{'mail':true}"));

    for (TestServer node : nodes.reversed()) {
      node.advanceUntil(
          "the node offers registration",
          Duration.ofMillis(500),
          () -> node.get("/v1/events/tour/line").body().contains("\"registration\""));
      succeeded(
          node.post(
              "/v1/events/tour/line/registrations",
              "{\"mail\":\"zoe@example.org\"}",
              node.publicKey()));

      assertThat(smtp.emailsTo("zoe@example.org")).hasSize(1);
    }
  }

  @Test
  void shouldNotUseNodesWithOtherMailSettings() {
    sellOutAndAwaitEmails(start("https://elsewhere.example"));

    assertThat(helpersTotal("background_seconds_total{kind=\"mail\"}")).isZero();
  }

  @Test
  void shouldDeliverWebhooksFromSeveralNodesAndRetryThoseThatFailThere() throws IOException {
    TestServer founder = start(PAGES).server();
    AtomicInteger attempts = new AtomicInteger();
    List<String> delivered = new CopyOnWriteArrayList<>();
    HttpServer receiver =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          boolean fails = attempts.incrementAndGet() % 23 == 0;
          if (!fails) {
            delivered.add(exchange.getRequestHeaders().getFirst("webhook-id"));
          }
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(fails ? 502 : 204, -1);
          exchange.close();
        });
    receiver.start();
    try {
      String hook =
          "{\"url\":\"http://127.0.0.1:" + receiver.getAddress().getPort() + "\",\"paused\":";
      succeeded(founder.put("/v1/webhooks/shop", hook + "true}"));
      VENUE
          .seatLabels()
          .forEach(seat ->
              succeeded(
                  founder.post("/v1/events/gala/bookings", "{\"objects\":[\"" + seat + "\"]}")));

      succeeded(founder.put("/v1/webhooks/shop", hook + "false}"));
      founder.advanceUntil("all arrive", Duration.ofMillis(100), () -> delivered.size() >= ORDERS);

      assertThat(delivered).hasSize(ORDERS).doesNotHaveDuplicates();
      assertThat(helpersTotal("webhook_failed_total")).isPositive();
    } finally {
      receiver.stop(0);
    }
  }
}
