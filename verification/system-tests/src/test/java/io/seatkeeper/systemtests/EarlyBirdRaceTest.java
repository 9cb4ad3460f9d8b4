package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.Buyers.Heard;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Fans race for the first tier on three nodes, whose leader is killed before it sells out. */
@Timeout(400)
class EarlyBirdRaceTest {
  private static final int FANS = Integer.getInteger("seatkeeper.fans", 400);
  private static final int EARLY_BIRDS = 100;

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String EVENT = "/v1/events/gig";
  private static final Map<String, Long> PRICES = Map.of("early", 800L, "late", 1200L);
  private static final String TIERS =
      """
      {'currency':'EUR','feePerTicket':0,'feePerOrder':0,
       'ticketTypes':[{'key':'early','name':'Early bird','tier':{'quantity':100}},{'key':'late','name':'Final release','tier':{'after':'early'}}],
       'prices':[{'category':'floor','ticketType':'early','amount':800},{'category':'floor','ticketType':'late','amount':1200}]}
      """;

  @TempDir private Path folder;

  private final AtomicInteger orders = new AtomicInteger();
  private final AtomicInteger repriced = new AtomicInteger();

  /** What a fan saw before ordering, and the order. */
  private record Purchase(long shown, String order) {}

  @Test
  void shouldSellExactlyTheTierAtThePriceShown() throws Exception {
    try (RunningCluster cluster = RunningCluster.start(folder, "", RunningCluster.threePlaces());
        Buyers shop = new Buyers(cluster.secretKey());
        EventSetup setup = new EventSetup(cluster.urls(), cluster.secretKey())) {
      setup.importDrawing("gig", SmallHall.withFloorFor(FANS));
      setup.createEvent("gig", "gig", "Night Shift");
      setup.awaitEverywhere("gig");
      RetryingShop client = new RetryingShop(shop, cluster.urls());
      assertThat(client.put(EVENT + "/prices", TIERS).ok()).isTrue();
      String leader = cluster.leader();
      List<Future<Purchase>> fans = new ArrayList<>();

      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        CyclicBarrier start = new CyclicBarrier(FANS);
        for (int fan = 0; fan < FANS; fan++) {
          String name = "fan-" + fan;
          fans.add(threads.submit(() -> buy(client, name, start)));
        }
        Until.holds("the sale has begun", TIMEOUT, () -> orders.get() >= EARLY_BIRDS / 5);
        cluster.kill(leader);
        System.out.println("Leader killed after " + orders.get() + " orders");
      }

      Map<Long, Integer> paid = new TreeMap<>();
      for (Future<Purchase> fan : fans) {
        JsonObject order = client.get(fan.get().order());
        assertThat(order.getString("state")).isEqualTo("captured");
        assertThat(order.getLong("total")).isEqualTo(fan.get().shown());
        paid.merge(fan.get().shown(), 1, Integer::sum);
      }
      System.out.println("Fans by price: " + paid + "; shown a new price: " + repriced);
      assertThat(paid).isEqualTo(Map.of(800L, EARLY_BIRDS, 1200L, FANS - EARLY_BIRDS));
    }
  }

  /** Every fan holds a place and has seen the first tier before anybody orders. */
  private Purchase buy(RetryingShop client, String fan, CyclicBarrier start) throws Exception {
    String token =
        client
            .post("/v1/hold-tokens", fan + "-token", "{'holdMillis':600000}")
            .json()
            .getString("holdToken");
    client.post(
        EVENT + "/holds",
        fan + "-hold",
        "{'holdToken':'%s','objects':[{'label':'Floor','quantity':1}]}".formatted(token));
    String type = typeOnSale(client);
    start.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    String body = "{'holdToken':'%s','items':[{'label':'Floor','ticketType':'%s'}]}";
    Heard order = client.post(EVENT + "/orders", fan + "-" + type, body.formatted(token, type));
    if (!order.ok()) {
      assertThat(order.body()).contains("TICKET_TYPE_SOLD_OUT");
      repriced.incrementAndGet();
      type = typeOnSale(client);
      order = client.post(EVENT + "/orders", fan + "-" + type, body.formatted(token, type));
    }
    assertThat(order.ok()).as(order.body()).isTrue();
    orders.incrementAndGet();
    String path = EVENT + "/orders/" + order.json().getString("order");
    client.post(path + "/payments", fan + "-paid", "{'payment':'" + fan + "'}");
    return new Purchase(Objects.requireNonNull(PRICES.get(type)), path);
  }

  private static String typeOnSale(RetryingShop client) {
    return client.get(EVENT + "/prices").getJsonArray("availability").stream()
        .map(JsonObject.class::cast)
        .filter(type -> type.getString("status").equals("on-sale"))
        .findFirst()
        .orElseThrow()
        .getString("ticketType");
  }
}
