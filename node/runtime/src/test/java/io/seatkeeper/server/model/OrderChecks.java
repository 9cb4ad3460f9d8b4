package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;

/** Holds orders, receipts and the change feed against the ledger. */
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
    MovementChecks.amounts(order, shown);
    Fault.requireEqual(
        "an order has its seats",
        places(shown),
        sorted(order.seats, seat -> seat.event().key + seat.label()));
  }

  /** The event and label of each of an order's tickets. */
  static List<String> places(JsonObject order) {
    return objects(order, "lines").stream()
        .flatMap(line ->
            Collections.nCopies(
                line.getInteger("quantity"), line.getString("event") + line.getString("label"))
                .stream())
        .sorted()
        .toList();
  }

  private static <T> List<String> sorted(List<T> all, Function<T, String> name) {
    return all.stream().map(name).sorted().toList();
  }

  static void receipts(Run run) {
    run.ledger.orders.stream()
        .filter(order -> order.books.taken() > 0)
        .forEach(order -> receipts(run, order));
  }

  /** No receipt differs from what it said when it was first read. */
  static void receipts(Run run, Order order) {
    JsonObject all = run.read(order, "/receipt");
    if (all.getString("state").equals("deferred")) {
      Workspace workspace = order.event.workspace;
      Fault.require(
          "only a live receipt without a seller waits",
          workspace.isLive() && !run.read(workspace.owner(), "/v1/seller").containsKey("name"),
          all);
      return;
    }
    Fault.require(
        "a live receipt has a seller",
        !order.event.workspace.isLive()
            || objects(all, "receipts").isEmpty()
            || !all.getJsonObject("seller").getString("name").isEmpty(),
        all);
    long sum = 0;
    for (JsonObject receipt : objects(all, "receipts")) {
      receipt.put("seller", all.getValue("seller")).put("taxIncluded", all.getValue("taxIncluded"));
      String number = receipt.getString("number");
      // Each workspace counts its own short numbers.
      String scope = number.matches("E\\d+/.*") ? order.event.workspace.name() : "";
      JsonObject first = run.receipts.computeIfAbsent(scope + number, _ -> receipt);
      for (String field : List.of("seller", "taxIncluded", "date", "taxes", "lines", "total")) {
        Fault.require(
            "an issued receipt keeps its " + field,
            Objects.equals(first.getValue(field), receipt.getValue(field)),
            first + " became " + receipt);
      }
      sum += receipt.getLong("total");
    }
    Fault.requireEqual("an order's receipts add up to what it costs", sum, order.worth());
    Fault.requireEqual(
        "receipts state what is to be paid", all.getLong("toPay"), order.outstanding());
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
              .filter(change ->
                  change.getJsonObject("data").getString("event").matches(run.name + "[a-z].*"))
              .toList();
      for (JsonObject change : changes) {
        JsonObject data = change.getJsonObject("data");
        boolean ended = !List.of("open", "confirmed", "captured").contains(data.getString("state"));
        Fault.require(
            "a shop is never told that a booked order has ended",
            !ended
                || run.ledger.orders.stream()
                    .noneMatch(order ->
                        order.is(Stage.BOOKED) && order.reference.equals(data.getString("order"))),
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
          BinaryOperator.maxBy(
              Comparator.comparing((JsonObject delivery) -> delivery.getLong("version"))));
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
    run.ledger.erased.forEach((order, mail) ->
        Fault.require(
            "an erased buyer stays erased",
            !run.read(order, "/buyer").encode().contains(mail),
            order.reference));
  }

  static void importedEvents(Run run) {
    run.imported.forEach((workspace, exists) ->
        Fault.requireEqual(
            "a Seats.io event exists until it is deleted",
            run.send("GET", "/seatsio/events/" + run.name, workspace.owner(), null, Map.of())
                .status(),
            exists ? 200 : 404));
  }
}
