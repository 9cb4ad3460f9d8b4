package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The owners of an event's objects, with areas and other objects treated alike. */
final class ObjectOwners {
  private ObjectOwners() {}

  interface ObjectFilter {
    boolean test(EventView event, int object);
  }

  static boolean isArea(EventView event, int object) {
    return event.venue().areaOf(object) >= 0;
  }

  static boolean isFree(EventView event, int object) {
    return isArea(event, object)
        ? event.areaHeld(object) + event.areaBooked(object)
            < event.venue().object(object).capacity()
        : event.statusCode(object) == EventView.FREE && event.venue().spotOf(object) >= 0;
  }

  /** Returns a token's quantity of an area; 1 or 0 for other objects. */
  static int heldBy(EventView event, int object, long token) {
    if (!isArea(event, object)) {
      return token != 0 && event.token(object) == token ? 1 : 0;
    }
    int total = 0;
    for (AreaShareView share : event.areaShares(object)) {
      total += share.order().isEmpty() && share.token() == token ? share.quantity() : 0;
    }
    return total;
  }

  /** Returns an order's quantity of an area; 1 or 0 for other objects. */
  static int bookedBy(EventView event, int object, String order) {
    if (!isArea(event, object)) {
      return !order.isEmpty() && event.order(object).equals(order) ? 1 : 0;
    }
    int total = 0;
    for (AreaShareView share : event.areaShares(object)) {
      boolean own = !share.order().isEmpty() && share.order().equals(order);
      total += own ? share.quantity() : 0;
    }
    return total;
  }

  static boolean isHeld(EventView event, int object) {
    return isArea(event, object) ? event.areaHeld(object) > 0 : event.token(object) != 0;
  }

  /** The tokens that hold something of an event, by the objects they hold. */
  static List<Long> tokens(EventView event) {
    Set<Long> tokens = new LinkedHashSet<>();
    for (int object = 0; object < event.venue().objectCount(); object++) {
      if (!isArea(event, object)) {
        if (event.token(object) != 0) {
          tokens.add(event.token(object));
        }
      } else if (event.areaHeld(object) > 0) {
        for (AreaShareView share : event.areaShares(object)) {
          if (share.order().isEmpty()) {
            tokens.add(share.token());
          }
        }
      }
    }
    return new ArrayList<>(tokens);
  }

  /** The orders that have booked something of an event, by the objects they have. */
  static List<String> orders(EventView event) {
    Set<String> orders = new LinkedHashSet<>();
    for (int object = 0; object < event.venue().objectCount(); object++) {
      if (!isArea(event, object)) {
        if (!event.order(object).isEmpty()) {
          orders.add(event.order(object));
        }
      } else if (event.areaBooked(object) > 0) {
        for (AreaShareView share : event.areaShares(object)) {
          if (!share.order().isEmpty()) {
            orders.add(share.order());
          }
        }
      }
    }
    return new ArrayList<>(orders);
  }
}
