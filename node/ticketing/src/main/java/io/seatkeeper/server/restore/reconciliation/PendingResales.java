package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.order.ReturnIndex.Offer;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.restore.reconciliation.WithheldSeats.PlaceKey;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterOrder;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The returned tickets of one group's pending sales. The engine resells an offered ticket as soon
 * as its place is gone, so applying such sales in the wrong order would resell the wrong tickets.
 */
final class PendingResales {
  private final Map<String, LaterSale> sales = new HashMap<>();
  private final Predicate<LaterSale> isDecided;

  /** The offers at the end of the backup, by seller. */
  private final Map<String, List<TicketChange>> laterOffers = new HashMap<>();

  /** Sellers and the unpaid buyers of their standing places at that time, by either party. */
  private final Map<String, List<String>> partners = new HashMap<>();

  /** The sales that give up places of a standing area, or may end an offer there. */
  private final Map<PlaceKey, Deque<LaterSale>> makingRoom = new HashMap<>();

  PendingResales(Shard shard, List<LaterSale> pendingSales, Predicate<LaterSale> isDecided) {
    this.isDecided = isDecided;
    for (LaterSale sale : pendingSales) {
      sales.put(sale.reference(), sale);
      LaterOrder laterOrder = sale.order();
      if (laterOrder != null) {
        laterOffers.put(sale.reference(), offersOf(OrderCodec.decode(laterOrder.bytes())));
      }
      for (LaterPlace place : sale.places()) {
        if (shard.read(view -> makesRoom(view, sale, place))) {
          makingRoom.computeIfAbsent(PlaceKey.of(place), _ -> new ArrayDeque<>()).add(sale);
        }
        laterOffers(sale, place)
            .map(TicketChange::buyerOrder)
            .filter(
                buyer -> !buyer.isEmpty() && shard.read(view -> WithheldSeats.isArea(view, place)))
            .forEach(buyer -> pair(sale.reference(), buyer));
      }
    }
  }

  private void pair(String seller, String buyer) {
    partners.computeIfAbsent(seller, _ -> new ArrayList<>()).add(buyer);
    partners.computeIfAbsent(buyer, _ -> new ArrayList<>()).add(seller);
  }

  private boolean isUndecided(String reference) {
    LaterSale sale = sales.get(reference);
    return sale != null && !isDecided.test(sale);
  }

  /** An unpaid order without a pending sale, to which a sale's ticket would be resold at once. */
  Optional<String> findUnpaidBuyer(ShardView shard, LaterSale sale) {
    return occupants(shard, sale)
        .filter(buyer -> !isUndecided(buyer))
        .filter(buyer -> findOrder(shard, sale, buyer).stream().anyMatch(OrderView::awaitsPayment))
        .findFirst();
  }

  /** The undecided sales that must be applied before a sale, or together with it. */
  List<String> prerequisites(ShardView shard, LaterSale sale) {
    return Stream.of(
            sale.places().stream().flatMap(place -> sellersTo(shard, sale, place)),
            occupants(shard, sale),
            partners.getOrDefault(sale.reference(), List.of()).stream())
        .flatMap(orders -> orders)
        .filter(order -> isUndecided(order) && !order.equals(sale.reference()))
        .toList();
  }

  /** An undecided sale without which a batch would resell a ticket. */
  Optional<String> findMissingSale(ShardView shard, List<LaterSale> batch) {
    Set<String> references = batch.stream().map(LaterSale::reference).collect(Collectors.toSet());
    Stream<String> freeing =
        WithheldSeats.areasOf(shard, batch).stream()
            .filter(area -> forecast(shard, area, batch, true).resells())
            .flatMap(this::undecidedMakingRoom)
            .map(LaterSale::reference);
    return Stream.concat(
            batch.stream().flatMap(sale -> prerequisites(shard, sale).stream()), freeing)
        .filter(order -> !references.contains(order))
        .findFirst();
  }

  /**
   * The label of an area in which a batch would resell a ticket only because the restore has taken
   * places from it: channels' allocations were smaller when its sales were made, or the raise of
   * its capacity is still pending.
   */
  Optional<String> findTooSmallArea(
      ShardView shard, List<LaterSale> batch, Map<String, LaterEventChanges> pendingChanges) {
    for (PlaceKey area : WithheldSeats.areasOf(shard, batch)) {
      AreaForecast forecast = forecast(shard, area, batch, true);
      EventView event = Objects.requireNonNull(shard.event(area.event()));
      VenueObject object = event.venue().object(area.object());
      boolean awaitsRaise =
          pendingChanges.getOrDefault(event.key(), LaterEventChanges.KIND.absent()).raises(object);
      if (forecast.resells() && (forecast.hasRoomInChannels() || awaitsRaise)) {
        return Optional.of(object.label());
      }
    }
    return Optional.empty();
  }

  /** A standing area once a batch is applied, or else discarded. */
  AreaForecast forecast(ShardView shard, PlaceKey area, List<LaterSale> batch, boolean apply) {
    EventView event = Objects.requireNonNull(shard.event(area.event()));
    List<LaterSale> appliedSales = apply ? batch : List.of();
    AreaForecast forecast =
        new AreaForecast(event, area.object(), countOffers(event, area, appliedSales));
    forEachPlace(batch, area, (sale, _) -> forecast.release(sale.withheldReference(), 0));
    forEachPlace(
        appliedSales, area, (sale, place) -> forecast.release(sale.reference(), place.after()));
    forEachPlace(
        appliedSales,
        area,
        (sale, place) ->
            forecast.book(
                place.after() - event.bookedBy(area.object(), sale.reference()),
                WithheldSeats.allocations(shard, sale, place, sale.reference())));
    return forecast;
  }

  private static void forEachPlace(
      List<LaterSale> batch, PlaceKey key, BiConsumer<LaterSale, LaterPlace> action) {
    for (LaterSale sale : batch) {
      sale.places().stream()
          .filter(place -> PlaceKey.of(place).equals(key))
          .forEach(place -> action.accept(sale, place));
    }
  }

  /** The offered tickets that need an unbooked place once a batch is applied. */
  private int countOffers(EventView event, PlaceKey area, List<LaterSale> batch) {
    int object = area.object();
    Map<String, Integer> bookings = new HashMap<>();
    List<TicketChange> offers = new ArrayList<>();
    forEachPlace(
        batch,
        area,
        (sale, place) -> {
          bookings.put(sale.reference(), place.after());
          laterOffers(sale, place).forEach(offers::add);
        });
    currentOffers(event, object)
        .filter(offer -> !bookings.containsKey(offer.order()))
        .forEach(offer -> offers.add(offer.ticket()));
    int count = 0;
    for (TicketChange offer : offers) {
      // A claimed ticket shares a place that its buyer has booked.
      String buyer = offer.buyerOrder();
      int unsharedCount =
          buyer.isEmpty() ? 0 : bookings.getOrDefault(buyer, event.bookedBy(object, buyer));
      bookings.put(buyer, unsharedCount - 1);
      count += unsharedCount > 0 ? 0 : 1;
    }
    return count;
  }

  private Stream<LaterSale> undecidedMakingRoom(PlaceKey area) {
    Deque<LaterSale> candidates = makingRoom.getOrDefault(area, new ArrayDeque<>());
    while (!candidates.isEmpty() && isDecided.test(candidates.getFirst())) {
      candidates.removeFirst();
    }
    return candidates.stream().filter(isDecided.negate());
  }

  private static boolean makesRoom(ShardView shard, LaterSale sale, LaterPlace place) {
    return WithheldSeats.isArea(shard, place)
        && (place.after() < place.before()
            || restoredOffers(shard, sale)
                .anyMatch(
                    offer -> offer.event() == place.event() && offer.object() == place.object()));
  }

  /** The orders that still offer a place which a sale has bought. */
  private Stream<String> sellersTo(ShardView shard, LaterSale sale, LaterPlace place) {
    EventView event = WithheldSeats.eventOf(shard, place);
    if (event == null || (place.after() == 0 && laterOffers(sale, place).findAny().isEmpty())) {
      return Stream.of();
    }
    Stream<Offer> offers =
        WithheldSeats.isArea(shard, place)
            ? event.returnOffers(place.object(), true).stream()
                .filter(offer -> offer.ticket().buyerOrder().equals(sale.reference()))
            : currentOffers(event, place.object());
    return offers.map(Offer::order);
  }

  /** The other orders that have booked a place which a sale offers without their claim. */
  private Stream<String> occupants(ShardView shard, LaterSale sale) {
    List<String> orders = new ArrayList<>();
    for (LaterPlace place : sale.places()) {
      EventView event = WithheldSeats.eventOf(shard, place);
      for (TicketChange laterOffer : laterOffers(sale, place).toList()) {
        Stream<String> candidates =
            event == null || WithheldSeats.isArea(shard, place)
                ? restoredOffers(shard, sale)
                    .filter(offer ->
                        offer.isForTicket(
                            laterOffer.event(), laterOffer.object(), laterOffer.ordinal()))
                    .map(TicketChange::buyerOrder)
                : Stream.of(event.order(place.object()));
        candidates
            .filter(
                order -> !List.of("", sale.reference(), laterOffer.buyerOrder()).contains(order))
            .filter(order -> WithheldSeats.bookedQuantity(shard, place, order) > 0)
            .forEach(orders::add);
      }
    }
    return orders.stream();
  }

  private Stream<TicketChange> laterOffers(LaterSale sale, LaterPlace place) {
    return laterOffers.getOrDefault(sale.reference(), List.of()).stream()
        .filter(offer -> offer.event() == place.event() && offer.object() == place.object());
  }

  private static Stream<TicketChange> restoredOffers(ShardView shard, LaterSale sale) {
    return findOrder(shard, sale, sale.reference()).stream()
        .flatMap(order -> offersOf(order).stream());
  }

  /** An order in any of a sale's events. */
  private static Optional<OrderView> findOrder(ShardView shard, LaterSale sale, String reference) {
    return sale.places().stream()
        .flatMap(place -> Stream.ofNullable(shard.order(place.event(), reference)))
        .findFirst();
  }

  private static Stream<Offer> currentOffers(EventView event, int object) {
    return Stream.of(true, false)
        .flatMap(isClaimed -> event.returnOffers(object, isClaimed).stream());
  }

  private static List<TicketChange> offersOf(OrderView order) {
    return order.state().isBooked() ? order.annotations().tickets().offeredTickets() : List.of();
  }
}
