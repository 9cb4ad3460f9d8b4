package io.seatkeeper.core.order;

import io.seatkeeper.core.order.IssuedTicket.State;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The tickets that an order has issued, and what its receipts said. {@code docs/adr/0086} explains
 * which orders store them.
 *
 * @param tickets one for each place of the order's lines, in their order, even after it has ended
 * @param removedTickets those that left the order while it kept others
 * @param statements its sale, then each correction that left it tickets
 * @param endedWallMillis when it lost its last tickets; 0 if it has not
 */
public record IssuedFacts(
    List<IssuedTicket> tickets,
    List<IssuedTicket> removedTickets,
    List<Statement> statements,
    long endedWallMillis) {
  /** Of an order that never had tickets. */
  public static final IssuedFacts NOTHING = new IssuedFacts(List.of(), List.of(), List.of(), 0);

  public IssuedFacts {
    tickets = List.copyOf(tickets);
    removedTickets = List.copyOf(removedTickets);
    statements = List.copyOf(statements);
  }

  /**
   * A place that a ticket's earlier code names.
   *
   * @param replacement the place that the ticket has now
   * @param reusedWallMillis as in {@link IssuedTicket.FormerPlace}
   */
  public record FormerTicket(TicketPlace ticket, TicketPlace replacement, long reusedWallMillis) {
    /** Whether another person has the ticket now. A change of seats keeps a recipient's ordinal. */
    public boolean isTransferred(TicketHistory history) {
      return history.isTransferOrdinal(replacement.ordinal())
          && ticket.ordinal() != replacement.ordinal();
    }
  }

  public static IssuedFacts ofSale(List<OrderLine> lines, long total, long wallMillis) {
    Statement sale = Statement.of(wallMillis, List.of(), lines, total);
    return new IssuedFacts(IssuedTicket.of(lines), List.of(), List.of(sale), 0);
  }

  public boolean isNothing() {
    return tickets.isEmpty();
  }

  /** The tickets; if none was issued, those that the order's lines would get. */
  public List<IssuedTicket> ticketsOr(List<OrderLine> lines) {
    return isNothing() ? IssuedTicket.of(lines) : tickets;
  }

  /** The removed tickets, then the others. */
  public Stream<IssuedTicket> allTickets() {
    return Stream.concat(removedTickets.stream(), tickets.stream());
  }

  /** The earlier places of the order's tickets. */
  public List<FormerTicket> formerTickets() {
    Set<TicketPlace> current = currentCodes();
    return tickets.stream().flatMap(ticket -> formerTicketsOf(ticket, current)).toList();
  }

  /** Gives a ticket's place and its earlier ones in the same event: a scan of any counts for it. */
  public Function<IssuedTicket, List<TicketPlace>> scannedPlaces() {
    Set<TicketPlace> current = currentCodes();
    return ticket ->
        Stream.concat(
                Stream.of(ticket.place()),
                formerTicketsOf(ticket, current)
                    .map(FormerTicket::ticket)
                    .filter(place -> place.event() == ticket.line().event()))
            .toList();
  }

  private Set<TicketPlace> currentCodes() {
    Set<TicketPlace> places =
        new TreeSet<>(
            Comparator.comparingInt(TicketPlace::event)
                .thenComparingInt(TicketPlace::object)
                .thenComparingInt(TicketPlace::ordinal));
    tickets.forEach(ticket -> places.add(ticket.place()));
    return places;
  }

  /** A seat's code belongs to whichever of the order's tickets has that seat now. */
  private static Stream<FormerTicket> formerTicketsOf(
      IssuedTicket ticket, Set<TicketPlace> current) {
    return ticket.formerPlaces().stream()
        .filter(former -> !current.contains(former.place()))
        .map(former -> new FormerTicket(former.place(), ticket.place(), former.reusedWallMillis()));
  }

  /** The last time at which a correction returned a ticket of an event; empty if none did. */
  public OptionalLong returnedWallMillis(int event) {
    return statements.stream()
        .filter(statement -> hasEvent(statement.returned(), event))
        .mapToLong(Statement::wallMillis)
        .max();
  }

  /** The time at which an event first appeared on a receipt. There must be a statement. */
  public long firstBilledMillis(int event) {
    return statements.stream()
        .filter(statement -> hasEvent(statement.added(), event))
        .findFirst()
        .orElse(statements.getFirst())
        .wallMillis();
  }

  private static boolean hasEvent(List<OrderLine> lines, int event) {
    return lines.stream().anyMatch(line -> line.event() == event);
  }

  /** Replaces the ticket of a place and type, if there is one. */
  public IssuedFacts withTicket(TicketPlace place, UnaryOperator<IssuedTicket> change) {
    return new IssuedFacts(
        tickets.stream()
            .map(ticket -> ticket.place().equals(place) ? change.apply(ticket) : ticket)
            .toList(),
        removedTickets,
        statements,
        endedWallMillis);
  }

  /** Adds a correction that changes no ticket. */
  public IssuedFacts with(Statement statement) {
    List<Statement> all = Stream.concat(statements.stream(), Stream.of(statement)).toList();
    return new IssuedFacts(tickets, removedTickets, all, endedWallMillis);
  }

  /** Cancels the tickets that are still valid. */
  public IssuedFacts ended(long wallMillis) {
    return new IssuedFacts(
        tickets.stream()
            .map(ticket ->
                ticket.state() == State.VALID ? ticket.withState(State.CANCELLED) : ticket)
            .toList(),
        removedTickets,
        statements,
        wallMillis);
  }

  /** The same facts after a restore has given their events other numbers. */
  public IssuedFacts withEvents(IntUnaryOperator numbers) {
    return new IssuedFacts(
        tickets.stream().map(ticket -> ticket.withEvents(numbers)).toList(),
        removedTickets.stream().map(ticket -> ticket.withEvents(numbers)).toList(),
        statements.stream().map(statement -> statement.withEvents(numbers)).toList(),
        endedWallMillis);
  }
}
