package io.seatkeeper.core.order;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One person's seat or standing place in an order.
 *
 * @param event the event's number
 * @param object the venue index
 * @param ordinal counts the people of this object in this order from 0; 0 for a seat
 * @param ticketType its key; empty for none
 */
public record TicketPlace(int event, int object, int ordinal, String ticketType) {
  private static final Pattern NAME = Pattern.compile("([0-9]{1,8})-([0-9]{1,5})");

  /** The places of an unchanged order's lines. */
  public static List<TicketPlace> of(List<OrderLine> lines) {
    List<TicketPlace> places = new ArrayList<>();
    Map<Long, Integer> counts = new TreeMap<>();
    for (OrderLine line : lines) {
      for (int person = 0; person < line.quantity(); person++) {
        int ordinal = counts.merge(line.objectKey(), 1, Integer::sum) - 1;
        places.add(new TicketPlace(line.event(), line.object(), ordinal, line.ticketType()));
      }
    }
    return places;
  }

  public TicketPlace withTicketType(String otherType) {
    return new TicketPlace(event, object, ordinal, otherType);
  }

  public TicketPlace withEvent(int otherEvent) {
    return new TicketPlace(otherEvent, object, ordinal, ticketType);
  }

  public TicketPlace withOrdinal(int other) {
    return new TicketPlace(event, object, other, ticketType);
  }

  public boolean hasSameName(TicketPlace other) {
    return event == other.event && object == other.object && ordinal == other.ordinal;
  }

  /** The ticket's permanent name in links, unique within its event and order. */
  public String name() {
    return object + "-" + ordinal;
  }

  /** The place that a link names, of no ticket type; null for none. */
  public static @Nullable TicketPlace parse(int event, String name) {
    Matcher parts = NAME.matcher(name);
    return parts.matches()
        ? new TicketPlace(
            event, Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)), "")
        : null;
  }
}
