package io.seatkeeper.simulation.issuing;

import static io.seatkeeper.simulation.issuing.IssuingRules.isSameObject;
import static io.seatkeeper.simulation.issuing.IssuingRules.singles;

import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.IssuedTicket.State;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Model rules for the tickets that one correction returns, and for what becomes of them. */
public final class NaiveReturn {
  private final OrderView order;
  private final IssuedFacts facts;

  /** Otherwise the tickets only stand for the places of the lines, and are thrown away. */
  private final boolean keepsTickets;

  private final List<Integer> named;

  /** The tickets that each of the order's lines still has. */
  private final List<List<IssuedTicket>> byLine = new ArrayList<>();

  private final List<IssuedTicket> returned = new ArrayList<>();
  private final List<OrderLine> returnedLines = new ArrayList<>();

  public NaiveReturn(OrderView order, int featureVersion, List<Integer> named) {
    IssuedFacts known = IssuingRules.known(order, featureVersion);
    IssuedFacts kept = IssuingRules.hasTickets(order) ? known : null;
    this.order = order;
    this.facts = kept == null ? IssuingRules.sale(order) : kept;
    this.keepsTickets = kept != null;
    this.named = named;
    List<IssuedTicket> left = new ArrayList<>(facts.tickets());
    for (OrderLine line : order.lines()) {
      byLine.add(new ArrayList<>(left.subList(0, line.quantity())));
      left.subList(0, line.quantity()).clear();
    }
  }

  /** Returns whether the order had enough tickets for the item. */
  public boolean take(OrderItem item) {
    List<IssuedTicket> chosen = new ArrayList<>();
    for (int rank = 0; rank < 4; rank++) {
      for (List<IssuedTicket> tickets : byLine) {
        for (IssuedTicket ticket : tickets.reversed()) {
          if (chosen.size() < item.quantity() && rankOf(ticket) == rank && fits(ticket, item)) {
            chosen.add(ticket);
          }
        }
      }
    }
    for (List<IssuedTicket> tickets : byLine) {
      List<IssuedTicket> ofLine = chosen.stream().filter(tickets::contains).toList();
      if (!ofLine.isEmpty()) {
        tickets.removeAll(ofLine);
        returned.addAll(ofLine);
        returnedLines.add(ofLine.getFirst().line().withQuantity(ofLine.size()));
      }
    }
    return chosen.size() == item.quantity();
  }

  private int rankOf(IssuedTicket ticket) {
    return (named.contains(ticket.number()) ? 0 : 2) + (isTransferred(ticket) ? 1 : 0);
  }

  private boolean isTransferred(IssuedTicket ticket) {
    return ticket.ordinal() > 65_535 - order.annotations().tickets().transfers().size();
  }

  private static boolean fits(IssuedTicket ticket, OrderItem item) {
    return ticket.line().event() == item.event()
        && ticket.line().object() == item.object()
        && List.of("", ticket.line().ticketType()).contains(item.ticketType());
  }

  public void checkNamed() {
    for (int number : named.stream().sorted().toList()) {
      ModelRejection.throwIf(
          returned.stream().noneMatch(ticket -> ticket.number() == number),
          Rejection.NOT_BOOKED_BY_ORDER,
          order.reference() + "-" + number);
    }
  }

  public void checkLimit(List<OrderLine> added) {
    int places = singles(added).size();
    for (Statement statement : facts.statements()) {
      places += singles(statement.added()).size();
    }
    ModelRejection.throwIf(
        keepsTickets && !added.isEmpty() && places > 20_000,
        Rejection.TOO_MUCH_STATE,
        "tickets of an order");
  }

  public List<OrderLine> returnedLines() {
    return returnedLines;
  }

  public List<OrderLine> remainingLines() {
    return byLine.stream()
        .filter(tickets -> !tickets.isEmpty())
        .map(tickets -> tickets.getFirst().line().withQuantity(tickets.size()))
        .toList();
  }

  /**
   * The corrected order with its facts.
   *
   * @param ending the state of returned tickets without a new place
   */
  public OrderView applyTo(
      OrderView after, List<OrderLine> added, Predicate<OrderLine> isArea, State ending) {
    if (!keepsTickets) {
      return after;
    }
    if (!IssuingRules.hasTickets(after)) {
      IssuedTicket last = returned.getFirst();
      return after.withIssued(IssuingRules.replace(facts, last, last.withState(ending)));
    }
    List<IssuedTicket> waiting = new ArrayList<>(returned);
    List<OrderLine> places = singles(added);
    IssuedTicket[] given = new IssuedTicket[places.size()];
    for (int at = 0; at < given.length; at++) {
      for (IssuedTicket ticket : waiting) {
        if (isSameObject(ticket.line(), places.get(at))) {
          given[at] = ticket.repriced(places.get(at));
          waiting.remove(ticket);
          break;
        }
      }
    }
    int lastNumber = facts.allTickets().mapToInt(IssuedTicket::number).max().orElse(0);
    List<OrderLine> gained = new ArrayList<>();
    for (int at = 0; at < given.length; at++) {
      OrderLine place = places.get(at);
      if (given[at] == null) {
        int ordinal = isArea.test(place) ? gainedEarlier(place) + count(gained, place) : 0;
        gained.add(place);
        if (waiting.isEmpty()) {
          given[at] = new IssuedTicket(++lastNumber, place, ordinal, State.VALID, List.of());
        } else {
          IssuedTicket ticket = waiting.removeFirst();
          given[at] =
              IssuingRules.moved(ticket, place, isTransferred(ticket) ? ticket.ordinal() : ordinal);
        }
      }
    }
    List<IssuedTicket> tickets = new ArrayList<>();
    byLine.forEach(tickets::addAll);
    tickets.addAll(List.of(given));
    List<IssuedTicket> removed = new ArrayList<>(facts.removedTickets());
    waiting.forEach(ticket -> removed.add(ticket.withState(ending)));
    long adjustment = after.corrections().adjustmentTotal() - order.corrections().adjustmentTotal();
    List<Statement> statements = new ArrayList<>(facts.statements());
    statements.add(new Statement(after.changedWallMillis(), returnedLines, added, adjustment));
    return after.withIssued(new IssuedFacts(tickets, removed, statements, 0));
  }

  private int gainedEarlier(OrderLine place) {
    int total = 0;
    for (Statement statement : facts.statements()) {
      total += Math.max(0, count(statement.added(), place) - count(statement.returned(), place));
    }
    return total;
  }

  private static int count(List<OrderLine> lines, OrderLine place) {
    return (int) singles(lines).stream().filter(line -> isSameObject(line, place)).count();
  }
}
