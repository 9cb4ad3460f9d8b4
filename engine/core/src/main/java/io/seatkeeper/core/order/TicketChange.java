package io.seatkeeper.core.order;

import io.seatkeeper.core.command.OrderCommand.TicketAction;

/**
 * A return or transfer of one ticket.
 *
 * @param ordinal the ticket's ordinal before the change; for {@link TicketAction#NUMBER}, the
 *     line's quantity
 * @param corrections the number of the order's corrections before the change
 * @param transfer identifies a transfer; otherwise 0
 * @param buyerOrder the open or unpaid order that has claimed an offered ticket; otherwise empty
 */
public record TicketChange(
    TicketAction action,
    int event,
    int object,
    int ordinal,
    String ticketType,
    int corrections,
    long wallMillis,
    long transfer,
    String buyerOrder) {
  /** Whether it is about the ticket with this name. */
  public boolean isForTicket(int otherEvent, int otherObject, int otherOrdinal) {
    return event == otherEvent && object == otherObject && ordinal == otherOrdinal;
  }

  /** The ticket's place before the change. */
  public TicketPlace place() {
    return new TicketPlace(event, object, ordinal, ticketType);
  }

  /** An offered ticket whose place another order has booked; none if the reference is empty. */
  public TicketChange withBuyerOrder(String order) {
    return new TicketChange(
        action, event, object, ordinal, ticketType, corrections, wallMillis, transfer, order);
  }

  /** The same change after a restore has given its event another number. */
  public TicketChange withEvent(int otherEvent) {
    return new TicketChange(
        action,
        otherEvent,
        object,
        ordinal,
        ticketType,
        corrections,
        wallMillis,
        transfer,
        buyerOrder);
  }

  /** An offered ticket once its place is paid for. */
  public TicketChange asResold(int correctionsNow, long nowWallMillis) {
    return followedBy(TicketAction.RESELL, correctionsNow, nowWallMillis);
  }

  /** A later change of the same ticket. */
  public TicketChange followedBy(TicketAction next, int correctionsNow, long nowWallMillis) {
    return new TicketChange(
        next, event, object, ordinal, ticketType, correctionsNow, nowWallMillis, 0, "");
  }

  /** Whether a line has tickets like this one. */
  public boolean matchesLine(OrderLine line) {
    return line.event() == event && line.object() == object && line.ticketType().equals(ticketType);
  }
}
