package io.seatkeeper.server.state.events;

import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.bodies.CommonResponses.UpdatedObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts the sold, ordered and held places of an object that the organiser has changed. The change
 * does not affect their buyers as it does everyone else.
 *
 * @param area whether there are several places
 * @param sold to orders that are paid, or were booked
 * @param ordered in open orders
 * @param held in baskets
 */
public record Taken(boolean area, int sold, int ordered, int held) {

  /** An object as it stands after a change. */
  public static UpdatedObject describeUpdate(
      ShardView shard, EventView event, ObjectUpdate update) {
    int object = update.object();
    boolean withdrawn =
        Boolean.FALSE.equals(update.forSale())
            || (update.blockReason() != null && !update.blockReason().isEmpty());
    boolean moved = update.channel() != null || update.channelCapacities() != null;
    List<String> notes = new ArrayList<>();
    if (Boolean.TRUE.equals(update.forSale()) && !event.blockReason(object).isEmpty()) {
      notes.add("It is still blocked.");
    }
    if ("".equals(update.blockReason()) && !event.forSale(object)) {
      notes.add("It is still not for sale.");
    }
    if (withdrawn || moved) {
      Taken occupancy = of(shard, event, object);
      notes.addAll(occupancy.warnings(!withdrawn));
      int offeredCount =
          event.returnOffers(object, false).size() + event.returnOffers(object, true).size();
      if (offeredCount > 0) {
        notes.add(
            occupancy.placesPhrase(offeredCount)
                + " offered for return. A seller's ticket stays valid until it is resold.");
      }
    }
    return new UpdatedObject(
        event.venue().object(object).label(),
        event.statusName(event.statusCode(object)),
        reservingOrder(shard, event.event(), event, object),
        notes.isEmpty() ? null : String.join(" ", notes));
  }

  private static Taken of(ShardView shard, EventView event, int object) {
    if (event.venue().areaOf(object) >= 0) {
      int ordered =
          event.areaShares(object).stream()
              .mapToLong(AreaShareView::token)
              .filter(token -> token != 0)
              .distinct()
              .mapToInt(token -> countOrdered(shard, event.event(), object, token))
              .sum();
      return new Taken(true, event.areaBooked(object), ordered, event.areaHeld(object) - ordered);
    }
    return switch (event.statusCode(object)) {
      case EventView.BOOKED -> new Taken(false, 1, 0, 0);
      case EventView.HELD -> {
        int orderedCount = countOrdered(shard, event.event(), object, event.token(object));
        yield new Taken(false, 0, orderedCount, 1 - orderedCount);
      }
      default -> new Taken(false, 0, 0, 0);
    };
  }

  private static int countOrdered(ShardView shard, int event, int object, long token) {
    int count = 0;
    for (OrderView order : shard.openOrders(token)) {
      count += order.quantityOf(event, object);
    }
    return count;
  }

  /**
   * Returns warnings about places that buyers already have.
   *
   * @param buyable whether held places can still be bought
   */
  private List<String> warnings(boolean buyable) {
    List<String> sentences = new ArrayList<>();
    if (sold > 0) {
      sentences.add(placesPhrase(sold) + " already sold.");
    }
    if (ordered > 0) {
      sentences.add(
          placesPhrase(ordered) + " in an open order, and will be sold when the order is paid.");
    }
    if (held > 0) {
      sentences.add(
          placesPhrase(held)
              + " held, and can"
              + (buyable ? " still be bought." : " no longer be bought."));
    }
    return sentences;
  }

  private String placesPhrase(int count) {
    return !area ? "It is" : count == 1 ? "1 place is" : count + " places are";
  }

  /** The order that keeps a seat, table or booth for its buyer, open or paid; null for none. */
  public static @Nullable String reservingOrder(
      ShardView shard, int number, EventView event, int object) {
    String reference = event.order(object);
    if (!reference.isEmpty()) {
      return shard.order(number, reference) == null ? null : reference;
    }
    return shard.openOrders(event.token(object)).stream()
        .filter(order -> order.quantityOf(number, object) > 0)
        .map(OrderView::reference)
        .findFirst()
        .orElse(null);
  }
}
