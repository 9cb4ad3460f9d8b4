package io.seatkeeper.testbed.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.SeatChoice;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Fills the demo's box office through the API, with the sample data in {@code venue.json}. */
final class DemoVenue {
  private static final LocalTime START = LocalTime.of(19, 30);
  private static final List<Integer> PARTY_SIZES = List.of(2, 4, 2, 6, 3, 1, 5);

  private final EventSetup setup;
  private final JsonObject data;
  private int buyers;

  DemoVenue(EventSetup setup) throws IOException {
    this.setup = setup;
    this.data = new JsonObject(new String(resource("demo/venue.json"), UTF_8));
  }

  /** Sets the venue's name and look, unless a kept data directory already has a name. */
  void setProfile() throws OnSaleException, IOException, InterruptedException {
    String name = new JsonObject(setup.read("/v1/profile")).getString("name");
    if (name != null && !name.isEmpty()) {
      return;
    }
    setup.replace("/v1/profile", data.getJsonObject("profile").copy().put("logo", upload("logo")));
    JsonObject appearance = data.getJsonObject("appearance").copy();
    setup.replace("/v1/appearance", appearance.put("headerImage", upload("header")));
  }

  /** Gives the crowd's events a poster and consecutive dates. Tour dates are in their own city. */
  void describeArena(List<String> events)
      throws OnSaleException, IOException, InterruptedException {
    JsonObject arena = data.getJsonObject("arena");
    String poster = upload("arena");
    for (int day = 0; day < events.size(); day++) {
      String event = events.get(day);
      JsonObject city = data.getJsonObject("tour").getJsonObject(event, new JsonObject());
      describe(event, arena.copy().mergeIn(city), poster, day);
    }
  }

  /**
   * Adds the other events with their orders, except those that an earlier demo has added.
   *
   * @param region their home; null if there is only one cell
   */
  void addProgramme(@Nullable String region)
      throws OnSaleException, IOException, InterruptedException {
    for (Object item : data.getJsonArray("programme")) {
      addEvent((JsonObject) item, region);
    }
  }

  private void addEvent(JsonObject event, @Nullable String region)
      throws OnSaleException, IOException, InterruptedException {
    String key = event.getString("key");
    String path = "/v1/events/" + key;
    if (setup.exists("/v1/charts/" + key)) {
      return;
    }
    setup.importDrawing(key, resource(event.getString("chart")));
    String name = event.getString("name");
    boolean created =
        region == null
            ? setup.createEvent(key, key, name)
            : setup.createEventIn(region, key, key, name);
    if (!created) {
      return;
    }
    setup.replace(path + "/prices", event.getJsonObject("prices"));
    ZonedDateTime start =
        describe(key, event.getJsonObject("show"), upload(key), event.getInteger("day"));
    JsonArray ordersByDate = event.getJsonArray("ordersByDate");
    for (int day = 0; day < ordersByDate.size(); day++) {
      String date = day == 0 ? key : addDate(path, start.plusDays(day));
      sell(date, ordersByDate.getInteger(day), event.getJsonArray("purchases"));
    }
  }

  /** Returns the event's start: {@code day} days after a Friday that is at least a week away. */
  private ZonedDateTime describe(String event, JsonObject details, String poster, int day)
      throws OnSaleException, InterruptedException {
    ZoneId zone = ZoneId.of(details.getString("timeZone"));
    LocalDate friday =
        LocalDate.now(zone).plusWeeks(1).with(TemporalAdjusters.nextOrSame(DayOfWeek.FRIDAY));
    ZonedDateTime start = friday.plusDays(day).atTime(START).atZone(zone);
    setup.replace(
        "/v1/events/" + event + "/show",
        details
            .copy()
            .put("startsAt", start.toInstant().toString())
            .put("doorsAt", start.minusHours(1).toInstant().toString())
            .put("picture", poster)
            .put("listed", true));
    return start;
  }

  private String addDate(String path, ZonedDateTime start)
      throws OnSaleException, InterruptedException {
    JsonArray dates = JsonArray.of(JsonObject.of("startsAt", start.toInstant().toString()));
    JsonObject copies = JsonObject.of("dates", dates, "sameSale", true, "sameGroup", true);
    return setup
        .create(path + "/copies", copies)
        .getJsonArray("items")
        .getJsonObject(0)
        .getString("key");
  }

  private void sell(String event, int orders, JsonArray purchases)
      throws OnSaleException, InterruptedException {
    for (int order = 0; order < orders; order++) {
      JsonObject purchase = purchases.getJsonObject(order % purchases.size()).copy();
      purchase
          .getJsonObject("bestAvailable")
          .put("count", PARTY_SIZES.get(order % PARTY_SIZES.size()));
      buyers++;
      setup.buy(event, SeatChoice.of(purchase), buyers);
    }
  }

  private String upload(String picture) throws OnSaleException, IOException, InterruptedException {
    return setup.uploadPicture(resource("demo/" + picture + ".jpg"));
  }

  private static byte[] resource(String name) throws IOException {
    try (InputStream in = DemoVenue.class.getResourceAsStream(name)) {
      return Objects.requireNonNull(in, name).readAllBytes();
    }
  }
}
