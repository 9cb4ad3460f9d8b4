package io.seatkeeper.testbed.waits;

import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.SeatChoice;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** The data set: tonight's event, for which a number of buyers have bought two seats each. */
final class Sale {
  static final String EVENT = "tonight";
  static final String PATH = "/v1/events/" + EVENT;

  /** For the purchases that are timed one by one. */
  static final int SPARE_SEATS = 300;

  private static final String CHART = "house";
  private static final int CLIENTS = 16;

  private final WaitsNode node;
  private final int orders;
  private final AtomicInteger buyers = new AtomicInteger();
  private final byte[] chart;

  Sale(WaitsNode node, int orders) {
    this.node = node;
    this.orders = orders;
    this.chart = BenchVenueLayout.chartJson(2 * orders + SPARE_SEATS);
  }

  int orders() {
    return orders;
  }

  void open() throws IOException, OnSaleException, InterruptedException {
    importChart(CHART);
    JsonObject seller = JsonObject.of("name", "Harbour Arena Ltd", "address", "Quay 1\nKiel");
    node.client().put("/v1/seller", seller);
    String url = "http://127.0.0.1:" + node.webhooks().port() + "/paid";
    node.client()
        .put("/v1/webhooks/shop", JsonObject.of("url", url, "types", JsonArray.of("order.paid")));
    putOnSale(EVENT);
  }

  void importChart(String key) throws IOException, InterruptedException {
    node.client().send("POST", "/v1/charts/" + key, "application/json", chart);
  }

  /** The event starts so soon that its check-in list has the buyers' names. */
  void putOnSale(String event) throws OnSaleException, InterruptedException {
    Instant starts = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(6));
    try (EventSetup setup = node.openSetup()) {
      setup.createEvent(event, CHART, "The Summer Tour");
      setup.setPrices(event);
      setup.replace(
          "/v1/events/" + event + "/show",
          JsonObject.of("startsAt", starts.toString(), "timeZone", "Europe/Berlin")
              .put("place", JsonObject.of("name", "Harbour Arena", "town", "Kiel")));
    }
  }

  /** Returns when every email and webhook has arrived. */
  void sell() throws IOException, InterruptedException {
    AtomicInteger left = new AtomicInteger(orders);
    Callable<Boolean> client =
        () -> {
          try (EventSetup setup = node.openSetup()) {
            while (left.getAndDecrement() > 0) {
              buy(setup);
            }
          }
          return true;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Boolean> future : threads.invokeAll(Collections.nCopies(CLIENTS, client))) {
        future.get();
      }
    } catch (ExecutionException e) {
      throw new IOException("A purchase has failed: " + e.getCause(), e);
    }
    awaitMails();
    awaitWebhooks();
  }

  void buy() throws OnSaleException, InterruptedException {
    try (EventSetup setup = node.openSetup()) {
      buy(setup);
    }
  }

  private void buy(EventSetup setup) throws OnSaleException, InterruptedException {
    int buyer = buyers.getAndIncrement();
    SeatChoice seats =
        SeatChoice.items(
            BenchVenueLayout.seatLabel(2 * buyer), BenchVenueLayout.seatLabel(2 * buyer + 1));
    setup.buy(EVENT, seats, buyer);
  }

  void awaitMails() throws IOException, InterruptedException {
    node.mails().await(buyers.get());
  }

  void awaitWebhooks() throws IOException, InterruptedException {
    node.webhooks().await(buyers.get());
  }
}
