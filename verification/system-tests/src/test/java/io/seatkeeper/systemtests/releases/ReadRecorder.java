package io.seatkeeper.systemtests.releases;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Reads everything that a release shows of its data. The routes come from the release's own
 * description of its API, so a route that a later release adds is read without a change here.
 */
final class ReadRecorder {
  /** Routes that show no stored data, never end, or repeat a CSV file in a binary format. */
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          "/v1/cluster.*|.*/(warm-up|stream|figures|currencies|plan)|.*\\{event}/changes"
              + "|.*\\.(xlsx|sqlite|schema\\.json)");

  private final Api api;
  private final Set<String> routes = new TreeSet<>();
  private final List<Read> reads = new ArrayList<>();

  private ReadRecorder(Api api) {
    this.api = api;
    api.get("/openapi.json")
        .getJsonObject("paths")
        .forEach(route -> {
          if (route.getKey().startsWith("/v1/")
              && ((JsonObject) route.getValue()).containsKey("get")
              && !LEFT_OUT.matcher(route.getKey()).matches()) {
            routes.add(route.getKey());
          }
        });
  }

  static List<Read> record(Shop shop, JsonObject held) {
    ReadRecorder recorder = new ReadRecorder(shop.api());
    recorder.readWorkspace();
    if (shop.has(Since.TICKETS)) {
      recorder.readPeopleAndDoor(held.getString("scannerToken"));
    }
    if (shop.has(Since.CONTINUOUS_BACKUP)) {
      recorder.get("/v1/baskets/" + held.getString("basket"));
      recorder.get(Season.SEATSIO_EVENT);
      recorder.get(Season.SEATSIO_EVENT.replace("/events/", "/reports/events/") + "/byLabel");
      recorder.get("/v1/orders?metadata=customer:4711");
    }
    return recorder.reads;
  }

  private void readWorkspace() {
    readBelow("/v1", "/v1");
    get("/v1/charts/hall");
    for (String event : items("/v1/events", "key")) {
      String path = "/v1/events/" + event;
      readBelow("/v1/events/{event}", path);
      if (routes.contains("/v1/changes")) {
        get("/v1/changes?limit=1000&event=" + event);
      }
      for (String order : items(path + "/orders", "order")) {
        readBelow("/v1/events/{event}/orders/{order}", path + "/orders/" + order);
      }
    }
  }

  private void readPeopleAndDoor(String scannerCode) {
    get("/v1/charts/studio/drawing");
    get(
        "/v1/pictures/"
            + api.get(Season.GALA + "/show").getJsonObject("show").getString("picture"));
    get(Season.GALA + "/code-lists/friends/codes.csv");
    for (String buyer :
        List.of("Past", "Card", "Erased", "Moved", "Club", "Friend", "Fan", "Guest")) {
      post("/v1/people/search", "{'text':'%s'}".formatted(Shop.mailOf(buyer)));
      post("/v1/people/copy", "{'mail':'%s'}".formatted(Shop.mailOf(buyer)));
    }
    String scanner = "{'pass':'%s','event':'gala',".formatted(scannerCode);
    post("/v1/door/places", scanner + "'chartVersion':0,'versions':[]}");
    post("/v1/door/scans", scanner + "'phone':'9f04c1d2a37b','from':0,'scans':[],'heard':[]}");
  }

  /** Reads the routes that begin with a template and have no further parameter in their path. */
  private void readBelow(String template, String path) {
    for (String route : routes) {
      String rest = route.startsWith(template) ? route.substring(template.length()) : "{";
      // The feed is read for each event, because it does not order the changes of different ones.
      if (!rest.contains("{") && !route.equals("/v1/changes")) {
        get(path + rest + queryOf(route));
      }
    }
  }

  private static String queryOf(String route) {
    return switch (route) {
      case "/v1/settlement" -> "?from=" + Venue.day(-180) + "&until=" + Venue.day(180);
      case "/v1/events/{event}/audit", "/v1/orders" -> "?limit=200";
      default -> "";
    };
  }

  private List<String> items(String path, String field) {
    return Shop.objects(api.get(path).getJsonArray("items"))
        .map(item -> item.getString(field))
        .toList();
  }

  private void get(String path) {
    post(path, "");
  }

  private void post(String path, String body) {
    Read read = Read.from(api, path, body);
    if (read.response() instanceof JsonObject page && page.getBoolean("more", false)) {
      throw new IllegalStateException(path + " has more than one page");
    }
    reads.add(read);
  }
}
