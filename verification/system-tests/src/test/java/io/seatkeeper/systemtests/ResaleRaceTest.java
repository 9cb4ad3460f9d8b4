package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.Buyers.Heard;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every seat of a sold-out event is returned and resold to its waiting list on three nodes, whose
 * leader is killed twice, while a bot asks for any free seat.
 */
@Tag("long")
@Timeout(1800)
class ResaleRaceTest {
  private static final int FANS = Integer.getInteger("seatkeeper.fans", 100_000);
  private static final int SEATS = Integer.getInteger("seatkeeper.returns", 2000);
  private static final int ROW = 50;
  private static final int THREADS = 48;
  private static final long TOTAL = 6517 + 150 + 99;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String EVENT = "/v1/events/tour";
  private static final String PRICES =
      """
      {'currency':'EUR','feePerTicket':150,'feePerOrder':99,'ticketTypes':[{'key':'adult','name':'Adult'}],
       'prices':[{'category':'1','ticketType':'adult','amount':6517}]}
      """;
  private static final String MAIL =
      """
      mail:
        host: 127.0.0.1
        port: PORT
        security: none
        from: tickets@example.org
        pages: https://tickets.example
      """;

  @TempDir private Path folder;

  private final AtomicInteger resold = new AtomicInteger();

  /** Holds the last resales back while a killed node starts, so that each kill meets some. */
  private final Semaphore released = new Semaphore(SEATS / 2, true);

  private final AtomicInteger botRequests = new AtomicInteger();

  @Test
  void shouldResellEveryPlaceOnceToTheFirstFans() throws Exception {
    try (MailCounter mail = new MailCounter();
        RunningCluster cluster =
            RunningCluster.start(
                folder, MAIL.replace("PORT", "" + mail.port()), RunningCluster.threePlaces());
        Buyers buyers = new Buyers(cluster.secretKey());
        EventSetup setup = new EventSetup(cluster.urls(), cluster.secretKey());
        ExecutorService background = Executors.newVirtualThreadPerTaskExecutor()) {
      mail.allow(Integer.MAX_VALUE);
      setup.importDrawing("tour", drawing());
      setup.createEvent("tour", "tour", "Tour");
      setup.awaitEverywhere("tour");
      RetryingShop shop = new RetryingShop(buyers, cluster.urls());
      ok(shop.put(EVENT + "/prices", PRICES));
      ok(shop.put(EVENT + "/resale", "{'waitingList':true,'returns':true}"));
      List<String> sellers = all("sales", SEATS, seat -> sell(shop, seat));
      List<JsonObject> fans = new ArrayList<>(all("joins", FANS, fan -> join(shop, fan)));
      fans.sort(Comparator.comparing(fan -> fan.getInteger("position")));
      assertThat(fans.getLast().getInteger("position")).isEqualTo(FANS);

      Future<List<String>> orders =
          background.submit(
              () -> all("resales", SEATS, at -> resell(shop, sellers.get(at), fans.get(at))));
      Future<Integer> bot = background.submit(() -> poll(shop, orders));
      for (int third = 1; third <= 2; third++) {
        int reached = SEATS * third / 3;
        Until.holds(
            "the resale goes on", TIMEOUT, () -> resold.get() >= reached || orders.isDone());
        String leader = cluster.leader();
        cluster.kill(leader);
        System.out.println("Leader killed after " + resold + " resales");
        cluster.startAgain(leader);
        cluster.awaitReady();
        released.release(SEATS);
      }

      List<String> bought = orders.get();
      assertThat(bot.get()).as("seats that the bot got with %s requests", botRequests).isZero();
      assertThat(
              all(
                  "buyers",
                  SEATS,
                  at ->
                      shop.get(bought.get(at))
                          .getJsonArray("lines")
                          .getJsonObject(0)
                          .getString("label")))
          .containsExactlyInAnyOrderElementsOf(
              IntStream.range(0, SEATS).mapToObj(ResaleRaceTest::label).toList());
      assertThat(all("sellers", SEATS, at -> shop.get(sellers.get(at)).getLong("refundDue")))
          .containsOnly(TOTAL);
      JsonObject money = shop.get(EVENT + "/figures").getJsonObject("money");
      assertThat(List.of(money.getLong("captured"), money.getLong("refundDue")))
          .containsOnly(SEATS * TOTAL);
      JsonObject demand = shop.get(EVENT + "/waiting-list/demand");
      assertThat(
              Stream.of("purchased", "resold", "waiting", "offers", "returnsOffered")
                  .map(demand::getInteger))
          .containsExactly(SEATS, SEATS, FANS - SEATS, 0, 0);
      assertThat(cluster.settled().stream().map(RunningCluster.Log::stateHash).distinct())
          .hasSize(1);
      System.out.println("The bot sent " + botRequests + " requests; " + money);
    }
  }

  private static byte[] drawing() {
    List<JsonObject> rows =
        IntStream.range(0, SEATS / ROW)
            .mapToObj(row ->
                JsonObject.of(
                    "label",
                    "R" + row,
                    "seats",
                    IntStream.range(0, ROW)
                        .mapToObj(at ->
                            JsonObject.of(
                                "label", "" + at, "x", 20 * at, "y", 30 * row, "categoryKey", 1))
                        .toList()))
            .toList();
    return JsonObject.of(
            "name",
            "Hall",
            "categories",
            JsonObject.of("list", List.of(JsonObject.of("key", 1, "label", "Stalls"))),
            "subChart",
            JsonObject.of("rows", rows))
        .toBuffer()
        .getBytes();
  }

  private static String label(int seat) {
    return "R" + seat / ROW + "-" + seat % ROW;
  }

  private static <T> List<T> all(String what, int count, IntFunction<T> work) {
    long start = System.nanoTime();
    List<T> results =
        IntStream.range(0, count)
            .boxed()
            .gather(Gatherers.mapConcurrent(THREADS, work::apply))
            .toList();
    System.out.printf("%d %s in %.1f s%n", count, what, (System.nanoTime() - start) / 1e9);
    return results;
  }

  private static Heard ok(Heard response) {
    assertThat(response.status()).as(response.body()).isBetween(200, 299);
    return response;
  }

  private static String token(RetryingShop shop, String name) {
    return ok(shop.post("/v1/hold-tokens", name + "-token", "{'holdMillis':600000}"))
        .json()
        .getString("holdToken");
  }

  private static String sell(RetryingShop shop, int seat) {
    String name = "seller-" + seat;
    String token = token(shop, name);
    ok(
        shop.post(
            EVENT + "/holds",
            name + "-hold",
            "{'holdToken':'%s','objects':['%s']}".formatted(token, label(seat))));
    return pay(shop, name, token);
  }

  /** Returns the order's path. */
  private static String pay(RetryingShop shop, String name, String token) {
    Heard order =
        ok(shop.post(EVENT + "/orders", name + "-order", "{'holdToken':'" + token + "'}"));
    String path = EVENT + "/orders/" + order.json().getString("order");
    ok(shop.post(path + "/payments", name + "-paid", "{'payment':'" + name + "'}"));
    return path;
  }

  private static JsonObject join(RetryingShop shop, int fan) {
    JsonObject entry =
        ok(shop.post(
                EVENT + "/waiting-list/entries",
                "fan-" + fan,
                "{'mail':'fan" + fan + "@example.org','quantity':1}"))
            .json();
    return JsonObject.of(
        "entry", entry.getString("entry"), "position", entry.getInteger("position"));
  }

  /**
   * A seller returns a ticket, and the fan with the same number takes whichever place is offered.
   */
  private String resell(RetryingShop shop, String seller, JsonObject fan) {
    released.acquireUninterruptibly();
    String ticket =
        shop.get(seller + "/tickets").getJsonArray("tickets").getJsonObject(0).getString("ticket");
    Heard offered = shop.put(seller + "/tickets/" + ticket + "/return", "{}");
    // A retry after a lost response may find the ticket resold.
    assertThat(offered.status()).as(offered.body()).isIn(204, 404);
    String entry = EVENT + "/waiting-list/entries/" + fan.getString("entry");
    Until.holds("the fan has an offer", TIMEOUT, () -> shop.get(entry).containsKey("offer"));
    String token =
        ok(shop.put(entry + "/claim", "{}")).json().getJsonObject("offer").getString("holdToken");
    String order = pay(shop, fan.getString("entry"), token);
    resold.incrementAndGet();
    return order;
  }

  /** Returns how many seats it got. */
  private int poll(RetryingShop shop, Future<?> resale) {
    int seats = 0;
    String token = token(shop, "bot");
    while (!resale.isDone()) {
      Heard hold =
          shop.post(
              EVENT + "/holds",
              "bot-" + botRequests.incrementAndGet(),
              "{'holdToken':'" + token + "','bestAvailable':{'count':1}}");
      assertThat(hold.ok() || hold.status() == 409).as(hold.body()).isTrue();
      seats += hold.ok() ? 1 : 0;
    }
    return seats;
  }
}
