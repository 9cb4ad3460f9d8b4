package io.seatkeeper.server.orders.routes;

import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.conversion.IssuedFactsLookup;
import io.seatkeeper.server.orders.conversion.OrderConverter;
import io.seatkeeper.server.problem.Problems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Names the tickets that a correction returns. Not for event loops. */
record ReturnedTickets(OrderService orders, IssuedFactsLookup issued, OrderConverter converter) {

  /**
   * What a correction returns.
   *
   * @param items the places of all its tickets
   * @param numbers the tickets; empty if the engine chooses
   */
  record Choice(List<OrderItem> items, List<Integer> numbers) {}

  /**
   * @param items places of which any tickets will do
   * @param names the numbers of further tickets, as the API shows them
   */
  Choice choose(LoadedOrder loaded, List<OrderItem> items, List<String> names)
      throws InterruptedException {
    Shard home = loaded.event().shard();
    OrderView order = loaded.order();
    if (names.isEmpty() && !(leavesChoice(order, items) && OrderConverter.storesFacts(home))) {
      return new Choice(items, List.of());
    }
    boolean converted =
        !order.awaitsConversion()
            || (OrderConverter.storesFacts(home) && converter.convertNow(home, order));
    if (names.isEmpty() && !converted) {
      return new Choice(items, List.of());
    }
    IssuedFacts facts = issued.factsOf(home, order);
    List<IssuedTicket> named = resolve(order, facts, names);
    Set<Integer> numbers = new LinkedHashSet<>();
    named.forEach(ticket -> numbers.add(ticket.number()));
    if (!items.isEmpty()) {
      List<IssuedTicket> ranked = orders.hooks().rankForReturn(home, order, facts);
      for (OrderItem item : typedFirst(items)) {
        numbers.addAll(
            ranked.stream()
                .filter(ticket -> ticket.line().matches(item) && !numbers.contains(ticket.number()))
                .limit(item.quantity())
                .map(IssuedTicket::number)
                .toList());
      }
    }
    List<OrderItem> allItems = new ArrayList<>(itemsOf(named));
    allItems.addAll(items);
    return new Choice(typedFirst(allItems), List.copyOf(numbers));
  }

  /**
   * An item of any type must not use up the tickets that another asks for by their type. All others
   * keep their sequence, by which new places inherit their prices.
   */
  private static List<OrderItem> typedFirst(List<OrderItem> items) {
    Set<OrderItem> competing = new HashSet<>();
    items.stream()
        .filter(item -> !item.ticketType().isEmpty())
        .forEach(item -> competing.add(new OrderItem(item.event(), item.object(), 1, "")));
    return items.stream()
        .sorted(
            Comparator.comparing(item ->
                competing.contains(
                    new OrderItem(item.event(), item.object(), 1, item.ticketType()))))
        .toList();
  }

  /** Whether an item fits more tickets than it asks for. */
  private static boolean leavesChoice(OrderView order, List<OrderItem> items) {
    return order.hasTickets()
        && items.stream()
            .anyMatch(item -> order.quantityOf(item.event(), item.object()) > item.quantity());
  }

  /** Includes removed tickets, so that the engine can answer the retry of their return. */
  private static List<IssuedTicket> resolve(
      OrderView order, IssuedFacts facts, List<String> names) {
    Map<String, IssuedTicket> byName = new HashMap<>();
    facts
        .allTickets()
        .forEach(ticket -> byName.put(order.reference() + "-" + ticket.number(), ticket));
    List<IssuedTicket> tickets = new ArrayList<>();
    for (String name : names) {
      IssuedTicket ticket = byName.remove(name);
      if (ticket == null) {
        throw Problems.invalidValue(
            "/tickets/" + tickets.size(),
            "Enter each ticket's number once, as the order's list of holders shows it.");
      }
      tickets.add(ticket);
    }
    return tickets;
  }

  private static List<OrderItem> itemsOf(List<IssuedTicket> tickets) {
    Map<OrderItem, Integer> quantities = new LinkedHashMap<>();
    for (IssuedTicket ticket : tickets) {
      OrderLine line = ticket.line();
      quantities.merge(
          new OrderItem(line.event(), line.object(), 1, line.ticketType()), 1, Integer::sum);
    }
    return quantities.entrySet().stream()
        .map(entry -> {
          OrderItem item = entry.getKey();
          return new OrderItem(item.event(), item.object(), entry.getValue(), item.ticketType());
        })
        .toList();
  }
}
