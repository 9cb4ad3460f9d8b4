package io.seatkeeper.server.tickets.refunds;

import io.seatkeeper.core.issuing.ReturnSelection;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.tickets.HeldTicket;
import io.seatkeeper.server.tickets.TicketHolders;
import io.seatkeeper.server.tickets.checkin.PhoneScans;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sorts an order's tickets by the harm of taking one back. Refunding a used ticket lets two people
 * in for one price, and cancelling one that was given away turns a friend back at the door. The
 * engine knows neither scans nor invitations. Not for event loops.
 */
public record ReturnRanking(TicketHolders holders, ScanStore scans) {

  /** The tickets, the most harmless first. */
  public List<IssuedTicket> rank(Shard home, OrderView order, IssuedFacts facts) {
    // Most orders have only seats, and reading an event's scans would decide nothing.
    if (facts.tickets().stream().map(ticket -> ticket.line().objectKey()).distinct().count()
        == facts.tickets().size()) {
      return facts.tickets();
    }
    Map<Integer, Set<PhoneScans.Ticket>> scansByEvent = new HashMap<>();
    Map<Integer, Harm> harmByNumber = new HashMap<>();
    for (HeldTicket ticket : holders.ticketsBestEffort(home, order)) {
      Set<PhoneScans.Ticket> scanned =
          scansByEvent.computeIfAbsent(
              ticket.place().event(), event -> scannedTickets(home, order, event));
      harmByNumber.put(
          ticket.number(), harmOf(ticket, PhoneScans.includes(scanned, order.reference(), ticket)));
    }
    return new ReturnSelection(order, facts, List.of())
        .remainingTickets().stream()
            .sorted(
                Comparator.comparing(
                    ticket -> harmByNumber.getOrDefault(ticket.number(), Harm.NONE)))
            .toList();
  }

  /** From the least to the greatest. */
  private enum Harm {
    NONE,
    INVITED,
    TRANSFERRED,
    USED
  }

  private static Harm harmOf(HeldTicket ticket, boolean scanned) {
    if (scanned) {
      return Harm.USED;
    }
    if (ticket.transferred()) {
      return Harm.TRANSFERRED;
    }
    return ticket.invitations().isEmpty() ? Harm.NONE : Harm.INVITED;
  }

  private Set<PhoneScans.Ticket> scannedTickets(Shard home, OrderView order, int event) {
    String key =
        home.read(view -> {
          EventView found = view.event(event);
          return found == null ? "" : found.key();
        });
    return key.isEmpty() ? Set.of() : scans.scannedTickets(order.workspace(), key);
  }
}
