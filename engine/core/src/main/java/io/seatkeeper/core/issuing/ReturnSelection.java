package io.seatkeeper.core.issuing;

import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.state.OrderView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/** Chooses the tickets that one correction returns. Each is returned at its own price. */
public final class ReturnSelection {
  private final List<OrderLine> lines;
  private final Set<Integer> named;

  /** The tickets that are left, in the order in which they would be returned. */
  private final List<Candidate> candidates = new ArrayList<>();

  private final List<IssuedTicket> returned = new ArrayList<>();

  /**
   * @param line the index of its line in the order
   */
  private record Candidate(IssuedTicket ticket, int line) {}

  /**
   * Named tickets go first, and transferred ones last. Otherwise an earlier line goes before a
   * later one, and loses its last ticket first.
   *
   * @param numbers the tickets that must be returned
   */
  public ReturnSelection(OrderView order, IssuedFacts facts, List<Integer> numbers) {
    this.lines = order.lines();
    this.named = new TreeSet<>(numbers);
    for (int line = 0; line < lines.size(); line++) {
      int start = candidates.size();
      for (IssuedTicket ticket :
          facts.tickets().subList(start, start + lines.get(line).quantity()).reversed()) {
        candidates.add(new Candidate(ticket, line));
      }
    }
    TicketHistory history = order.annotations().tickets();
    candidates.sort(
        Comparator.comparing((Candidate candidate) -> !named.contains(candidate.ticket.number()))
            .thenComparing(candidate -> history.isTransferOrdinal(candidate.ticket.ordinal())));
  }

  /** The tickets that are left, in the order in which they would be returned. */
  public List<IssuedTicket> remainingTickets() {
    return candidates.stream().map(Candidate::ticket).toList();
  }

  /** Returns an item's tickets, and gives their lines; none if the order has too few. */
  public List<OrderLine> take(OrderItem item) {
    List<Candidate> chosen =
        candidates.stream()
            .filter(candidate -> candidate.ticket.line().matches(item))
            .limit(item.quantity())
            .sorted(Comparator.comparingInt(Candidate::line))
            .toList();
    if (chosen.size() < item.quantity()) {
      return List.of();
    }
    Set<Integer> numbers = new TreeSet<>();
    for (Candidate candidate : chosen) {
      returned.add(candidate.ticket);
      numbers.add(candidate.ticket.number());
    }
    candidates.removeIf(candidate -> numbers.contains(candidate.ticket.number()));
    named.removeAll(numbers);
    return linesOf(chosen);
  }

  public List<IssuedTicket> returnedTickets() {
    return returned;
  }

  public List<OrderLine> remainingLines() {
    return linesOf(candidates);
  }

  /** The lowest named ticket that no item has returned. */
  public OptionalInt missedNumber() {
    return named.stream().mapToInt(Integer::intValue).findFirst();
  }

  private List<OrderLine> linesOf(List<Candidate> tickets) {
    int[] quantities = new int[lines.size()];
    tickets.forEach(candidate -> quantities[candidate.line]++);
    List<OrderLine> result = new ArrayList<>();
    for (int line = 0; line < quantities.length; line++) {
      if (quantities[line] > 0) {
        result.add(lines.get(line).withQuantity(quantities[line]));
      }
    }
    return result;
  }
}
