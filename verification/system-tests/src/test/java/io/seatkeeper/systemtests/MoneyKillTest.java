package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.systemtests.Buyers.Heard;
import io.seatkeeper.systemtests.RunningCluster.Place;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.TestSeed;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Money taken by Stripe's stand-in for a cluster whose leaders are killed: it ends in seats, or is
 * returned or due.
 */
@Tag("slow")
@Timeout(900)
@Isolated
class MoneyKillTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String SECRET = "sk_test_standin";
  private static final int KILLS = Integer.getInteger("seatkeeper.kills", 2);
  private static final int ORDERS = Integer.getInteger("seatkeeper.orders", 200);
  private static final long SEED = TestSeed.first();

  /** Of so many orders of the show that is cancelled, one is paid through the stand-in. */
  private static final int CARD_EVERY = 10;

  private static final List<String> OVER =
      List.of("captured", "failed", "expired", "refund-due", "refunded");

  @TempDir private static Path folder;
  private static FakeStripeServer fakeStripeServer;
  private static RunningCluster cluster;
  private static Buyers shop;

  @BeforeAll
  static void start() throws Exception {
    fakeStripeServer = new FakeStripeServer(SECRET);
    Path keys = folder.resolve("stripe.keys");
    Files.writeString(keys, "secret: " + SECRET + "\npublishable: pk_test_standin\n");
    List<Place> places =
        Stream.of("n1", "n2", "n3")
            .map(name -> new Place(name, "127.0.0.1", Surroundings.NONE))
            .toList();
    cluster =
        RunningCluster.start(
            folder,
            "payments: {stripe-keys: '%s', stripe-stand-in: '%s'}\n"
                .formatted(keys, fakeStripeServer.url()),
            places);
    shop = new Buyers(cluster.secretKey());
  }

  @AfterAll
  static void stop() {
    if (shop != null) {
      shop.close();
    }
    if (cluster != null) {
      cluster.close();
    }
    fakeStripeServer.close();
  }

  private static void putOnSale(String event) throws Exception {
    try (EventSetup setup = new EventSetup(cluster.urls(), cluster.secretKey())) {
      setup.importDrawing(event, SmallHall.withFloorFor(100_000));
      setup.createEvent(event, event, "A show");
      setup.setPrices(event);
      setup.awaitEverywhere(event);
    }
  }

  @Test
  void shouldEndEveryPaymentInSeatsOrReturnIt() throws Exception {
    putOnSale("rush");
    SplittableRandom random = new SplittableRandom(SEED);
    AtomicInteger settled = new AtomicInteger();
    List<Future<String>> purchases = new ArrayList<>();
    try (ExecutorService buyers = Executors.newFixedThreadPool(12)) {
      for (int buyer = 0; buyer < KILLS * 20; buyer++) {
        String id = "rush-" + buyer;
        FakeStripeCard card =
            random.nextInt(5) == 0 ? FakeStripeCard.DECLINED : FakeStripeCard.GOOD;
        purchases.add(
            buyers.submit(() -> {
              String order = pay("rush", id, card);
              settled.incrementAndGet();
              return order;
            }));
      }
      for (int kill = 0; kill < KILLS; kill++) {
        int next = Math.min(purchases.size(), settled.get() + 3 + random.nextInt(8));
        Until.holds("more is paid", TIMEOUT, () -> settled.get() >= next);
        String leader = cluster.leader();
        cluster.kill(leader);
        cluster.startAgain(leader);
      }
    }

    for (Future<String> purchase : purchases) {
      JsonObject order = order("rush", purchase.get());
      String reference = order.getString("order");
      long paid = order.getString("state").equals("captured") ? order.getLong("total") : 0;
      Until.holds(
          reference + " has what was paid for. Seed " + SEED,
          TIMEOUT,
          () ->
              fakeStripeServer.taken(reference) == paid
                  && fakeStripeServer.reserved(reference) == 0);
    }
  }

  @Test
  void shouldCancelAShowWhoseNodeDiesHalfWay() throws Exception {
    putOnSale("ill");
    List<Future<String>> sold = new ArrayList<>();
    try (ExecutorService buyers = Executors.newFixedThreadPool(12)) {
      for (int buyer = 0; buyer < ORDERS; buyer++) {
        String id = "ill-" + buyer;
        boolean card = buyer % CARD_EVERY == 0;
        sold.add(
            buyers.submit(
                () -> card ? pay("ill", id, FakeStripeCard.GOOD) : payElsewhere("ill", id)));
      }
    }
    int cards = (ORDERS + CARD_EVERY - 1) / CARD_EVERY;

    assertThat(shop.put(anyNode(), "/v1/events/ill/calling-off", "{'note':'Ill.'}").ok()).isTrue();
    Until.holds("half is done", TIMEOUT, () -> progress().getInteger("refunded", 0) > cards / 2);
    String leader = cluster.leader();
    cluster.kill(leader);

    Until.holds(
        "another node has finished",
        TIMEOUT,
        () ->
            progress().getInteger("refunded", 0) == cards
                && progress().getInteger("refundDue", 0) == ORDERS - cards);
    cluster.startAgain(leader);
    for (Future<String> order : sold) {
      assertThat(fakeStripeServer.taken(order.get())).isZero();
    }
  }

  private static JsonObject progress() {
    Heard heard = shop.get(anyNode(), "/v1/events/ill/calling-off");
    return heard.ok() ? heard.json() : new JsonObject();
  }

  /** A node that answers. */
  private static URI anyNode() {
    return cluster.urls().stream()
        .filter(url -> shop.get(url, "/health/ready").ok())
        .findFirst()
        .orElse(cluster.urls().getFirst());
  }

  /** Buys a ticket and pays for it by card; the order's reference, once it is decided. */
  private static String pay(String event, String id, FakeStripeCard card) {
    String order = open(event, id);
    String path = "/v1/events/" + event + "/orders/" + order;
    String token = fakeStripeServer.token(card);
    Until.holds(
        id + " is decided",
        TIMEOUT,
        () -> {
          shop.post(
              anyNode(), path + "/payment", id + "-pay", "{'card':{'number':'" + token + "'}}");
          return OVER.contains(order(event, order).getString("state", ""));
        });
    return order;
  }

  private static String payElsewhere(String event, String id) {
    String order = open(event, id);
    String path = "/v1/events/" + event + "/orders/" + order;
    ok(path + "/confirmation", id + "-confirm", "{'payment':'" + id + "'}");
    ok(path + "/payments", id + "-paid", "{'payment':'" + id + "'}");
    return order;
  }

  private static String open(String event, String id) {
    String token =
        ok("/v1/hold-tokens", id + "-token", "{'holdMillis':600000}").getString("holdToken");
    ok(
        "/v1/events/" + event + "/holds",
        id + "-hold",
        "{'holdToken':'%s','objects':['Floor']}".formatted(token));
    return ok("/v1/events/" + event + "/orders", id + "-order", "{'holdToken':'" + token + "'}")
        .getString("order");
  }

  private static JsonObject order(String event, String order) {
    Heard heard =
        shop.get(
            anyNode(), "/v1/events/" + event + "/orders/" + order + "?consistency=linearizable");
    return heard.ok() ? heard.json() : new JsonObject();
  }

  /** Asks as long as asking again may help. */
  private static JsonObject ok(String path, String key, String json) {
    Heard[] heard = new Heard[1];
    Until.holds(
        path + " is answered",
        TIMEOUT,
        () -> {
          heard[0] = shop.post(anyNode(), path, key, json);
          return !heard[0].temporary() && heard[0].status() != 429;
        });
    assertThat(heard[0].ok()).as("%s: %s", path, heard[0].body()).isTrue();
    return heard[0].json();
  }
}
