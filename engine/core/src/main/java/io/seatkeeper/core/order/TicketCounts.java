package io.seatkeeper.core.order;

import java.util.List;
import java.util.TreeMap;
import org.agrona.collections.Int2ObjectHashMap;

/** Counts tickets by event and ticket type. */
public final class TicketCounts {
  private final Int2ObjectHashMap<TreeMap<String, Integer>> events = new Int2ObjectHashMap<>();

  public int count(int event, String ticketType) {
    TreeMap<String, Integer> types = events.get(event);
    return types == null ? 0 : types.getOrDefault(ticketType, 0);
  }

  /** Adds tickets, or subtracts them if the number is negative. */
  public void add(int event, String ticketType, int tickets) {
    TreeMap<String, Integer> types = events.computeIfAbsent(event, _ -> new TreeMap<>());
    types.merge(
        ticketType, tickets, (before, delta) -> before + delta == 0 ? null : before + delta);
    if (types.isEmpty()) {
      events.remove(event);
    }
  }

  public void add(List<OrderLine> lines) {
    lines.forEach(line -> add(line.event(), line.ticketType(), line.quantity()));
  }

  public void subtract(List<OrderLine> lines) {
    lines.forEach(line -> add(line.event(), line.ticketType(), -line.quantity()));
  }
}
