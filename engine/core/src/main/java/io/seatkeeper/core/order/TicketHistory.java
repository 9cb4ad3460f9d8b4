package io.seatkeeper.core.order;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.hash.StateHash;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An order's offered, resold and transferred tickets, oldest first. */
public record TicketHistory(List<TicketChange> changes) {
  public static final TicketHistory NONE = new TicketHistory(List.of());

  /** The ordinal that an order's first transfer gives its ticket. Later transfers count down. */
  public static final int MAX_ORDINAL = 0xFFFF;

  public TicketHistory {
    changes = List.copyOf(changes);
  }

  public List<TicketChange> changesOf(TicketAction action) {
    return changes.isEmpty()
        ? changes
        : changes.stream().filter(change -> change.action() == action).toList();
  }

  /** The tickets offered for return. They count only while the order is booked. */
  public List<TicketChange> offeredTickets() {
    return changesOf(TicketAction.OFFER_RETURN);
  }

  /** The offer of a ticket; null if it is not offered. */
  public @Nullable TicketChange offerOf(int event, int object, int ordinal) {
    return offeredTickets().stream()
        .filter(offer -> offer.isForTicket(event, object, ordinal))
        .findFirst()
        .orElse(null);
  }

  public List<TicketChange> transfers() {
    return changesOf(TicketAction.TRANSFER);
  }

  /** The ordinal that a transfer gave its ticket; -1 if there was no such transfer. */
  public int ordinalAfter(long transfer) {
    List<TicketChange> transfers = transfers();
    for (int i = 0; i < transfers.size(); i++) {
      if (transfers.get(i).transfer() == transfer) {
        return MAX_ORDINAL - i;
      }
    }
    return -1;
  }

  /** Whether a transfer has issued this ordinal. */
  public boolean isTransferOrdinal(int ordinal) {
    return ordinal > MAX_ORDINAL - transfers().size();
  }

  /** The lines without the offered tickets, whose places the order no longer occupies. */
  public List<OrderLine> withoutOffered(List<OrderLine> lines) {
    List<OrderLine> left = changes.isEmpty() ? lines : new ArrayList<>(lines);
    for (TicketChange ticket : offeredTickets()) {
      for (int i = 0; i < left.size(); i++) {
        OrderLine line = left.get(i);
        if (ticket.matchesLine(line)) {
          left.remove(i);
          if (line.quantity() > 1) {
            left.add(i, line.withQuantity(line.quantity() - 1));
          }
          break;
        }
      }
    }
    return left;
  }

  /** The number of offered tickets for an object. */
  public int offeredCount(int event, int object) {
    return (int)
        offeredTickets().stream()
            .filter(offer -> offer.event() == event && offer.object() == object)
            .count();
  }

  /** The history with the lines by which tickets are numbered, unless it has them. */
  public TicketHistory withNumbering(List<OrderLine> lines, int corrections) {
    return !changesOf(TicketAction.NUMBER).isEmpty()
        ? this
        : new TicketHistory(
            Stream.concat(
                    lines.stream()
                        .map(line ->
                            new TicketChange(
                                TicketAction.NUMBER,
                                line.event(),
                                line.object(),
                                line.quantity(),
                                line.ticketType(),
                                corrections,
                                0,
                                0,
                                "")),
                    changes.stream())
                .toList());
  }

  /** Those lines, without prices; none while the order's own lines number its tickets. */
  public List<OrderLine> numberedLines() {
    return changesOf(TicketAction.NUMBER).stream()
        .map(line ->
            new OrderLine(line.event(), line.object(), line.ordinal(), line.ticketType(), 0, 0))
        .toList();
  }

  public TicketHistory withChange(TicketChange change) {
    return new TicketHistory(Stream.concat(changes.stream(), Stream.of(change)).toList());
  }

  public TicketHistory withoutChange(TicketChange change) {
    return new TicketHistory(changes.stream().filter(other -> !other.equals(change)).toList());
  }

  /** Folds the history into its order's term of the state hash; an empty one changes nothing. */
  public long foldIntoHash(long before) {
    long term = before;
    for (TicketChange change : changes) {
      term = StateHash.fold(StateHash.fold(~term, change.action().number()), change.event());
      term = StateHash.fold(StateHash.fold(term, change.object()), change.ordinal());
      term = StateHash.fold(StateHash.fold(term, change.corrections()), change.wallMillis());
      term = StateHash.fold(term, change.transfer());
      term = StateHash.fold(term, StateHash.of(change.ticketType()));
      term = StateHash.fold(term, StateHash.of(change.buyerOrder()));
    }
    return term;
  }
}
