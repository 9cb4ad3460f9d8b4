package io.seatkeeper.testbed.years;

import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.testbed.http.BlockingApiClient;
import io.seatkeeper.testbed.years.HistoryPlan.PlannedEvent;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The part of a history that goes over HTTP: the venue, events, pictures and tills. */
final class OrganiserRequests {
  static final String CHART = "venue";
  private static final int CONNECTIONS = 32;

  private static final int SEATS_A_ROW = 40;
  private static final int TILLS_A_ROUND = 5;
  private static final int TILL_FLOAT = 20_000;
  private static final long PNG_SIGNATURE = 0x89504E470D0A1A0AL;
  private static final int PNG_SIZE_OFFSET = 16;

  private final BlockingApiClient client;
  private final HistoryPlan plan;
  private final List<String> openTills = new ArrayList<>();

  OrganiserRequests(BlockingApiClient client, HistoryPlan plan) {
    this.client = client;
    this.plan = plan;
  }

  /** The label of a seat of the chart, by its number from 0. */
  static String seatLabel(int seat) {
    return (seat / SEATS_A_ROW + 1) + "-" + (seat % SEATS_A_ROW + 1);
  }

  /** An event's details, with which its sale closes when it starts. */
  static JsonObject details(PlannedEvent event) {
    return new JsonObject()
        .put("startsAt", event.starts().toString())
        .put("saleEndsAt", event.starts().toString())
        .put("timeZone", "Europe/Vienna")
        .put("listed", true)
        .put("place", new JsonObject().put("name", "Lantern Hall").put("town", "Graz"))
        .put("text", "A few lines about the cast, the director and the running time. ".repeat(10));
  }

  void openVenue() throws IOException, InterruptedException {
    byte[] drawing = BenchmarkVenue.drawing("Lantern Hall", plan.rate().places());
    client.send("POST", "/v1/charts/" + CHART, "application/json", drawing);
    client.put(
        "/v1/seller", new JsonObject().put("name", "Lantern Ltd").put("address", "Ring 4\nGraz"));
  }

  void putOnSale(int round) throws IOException, InterruptedException, ExecutionException {
    List<String> pictures = new ArrayList<>();
    for (int i = 0; i < plan.rate().pictures(); i++) {
      pictures.add(uploadPicture(round * plan.rate().pictures() + i));
    }
    List<PlannedEvent> events = plan.events(round);
    List<Callable<String>> creations = new ArrayList<>();
    for (int i = 0; i < events.size(); i++) {
      PlannedEvent event = events.get(i);
      String picture = pictures.get(i * pictures.size() / events.size());
      JsonObject details = details(event).put("picture", picture);
      creations.add(() -> create(event, details));
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
      for (Future<String> creation : threads.invokeAll(creations)) {
        creation.get();
      }
    }
  }

  /** No provider knows the history's payments, so the refunds remain due. */
  void cancel(PlannedEvent event) throws IOException, InterruptedException {
    client.put(event.path() + "/calling-off", JsonObject.of("returnMoney", false));
  }

  /** Closes the open tills and opens new ones. */
  void changeTills() throws IOException, InterruptedException {
    for (String till : openTills) {
      client.post("/v1/tills/" + till + "/closing", new JsonObject().put("counted", TILL_FLOAT));
    }
    openTills.clear();
    for (int i = 1; i <= TILLS_A_ROUND; i++) {
      JsonObject till =
          new JsonObject()
              .put("name", "Desk " + i)
              .put("currency", "EUR")
              .put("change", TILL_FLOAT);
      openTills.add(new JsonObject(client.post("/v1/tills", till)).getString("till"));
    }
  }

  private String create(PlannedEvent event, JsonObject details)
      throws IOException, InterruptedException {
    client.post(
        "/v1/events",
        new JsonObject().put("key", event.key()).put("name", event.name()).put("chart", CHART));
    JsonObject adult = new JsonObject().put("key", "adult").put("name", "Adult");
    JsonObject price =
        new JsonObject().put("category", "1").put("ticketType", "adult").put("amount", 4_200);
    client.put(
        event.path() + "/prices",
        new JsonObject()
            .put("currency", "EUR")
            .put("feePerTicket", 120)
            .put("feePerOrder", 0)
            .put("ticketTypes", JsonArray.of(adult))
            .put("prices", JsonArray.of(price)));
    client.put(
        event.path() + "/taxes",
        new JsonObject()
            .put("included", true)
            .put("tickets", new JsonObject().put("percent", "13"))
            .put("fees", new JsonObject().put("percent", "20")));
    client.put(event.path() + "/resale", JsonObject.of("returns", true));
    return client.put(event.path() + "/show", details);
  }

  /** The node reads only a picture's header. The rest is random, so it does not compress. */
  private String uploadPicture(int number) throws IOException, InterruptedException {
    byte[] bytes = new byte[plan.pictureBytes()];
    new SplittableRandom(number).nextBytes(bytes);
    ByteBuffer.wrap(bytes)
        .putLong(PNG_SIGNATURE)
        .position(PNG_SIZE_OFFSET)
        .putInt(1600)
        .putInt(900);
    return new JsonObject(client.send("POST", "/v1/pictures", "image/png", bytes))
        .getString("picture");
  }
}
