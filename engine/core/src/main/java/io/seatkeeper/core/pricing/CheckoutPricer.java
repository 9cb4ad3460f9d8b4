package io.seatkeeper.core.pricing;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.ReturnIndex.Offer;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketCounts;
import io.seatkeeper.core.order.TierAllocation;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prices one new order within the tiers, and chooses the offered tickets that its payment ends. A
 * returned place costs the current price. If that is less than its seller paid, or no tier has a
 * ticket left, it has the seller's type and price instead.
 */
public final class CheckoutPricer {

  private final ShardView view;
  private final ToIntBiFunction<Integer, String> ordered;
  private final OpenOrder command;
  private final int maxLines;
  private Quote quote = Quote.NOTHING;
  private List<Offer> claims = List.of();

  /** The lines of the quote that take tickets from tiers. */
  private List<OrderLine> tiered = List.of();

  /** Whether the order is of a waiting list offer, and has no more places than that. */
  private boolean ofOffer;

  private ToIntFunction<OrderItem> pending = _ -> 0;

  /**
   * @param ordered the tickets of an event and type that count towards its tier
   */
  public CheckoutPricer(
      ShardView view, ToIntBiFunction<Integer, String> ordered, OpenOrder command, int maxLines) {
    this.view = view;
    this.ordered = ordered;
    this.command = command;
    this.maxLines = maxLines;
  }

  public Quote quote() {
    return quote;
  }

  public List<Offer> claims() {
    return claims;
  }

  /**
   * Prices items as they will be after a hold.
   *
   * @param pendingInGeneral the places of an area's general allotment that the hold will take
   */
  public @Nullable Rejected price(
      List<OrderItem> items, ToIntFunction<OrderItem> pendingInGeneral) {
    pending = pendingInGeneral;
    return price(items);
  }

  /** Prices items that the command's token holds; null if they can be ordered. */
  public @Nullable Rejected price(List<OrderItem> items) {
    Rejected rejection = priceWithReturns(items, List.of());
    if (!VersionedFeature.RETURN_CLAIMS.isEnabledAt(view.featureVersion())
        || (rejection != null && !isTierRejection(rejection))) {
      return rejection;
    }
    WaitingListEntry entry = event(command.event()).waitingList().offerOf(command.token());
    ofOffer =
        entry != null
            && items.stream().mapToInt(OrderItem::quantity).sum() <= entry.demand().quantity();
    claims = returnsFor(items, false);
    Offer underpaid = rejection == null ? findUnderpaidClaim(List.of()) : null;
    if (isComplimentary()) {
      return underpaid == null
          ? null
          : new Rejected(
              Rejection.PLACE_OFFERED,
              event(underpaid.ticket().event())
                  .venue()
                  .object(underpaid.ticket().object())
                  .label());
    }
    if (rejection == null
        && underpaid == null
        && ((claims.isEmpty() && ofOffer) || checkPromisedTickets() == null)) {
      return null;
    }
    List<Offer> neededOffers = claims;
    rejection = atSellersPrices(items, claims);
    if (rejection != null) {
      claims = returnsFor(items, true);
      rejection = atSellersPrices(items, claims);
    }
    return rejection == null ? atFewestSellersPrices(items, neededOffers) : rejection;
  }

  /**
   * Gives each ticket the requested type and current price if the order stays possible.
   *
   * @param neededOffers the claims that have no unsold place instead
   */
  private @Nullable Rejected atFewestSellersPrices(
      List<OrderItem> items, List<Offer> neededOffers) {
    List<Offer> offers = claims;
    List<Offer> candidates = claims;
    claims = neededOffers;
    for (Offer offer : candidates.reversed()) {
      List<Offer> otherOffers = offers.stream().filter(other -> !other.equals(offer)).toList();
      if (priceWithReturns(withoutReturned(items, otherOffers), otherOffers) == null
          && findUnderpaidClaim(otherOffers) == null
          && checkPromisedTickets() == null) {
        offers = otherOffers;
      }
    }
    claims = Stream.concat(neededOffers.stream(), offers.stream()).distinct().toList();
    return atSellersPrices(items, offers);
  }

  private static boolean isTierRejection(Rejected outcome) {
    return outcome.rejection() == Rejection.TICKET_TYPE_SOLD_OUT
        || outcome.rejection() == Rejection.TICKET_TYPE_NOT_ON_SALE;
  }

  private boolean isComplimentary() {
    return command.code().code().equals(OrderCode.COMPLIMENTARY.code());
  }

  private @Nullable Rejected atSellersPrices(List<OrderItem> items, List<Offer> offers) {
    Rejected rejection = priceWithReturns(withoutReturned(items, offers), offers);
    return rejection != null || ofOffer ? rejection : checkPromisedTickets();
  }

  private List<OrderItem> withoutReturned(List<OrderItem> items, List<Offer> offers) {
    List<OrderItem> others = new ArrayList<>(items);
    offers.forEach(offer -> removeTicket(others, offer.ticket()));
    return others;
  }

  /** Removes a ticket of the place: one of the seller's type, or else the cheapest. */
  private void removeTicket(List<OrderItem> items, TicketChange ticket) {
    int at =
        IntStream.range(0, items.size())
            .filter(i ->
                items.get(i).event() == ticket.event() && items.get(i).object() == ticket.object())
            .boxed()
            .max(
                Comparator.comparing(
                        (Integer i) -> items.get(i).ticketType().equals(ticket.ticketType()))
                    .thenComparingLong(i -> -listPrice(items.get(i)))
                    .thenComparing(Comparator.naturalOrder()))
            .orElseThrow();
    OrderItem item = items.remove(at);
    if (item.quantity() > 1) {
      items.add(
          at, new OrderItem(item.event(), item.object(), item.quantity() - 1, item.ticketType()));
    }
  }

  private long listPrice(OrderItem item) {
    Prices.Price price =
        OrderPricer.listPrice(event(item.event()), item.object(), item.ticketType());
    return price == null ? 0 : price.amount();
  }

  private @Nullable Rejected priceWithReturns(List<OrderItem> items, List<Offer> offers) {
    List<OrderItem> typedItems = items;
    if (!isComplimentary() && hasTiers(items)) {
      TierAllocation tiers =
          new TierAllocation(items, event -> event(event).prices(), ordered, view.wallMillis());
      TierAllocation.UnavailableType unavailableType = tiers.findUnavailable();
      if (unavailableType != null) {
        return new Rejected(
            unavailableType.status() == TierStatus.SOLD_OUT
                ? Rejection.TICKET_TYPE_SOLD_OUT
                : Rejection.TICKET_TYPE_NOT_ON_SALE,
            unavailableType.ticketType());
      }
      typedItems = tiers.items();
    }
    if (typedItems.size() + offers.size() > maxLines) {
      return new Rejected(Rejection.TOO_MANY_OBJECTS, Integer.toString(maxLines));
    }
    OrderPricer pricer =
        new OrderPricer(view, command.code(), command.event(), command.withoutFees());
    Rejected rejection = pricer.addItems(typedItems);
    tiered = hasTiers(items) ? List.copyOf(pricer.quote().lines()) : List.of();
    for (Offer offer : offers) {
      rejection =
          rejection == null
              ? pricer.addReturned(soldLine(offer), sellerOrder(offer).currency())
              : rejection;
    }
    quote = pricer.quote();
    return rejection;
  }

  private boolean hasTiers(List<OrderItem> items) {
    for (OrderItem item : items) {
      if (event(item.event()).prices().hasTiers()) {
        return true;
      }
    }
    return false;
  }

  /**
   * The offered tickets whose places the items take, oldest first.
   *
   * @param beforeUnsold whether they are taken although an area has unsold places
   */
  private List<Offer> returnsFor(List<OrderItem> items, boolean beforeUnsold) {
    List<Offer> takenOffers = new ArrayList<>();
    for (OrderItem item : items) {
      Collection<Offer> offers = event(item.event()).returnOffers(item.object(), false);
      if (!offers.isEmpty() && !takenOffers.contains(offers.iterator().next())) {
        int quantity =
            items.stream()
                .filter(other -> other.event() == item.event() && other.object() == item.object())
                .mapToInt(OrderItem::quantity)
                .sum();
        offers.stream()
            .limit(Math.min(quantity, claimableCount(item, offers.size(), beforeUnsold)))
            .forEach(takenOffers::add);
      }
    }
    return takenOffers;
  }

  private int claimableCount(OrderItem item, int offers, boolean beforeUnsold) {
    EventView event = event(item.event());
    if (event.venue().areaOf(item.object()) < 0) {
      return 1;
    }
    int availableCount =
        new TierBudget(view, event, command.token()).availableReturns(item.object());
    int taking = pending.applyAsInt(item);
    int wantedCount =
        !beforeUnsold
            ? availableCount - (event.freeToPublic(item.object()) - taking)
            : ofOffer ? offers : availableCount;
    return Math.clamp(wantedCount, 0, event.heldInGeneral(item.object(), command.token()) + taking);
  }

  /**
   * The first claim whose refund no ticket of the quote covers. Each ticket covers one claim.
   *
   * @param offers the tickets that the quote has at their sellers' prices
   */
  private @Nullable Offer findUnderpaidClaim(List<Offer> offers) {
    if (claims.isEmpty()) {
      return null;
    }
    List<OrderLine> refundedLines =
        Stream.concat(claims.stream(), offers.stream())
            .distinct()
            .map(offer -> soldLine(offer).withQuantity(1))
            .toList();
    for (int i = 0; i < claims.size(); i++) {
      OrderLine sale = refundedLines.get(i);
      if (countCostingAtLeast(sale, quote.lines()) < countCostingAtLeast(sale, refundedLines)) {
        return claims.get(i);
      }
    }
    return null;
  }

  /** The number of tickets for the same place that cost at least as much as one. */
  private int countCostingAtLeast(OrderLine ticket, List<OrderLine> lines) {
    return lines.stream()
        .filter(line ->
            line.event() == ticket.event()
                && line.object() == ticket.object()
                && chargedPrice(line) >= chargedPrice(ticket))
        .mapToInt(OrderLine::quantity)
        .sum();
  }

  /** Staff who waive fees have asked to bear them. */
  private long chargedPrice(OrderLine line) {
    return line.price() + (command.withoutFees() || line.price() == 0 ? 0 : line.fee());
  }

  private @Nullable Rejected checkPromisedTickets() {
    if (tiered.isEmpty()) {
      return null;
    }
    TicketCounts addedTickets = new TicketCounts();
    addedTickets.add(tiered);
    return TierBudget.checkOffers(view, command.token(), tiered, addedTickets);
  }

  private OrderLine soldLine(Offer offer) {
    return sellerOrder(offer).lines().stream()
        .filter(offer.ticket()::matchesLine)
        .max(Comparator.comparingLong(OrderLine::price))
        .orElseThrow();
  }

  private OrderView sellerOrder(Offer offer) {
    return Objects.requireNonNull(view.order(offer.ticket().event(), offer.order()));
  }

  private EventView event(int number) {
    return Objects.requireNonNull(view.event(number));
  }
}
