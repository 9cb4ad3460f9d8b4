package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.resale.NaiveTierBudget;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Model rules for price tiers. Every count is taken anew from all orders. */
final class TierRules {
  static final int FEATURE_VERSION = 20;

  private static final String COMPLIMENTARY = "-";

  private final NaiveShard shard;
  private final SelectionRules selectionRules;

  TierRules(NaiveShard shard) {
    this.shard = shard;
    this.selectionRules = new SelectionRules(shard);
  }

  private int ticketsOrdered(int event, String type) {
    return ticketsOrdered(event, type, shard.featureVersion >= 24);
  }

  int ticketsOrdered(int event, String type, boolean withOffered) {
    int tickets = 0;
    for (OrderView order : shard.orders) {
      boolean active =
          List.of(OrderState.OPEN, OrderState.CONFIRMED, OrderState.CAPTURED)
              .contains(order.state());
      if (active && !order.code().equals(COMPLIMENTARY)) {
        tickets +=
            countInLines(
                withOffered
                    ? order.lines()
                    : order.annotations().tickets().withoutOffered(order.lines()),
                event,
                type);
        tickets -= withOffered ? countClaimsOfType(order, event, type) : 0;
      }
    }
    return tickets;
  }

  /** An order's tickets that will replace offered ones of the same type. */
  private int countClaimsOfType(OrderView buyer, int event, String type) {
    if ((buyer.state() != OrderState.OPEN && !buyer.awaitsPayment())
        || countInLines(buyer.lines(), event, type) == 0) {
      return 0;
    }
    List<Integer> claimedObjects = new ArrayList<>();
    for (OrderView seller : shard.orders) {
      if (seller.state().isBooked() && !seller.code().equals(COMPLIMENTARY)) {
        seller.annotations().tickets().offeredTickets().stream()
            .filter(ticket ->
                ticket.event() == event
                    && ticket.ticketType().equals(type)
                    && ticket.buyerOrder().equals(buyer.reference()))
            .forEach(ticket -> claimedObjects.add(ticket.object()));
      }
    }
    return claimedObjects.stream()
        .distinct()
        .mapToInt(object ->
            Math.min(
                Collections.frequency(claimedObjects, object),
                countInLines(
                    buyer.lines().stream().filter(line -> line.object() == object).toList(),
                    event,
                    type)))
        .sum();
  }

  /** The room that returned tickets leave in their tiers: none for a claim that is given up. */
  List<OrderLine> freedLines(
      OrderView order, List<OrderLine> returnedLines, List<NewPlace> newPlaces) {
    List<OrderLine> result = new ArrayList<>(returnedLines);
    for (ReturnIndex.Offer offer :
        shard.featureVersion < 24 ? List.<ReturnIndex.Offer>of() : shard.returnsClaimedBy(order)) {
      returnedLines.stream()
          .filter(offer.ticket()::matchesLine)
          .filter(line ->
              newPlaces.stream()
                  .noneMatch(place ->
                      place.item().event() == line.event()
                          && place.item().object() == line.object()))
          .findFirst()
          .ifPresent(line -> result.add(line.withQuantity(-1)));
    }
    return result;
  }

  /** The name that a new line keeps of its type. */
  String typeName(int event, String key) {
    for (TicketType type : types(event)) {
      if (type.key().equals(key) && shard.featureVersion >= FEATURE_VERSION) {
        return type.name();
      }
    }
    return "";
  }

  /** The items of a new order, with the ticket types that the tiers give them. */
  List<OrderItem> allocate(List<OrderItem> requestedItems, String code) {
    if (code.equals(COMPLIMENTARY)) {
      return requestedItems;
    }
    List<OrderItem> countedItems = new ArrayList<>(requestedItems);
    List<OrderItem> items = new ArrayList<>();
    for (OrderItem item : requestedItems) {
      boolean tiered =
          types(item.event()).stream().anyMatch(type -> !type.tier().equals(Tier.NONE));
      if (!tiered || !item.ticketType().isEmpty()) {
        items.add(item);
        continue;
      }
      List<String> chosenTiers = new ArrayList<>();
      for (int ticket = 0; ticket < item.quantity(); ticket++) {
        chosenTiers.add(currentTier(item.event(), types(item.event()).getFirst(), countedItems));
        countedItems.add(new OrderItem(item.event(), item.object(), 1, chosenTiers.getLast()));
      }
      for (String type : chosenTiers.stream().distinct().toList()) {
        int tickets = (int) chosenTiers.stream().filter(type::equals).count();
        items.add(new OrderItem(item.event(), item.object(), tickets, type));
      }
    }
    items.forEach(item -> check(item, items));
    ModelRejection.throwIf(items.size() > 100, Rejection.TOO_MANY_OBJECTS, 100);
    return items;
  }

  private String currentTier(int event, TicketType type, List<OrderItem> countedItems) {
    for (TicketType next : types(event)) {
      if (next.tier().after().equals(type.key())) {
        return isEndedOrSoldOut(event, type, countedItems)
            ? currentTier(event, next, countedItems)
            : type.key();
      }
    }
    return type.key();
  }

  private void check(OrderItem item, List<OrderItem> items) {
    int event = item.event();
    for (TicketType type : types(event)) {
      if (!type.key().equals(item.ticketType())) {
        continue;
      }
      Tier tier = type.tier();
      int before = ticketsOrdered(event, type.key());
      ModelRejection.throwIf(hasEnded(tier), Rejection.TICKET_TYPE_NOT_ON_SALE, type.key());
      ModelRejection.throwIf(
          isEndedOrSoldOut(event, type, List.of()), Rejection.TICKET_TYPE_SOLD_OUT, type.key());
      boolean waits =
          before == 0
              && types(event).stream()
                  .anyMatch(other ->
                      other.key().equals(tier.after()) && !isEndedOrSoldOut(event, other, items));
      ModelRejection.throwIf(
          waits || shard.wallMillis < tier.fromWallMillis(),
          Rejection.TICKET_TYPE_NOT_ON_SALE,
          type.key());
      ModelRejection.throwIf(
          tier.quantity() > 0 && before + countInItems(items, event, type.key()) > tier.quantity(),
          Rejection.TICKET_TYPE_SOLD_OUT,
          type.key());
    }
  }

  /** The next ticket of a correction, with the current tier if it has no type. */
  NewPlace withCurrentTier(
      NewPlace place, OrderView order, List<OrderLine> returnedLines, List<OrderLine> takenLines) {
    OrderItem item = place.item();
    if (shard.featureVersion < 24
        || order.code().equals(COMPLIMENTARY)
        || !item.ticketType().isEmpty()
        || types(item.event()).isEmpty()) {
      return place;
    }
    List<OrderItem> countedItems = new ArrayList<>();
    for (TicketType type : types(item.event())) {
      int delta =
          countInLines(takenLines, item.event(), type.key())
              - countInLines(returnedLines, item.event(), type.key());
      countedItems.add(new OrderItem(item.event(), item.object(), delta, type.key()));
    }
    String type = currentTier(item.event(), types(item.event()).getFirst(), countedItems);
    NaiveEvent event = selectionRules.event(item.event());
    String category =
        event.venue.categories().get(event.venue.object(item.object()).category()).key();
    ModelRejection.throwIf(
        place.price() == -1
            && List.of("", event.prices.currency()).contains(order.currency())
            && types(item.event()).stream()
                .anyMatch(other -> other.key().equals(type) && hasEnded(other.tier()))
            && types(item.event()).stream()
                .anyMatch(ticketType ->
                    !hasEnded(ticketType.tier())
                        && event.prices.price(category, ticketType.key()) != null),
        Rejection.TICKET_TYPE_NOT_ON_SALE,
        type);
    return new NewPlace(new OrderItem(item.event(), item.object(), 1, type), place.price());
  }

  /** A correction adds no ticket to a tier beyond its quantity. */
  void checkCorrection(OrderView order, List<OrderLine> returnedLines, List<OrderLine> takenLines) {
    for (OrderLine line : takenLines) {
      int event = line.event();
      for (TicketType type : types(event)) {
        int delta =
            countInLines(takenLines, event, type.key())
                - countInLines(returnedLines, event, type.key());
        int quantity = type.tier().quantity();
        boolean exceeds =
            quantity > 0 && delta > 0 && ticketsOrdered(event, type.key()) + delta > quantity;
        ModelRejection.throwIf(
            exceeds && type.key().equals(line.ticketType()) && !order.code().equals(COMPLIMENTARY),
            Rejection.TICKET_TYPE_SOLD_OUT,
            type.key());
      }
    }
    for (OrderLine line : order.code().equals(COMPLIMENTARY) ? List.<OrderLine>of() : takenLines) {
      new NaiveTierBudget(shard, selectionRules.event(line.event()), 0)
          .checkOffers(
              line.ticketType(),
              type ->
                  countInLines(takenLines, line.event(), type)
                      - countInLines(returnedLines, line.event(), type));
    }
  }

  private boolean isEndedOrSoldOut(int event, TicketType type, List<OrderItem> countedItems) {
    int quantity = type.tier().quantity();
    return hasEnded(type.tier())
        || (quantity > 0
            && ticketsOrdered(event, type.key()) + countInItems(countedItems, event, type.key())
                >= quantity);
  }

  private boolean hasEnded(Tier tier) {
    return tier.untilWallMillis() > 0 && tier.untilWallMillis() <= shard.wallMillis;
  }

  private List<TicketType> types(int event) {
    return selectionRules.event(event).prices.ticketTypes();
  }

  private static int countInLines(List<OrderLine> lines, int event, String type) {
    return lines.stream()
        .filter(line -> line.event() == event && line.ticketType().equals(type))
        .mapToInt(OrderLine::quantity)
        .sum();
  }

  private static int countInItems(List<OrderItem> items, int event, String type) {
    return items.stream()
        .filter(item -> item.event() == event && item.ticketType().equals(type))
        .mapToInt(OrderItem::quantity)
        .sum();
  }
}
