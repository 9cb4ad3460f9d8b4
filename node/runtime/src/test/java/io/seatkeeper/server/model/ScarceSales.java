package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Cart;
import io.seatkeeper.server.model.Ledger.Event;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Baskets and orders for the places that sell out, and for returned ones. */
final class ScarceSales {

  private static final String CODE = EVENT + "/codes/{code}";

  private ScarceSales() {}

  /** The places stay in the basket until a later step orders them, or their time is over. */
  static void hold(Run run) {
    pickPlaces(run).ifPresent(cart -> hold(run, cart.event(), cart.labels()));
  }

  /** Holds and orders them in one request. */
  static void purchase(Run run) {
    pickPlaces(run)
        .ifPresent(cart -> {
          if (run.random.nextInt(3) == 0) {
            purchaseBest(run, cart);
          } else {
            order(run, cart, "OBJECT_NOT_FREE|AREA_FULL|TICKET_TYPE_(SOLD_OUT|NOT_ON_SALE)");
          }
        });
  }

  /** Leaves the choice of as many places to the node. */
  private static void purchaseBest(Run run, Cart cart) {
    Event event = cart.event();
    int count = cart.labels().size();
    JsonObject best =
        JsonObject.of("count", count, "categories", List.of("2"), "fallbacks", List.of("area"));
    run.changeUnless(
            "NO_BEST_AVAILABLE|TICKET_TYPE_(SOLD_OUT|NOT_ON_SALE)",
            event.workspace.browser(),
            Sales.PURCHASE,
            JsonObject.of(
                "bestAvailable",
                best,
                "ticketType",
                items(run, cart).getFirst().getString("ticketType")),
            event.key)
        .ifPresent(started -> {
          JsonObject shown = started.getJsonObject("order");
          List<Ticket> tickets = tickets(run, event, shown, false);
          Fault.require(
              "a purchase has the requested number and category of places",
              tickets.size() == count
                  && tickets.stream().allMatch(ticket -> Fixture.SCARCE.contains(ticket.label())),
              shown);
          Sales.opened(run, shown, started.getString("holdToken"), tickets);
        });
  }

  /** A cart without a token. */
  private static Optional<Cart> pickPlaces(Run run) {
    Event event = run.popular();
    List<String> left = new ArrayList<>(Fixture.scarce(event.capacity));
    run.ledger.taken(event).forEach(left::remove);
    run.ledger
        .validTickets()
        .filter(ticket -> ticket.offered && ticket.event() == event)
        .forEach(ticket -> left.add(ticket.label()));
    if (left.isEmpty() || event.cancelled || event.isPaused()) {
      return Optional.empty();
    }
    Collections.shuffle(left, run.random);
    List<String> labels =
        List.copyOf(left.subList(0, Math.min(left.size(), 1 + run.random.nextInt(2))));
    return Optional.of(new Cart(event, "", labels));
  }

  private static void hold(Run run, Event event, List<String> labels) {
    String token = Sales.token(run, event.workspace.browser());
    List<JsonObject> objects =
        labels.stream()
            .distinct()
            .map(label ->
                JsonObject.of("label", label, "quantity", Collections.frequency(labels, label)))
            .toList();
    run.changeUnless(
            "OBJECT_NOT_FREE|AREA_FULL",
            event.workspace.browser(),
            "POST " + EVENT + "/holds",
            JsonObject.of("holdToken", token, "objects", objects),
            event.key)
        .ifPresent(_ -> run.ledger.carts.add(new Cart(event, token, labels)));
  }

  static void checkOut(Run run) {
    run.pick(run.ledger.carts, cart -> !cart.event().cancelled && !cart.event().isPaused())
        .ifPresent(cart -> {
          run.ledger.carts.remove(cart);
          if (order(run, cart, "TICKET_TYPE_(SOLD_OUT|NOT_ON_SALE)|NOT_HELD_BY_TOKEN|TOKEN_EXPIRED")
              .isEmpty()) {
            run.change(
                cart.event().workspace.owner(),
                "DELETE /v1/hold-tokens/{holdToken}",
                null,
                cart.token());
          }
        });
  }

  /**
   * Orders a basket with the types that are on sale, perhaps with a promo code.
   *
   * @param tolerated matches the codes with which it may be rejected
   */
  static Optional<Order> order(Run run, Cart cart, String tolerated) {
    return order(run, cart, items(run, cart), tolerated);
  }

  /** Orders an offer with the types of its price. */
  static Optional<Order> orderQuoted(Run run, Cart cart, JsonObject offer) {
    Fault.require("a running offer has a price", offer.containsKey("price"), offer);
    List<JsonObject> items =
        objects(offer.getJsonObject("price"), "lines").stream()
            .map(line ->
                JsonObject.of(
                    "label",
                    line.getValue("label"),
                    "ticketType",
                    line.getValue("ticketType"),
                    "quantity",
                    line.getValue("quantity")))
            .toList();
    return order(run, cart, items, "TICKET_TYPE_.*");
  }

  private static Optional<Order> order(
      Run run, Cart cart, List<JsonObject> items, String tolerated) {
    Event event = cart.event();
    boolean coded = event.hasCode && run.random.nextBoolean();
    boolean atomic = cart.token().isEmpty();
    JsonObject body =
        atomic
            ? JsonObject.of("items", items)
            : JsonObject.of("holdToken", cart.token(), "items", items);
    return run.changeUnless(
            tolerated,
            event.workspace.browser(),
            atomic ? Sales.PURCHASE : "POST " + EVENT + "/orders",
            coded ? body.put("code", "FRIENDS") : body,
            event.key)
        .map(response -> {
          JsonObject shown = atomic ? response.getJsonObject("order") : response;
          List<Ticket> tickets = tickets(run, event, shown, coded);
          Fault.require(
              "a ticket keeps the requested type if that pays for its seller",
              coded
                  || tickets.stream().filter(ticket -> fillsAdultRequest(run, ticket)).count()
                      >= items.stream()
                          .filter(item -> item.getString("ticketType").equals(Ticket.ADULT))
                          .mapToInt(item -> item.getInteger("quantity"))
                          .sum(),
              shown);
          return Sales.opened(run, shown, response.getString("holdToken", cart.token()), tickets);
        });
  }

  /** After a price cut, even a reduced ticket's seller may have paid more than an adult pays. */
  private static boolean fillsAdultRequest(Run run, Ticket ticket) {
    return ticket.type.equals(Ticket.ADULT)
        || (hasSellersTypeAndPrice(run, ticket)
            && ticket.amount() > Fixture.price(ticket.event(), Ticket.ADULT) + Ledger.TICKET_FEE);
  }

  private static boolean hasSellersTypeAndPrice(Run run, Ticket ticket) {
    return run.ledger
        .validTickets()
        .anyMatch(
            other -> other.offered && other.isLike(ticket) && other.amount() == ticket.amount());
  }

  private static List<JsonObject> items(Run run, Cart cart) {
    List<String> types = new ArrayList<>();
    List<List<String>> tickets = new ArrayList<>();
    for (String label : cart.labels()) {
      boolean early =
          SaleConditions.remaining(run, cart.event(), "early")
              > Collections.frequency(types, "early");
      types.add(
          !run.fixture.hasTiers() ? run.pick(run.fixture.scarceTypes()) : early ? "early" : "late");
      tickets.add(List.of(label, types.getLast()));
    }
    return tickets.stream()
        .distinct()
        .map(ticket ->
            JsonObject.of(
                "label",
                ticket.getFirst(),
                "ticketType",
                ticket.getLast(),
                "quantity",
                Collections.frequency(tickets, ticket)))
        .toList();
  }

  private static List<Ticket> tickets(Run run, Event event, JsonObject order, boolean coded) {
    List<Ticket> tickets = new ArrayList<>();
    for (JsonObject line : objects(order, "lines")) {
      for (int count = 0; count < line.getInteger("quantity"); count++) {
        Ticket ticket =
            new Ticket(
                event,
                line.getString("label"),
                line.getLong("price") + line.getLong("fee"),
                line.getString("ticketType"));
        Fault.require(
            "a ticket costs its list price, or what its seller paid",
            ticket.amount() == (coded ? 0 : Fixture.price(event, ticket.type) + Ledger.TICKET_FEE)
                || hasSellersTypeAndPrice(run, ticket),
            line);
        tickets.add(ticket);
      }
    }
    return tickets;
  }

  /** Creates or deletes a promo code for free tickets. */
  static void toggleCode(Run run) {
    Event event = run.popular();
    event.hasCode = !event.hasCode;
    run.change(
        event.workspace.owner(),
        (event.hasCode ? "PUT " : "DELETE ") + CODE,
        event.hasCode ? JsonObject.of("percent", 100) : null,
        event.key,
        "FRIENDS");
  }

  static void checkValidTickets(Run run) {
    List<Ticket> valid = run.ledger.validTickets().toList();
    for (Ticket ticket : valid) {
      Fault.require(
          "valid tickets do not outnumber the places",
          valid.stream().filter(ticket::sharesPlace).count()
              <= (ticket.label().equals(Fixture.FLOOR) ? ticket.event().capacity : 1),
          ticket);
      Fault.require(
          "valid tickets do not outnumber their tier",
          valid.stream()
                  .filter(
                      other -> other.event() == ticket.event() && other.type.equals(ticket.type))
                  .count()
              <= run.fixture.quantity(ticket.type),
          ticket);
    }
  }
}
