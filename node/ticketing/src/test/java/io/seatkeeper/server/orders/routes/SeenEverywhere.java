package io.seatkeeper.server.orders.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What all places say of an order and its show at one moment, in a few words each: the order's
 * page, tickets, door, money, receipts, codes, calendar, search engines and map.
 */
final class SeenEverywhere {
  private static final List<String> SEATS = List.of("Stalls-A-1", "Stalls-A-2", "Stalls-A-3");
  private static final Pattern STATUS = Pattern.compile("\"eventStatus\":\"[^\"]*/Event(\\w+)\"");
  private static final Pattern START = Pattern.compile("\"startDate\":\"(\\d+-\\d+-\\d+)");

  private final TestShop shop;
  private final Opened order;
  private final StringBuilder transcript = new StringBuilder();

  private SeenEverywhere(TestShop shop, Opened order) {
    this.shop = shop;
    this.order = order;
  }

  /** Reads everything. */
  static String of(TestShop shop, Opened order) {
    SeenEverywhere seen = new SeenEverywhere(shop, order);
    seen.buyer();
    seen.door();
    seen.money();
    seen.show();
    return seen.transcript.toString();
  }

  private void say(String place, String text) {
    transcript.append((place + ": " + text).strip()).append('\n');
  }

  private Response get(String path) {
    return succeeded(shop.server().get(shop.path(path)));
  }

  private void buyer() {
    Response page = shop.getAsBuyer(order);
    say("page", "%s %s".formatted(page.json("state"), seats(TestShop.labels(page))));
    JsonObject tickets = new JsonObject(get("/orders/" + order.order() + "/tickets").body());
    List<Object> labels =
        tickets.getJsonArray("tickets").stream()
            .map(ticket -> (Object) ((JsonObject) ticket).getString("label"))
            .toList();
    say("tickets", "%s %s".formatted(tickets.getString("state"), seats(labels)));
  }

  private static String seats(List<Object> labels) {
    return labels.stream()
        .map(label -> String.valueOf(label).replace("Stalls-", ""))
        .collect(Collectors.joining(" "));
  }

  private void door() {
    say("door", get("/door").json("expected") + " expected");
  }

  private void money() {
    JsonObject money = new JsonObject(get("/figures").body()).getJsonObject("money");
    say(
        "figures",
        "taken %d, due %d, owed %d, returned %d"
            .formatted(
                money.getLong("captured"),
                money.getLong("refundDue"),
                money.getLong("owed", 0L),
                money.getLong("refunded")));
    JsonObject listed =
        new JsonObject(get("/orders").body())
            .getJsonArray("items").stream()
                .map(item -> (JsonObject) item)
                .filter(item -> item.getString("order").equals(order.order()))
                .findFirst()
                .orElseThrow();
    say("list", "%s, due %d".formatted(listed.getString("state"), listed.getLong("refundDue")));
    say(
        "receipts",
        new JsonObject(get("/orders/" + order.order() + "/receipt").body())
            .getJsonArray("receipts").stream()
                .map(receipt -> String.valueOf(((JsonObject) receipt).getLong("total")))
                .collect(Collectors.joining(" ")));
  }

  private void show() {
    say("map", SEATS.stream().map(shop::status).collect(Collectors.joining(" ")));
    String page = "/e/" + shop.event();
    String html = shop.server().get(page).body();
    say("public", found(STATUS, html) + " " + found(START, html));
    String calendar = shop.server().get(page + "/show.ics").body();
    say(
        "calendar",
        found(Pattern.compile("STATUS:(\\w+)"), calendar)
            + " "
            + found(Pattern.compile("DTSTART[^:]*:(\\d{8})"), calendar));
  }

  private static String found(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.find() ? matcher.group(1) : "-";
  }
}
