package io.seatkeeper.server.orders.conversion;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.IssuedFacts.FormerTicket;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.server.orders.conversion.TicketPlaces.Areas;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Follows each of an order's ticket holders through its exchanges, resales and transfers. */
final class TicketReplay {
  private final Areas areas;
  private final List<Holder> holders = new ArrayList<>();

  /** The number of tickets ever issued for each area. */
  private final Map<Long, Integer> issuedCounts = new HashMap<>();

  private final TicketHistory history;
  private final Deque<TicketChange> transfers;
  private final Map<Integer, Integer> resold = new HashMap<>();
  private final Map<Integer, TicketPlace> returned = new TreeMap<>();
  private int lastNumber;

  /** Starts with one ticket for each place of the lines, numbered in that order. */
  TicketReplay(List<OrderLine> lines, Areas areas, TicketHistory history) {
    this.areas = areas;
    this.history = history;
    this.transfers = new ArrayDeque<>(history.transfers());
    TicketPlace.of(lines).forEach(this::issueTicket);
  }

  /** The tickets as they are after the steps so far, in the order of the current lines. */
  TicketPlaces toPlaces(List<OrderLine> lines, List<Statement> exchanges) {
    List<Holder> ordered = holdersInLineOrder(lines);
    List<TicketPlace> places = ordered.stream().map(holder -> holder.place).toList();
    List<Integer> numbers = ordered.stream().map(holder -> holder.number).toList();
    List<FormerTicket> former = formerTickets(places);
    former.addAll(LegacyTicketRules.aliases(lines, places, exchanges, history));
    return new TicketPlaces(places, numbers, resold, returned, former);
  }

  /** Applies the transfers that were made while the order had at most this many corrections. */
  void transferUntil(int corrections) {
    while (!transfers.isEmpty() && transfers.element().corrections() <= corrections) {
      TicketChange transfer = transfers.remove();
      holderOf(transfer)
          .ifPresent(holder ->
              holder.moveTo(holder.place.withOrdinal(history.ordinalAfter(transfer.transfer()))));
    }
  }

  private Optional<Holder> holderOf(TicketChange change) {
    return holders.stream()
        .filter(holder ->
            change.isForTicket(holder.place.event(), holder.place.object(), holder.place.ordinal()))
        .findFirst();
  }

  private boolean isRecipient(Holder holder) {
    return history.isTransferOrdinal(holder.place.ordinal());
  }

  /** Numbers the current tickets from 1 along the lines, and discards the numbers of ended ones. */
  void renumber(List<OrderLine> lines) {
    List<Holder> ordered = holdersInLineOrder(lines);
    lastNumber = 0;
    resold.clear();
    returned.clear();
    ordered.forEach(holder -> holder.number = ++lastNumber);
  }

  private void issueTicket(TicketPlace place) {
    holders.add(new Holder(place, ++lastNumber));
    issuedCounts.merge(objectKey(place.event(), place.object()), 1, Integer::sum);
  }

  void applyExchange(Statement exchange, int correction) {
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
    for (TicketPlace place : TicketPlace.of(exchange.added())) {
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
   * Chooses who loses a returned place. Standing places are interchangeable, so it is the holder
   * who got one last. A transfer's recipient is skipped if an earlier holder can be taken instead.
   */
  private @Nullable Holder lastHolderOf(TicketPlace place) {
    Holder lastHolder = null;
    for (Holder holder : holders) {
      boolean same = holder.place.ticketType().equals(place.ticketType());
      boolean spared = lastHolder != null && isRecipient(holder);
      boolean replaces = holdsSameObject(holder, place) && same && !spared;
      lastHolder = replaces ? holder : lastHolder;
    }
    return lastHolder;
  }

  private static boolean holdsSameObject(Holder holder, TicketPlace place) {
    return holder.place.event() == place.event() && holder.place.object() == place.object();
  }

  private static long objectKey(int event, int object) {
    return ((long) event << Integer.SIZE) | object;
  }

  private List<Holder> holdersInLineOrder(List<OrderLine> lines) {
    List<Holder> left = new ArrayList<>(holders);
    List<Holder> places = new ArrayList<>();
    for (TicketPlace place : TicketPlace.of(lines)) {
      Holder match =
          left.stream()
              .filter(holder ->
                  holdsSameObject(holder, place)
                      && holder.place.ticketType().equals(place.ticketType()))
              .findFirst()
              .orElse(null);
      left.remove(match);
      // If the audit log starts later than the order, a place may have no known holder.
      places.add(match == null ? new Holder(place, ++lastNumber) : match);
    }
    return places;
  }

  private List<FormerTicket> formerTickets(List<TicketPlace> places) {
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
}
