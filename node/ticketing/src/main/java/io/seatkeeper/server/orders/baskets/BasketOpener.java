package io.seatkeeper.server.orders.baskets;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.orders.OrderMetadataMapper;
import io.seatkeeper.server.orders.baskets.BasketBodies.BasketTicket;
import io.seatkeeper.server.orders.baskets.BasketBodies.NewBasket;
import io.seatkeeper.server.orders.baskets.BasketMessages.CommandKey;
import io.seatkeeper.server.orders.baskets.BasketMessages.Found;
import io.seatkeeper.server.orders.baskets.BasketMessages.HeldEvent;
import io.seatkeeper.server.orders.baskets.BasketMessages.Member;
import io.seatkeeper.server.orders.baskets.BasketMessages.Opening;
import io.seatkeeper.server.orders.baskets.BasketMessages.Query;
import io.seatkeeper.server.orders.baskets.BasketMessages.Requester;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.placement.EventHomes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Opens one order per placement group, and ends them again if one is rejected. */
record BasketOpener(
    Cells cells, EventHomes homes, BasketService baskets, BasketOperations operations) {

  /**
   * The items in one placement group.
   *
   * @param items empty for all that the token holds there
   */
  private record Part(int cell, String event, List<BasketTicket> items) {}

  /** Returns the basket's orders. */
  List<Member> open(Exchange exchange) throws InterruptedException {
    NewBasket body = exchange.body(NewBasket.class);
    HoldToken token = exchange.verifyHoldToken(body.holdToken());
    // Invalid metadata is rejected before anything else.
    var _ = OrderMetadataMapper.toShopNote(body.reference(), body.metadata(), "", body.source());
    Requester requester = Requester.of(exchange);
    RequestKey key = exchange.keys().requestKey("", token);
    Map<String, Part> parts = splitByGroup(Objects.requireNonNullElse(body.items(), List.of()));
    // Listed items need only their own cells, so an isolated cell can serve them.
    Found lookup =
        parts.isEmpty()
            ? baskets.findInAll(
                new Query(requester, possibleNames(key), token.lease().token(), true))
            : baskets.findIn(cellsOf(parts), new Query(requester, possibleNames(key), null, true));
    for (HeldEvent heldEvent : lookup.held()) {
      parts.putIfAbsent(
          EventDirectory.groupOf(heldEvent.key()),
          new Part(heldEvent.cell(), heldEvent.key(), List.of()));
    }
    List<Member> existingOrders = lookup.orders();
    String basket =
        existingOrders.isEmpty()
            ? newName(key)
            : Objects.requireNonNull(existingOrders.getFirst().body().basket());
    // A whole basket must not grow, even if the token holds more by now.
    Map<Part, Opening> openings =
        baskets.isProvablyWhole(requester, basket, existingOrders)
            ? Map.of()
            : prepare(exchange, body, token, basket, parts, existingOrders);
    try {
      for (Map.Entry<Part, Opening> entry : openings.entrySet()) {
        baskets.open.on(entry.getKey().cell, entry.getValue());
      }
      return requirePayableTogether(baskets.findCurrent(requester, basket));
    } catch (ProblemException e) {
      // After a server error, the retry completes the basket; a key that was used for another
      // basket must not end it.
      if (e.problem().status() < 500
          && (existingOrders.isEmpty() || !e.problem().is(Rejection.REQUEST_KEY_REUSED))) {
        rollBack(new Query(requester, List.of(basket), null, true), parts);
      }
      throw e;
    }
  }

  private String newName(RequestKey key) {
    return cells.hasEventsElsewhere() ? BasketNames.ofRequest(key) : BasketNames.ofKey(key);
  }

  /** The first attempt may precede an upgrade, or the addition or retirement of a cell. */
  private List<String> possibleNames(RequestKey key) {
    return Stream.concat(
            Stream.of(BasketNames.ofRequest(key), BasketNames.ofKey(key)),
            cells.numbers().stream().map(cell -> BasketNames.legacyOfKey(key, cell)))
        .distinct()
        .toList();
  }

  private Map<String, Part> splitByGroup(List<BasketTicket> tickets) throws InterruptedException {
    Map<String, Part> byGroup = new TreeMap<>();
    for (BasketTicket ticket : tickets) {
      String group = EventDirectory.groupOf(ticket.event());
      Part part = byGroup.get(group);
      if (part == null) {
        part = new Part(homes.homeOf(ticket.event()), ticket.event(), new ArrayList<>());
        byGroup.put(group, part);
      }
      part.items.add(ticket);
    }
    return byGroup;
  }

  private static Set<Integer> cellsOf(Map<String, Part> parts) {
    return parts.values().stream().map(Part::cell).collect(Collectors.toSet());
  }

  /** Validates every part before the first is opened. */
  private Map<Part, Opening> prepare(
      Exchange exchange,
      NewBasket body,
      HoldToken token,
      String basket,
      Map<String, Part> parts,
      List<Member> existingOrders)
      throws InterruptedException {
    RequestKey seed =
        basket.equals(BasketNames.ofRequest(exchange.keys().requestKey("", token)))
            ? BasketNames.seed(
                basket,
                Stream.concat(parts.keySet().stream(), existingOrders.stream().map(Member::group))
                    .toList())
            : BasketNames.seed(basket);
    boolean spansCells = cellsOf(parts).size() > 1;
    Map<Part, Opening> openings = new LinkedHashMap<>();
    for (Part part : parts.values()) {
      Opening opening =
          new Opening(
              Requester.of(exchange),
              basket,
              part.event,
              token.lease().token(),
              new NewBasket(
                  body.holdToken(),
                  part.items,
                  body.payMillis(),
                  body.reference(),
                  body.metadata(),
                  body.source()),
              CommandKey.of(exchange.keys().requestKey(EventDirectory.groupOf(part.event), token)),
              CommandKey.of(seed),
              spansCells);
      baskets.validate.on(part.cell, opening);
      openings.put(part, opening);
    }
    return openings;
  }

  private void rollBack(Query query, Map<String, Part> parts) throws InterruptedException {
    Found lookup;
    try {
      // A group may have moved since its order was opened.
      lookup = baskets.findInAll(query);
    } catch (ProblemException _) {
      lookup = baskets.findIn(cellsOf(parts), query);
    }
    operations.rollBack(query.requester(), lookup.orders().stream().filter(Member::open).toList());
  }

  /** Rejects a basket that one payment cannot pay: an empty one, or one with several currencies. */
  private static List<Member> requirePayableTogether(List<Member> orders) {
    if (orders.isEmpty()) {
      throw Problem.of(Rejection.NOTHING_SELECTED, "").toException();
    }
    for (Member member : orders) {
      if (!member.free() && !member.body().currency().equals(orders.getFirst().body().currency())) {
        throw Problem.of(Rejection.CURRENCIES_DIFFER, member.event()).toException();
      }
    }
    return orders;
  }
}
