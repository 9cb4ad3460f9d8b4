package io.seatkeeper.core.issuing;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.IssuedTicket.State;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketHistory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives the places that a correction adds to the tickets that it returns, which so keep their
 * numbers and holders. Further places get new tickets, and further tickets leave the order.
 *
 * @param history tells which tickets were transferred
 * @param isArea whether a line is of a standing area
 */
public record TicketExchange(
    IssuedFacts facts, TicketHistory history, Predicate<OrderLine> isArea) {

  /**
   * The facts after a correction that leaves the order some tickets.
   *
   * @param returned in the order of the statement's returned lines
   * @param ending the state of the tickets that get no other place
   */
  public IssuedFacts apply(Statement statement, List<IssuedTicket> returned, State ending) {
    List<OrderLine> places =
        IssuedTicket.of(statement.added()).stream().map(IssuedTicket::line).toList();
    Map<Integer, IssuedTicket> staying = stayingTickets(returned, places);
    Deque<IssuedTicket> moving = new ArrayDeque<>(without(returned, List.copyOf(staying.values())));
    Map<Long, Integer> usedOrdinals = placesEverGained();
    int lastNumber = facts.allTickets().mapToInt(IssuedTicket::number).max().orElse(0);

    List<IssuedTicket> tickets = new ArrayList<>(without(facts.tickets(), returned));
    for (int at = 0; at < places.size(); at++) {
      OrderLine place = places.get(at);
      IssuedTicket stays = staying.get(at);
      if (stays != null) {
        tickets.add(stays.repriced(place));
        continue;
      }
      int ordinal =
          isArea.test(place) ? usedOrdinals.merge(place.objectKey(), 1, Integer::sum) - 1 : 0;
      IssuedTicket moves = moving.poll();
      if (moves == null) {
        tickets.add(new IssuedTicket(++lastNumber, place, ordinal, State.VALID, List.of()));
      } else {
        // A recipient's ordinal identifies the holder, so it moves with the ticket.
        boolean transferred = history.isTransferOrdinal(moves.ordinal());
        tickets.add(moves.movedTo(place, transferred ? moves.ordinal() : ordinal));
      }
    }
    return new IssuedFacts(
        tickets,
        Stream.concat(
                facts.removedTickets().stream(),
                moving.stream().map(ticket -> ticket.withState(ending)))
            .toList(),
        Stream.concat(facts.statements().stream(), Stream.of(statement)).toList(),
        0);
  }

  /** The returned tickets that get the same object again, by the index of their new place. */
  private static Map<Integer, IssuedTicket> stayingTickets(
      List<IssuedTicket> returned, List<OrderLine> places) {
    Map<Long, Deque<IssuedTicket>> byObject = new TreeMap<>();
    for (IssuedTicket ticket : returned) {
      byObject.computeIfAbsent(ticket.line().objectKey(), _ -> new ArrayDeque<>()).add(ticket);
    }
    Map<Integer, IssuedTicket> staying = new TreeMap<>();
    for (int at = 0; at < places.size(); at++) {
      Deque<IssuedTicket> tickets = byObject.get(places.get(at).objectKey());
      if (tickets != null && !tickets.isEmpty()) {
        staying.put(at, tickets.remove());
      }
    }
    return staying;
  }

  /**
   * By object. Each of these places has used an ordinal, which is never used again, because that
   * would make a cancelled code valid.
   */
  private Map<Long, Integer> placesEverGained() {
    Map<Long, Integer> total = new TreeMap<>();
    for (Statement statement : facts.statements()) {
      Map<Long, Integer> gains = new TreeMap<>();
      statement
          .added()
          .forEach(line -> gains.merge(line.objectKey(), line.quantity(), Integer::sum));
      statement
          .returned()
          .forEach(line -> gains.merge(line.objectKey(), -line.quantity(), Integer::sum));
      gains.forEach((object, gain) -> total.merge(object, Math.max(0, gain), Integer::sum));
    }
    return total;
  }

  private static List<IssuedTicket> without(List<IssuedTicket> tickets, List<IssuedTicket> others) {
    Set<Integer> numbers = new TreeSet<>();
    others.forEach(ticket -> numbers.add(ticket.number()));
    return tickets.stream().filter(ticket -> !numbers.contains(ticket.number())).toList();
  }
}
