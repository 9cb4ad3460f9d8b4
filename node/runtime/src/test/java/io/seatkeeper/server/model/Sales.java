package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Basket;
import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The ways in which seats are taken: orders, baskets, guest lists, bookings and Seats.io. */
final class Sales {
  private static final String SEATSIO = "/seatsio/events/{event}";

  static final String PURCHASE = "POST " + EVENT + "/purchases";

  private Sales() {}

  /** An order of one to three seats, for one date or for two. */
  static void order(Run run) {
    run.eventOnSale()
        .ifPresent(event -> {
          List<Ticket> seats = new ArrayList<>(run.ledger.free(event, 1 + run.random.nextInt(2)));
          run.eventOnSale()
              .filter(other -> other != event && other.group().equals(event.group()))
              .ifPresent(other -> seats.addAll(run.ledger.free(other, 1)));
          String key = orderingKey(run, event);
          String token = hold(run, key, seats);
          JsonObject body = JsonObject.of("holdToken", token);
          opened(run, run.change(key, "POST " + EVENT + "/orders", body, event.key), token, seats);
        });
  }

  /** Holds and orders in one request, with or without a token. */
  static void purchase(Run run) {
    run.eventOnSale()
        .ifPresent(event -> {
          List<Ticket> seats = run.ledger.free(event, 1 + run.random.nextInt(2));
          String key = orderingKey(run, event);
          JsonObject body = purchaseOf(seats.stream().map(Ticket::label).toList());
          if (run.random.nextInt(4) == 0) {
            body.put("holdToken", token(run, key));
          }
          JsonObject started = run.change(key, PURCHASE, body, event.key);
          opened(run, started.getJsonObject("order"), started.getString("holdToken"), seats);
        });
  }

  /** Only its shop can order a live event without prices. */
  private static String orderingKey(Run run, Event event) {
    boolean byBuyer = run.random.nextBoolean();
    if (byBuyer && event.workspace.isLive() && event.price == 0) {
      run.rejected(event.workspace.browser(), PURCHASE, purchaseOf(List.of("A-1")), event.key);
      return run.seller(event);
    }
    return byBuyer ? event.workspace.browser() : run.seller(event);
  }

  private static JsonObject purchaseOf(List<String> labels) {
    return JsonObject.of(
        "items", labels.stream().map(label -> JsonObject.of("label", label)).toList());
  }

  /** A basket with a seat of each of several events of a workspace. */
  static void basket(Run run) {
    Workspace workspace = run.pick(run.ledger.events).workspace;
    List<Ticket> seats =
        run.ledger.events.stream()
            .filter(event -> event.workspace.equals(workspace) && !event.cancelled)
            .filter(_ -> run.random.nextInt(4) > 0)
            .flatMap(event -> run.ledger.free(event, 1).stream())
            .toList();
    if (seats.isEmpty()) {
      return;
    }
    String token = hold(run, workspace.owner(), seats);
    JsonObject basket =
        run.change(workspace.boxOffice(), "POST /v1/baskets", JsonObject.of("holdToken", token));
    List<Order> orders = new ArrayList<>();
    for (JsonObject order : objects(basket, "orders")) {
      String group = order.getString("event").split("\\.", 2)[0];
      List<Ticket> groupSeats =
          seats.stream().filter(seat -> seat.event().group().equals(group)).toList();
      orders.add(opened(run, order, token, groupSeats));
    }
    run.ledger.baskets.add(new Basket(basket.getString("basket"), orders));
  }

  static String hold(Run run, String key, List<Ticket> seats) {
    String token = token(run, key);
    for (Ticket seat : seats) {
      run.change(key, "POST " + EVENT + "/holds", held(token, seat.label()), seat.event().key);
    }
    return token;
  }

  static String token(Run run, String key) {
    String token = run.change(key, "POST /v1/hold-tokens", new JsonObject()).getString("holdToken");
    // A hold token is not stored, so there is no effect that a replay could repeat.
    run.history.removeLast();
    return token;
  }

  static JsonObject held(String token, String label) {
    return JsonObject.of("holdToken", token, "objects", List.of(label));
  }

  static Order opened(Run run, JsonObject shown, String token, List<Ticket> seats) {
    List<Ticket> sorted = new ArrayList<>(seats);
    sorted.sort(Comparator.comparing(seat -> !seat.event().key.equals(shown.getString("event"))));
    Order order = new Order(shown.getString("order"), shown.getString("key"), token, sorted);
    run.ledger.orders.add(order);
    order.mail = BuyerRules.newAddress(run);
    BuyerRules.putBuyer(run, order, new JsonObject());
    return order;
  }

  static void guest(Run run) {
    run.eventOnSale()
        .ifPresent(event -> {
          String label = run.ledger.free(event, 1).getFirst().label();
          if (run.random.nextInt(3) == 0) {
            complimentary(run, new Ticket(event, label, 0));
            return;
          }
          String owner = event.workspace.owner();
          String list = "Name,Seat\n" + run.unique("Guest") + "," + label + "\n";
          run.changeOnce(owner, "POST " + EVENT + "/guest-lists", list, event.key);
          recordGuest(run, event, label).guestList = list;
        });
  }

  /** Enters the order that an import has booked for a seat in the ledger. */
  static Order recordGuest(Run run, Event event, String label) {
    String path = "/v1/events/" + event.key + "/objects/" + label;
    Order order =
        new Order(
            run.read(event.workspace.owner(), path).getString("order"),
            "",
            "",
            List.of(new Ticket(event, label, 0)));
    order.authorise("");
    run.ledger.orders.add(order);
    return order;
  }

  /** Imports a guest's row again: unchanged, or as refunded. */
  static void importAgain(Run run) {
    run.order(order -> order.is(Stage.BOOKED) && !order.guestList.isEmpty())
        .ifPresent(order -> {
          String owner = order.event.workspace.owner();
          String route = "POST " + EVENT + "/guest-imports?update=true";
          if (run.random.nextBoolean()) {
            run.changeOnce(
                owner,
                route,
                order.guestList.replace("Seat\n", "Seat,Status\n").strip() + ",refunded\n",
                order.event.key);
            order.end();
          } else {
            JsonObject again = run.changeOnce(owner, route, order.guestList, order.event.key);
            Fault.requireEqual(
                "an unchanged list changes nothing",
                List.of(
                    again.getInteger("orders"),
                    again.getInteger("changed"),
                    again.getInteger("known")),
                List.of(0, 0, 1));
          }
        });
  }

  /** The counter gives a ticket away. Like a guest's, its order has no buyer. */
  private static void complimentary(Run run, Ticket seat) {
    String key = run.seller(seat.event());
    JsonObject body =
        JsonObject.of("holdToken", hold(run, key, List.of(seat)), "complimentary", true);
    Order order =
        new Order(
            run.change(key, "POST " + EVENT + "/orders", body, seat.event().key).getString("order"),
            "",
            "",
            List.of(seat));
    run.step(order, "confirmation", JsonObject.of("payment", ""));
    order.authorise("");
    run.ledger.orders.add(order);
  }

  /** Books a seat without an order, or releases one, through this API or that of Seats.io. */
  static void booking(Run run) {
    Optional<Event> booked = run.pick(run.ledger.events, event -> !event.bookings.isEmpty());
    if (booked.isPresent() && run.random.nextBoolean()) {
      Event event = booked.get();
      String label = run.pick(List.copyOf(event.bookings));
      change(run, event, label, "/releases", "/actions/release");
      event.bookings.remove(label);
      return;
    }
    run.eventOnSale()
        .ifPresent(event -> {
          String label = run.ledger.free(event, 1).getFirst().label();
          change(run, event, label, "/bookings", "/actions/book");
          event.bookings.add(label);
        });
  }

  private static void change(Run run, Event event, String label, String ours, String theirs) {
    String route = run.random.nextBoolean() ? SEATSIO + theirs : EVENT + ours;
    run.change(
        event.workspace.owner(),
        "POST " + route,
        JsonObject.of("objects", List.of(label)),
        event.key);
  }

  /** Asks for a seat that is taken. */
  static void contend(Run run) {
    Event event = run.pick(run.ledger.events);
    String owner = event.workspace.owner();
    run.pick(
            run.ledger.taken(event),
            label ->
                !label.equals(Fixture.FLOOR)
                    && run.ledger
                        .validTickets()
                        .noneMatch(ticket -> ticket.offered && ticket.label().equals(label)))
        .ifPresent(label -> {
          JsonObject seat = JsonObject.of("objects", List.of(label));
          switch (run.random.nextInt(4)) {
            case 3 -> run.rejected(owner, PURCHASE, purchaseOf(List.of(label)), event.key);
            case 0 -> run.rejected(owner, "POST " + EVENT + "/bookings", seat, event.key);
            case 1 -> run.rejected(owner, "POST " + SEATSIO + "/actions/book", seat, event.key);
            default ->
                run.rejected(
                    owner, "POST " + EVENT + "/holds", held(token(run, owner), label), event.key);
          }
        });
  }

  /** A Seats.io client creates its event, or deletes it. */
  static void importedEvent(Run run) {
    Workspace workspace = run.node.workspaces.getFirst();
    if (run.imported.merge(workspace, true, Boolean::logicalXor)) {
      JsonObject event = JsonObject.of("chartKey", "hall", "eventKey", run.name);
      run.change(workspace.owner(), "POST /seatsio/events", event);
    } else {
      run.change(workspace.owner(), "DELETE " + SEATSIO, null, run.name);
    }
  }
}
