package io.seatkeeper.testbed.years;

import io.seatkeeper.testbed.http.BlockingApiClient;
import io.seatkeeper.testbed.years.HistoryPlan.PlannedEvent;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** The requests that are timed. Their responses do not get longer with the history. */
final class PageRequests {
  /** A step of a request, which returns the body of a response. */
  @FunctionalInterface
  interface Call {
    String send() throws IOException, InterruptedException;
  }

  /**
   * @param preparation runs before each call, and is not timed
   */
  record PageRequest(String name, Call preparation, Call call) {
    PageRequest(String name, Call call) {
      this(name, () -> "", call);
    }
  }

  private final BlockingApiClient client;
  private final HistoryPlan plan;
  private final PlannedEvent old;
  private final PlannedEvent coming;

  PageRequests(BlockingApiClient client, HistoryPlan plan) {
    this.client = client;
    this.plan = plan;
    this.old = plan.events(0).getFirst();
    this.coming = plan.events(plan.soldRounds() - 1).getLast();
  }

  /**
   * Checks that the API shows the history, since an empty response would be fast at any size.
   *
   * @throws IOException if it does not
   */
  void verifyHistory() throws IOException, InterruptedException {
    BusinessRate rate = plan.rate();
    JsonObject door = new JsonObject(client.get(old.path() + "/door"));
    expect("people checked in at " + old.key(), rate.tickets(), door.getInteger("inside"));
    expect("buyers of " + coming.key() + " with one address", 1, items(searchBuyer(coming)).size());
    int page = Math.min(25, rate.orders());
    expect("orders of " + old.key(), page, items(orders(old)).size());
    expect("orders of " + coming.key(), page, items(orders(coming)).size());
  }

  /** Those that change the state come last. */
  List<PageRequest> all() throws IOException, InterruptedException {
    // From another placement group, so that the old event is first read by a timed request.
    PlannedEvent event = plan.events(0).getLast();
    String order = items(orders(event)).getJsonObject(0).getString("order");
    String cursor = new JsonObject(client.get("/v1/changes?after=now")).getString("cursor");
    LocalDate firstDay = LocalDate.ofInstant(plan.start(), ZoneOffset.UTC);
    return List.of(
        get("orders, first page", "/v1/orders?limit=50"),
        new PageRequest("orders of a coming event", () -> orders(coming)),
        new PageRequest("orders of an old event", () -> orders(old)),
        get("an old order", "/v1/orders/" + order),
        get("its receipt", event.path() + "/orders/" + order + "/receipt"),
        new PageRequest("search by name", () -> client.search("Gruber")),
        new PageRequest("search by address", () -> searchBuyer(coming)),
        get("events by key", "/v1/events?limit=25"),
        get("upcoming events", "/v1/upcoming-events?limit=25"),
        get("past events", "/v1/past-events?limit=25"),
        get("open tills", "/v1/open-tills?limit=25"),
        get("closed tills", "/v1/closed-tills?limit=25"),
        get("payments due", "/v1/payments-due?limit=50"),
        get("settlement, empty month", settlement(firstDay.minusDays(60), 30)),
        get("settlement, old week", settlement(firstDay, 7)),
        get("changes, first page", "/v1/changes?limit=50"),
        get("changes, recent cursor", "/v1/changes?limit=50&after=" + cursor),
        get("/metrics", "/metrics"),
        new PageRequest("saving details, then /", this::publicListAfterChange),
        hold(),
        eventCreation());
  }

  /** The list is cached, and either of the two requests may be the one that rebuilds it. */
  private String publicListAfterChange() throws IOException, InterruptedException {
    client.put(coming.path() + "/show", OrganiserRequests.details(coming));
    return client.get("/");
  }

  private PageRequest hold() throws IOException, InterruptedException {
    String token =
        new JsonObject(client.post("/v1/hold-tokens", new JsonObject())).getString("holdToken");
    JsonObject seat =
        new JsonObject()
            .put("holdToken", token)
            .put("objects", JsonArray.of(OrganiserRequests.seatLabel(plan.rate().tickets())));
    Call hold = () -> client.post(coming.path() + "/holds", seat);
    hold.send();
    return new PageRequest("a hold", () -> client.post(coming.path() + "/releases", seat), hold);
  }

  private PageRequest eventCreation() {
    AtomicInteger counter = new AtomicInteger();
    return new PageRequest(
        "creating an event",
        () ->
            client.post(
                "/v1/events",
                new JsonObject()
                    .put("key", "extra-" + counter.incrementAndGet())
                    .put("name", "Extra")
                    .put("chart", OrganiserRequests.CHART)));
  }

  private PageRequest get(String name, String path) {
    return new PageRequest(name, () -> client.get(path));
  }

  private String orders(PlannedEvent event) throws IOException, InterruptedException {
    return client.get(event.path() + "/orders?limit=25");
  }

  private String searchBuyer(PlannedEvent event) throws IOException, InterruptedException {
    return client.search(AudienceCommands.emailAddress(event, 0));
  }

  private static String settlement(LocalDate from, int days) {
    return "/v1/settlement?timeZone=UTC&from=" + from + "&until=" + from.plusDays(days - 1L);
  }

  private static JsonArray items(String page) {
    return new JsonObject(page).getJsonArray("items");
  }

  private static void expect(String subject, int expected, int actual) throws IOException {
    if (actual != expected) {
      throw new IOException("Expected " + expected + " " + subject + ", but found " + actual + ".");
    }
  }
}
