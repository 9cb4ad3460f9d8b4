package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Order;
import io.seatkeeper.server.model.Ledger.Stage;
import io.seatkeeper.server.ticketing.ticket.TicketCode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;

/** Holds orders, receipts, the door and the change feed against the ledger. */
final class OrderChecks {
  private OrderChecks() {}

  static void orders(Run run) {
    run.ledger.orders.forEach(order -> order(run, order));
  }

  static void order(Run run, Order order) {
    JsonObject shown = run.read(order.event.workspace.reader(), Run.path(order));
    String state = shown.getString("state");
    Fault.require(
        "an order has its state",
        order.states().contains(state),
        order.reference + " is " + state + ", not " + order.states());
    Fault.requireEqual(
        "an order has its total, refund due and refunded amount",
        List.of(
            order.reference,
            shown.getLong("total"),
            shown.getLong("refundDue"),
            shown.getLong("refunded")),
        List.of(order.reference, order.total(), order.due(), order.refunded));
    Fault.requireEqual(
        "an order has its seats",
        sorted(objects(shown, "lines"), line -> line.getString("event") + line.getString("label")),
        sorted(order.seats, seat -> seat.event().key + seat.label()));
  }

  private static <T> List<String> sorted(List<T> all, Function<T, String> name) {
    return all.stream().map(name).sorted().toList();
  }

  static void receipts(Run run) {
    run.ledger.orders.stream()
        .filter(order -> order.charged > 0)
        .forEach(order -> receipts(run, order));
  }

  /** No receipt differs from what it said when it was first read. */
  static void receipts(Run run, Order order) {
    JsonObject all = run.read(order, "/receipt");
    long sum = 0;
    for (JsonObject receipt : objects(all, "receipts")) {
      receipt.put("seller", all.getValue("seller")).put("taxIncluded", all.getValue("taxIncluded"));
      JsonObject first = run.receipts.computeIfAbsent(receipt.getString("number"), _ -> receipt);
      for (String field : List.of("seller", "taxIncluded", "date", "taxes", "lines", "total")) {
        Fault.require(
            "an issued receipt keeps its " + field,
            Objects.equals(first.getValue(field), receipt.getValue(field)),
            first + " became " + receipt);
      }
      sum += receipt.getLong("total");
    }
    Fault.requireEqual("an order's receipts add up to what it costs", sum, order.worth());
  }

  static String doorPass(Run run, Event event) {
    JsonObject wanted = JsonObject.of("events", List.of(event.key), "entrance", "Main");
    return run.change(event.workspace.door(), "POST /v1/door-passes", wanted).getString("pass");
  }

  /** The door's list has exactly the valid tickets, each seat once. */
  static void door(Run run) {
    // Longer than a check-in list is cached.
    run.node.server().advance(Duration.ofSeconds(3));
    for (Event event : run.ledger.events) {
      String pass = doorPass(run, event);
      JsonObject places =
          run.change(
              event.workspace.door(),
              "POST /v1/door/places",
              JsonObject.of("pass", pass, "event", event.key));
      // Neither request stores anything, so a replay shows the current state.
      run.history.removeLast();
      run.history.removeLast();
      JsonArray labels = places.getJsonObject("house").getJsonArray("labels");
      List<String> admitted = new ArrayList<>();
      for (JsonObject part : objects(places, "parts")) {
        for (int at = 0; at < part.getJsonArray("objects").size(); at++) {
          String label = labels.getString(part.getJsonArray("objects").getInteger(at));
          long order = part.getJsonArray("orders").getLong(at);
          admitted.add(event.bookings.contains(label) ? label : label + " " + order);
        }
      }
      List<String> valid = new ArrayList<>(event.bookings);
      for (Order order : run.ledger.orders) {
        order.seats.stream()
            .filter(seat -> seat.event() == event && order.is(Stage.BOOKED))
            .forEach(
                seat -> valid.add(seat.label() + " " + TicketCode.orderNumber(order.reference)));
      }
      Fault.requireEqual(
          "the door admits exactly the valid tickets",
          sorted(admitted, Function.identity()),
          sorted(valid, Function.identity()));
    }
  }

  /** Whoever follows one event can rebuild each order that has or had a seat of it. */
  static void feed(Run run) {
    for (Event event : run.ledger.events) {
      String path = "/v1/changes?types=order&limit=1000&event=" + event.key;
      List<JsonObject> changes = objects(run.read(event.workspace.reader(), path), "items");
      rebuild(run, "an event's change feed", changes, order -> order.events.contains(event));
    }
  }

  static void webhooks(Run run) {
    for (Workspace workspace : run.node.workspaces) {
      Fault.requireEqual(
          "a webhook has the secret of its last rotation",
          objects(run.read(workspace.owner(), "/v1/webhooks"), "items")
              .getFirst()
              .getString("secret"),
          Objects.requireNonNull(run.webhookSecrets.get(workspace)));
      Collection<JsonObject> delivered =
          run.node.delivered.getOrDefault(
              Organiser.webhookPath(run, workspace), new ArrayDeque<>());
      List<JsonObject> changes =
          delivered.stream()
              .filter(
                  each ->
                      each.getJsonObject("data").getString("event").matches(run.name + "[a-z].*"))
              .toList();
      for (JsonObject change : changes) {
        JsonObject data = change.getJsonObject("data");
        boolean ended = !List.of("open", "confirmed", "captured").contains(data.getString("state"));
        Fault.require(
            "a shop is never told that a booked order has ended",
            !ended
                || run.ledger.orders.stream()
                    .noneMatch(
                        order ->
                            order.is(Stage.BOOKED)
                                && order.reference.equals(data.getString("order"))),
            change);
      }
      rebuild(run, "a webhook", changes, order -> order.event.workspace.equals(workspace));
    }
  }

  private static void rebuild(
      Run run, String source, List<JsonObject> changes, Predicate<Order> wanted) {
    Map<String, JsonObject> latest = new TreeMap<>();
    for (JsonObject change : changes) {
      JsonObject data = change.getJsonObject("data");
      latest.merge(
          data.getString("order"),
          data,
          BinaryOperator.maxBy(Comparator.comparing((JsonObject each) -> each.getLong("version"))));
    }
    List<Order> orders = run.ledger.orders.stream().filter(wanted).toList();
    Fault.requireEqual(
        source + " has its orders and no others",
        List.copyOf(latest.keySet()),
        sorted(orders, order -> order.reference));
    for (Order order : orders) {
      JsonObject data = Objects.requireNonNull(latest.get(order.reference));
      Fault.require(
          source + " ends with each order's state and total",
          order.states().contains(data.getString("state"))
              && data.getLong("total") == order.total(),
          data);
    }
  }

  static void erasures(Run run) {
    run.ledger.erased.forEach(
        (order, mail) ->
            Fault.require(
                "an erased buyer stays erased",
                !run.read(order, "/buyer").encode().contains(mail),
                order.reference));
  }

  static void importedEvents(Run run) {
    run.imported.forEach(
        (workspace, exists) ->
            Fault.requireEqual(
                "a Seats.io event exists until it is deleted",
                run.send("GET", "/seatsio/events/" + run.name, workspace.owner(), null, Map.of())
                    .status(),
                exists ? 200 : 404));
  }
}
