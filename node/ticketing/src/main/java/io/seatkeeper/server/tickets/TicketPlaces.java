package io.seatkeeper.server.tickets;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.server.orders.TicketPlace;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An order's seats and standing places with their ticket identifiers. Identifiers are stable:
 * returning a seat removes its own ticket and affects no other.
 *
 * @param places in the order of its lines
 * @param numbers of each place, from 1; a ticket keeps its number, and no other gets it
 * @param resold the numbers of resold tickets, by the correction that ended each
 * @param returned the tickets that corrections took back without a replacement, by number
 * @param former tickets whose owners got another place
 */
public record TicketPlaces(
    List<TicketPlace> places,
    List<Integer> numbers,
    Map<Integer, Integer> resold,
    Map<Integer, TicketPlace> returned,
    List<FormerTicket> former,
    List<Exchange> exchanges) {
  public TicketPlaces {
    places = List.copyOf(places);
    former = List.copyOf(former);
  }

  /** The time at which the paid order last returned a ticket of an event; empty if it never did. */
  public OptionalLong returnedWallMillis(int event) {
    return exchanges.stream()
        .filter(exchange -> exchange.returned.stream().anyMatch(line -> line.event() == event))
        .mapToLong(Exchange::wallMillis)
        .max();
  }

  /** A ticket and the former ones of its event that it replaced: a scan of any counts for it. */
  public Stream<TicketPlace> withPredecessors(TicketPlace place) {
    return Stream.concat(
        Stream.of(place),
        former.stream()
            .filter(entry -> entry.replacement.equals(place))
            .map(FormerTicket::ticket)
            .filter(ticket -> ticket.event() == place.event()));
  }

  /** The lines that an order returned, and those that it got instead. */
  public record Exchange(long wallMillis, List<OrderLine> returned, List<OrderLine> taken) {}

  /**
   * A ticket that has been replaced.
   *
   * @param replacement its replacement
   * @param reusedWallMillis the time from which this name referred to the new place, or 0: earlier
   *     releases renamed all tickets of an area when one was returned
   */
  public record FormerTicket(TicketPlace ticket, TicketPlace replacement, long reusedWallMillis) {
    /** Whether another person has the ticket now. A change of seats keeps a recipient's ordinal. */
    public boolean isTransferred(TicketHistory history) {
      return history.isTransferOrdinal(replacement.ordinal())
          && ticket.ordinal() != replacement.ordinal();
    }
  }

  /** Distinguishes areas from single-person objects, whose tickets always have the same name. */
  @FunctionalInterface
  public interface Areas {
    boolean isArea(int event, int object);
  }

  /** The places of an order that was never changed. */
  public static TicketPlaces of(List<OrderLine> lines) {
    List<TicketPlace> places = TicketPlace.of(lines);
    return new TicketPlaces(
        places,
        IntStream.rangeClosed(1, places.size()).boxed().toList(),
        Map.of(),
        Map.of(),
        List.of(),
        List.of());
  }

  /**
   * The places of a changed order, found by replaying its exchanges, resales and transfers.
   *
   * @param paidLines its lines when it was paid, according to the audit log
   * @param lines its current lines
   * @param corrections all of the order's corrections; the exchanges are the last of them
   */
  public static TicketPlaces of(
      List<OrderLine> paidLines,
      List<Exchange> exchanges,
      List<OrderLine> lines,
      Areas areas,
      TicketHistory history,
      int corrections) {
    int correction = corrections - exchanges.size();
    TicketReplay replay = ticketsAtPayment(paidLines, areas, history, correction);
    for (Exchange exchange : exchanges) {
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
