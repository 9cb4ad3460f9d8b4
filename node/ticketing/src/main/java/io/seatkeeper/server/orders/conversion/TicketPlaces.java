package io.seatkeeper.server.orders.conversion;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.IssuedFacts.FormerTicket;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The tickets that earlier releases worked out for an order, with the names and numbers that its
 * buyer has.
 *
 * @param places in the order of its lines
 * @param numbers of each place, from 1; a ticket keeps its number, and no other gets it
 * @param resold the numbers of resold tickets, by the correction that ended each
 * @param returned the tickets that corrections took back without a replacement, by number
 * @param former tickets whose owners got another place
 */
record TicketPlaces(
    List<TicketPlace> places,
    List<Integer> numbers,
    Map<Integer, Integer> resold,
    Map<Integer, TicketPlace> returned,
    List<FormerTicket> former) {
  TicketPlaces {
    places = List.copyOf(places);
    former = List.copyOf(former);
  }

  /** Distinguishes areas from single-person objects, whose tickets always have the same name. */
  @FunctionalInterface
  interface Areas {
    boolean isArea(int event, int object);
  }

  /** The places of an order that was never changed. */
  static TicketPlaces of(List<OrderLine> lines) {
    List<TicketPlace> places = TicketPlace.of(lines);
    return new TicketPlaces(
        places,
        IntStream.rangeClosed(1, places.size()).boxed().toList(),
        Map.of(),
        Map.of(),
        List.of());
  }

  /**
   * The places of a changed order, found by replaying its exchanges, resales and transfers.
   *
   * @param paidLines its lines when it was paid, according to the audit log
   * @param lines its current lines
   * @param corrections all of the order's corrections; the exchanges are the last of them
   */
  static TicketPlaces of(
      List<OrderLine> paidLines,
      List<Statement> exchanges,
      List<OrderLine> lines,
      Areas areas,
      TicketHistory history,
      int corrections) {
    int correction = corrections - exchanges.size();
    TicketReplay replay = ticketsAtPayment(paidLines, areas, history, correction);
    for (Statement exchange : exchanges) {
      LegacyTicketRules.renumberIfRecordedAt(replay, history, correction);
      replay.transferUntil(correction);
      replay.applyExchange(exchange, correction);
      correction++;
    }
    replay.transferUntil(Integer.MAX_VALUE);
    LegacyTicketRules.renumberIfNeverRecorded(replay, history, lines);
    return replay.toPlaces(lines, exchanges);
  }

  /**
   * Issues the tickets that the order had when it was paid.
   *
   * @param earlierCorrections the number of corrections before the payment
   */
  private static TicketReplay ticketsAtPayment(
      List<OrderLine> paidLines, Areas areas, TicketHistory history, int earlierCorrections) {
    OptionalInt recordedAt = numberingCorrection(history);
    if (earlierCorrections == 0 && recordedAt.equals(OptionalInt.of(0))) {
      // These are the paid lines in their original sequence, which the audit log does not keep.
      return new TicketReplay(history.numberedLines(), areas, history);
    }
    TicketReplay replay = new TicketReplay(paidLines, areas, history);
    if (recordedAt.isPresent() && recordedAt.getAsInt() < earlierCorrections) {
      numberByPlace(replay, paidLines);
    }
    return replay;
  }

  /**
   * Numbers the tickets of an order whose recorded lines were changed before it was paid. Nothing
   * stores the sequence of the paid lines, so sorting them is what makes the numbers stable.
   */
  private static void numberByPlace(TicketReplay replay, List<OrderLine> paidLines) {
    replay.renumber(
        paidLines.stream()
            .sorted(
                Comparator.comparingInt(OrderLine::event)
                    .thenComparingInt(OrderLine::object)
                    .thenComparing(OrderLine::ticketType))
            .toList());
  }

  /** The order's correction count when it recorded the lines that number its tickets. */
  static OptionalInt numberingCorrection(TicketHistory history) {
    return history.changesOf(TicketAction.NUMBER).stream()
        .mapToInt(TicketChange::corrections)
        .findFirst();
  }
}
