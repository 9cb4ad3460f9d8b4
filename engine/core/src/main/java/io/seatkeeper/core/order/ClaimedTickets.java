package io.seatkeeper.core.order;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Counts the offered tickets that an unpaid order has claimed with the same type. Only one of the
 * two will be valid, so their tier counts them once. Derived from the orders.
 */
public final class ClaimedTickets {
  private final BiFunction<String, String, List<OrderLine>> lines;
  private final TreeMap<String, Claims> byBuyer = new TreeMap<>();
  private final TicketCounts counts = new TicketCounts();

  private record Claims(List<TicketChange> all, List<OrderLine> counted) {}

  /**
   * @param lines an order's lines that count towards their tiers, by group and reference
   */
  public ClaimedTickets(BiFunction<String, String, List<OrderLine>> lines) {
    this.lines = lines;
  }

  public int count(int event, String ticketType) {
    return counts.count(event, ticketType);
  }

  /** Adds a seller's offered ticket, or removes it. */
  public void update(String group, TicketChange ticket, boolean added) {
    if (!ticket.buyerOrder().isEmpty()) {
      String buyer = key(group, ticket.buyerOrder());
      List<TicketChange> changes =
          byBuyer.computeIfAbsent(buyer, _ -> new Claims(new ArrayList<>(), new ArrayList<>())).all;
      if (added) {
        changes.add(ticket);
      } else {
        changes.remove(ticket);
      }
      recount(group, ticket.buyerOrder());
    }
  }

  /** Follows a change of an order that may have claims. */
  public void recount(String group, String reference) {
    Claims claims = byBuyer.isEmpty() ? null : byBuyer.get(key(group, reference));
    if (claims == null) {
      return;
    }

    counts.subtract(claims.counted);
    claims.counted.clear();
    List<OrderLine> orderLines = lines.apply(group, reference);
    for (TicketChange ticket : claims.all) {
      if (claims.counted.stream().filter(ticket::matchesLine).count()
          < orderLines.stream().filter(ticket::matchesLine).mapToInt(OrderLine::quantity).sum()) {
        claims.counted.add(
            new OrderLine(ticket.event(), ticket.object(), 1, ticket.ticketType(), 0, 0));
      }
    }
    counts.add(claims.counted);
    if (claims.all.isEmpty()) {
      byBuyer.remove(key(group, reference));
    }
  }

  private static String key(String group, String reference) {
    return group + "/" + reference;
  }
}
