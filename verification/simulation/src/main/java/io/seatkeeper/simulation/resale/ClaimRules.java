package io.seatkeeper.simulation.resale;

import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.ReturnIndex.Offer;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Model rules for a new order that takes returned places, or competes with offers for a tier.
 *
 * @param listPrices prices items within their tiers, or throws the rejection
 */
public record ClaimRules(
    ShardView view, OpenOrder command, Function<List<OrderItem>, List<OrderLine>> listPrices) {

  /**
   * The lines of an order, and the offered tickets that it claims.
   *
   * @param listed the lines at list prices, before the order's code
   * @param returned one line for each ticket at its seller's price
   */
  public record PricedOrder(List<OrderLine> listed, List<OrderLine> returned, List<Offer> claims) {}

  public PricedOrder price(List<OrderItem> items) {
    if (view.featureVersion() < 24) {
      return new PricedOrder(listPrices.apply(items), List.of(), List.of());
    }
    List<Offer> neededOffers = claims(items, false);
    boolean complimentary = command.code().code().equals("-");
    try {
      List<OrderLine> lines = listPrices.apply(items);
      checkRefundsCovered(lines, neededOffers, List.of());
      checkOffersCovered(complimentary ? List.of() : lines);
      return new PricedOrder(lines, List.of(), neededOffers);
    } catch (ModelRejection e) {
      if (complimentary
          || !List.of(
                  Rejection.PLACE_OFFERED,
                  Rejection.TICKET_TYPE_SOLD_OUT,
                  Rejection.TICKET_TYPE_NOT_ON_SALE)
              .contains(e.outcome().rejection())) {
        throw e;
      }
    }
    PricedOrder pricedOrder;
    try {
      pricedOrder = atSellersPrices(items, neededOffers, !isWaitingListOffer(items));
    } catch (ModelRejection _) {
      pricedOrder = atSellersPrices(items, claims(items, true), !isWaitingListOffer(items));
    }
    for (Offer offer : pricedOrder.claims.reversed()) {
      pricedOrder = atListPriceIfPossible(offer, pricedOrder, items, neededOffers);
    }
    Set<Offer> claims = new LinkedHashSet<>(neededOffers);
    claims.addAll(pricedOrder.claims);
    return new PricedOrder(pricedOrder.listed, pricedOrder.returned, List.copyOf(claims));
  }

  private PricedOrder atListPriceIfPossible(
      Offer offer, PricedOrder pricedOrder, List<OrderItem> items, List<Offer> neededOffers) {
    List<Offer> others = new ArrayList<>(pricedOrder.claims);
    others.remove(offer);
    try {
      PricedOrder next = atSellersPrices(items, others, true);
      checkRefundsCovered(next.listed, neededOffers, others);
      return next;
    } catch (ModelRejection _) {
      return pricedOrder;
    }
  }

  /** Each claim that is not at its seller's price needs a listed ticket that pays for it. */
  private void checkRefundsCovered(
      List<OrderLine> listedLines, List<Offer> neededOffers, List<Offer> returnedOffers) {
    List<OrderLine> openLines =
        neededOffers.stream()
            .filter(offer -> !returnedOffers.contains(offer))
            .map(this::sellersLine)
            .toList();
    for (OrderLine soldLine : openLines) {
      long refund = withFee(soldLine.price(), soldLine);
      Predicate<OrderLine> isSamePlace =
          line -> line.event() == soldLine.event() && line.object() == soldLine.object();
      ModelRejection.throwIf(
          listedLines.stream()
                  .filter(isSamePlace)
                  .filter(line -> withFee(discountedPrice(line), line) >= refund)
                  .mapToInt(OrderLine::quantity)
                  .sum()
              < openLines.stream()
                  .filter(isSamePlace)
                  .filter(line -> withFee(line.price(), line) >= refund)
                  .count(),
          Rejection.PLACE_OFFERED,
          event(soldLine.event()).venue().object(soldLine.object()).label());
    }
  }

  private long withFee(long price, OrderLine line) {
    return command.withoutFees() || price == 0 ? price : price + line.fee();
  }

  private long discountedPrice(OrderLine line) {
    return line.event() == command.event()
        ? command.code().discountedPrice(line.price(), line.ticketType())
        : line.price();
  }

  private PricedOrder atSellersPrices(
      List<OrderItem> items, List<Offer> claims, boolean sparesOffers) {
    List<OrderItem> others = new ArrayList<>(items);
    for (Offer offer : claims) {
      List<OrderItem> candidates =
          others.reversed().stream()
              .filter(item ->
                  offer.ticket().event() == item.event()
                      && offer.ticket().object() == item.object())
              .sorted(Comparator.comparingLong(this::listPrice))
              .toList();
      OrderItem item =
          candidates.stream()
              .filter(candidate -> candidate.ticketType().equals(offer.ticket().ticketType()))
              .findFirst()
              .orElse(candidates.getFirst());
      others.set(
          others.lastIndexOf(item),
          new OrderItem(item.event(), item.object(), item.quantity() - 1, item.ticketType()));
      others.removeIf(candidate -> candidate.quantity() == 0);
    }
    List<OrderLine> lines = listPrices.apply(others);
    ModelRejection.throwIf(lines.size() + claims.size() > 100, Rejection.TOO_MANY_OBJECTS, 100);
    Set<String> currencies =
        lines.stream()
            .map(line -> event(line.event()).prices().currency())
            .collect(Collectors.toSet());
    for (Offer offer : claims) {
      EventView event = event(offer.ticket().event());
      currencies.remove("");
      currencies.add(event.prices().currency());
      currencies.add(seller(offer).currency());
      ModelRejection.throwIf(currencies.size() > 1, Rejection.CURRENCIES_DIFFER, event.key());
    }
    checkOffersCovered(sparesOffers ? lines : List.of());
    return new PricedOrder(lines, claims.stream().map(this::sellersLine).toList(), claims);
  }

  private void checkOffersCovered(List<OrderLine> lines) {
    for (OrderLine line : lines) {
      new NaiveTierBudget(view, event(line.event()), command.token())
          .checkOffers(
              line.ticketType(),
              type ->
                  lines.stream()
                      .filter(
                          other -> other.event() == line.event() && other.ticketType().equals(type))
                      .mapToInt(OrderLine::quantity)
                      .sum());
    }
  }

  private long listPrice(OrderItem item) {
    EventView event = event(item.event());
    Prices.Price price =
        event.prices().price(ExchangeRules.category(event, item.object()), item.ticketType());
    return price == null ? 0 : price.amount();
  }

  private List<Offer> claims(List<OrderItem> items, boolean beforeUnsold) {
    Map<List<Integer>, Integer> quantities = new LinkedHashMap<>();
    items.forEach(item ->
        quantities.merge(List.of(item.event(), item.object()), item.quantity(), Integer::sum));
    List<Offer> claims = new ArrayList<>();
    quantities.forEach((place, quantity) -> {
      EventView event = event(place.getFirst());
      int object = place.getLast();
      List<Offer> left = new ArrayList<>(event.returnOffers(object, false));
      int promisedCount =
          beforeUnsold && isWaitingListOffer(items)
              ? 0
              : left.size()
                  - new NaiveTierBudget(view, event, command.token()).availableReturns(object);
      int max =
          event.venue().areaOf(object) < 0
              ? 1
              : Math.min(quantity, event.heldInGeneral(object, command.token()));
      for (int ticket = 0;
          ticket < max
              && left.size() > promisedCount + (beforeUnsold ? 0 : event.freeToPublic(object));
          ticket++) {
        claims.add(left.removeFirst());
      }
    });
    return claims;
  }

  private boolean isWaitingListOffer(List<OrderItem> items) {
    WaitingListEntry entry = event(command.event()).waitingList().offerOf(command.token());
    return entry != null
        && entry.demand().quantity() >= items.stream().mapToInt(OrderItem::quantity).sum();
  }

  private OrderLine sellersLine(Offer offer) {
    return seller(offer).lines().stream()
        .filter(offer.ticket()::matchesLine)
        .sorted(Comparator.comparingLong(line -> -line.price()))
        .toList()
        .getFirst()
        .withQuantity(1);
  }

  private OrderView seller(Offer offer) {
    return Objects.requireNonNull(view.order(offer.ticket().event(), offer.order()));
  }

  private EventView event(int number) {
    return Objects.requireNonNull(view.event(number));
  }
}
