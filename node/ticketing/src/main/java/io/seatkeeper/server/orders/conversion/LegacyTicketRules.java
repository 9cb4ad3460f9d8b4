package io.seatkeeper.server.orders.conversion;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.IssuedFacts.FormerTicket;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The rules for orders that earlier releases changed. Their tickets are printed and in buyers'
 * hands, so they must keep the numbers and names that those releases gave them.
 */
final class LegacyTicketRules {
  private LegacyTicketRules() {}

  /**
   * Before feature version 24, an order recorded no numbering: after every change, its tickets were
   * counted along its current lines again. That still holds for an order that has recorded none.
   */
  static void renumberIfNeverRecorded(
      TicketReplay replay, TicketHistory history, List<OrderLine> lines) {
    if (history.changesOf(TicketAction.NUMBER).isEmpty()) {
      replay.renumber(lines);
    }
  }

  /**
   * An order that was changed before feature version 24 records its numbering at its first change
   * after the switch. From that correction on, its tickets keep the numbers that they had then.
   */
  static void renumberIfRecordedAt(TicketReplay replay, TicketHistory history, int correction) {
    if (TicketPlaces.numberingCorrection(history).equals(OptionalInt.of(correction))) {
      replay.renumber(history.numberedLines());
    }
  }

  /**
   * Earlier releases named an area's tickets by counting along the current lines, so returning one
   * renamed the others. Each such name that no ticket has now is an alias of the ticket in the same
   * position. Those releases had no transfers or resales, so an order with either has no aliases.
   */
  static List<FormerTicket> aliases(
      List<OrderLine> lines,
      List<TicketPlace> places,
      List<Statement> exchanges,
      TicketHistory history) {
    if (exchanges.isEmpty()
        || !history.transfers().isEmpty()
        || !history.changesOf(TicketAction.RESELL).isEmpty()) {
      return List.of();
    }
    List<TicketPlace> oldNames = TicketPlace.of(lines);
    long renamedWallMillis = exchanges.getLast().wallMillis();
    return IntStream.range(0, places.size())
        .filter(at -> places.stream().noneMatch(oldNames.get(at)::hasSameName))
        .mapToObj(at -> new FormerTicket(oldNames.get(at), places.get(at), renamedWallMillis))
        .toList();
  }
}
