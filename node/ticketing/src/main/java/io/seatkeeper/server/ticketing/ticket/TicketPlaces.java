package io.seatkeeper.server.ticketing.ticket;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
        .filter(each -> each.returned.stream().anyMatch(line -> line.event() == event))
        .mapToLong(Exchange::wallMillis)
        .max();
  }

  /** A ticket and the former ones of its event that it replaced: a scan of any counts for it. */
  public Stream<TicketPlace> withPredecessors(TicketPlace place) {
    return Stream.concat(
        Stream.of(place),
        former.stream()
            .filter(each -> each.replacement.equals(place))
            .map(FormerTicket::ticket)
            .filter(each -> each.event() == place.event()));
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

  /** The places of an order of which nothing was given back. */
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
   * The places of an order that was changed.
   *
   * @param first its original lines
   * @param lines its current lines
   */
  public static TicketPlaces of(
      List<OrderLine> first, List<Exchange> exchanges, List<OrderLine> lines, Areas areas) {
    return of(first, exchanges, lines, areas, TicketHistory.NONE, 0);
  }

  /**
   * The places of a changed order, with its resales and transfers.
   *
   * @param corrections all of the order's corrections; the exchanges are the last of them
   */
  public static TicketPlaces of(
      List<OrderLine> first,
      List<Exchange> exchanges,
      List<OrderLine> lines,
      Areas areas,
      TicketHistory history,
      int corrections) {
    HolderReplay replay = new HolderReplay(areas, history);
    int done = corrections - exchanges.size();
    int numberedAt =
        history.changesOf(TicketAction.NUMBER).stream()
            .mapToInt(TicketChange::corrections)
            .findFirst()
            .orElse(-1);
    // The audit log does not have the order of the first lines.
    TicketPlace.of(numberedAt == 0 && done == 0 ? history.numberedLines() : first)
        .forEach(replay::issueTicket);
    if (numberedAt >= 0 && numberedAt < done) {
      // The recorded lines were changed before the payment, so tickets are numbered by place.
      replay.renumber(
          first.stream()
              .sorted(
                  Comparator.comparingInt(OrderLine::event)
                      .thenComparingInt(OrderLine::object)
                      .thenComparing(OrderLine::ticketType))
              .toList());
    }
    for (Exchange exchange : exchanges) {
      if (done == numberedAt) {
        replay.renumber(history.numberedLines());
      }
      replay.transferUntil(done);
      replay.applyExchange(exchange, done++);
    }
    replay.transferUntil(Integer.MAX_VALUE);
    if (numberedAt < 0) {
      replay.renumber(lines);
    }
    List<Holder> holders = replay.holdersInLineOrder(lines);
    List<TicketPlace> places = holders.stream().map(holder -> holder.place).toList();
    List<FormerTicket> former = new ArrayList<>(replay.formerTickets(places));
    if (!exchanges.isEmpty()
        && history.transfers().isEmpty()
        && history.changesOf(TicketAction.RESELL).isEmpty()) {
      former.addAll(legacyAliases(lines, places, exchanges.getLast().wallMillis()));
    }
    return new TicketPlaces(
        places,
        holders.stream().map(holder -> holder.number).toList(),
        replay.resold,
        replay.returned,
        former,
        exchanges);
  }

  /** The names that earlier releases gave to the same places, where no ticket has them now. */
  private static List<FormerTicket> legacyAliases(
      List<OrderLine> lines, List<TicketPlace> places, long wallMillis) {
    List<TicketPlace> counted = TicketPlace.of(lines);
    List<FormerTicket> reused = new ArrayList<>();
    for (int at = 0; at < places.size(); at++) {
      TicketPlace name = counted.get(at);
      if (places.stream().noneMatch(name::hasSameName)) {
        reused.add(new FormerTicket(name, places.get(at), wallMillis));
      }
    }
    return reused;
  }

  private static final class Holder {
    private final List<TicketPlace> before = new ArrayList<>();
    private TicketPlace place;

    private int number;

    Holder(TicketPlace place, int number) {
      this.place = place;
      this.number = number;
    }

    void moveTo(TicketPlace other) {
      before.add(place);
      place = other;
    }
  }

  /** Tracks each ticket holder through the exchanges. */
  private static final class HolderReplay {
    private final Areas areas;
    private final List<Holder> holders = new ArrayList<>();

    /** The number of tickets ever issued for each area. */
    private final Map<Long, Integer> issuedCounts = new HashMap<>();

    private final TicketHistory history;
    private final Deque<TicketChange> transfers;
    private final Map<Integer, Integer> resold = new HashMap<>();
    private final Map<Integer, TicketPlace> returned = new TreeMap<>();
    private int lastNumber;

    HolderReplay(Areas areas, TicketHistory history) {
      this.areas = areas;
      this.history = history;
      this.transfers = new ArrayDeque<>(history.transfers());
    }

    /** Applies the transfers that were made after at most so many corrections. */
    void transferUntil(int corrections) {
      while (!transfers.isEmpty() && transfers.element().corrections() <= corrections) {
        TicketChange transfer = transfers.remove();
        holderOf(transfer)
            .ifPresent(
                holder ->
                    holder.moveTo(
                        holder.place.withOrdinal(history.ordinalAfter(transfer.transfer()))));
      }
    }

    private Optional<Holder> holderOf(TicketChange change) {
      return holders.stream()
          .filter(
              holder ->
                  change.isForTicket(
                      holder.place.event(), holder.place.object(), holder.place.ordinal()))
          .findFirst();
    }

    private boolean isRecipient(Holder holder) {
      return history.isTransferOrdinal(holder.place.ordinal());
    }

    /** Until their numbers were recorded, tickets were counted along the lines. */
    void renumber(List<OrderLine> lines) {
      List<Holder> ordered = holdersInLineOrder(lines);
      lastNumber = 0;
      resold.clear();
      returned.clear();
      ordered.forEach(holder -> holder.number = ++lastNumber);
    }

    void issueTicket(TicketPlace place) {
      holders.add(new Holder(place, ++lastNumber));
      issuedCounts.merge(objectKey(place.event(), place.object()), 1, Integer::sum);
    }

    void applyExchange(Exchange exchange, int correction) {
      Optional<Holder> seller =
          history.changesOf(TicketAction.RESELL).stream()
              .filter(resale -> resale.corrections() == correction)
              .findFirst()
              .flatMap(this::holderOf);
      seller.ifPresent(holder -> resold.put(correction, holder.number));
      List<Holder> leaving = new ArrayList<>();
      for (TicketPlace place : TicketPlace.of(exchange.returned())) {
        Holder last = seller.orElse(lastHolderOf(place));
        if (last != null) {
          holders.remove(last);
          leaving.add(last);
        }
      }
      Deque<TicketPlace> taken = new ArrayDeque<>();
      for (TicketPlace place : TicketPlace.of(exchange.taken())) {
        Holder stays =
            leaving.stream()
                .filter(holder -> holdsSameObject(holder, place))
                .findFirst()
                .orElse(null);
        if (stays == null) {
          taken.add(place);
        } else {
          // Only the price has changed: the ticket is still good.
          leaving.remove(stays);
          stays.place = stays.place.withTicketType(place.ticketType());
          holders.add(stays);
        }
      }
      for (TicketPlace place : taken) {
        TicketPlace next = place.withOrdinal(nextOrdinal(place));
        if (leaving.isEmpty()) {
          issueTicket(next);
        } else {
          Holder moved = leaving.removeFirst();
          moved.moveTo(isRecipient(moved) ? next.withOrdinal(moved.place.ordinal()) : next);
          holders.add(moved);
          issuedCounts.merge(objectKey(next.event(), next.object()), 1, Integer::sum);
        }
      }
      if (seller.isEmpty()) {
        leaving.forEach(holder -> returned.put(holder.number, holder.place));
      }
    }

    private int nextOrdinal(TicketPlace place) {
      return areas.isArea(place.event(), place.object())
          ? issuedCounts.getOrDefault(objectKey(place.event(), place.object()), 0)
          : 0;
    }

    /**
     * The latest holder of such a place. Earlier holders and transfer recipients keep theirs
     * longest.
     */
    private @Nullable Holder lastHolderOf(TicketPlace place) {
      Holder found = null;
      for (Holder holder : holders) {
        boolean same = holder.place.ticketType().equals(place.ticketType());
        boolean spared = found != null && isRecipient(holder);
        boolean replaces = holdsSameObject(holder, place) && same && !spared;
        found = replaces ? holder : found;
      }
      return found;
    }

    private static boolean holdsSameObject(Holder holder, TicketPlace place) {
      return holder.place.event() == place.event() && holder.place.object() == place.object();
    }

    private static long objectKey(int event, int object) {
      return ((long) event << Integer.SIZE) | object;
    }

    List<Holder> holdersInLineOrder(List<OrderLine> lines) {
      List<Holder> left = new ArrayList<>(holders);
      List<Holder> places = new ArrayList<>();
      for (TicketPlace place : TicketPlace.of(lines)) {
        Holder its =
            left.stream()
                .filter(
                    holder ->
                        holdsSameObject(holder, place)
                            && holder.place.ticketType().equals(place.ticketType()))
                .findFirst()
                .orElse(null);
        left.remove(its);
        // A trail that began later than the order does not know everybody.
        places.add(its == null ? new Holder(place, ++lastNumber) : its);
      }
      return places;
    }

    List<FormerTicket> formerTickets(List<TicketPlace> places) {
      List<FormerTicket> former = new ArrayList<>();
      for (Holder holder : holders) {
        for (TicketPlace place : holder.before) {
          if (places.stream().noneMatch(place::hasSameName)) {
            former.add(new FormerTicket(place, holder.place, 0));
          }
        }
      }
      return former;
    }
  }
}
