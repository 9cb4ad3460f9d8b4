package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import io.seatkeeper.systemtests.Buyers.Heard;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.systemtests.lab.Haproxy;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Purchases on a cluster of three behind HAProxy, whose nodes are killed meanwhile. */
@Timeout(240)
class ClusterPurchaseTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final double TIMEOUT_MILLIS = 60_000;
  private static final String SLOW = "4000 0000 0000 0077";
  private static final List<String> CARDS =
      List.of("4242424242424242", "4000000000000002", "4000000000000077", "4000000000000085");
  private static final int SEED = 11;
  private static final List<String> SETTLED = List.of("captured", "failed");

  @TempDir private static Path folder;
  private static RunningCluster cluster;
  private static Haproxy haproxy;
  private static URI front;
  private static Buyers shop;

  @BeforeAll
  static void start() throws Exception {
    RequiredProgram.haproxy().path();
    cluster = RunningCluster.start(folder, "", RunningCluster.threePlaces());
    haproxy = Haproxy.start(folder.resolve("haproxy.log"), cluster.urls(), Map.of());
    front = URI.create("http://127.0.0.1:" + haproxy.port());
    haproxy.awaitNodes();
    shop = new Buyers(cluster.secretKey());
  }

  @AfterAll
  static void stop() {
    if (shop != null) {
      shop.close();
      haproxy.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  private static void putOnSale(String event) throws Exception {
    try (EventSetup setup = new EventSetup(cluster.urls(), cluster.secretKey())) {
      setup.importDrawing(event, SmallHall.drawing());
      setup.createEvent(event, event, "A small show");
      setup.setPrices(event);
      setup.awaitEverywhere(event);
    }
  }

  @Test
  void shouldSellInABrowserWhileTheLeaderAndThenAnotherNodeDie() throws Exception {
    putOnSale("page");
    try (Chromium chromium = new Chromium()) {
      Browser browser = chromium.launch();
      try (PageVisitor first = new PageVisitor(browser, Look.DARK);
          PageVisitor second = new PageVisitor(browser, Look.PHONE)) {
        first.open(front + "/e/page");
        second.open(front + "/e/page");
        hold(first, "S-B-4", "S-B-5");
        first.click("#checkout");
        first.find("#card").fill(SLOW);
        first.click("#pay");
        first.awaitText("Keep this page open");

        String killed = cluster.leader();
        cluster.kill(killed);
        awaitBooked(first);
        second.click("#best");
        second.find("#checkout").waitFor(patiently());
        second.page().reload();
        second.find("#checkout").waitFor(patiently());
        cluster.startAgain(killed);
        String other = cluster.others(cluster.leader()).getFirst();
        cluster.kill(other);
        second.click("#checkout");
        second.find("#pay").waitFor(patiently());
        second.click("#pay");
        awaitBooked(second);
        cluster.startAgain(other);
      }
    }

    Map<String, String> owners = owners("page");
    assertThat(owners).containsKeys("S-B-4", "S-B-5").hasSizeBetween(3, 4);
    assertThat(owners.get("S-B-4")).isEqualTo(owners.get("S-B-5"));
    assertSoldOnce("page");
  }

  @Test
  void shouldCompleteEveryPaymentWhicheverNodeIsKilled() throws Exception {
    putOnSale("pay");
    SplittableRandom random = new SplittableRandom(SEED);
    List<String> seats = SmallHall.seats();
    List<Future<String>> states = new ArrayList<>();
    try (ExecutorService buyers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (String seat : seats) {
        String card = CARDS.get(random.nextInt(CARDS.size()));
        states.add(buyers.submit(() -> buy(seat, card)));
      }
      for (int kill = 0; kill < 2; kill++) {
        int settled = 3 + random.nextInt(5);
        Until.holds(
            settled + " more payments are settled",
            TIMEOUT,
            () -> states.stream().filter(Future::isDone).count() >= settled);
        String leader = cluster.leader();
        cluster.kill(leader);
        cluster.startAgain(leader);
      }
    }

    Map<String, String> owners = owners("pay");
    for (int at = 0; at < seats.size(); at++) {
      String seat = seats.get(at);
      assertThat(states.get(at).get()).as(seat).isIn(SETTLED);
      assertThat(owners.containsKey(seat))
          .as("%s is somebody's. Seed %d", seat, SEED)
          .isEqualTo(states.get(at).get().equals("captured"));
    }
    assertSoldOnce("pay");
  }

  /** Buys a seat, at whichever node answers; how its order ended. */
  private static String buy(String seat, String card) {
    String id = "buy-" + seat;
    String token =
        ok("/v1/hold-tokens", id + "-token", "{'holdMillis':600000}").getString("holdToken");
    ok("/v1/events/pay/holds", id + "-hold", held(token, seat));
    JsonObject order =
        ok("/v1/events/pay/orders", id + "-order", "{'holdToken':'%s'}".formatted(token));
    String path = "/v1/events/pay/orders/" + order.getString("order");
    String payment = "{'card':{'number':'%s'}}".formatted(card);
    // As the page does. A card that no provider has yet is lost with the node that took it.
    Until.holds(
        seat + " is open no more",
        TIMEOUT,
        () -> !ok(path + "/payment", id + "-payment", payment).getString("state").equals("open"));
    String[] state = {""};
    Until.holds(
        seat + " is settled",
        TIMEOUT,
        () -> {
          Heard heard = shop.get(front, path + "?consistency=linearizable");
          state[0] = heard.ok() ? heard.json().getString("state") : "";
          return SETTLED.contains(state[0]);
        });
    return state[0];
  }

  private static String held(String token, String seat) {
    return "{'holdToken':'%s','objects':['%s']}".formatted(token, seat);
  }

  /** Asks as long as asking again may help. */
  private static JsonObject ok(String path, String key, String json) {
    Heard[] heard = new Heard[1];
    Until.holds(
        path + " is answered",
        TIMEOUT,
        () -> {
          heard[0] = shop.post(front, path, key, json);
          return !heard[0].temporary() && heard[0].status() != 429;
        });
    assertThat(heard[0].ok()).as("%s: %s", path, heard[0].body()).isTrue();
    return heard[0].json();
  }

  private static void hold(PageVisitor visitor, String... seats) {
    for (String seat : seats) {
      visitor.clickSeat(seat);
    }
    visitor.click("#hold");
    visitor.find("#checkout").waitFor(patiently());
  }

  private static void awaitBooked(PageVisitor visitor) {
    visitor.find("a.order").waitFor(patiently());
  }

  private static Locator.WaitForOptions patiently() {
    return new Locator.WaitForOptions().setTimeout(TIMEOUT_MILLIS);
  }

  /** The orders by the seats that are booked. */
  private static Map<String, String> owners(String event) {
    JsonObject owners =
        shop.get(front, "/v1/events/" + event + "/owners?limit=1000&consistency=linearizable")
            .json();
    Map<String, String> orders = new TreeMap<>();
    for (Object each : owners.getJsonArray("items")) {
      JsonObject owned = (JsonObject) each;
      String order = owned.getString("order", "");
      if (!order.isEmpty()) {
        assertThat(orders.put(owned.getString("label"), order)).isNull();
      }
    }
    return orders;
  }

  /** What is booked is what captured orders name, no node has seen a second sale, all agree. */
  private static void assertSoldOnce(String event) {
    Map<String, String> owners = owners(event);
    String path = "/v1/events/" + event + "/orders?state=captured&limit=100";
    Map<String, String> sold = new TreeMap<>();
    for (Object each :
        shop.get(front, path + "&consistency=linearizable").json().getJsonArray("items")) {
      JsonObject order = (JsonObject) each;
      for (Object line : order.getJsonArray("lines")) {
        String label = ((JsonObject) line).getString("label");
        assertThat(sold.put(label, order.getString("order"))).as(label).isNull();
      }
    }
    assertThat(sold).isEqualTo(owners);
    for (String node : cluster.names()) {
      assertThat(cluster.meter(node, "seatkeeper_sold_twice_total")).as(node).isZero();
    }
    assertThat(cluster.settled().stream().map(RunningCluster.Log::stateHash).distinct()).hasSize(1);
  }
}
