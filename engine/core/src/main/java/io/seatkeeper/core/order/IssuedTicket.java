package io.seatkeeper.core.order;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * A ticket that an order has issued.
 *
 * @param number counts the order's tickets from 1; a ticket keeps it, and no other gets it. It is 0
 *     for a resold ticket whose number an earlier release gave to another
 * @param line its place, type and price, with a quantity of 1
 * @param ordinal tells the order's tickets for one object apart. One that {@link
 *     TicketHistory#isTransferOrdinal a transfer has issued} also identifies the ticket's holder
 * @param formerPlaces what its earlier codes name, oldest first
 */
public record IssuedTicket(
    int number, OrderLine line, int ordinal, State state, List<FormerPlace> formerPlaces) {
  public IssuedTicket {
    formerPlaces = List.copyOf(formerPlaces);
  }

  /** Whether a ticket admits its holder, and if not, why. */
  public enum State {
    VALID,
    CANCELLED,
    RESOLD
  }

  /**
   * The place and ordinal that a ticket had before an exchange or a transfer.
   *
   * @param reusedWallMillis the time from which an earlier release gave this ticket another's name;
   *     otherwise 0
   */
  public record FormerPlace(TicketPlace place, long reusedWallMillis) {}

  /** One new ticket for each place of some lines, numbered in their order. */
  public static List<IssuedTicket> of(List<OrderLine> lines) {
    List<TicketPlace> places = TicketPlace.of(lines);
    List<IssuedTicket> tickets = new ArrayList<>(places.size());
    for (OrderLine line : lines) {
      OrderLine single = line.withQuantity(1);
      for (int person = 0; person < line.quantity(); person++) {
        int ordinal = places.get(tickets.size()).ordinal();
        tickets.add(new IssuedTicket(tickets.size() + 1, single, ordinal, State.VALID, List.of()));
      }
    }
    return tickets;
  }

  public TicketPlace place() {
    return new TicketPlace(line.event(), line.object(), ordinal, line.ticketType());
  }

  public IssuedTicket withState(State newState) {
    return new IssuedTicket(number, line, ordinal, newState, formerPlaces);
  }

  /** The same ticket with another type or price, which keeps its code. */
  public IssuedTicket repriced(OrderLine newLine) {
    return new IssuedTicket(number, newLine, ordinal, state, formerPlaces);
  }

  /**
   * The same ticket with another place or ordinal, and therefore another code. A reused name admits
   * its bearer, so it ends with the code that it stood for.
   */
  public IssuedTicket movedTo(OrderLine newLine, int newOrdinal) {
    List<FormerPlace> former =
        Stream.concat(
                formerPlaces.stream().filter(place -> place.reusedWallMillis == 0),
                Stream.of(new FormerPlace(place(), 0)))
            .toList();
    return new IssuedTicket(number, newLine, newOrdinal, state, former);
  }

  IssuedTicket withEvents(IntUnaryOperator numbers) {
    return new IssuedTicket(
        number,
        line.withEvent(numbers.applyAsInt(line.event())),
        ordinal,
        state,
        formerPlaces.stream()
            .map(former ->
                new FormerPlace(
                    former.place.withEvent(numbers.applyAsInt(former.place.event())),
                    former.reusedWallMillis))
            .toList());
  }
}
