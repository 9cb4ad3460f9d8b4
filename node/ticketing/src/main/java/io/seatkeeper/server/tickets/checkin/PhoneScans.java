package io.seatkeeper.server.tickets.checkin;

import io.seatkeeper.server.tickets.HeldTicket;
import io.seatkeeper.server.tickets.TicketCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All scans that one check-in phone has recorded for an event.
 *
 * @param phone its random name
 * @param scans in the order in which it made them
 */
public record PhoneScans(String phone, String entrance, List<Scan> scans) {
  /** A ticket of the event. */
  public record Ticket(int object, int ordinal, long order) {
    public static Ticket of(Scan scan) {
      return new Ticket(scan.object(), scan.ordinal(), scan.order());
    }
  }

  /** Whether an order's ticket is among the scanned ones, under its current or an earlier code. */
  public static boolean includes(Set<Ticket> scanned, String order, HeldTicket ticket) {
    long number = TicketCode.orderNumber(order);
    return ticket.scannedPlaces().stream()
        .anyMatch(place -> scanned.contains(new Ticket(place.object(), place.ordinal(), number)));
  }

  /** Returns the scans that were not undone. */
  public List<Scan> effectiveScans() {
    Map<Ticket, Deque<Integer>> before = new HashMap<>();
    List<Scan> result = new ArrayList<>(scans);
    for (int number = 0; number < scans.size(); number++) {
      Scan scan = scans.get(number);
      Deque<Integer> steps = before.computeIfAbsent(Ticket.of(scan), _ -> new ArrayDeque<>());
      if (scan.step() != Scan.Step.UNDONE) {
        steps.push(number);
      } else if (!steps.isEmpty()) {
        result.set(steps.pop(), scan);
      }
    }
    result.removeIf(scan -> scan.step() == Scan.Step.UNDONE);
    return result;
  }
}
