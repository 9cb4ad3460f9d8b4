package io.seatkeeper.simulation.issuing;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.OrderCommand.ConvertOrder;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.IssuedTicket.FormerPlace;
import io.seatkeeper.core.order.IssuedTicket.State;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Model rules for when an order stores its issued facts, and for its sale, transfers and end. */
public final class IssuingRules {
  private IssuingRules() {}

  public static boolean hasTickets(OrderView order) {
    return order.state() == OrderState.CAPTURED
        || (order.state() == OrderState.CONFIRMED && order.payment().isEmpty());
  }

  /** The issued facts that an order's other fields imply; null if they imply none. */
  private static @Nullable IssuedFacts implied(OrderView order) {
    if (hasTickets(order)) {
      boolean changed =
          !order.ledger().isEmpty() || !order.annotations().tickets().transfers().isEmpty();
      return changed ? null : sale(order);
    }
    return switch (order.state()) {
      case REFUND_DUE, REFUNDED -> null;
      case CANCELLED -> order.charged() == 0 ? null : IssuedFacts.NOTHING;
      default -> IssuedFacts.NOTHING;
    };
  }

  /** The facts that the order's next change carries on; null if there are none. */
  public static @Nullable IssuedFacts known(OrderView order, int featureVersion) {
    IssuedFacts stored = order.annotations().issued();
    return stored != null || featureVersion < 33 ? stored : implied(order);
  }

  /** An order after any change but a restore. */
  public static OrderView afterChange(OrderView before, OrderView after, int featureVersion) {
    IssuedFacts stored = after.annotations().issued();
    IssuedFacts facts = stored == null ? known(before, featureVersion) : stored;
    if (facts == null || (stored == null && implied(after) != null)) {
      return after;
    }
    if (!hasTickets(before) && hasTickets(after)) {
      facts = sale(after);
    } else if (hasTickets(before) && !hasTickets(after)) {
      List<IssuedTicket> tickets = new ArrayList<>(facts.tickets());
      tickets.replaceAll(
          ticket -> ticket.state() == State.RESOLD ? ticket : ticket.withState(State.CANCELLED));
      facts =
          new IssuedFacts(
              tickets, facts.removedTickets(), facts.statements(), after.changedWallMillis());
    }
    return after.withIssued(facts);
  }

  static IssuedFacts sale(OrderView order) {
    List<IssuedTicket> tickets = new ArrayList<>();
    long adjustment = order.total();
    for (OrderLine line : singles(order.lines())) {
      int ordinal =
          (int) tickets.stream().filter(other -> isSameObject(other.line(), line)).count();
      tickets.add(new IssuedTicket(tickets.size() + 1, line, ordinal, State.VALID, List.of()));
      adjustment -= line.price() + line.fee();
    }
    Statement sale = new Statement(order.changedWallMillis(), List.of(), order.lines(), adjustment);
    return new IssuedFacts(tickets, List.of(), List.of(sale), 0);
  }

  /** The order's ticket for a place; null if it has none. */
  public static @Nullable IssuedTicket find(IssuedFacts facts, TicketPlace place) {
    return facts.tickets().stream()
        .filter(ticket -> ticket.place().equals(place))
        .findFirst()
        .orElse(null);
  }

  public static IssuedFacts withTransfer(IssuedFacts facts, IssuedTicket ticket, int ordinal) {
    return replace(facts, ticket, moved(ticket, ticket.line(), ordinal));
  }

  static IssuedFacts replace(IssuedFacts facts, IssuedTicket before, IssuedTicket after) {
    List<IssuedTicket> tickets = new ArrayList<>(facts.tickets());
    tickets.set(tickets.indexOf(before), after);
    return new IssuedFacts(tickets, facts.removedTickets(), facts.statements(), 0);
  }

  static IssuedTicket moved(IssuedTicket ticket, OrderLine line, int ordinal) {
    List<FormerPlace> former = new ArrayList<>(ticket.formerPlaces());
    former.removeIf(place -> place.reusedWallMillis() > 0);
    former.add(new FormerPlace(ticket.place(), 0));
    return new IssuedTicket(ticket.number(), line, ordinal, State.VALID, former);
  }

  /** The order with the facts of a command; the same one if it needs none. */
  public static OrderView convert(ConvertOrder command, OrderView order) {
    if (known(order, 33) != null) {
      return order;
    }
    ModelRejection.throwIf(
        command.changedWallMillis() != order.changedWallMillis()
            || command.corrections() != order.corrections().count()
            || command.transfers() != order.annotations().tickets().transfers().size(),
        Rejection.ORDER_CORRECTED,
        order.reference());
    IssuedFacts facts;
    try {
      facts = OrderCodec.decodeFacts(command.facts());
    } catch (UnreadableException _) {
      throw ModelRejection.of(Rejection.MALFORMED_COMMAND, "facts");
    }
    ModelRejection.throwIf(!fits(facts, order), Rejection.MALFORMED_COMMAND, "facts");
    return order.withIssued(facts);
  }

  private static boolean fits(IssuedFacts facts, OrderView order) {
    if (facts.equals(IssuedFacts.NOTHING)) {
      return !hasTickets(order);
    }
    return facts.tickets().stream().map(IssuedTicket::line).toList().equals(singles(order.lines()))
        && facts.tickets().stream()
            .allMatch(ticket -> (ticket.state() == State.VALID) == hasTickets(order))
        && facts.statements().stream().mapToLong(Statement::amount).sum() == order.total();
  }

  /** A line for each ticket. */
  static List<OrderLine> singles(List<OrderLine> lines) {
    List<OrderLine> singles = new ArrayList<>();
    for (OrderLine line : lines) {
      for (int count = 0; count < line.quantity(); count++) {
        singles.add(line.withQuantity(1));
      }
    }
    return singles;
  }

  static boolean isSameObject(OrderLine one, OrderLine other) {
    return one.event() == other.event() && one.object() == other.object();
  }
}
