package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.restore.laterchanges.BackupEvents.LocatedEvent;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An order, or a booking without one, that differs between a restore point and the end of the
 * backup. Event numbers are those at the end.
 *
 * @param event its first event, at the end
 * @param before null if there was no such order
 * @param after null for a booking without an order
 */
public record SaleDifference(
    EventView event,
    String reference,
    @Nullable OrderView before,
    @Nullable OrderView after,
    List<LaterPlace> places) {

  /** All differences, by event and reference. Abandoned checkouts are not among them. */
  public static List<SaleDifference> between(
      BackupEvents restoredEvents, BackupEvents laterEvents) {
    Map<String, SaleDifference> result = new LinkedHashMap<>();
    for (LocatedEvent end : laterEvents.all()) {
      LocatedEvent start = restoredEvents.find(end.event().event());
      if (start == null || !start.isSameAs(end)) {
        end.orders().get().forEach(order -> addOrder(result, restoredEvents, laterEvents, order));
        addBookings(result, start, end);
      }
    }
    return result.values().stream()
        .sorted(
            Comparator.comparing((SaleDifference difference) -> difference.event.key())
                .thenComparing(SaleDifference::reference))
        .toList();
  }

  /** Whether an order got no further than the checkout: nobody has tickets or has paid. */
  static boolean isUnfinishedCheckout(OrderView order) {
    return !order.state().isPastCheckout()
        || (order.state() == OrderState.CANCELLED && order.payment().isEmpty() && !order.isFree());
  }

  /** The same order in a backup at another time; null if that does not have it. */
  static @Nullable OrderView findOrder(BackupEvents events, OrderView order) {
    LocatedEvent home = firstEvent(events, order);
    return home == null ? null : home.shard().order(home.event().event(), order.reference());
  }

  static @Nullable LocatedEvent firstEvent(BackupEvents events, OrderView order) {
    return order.events().stream()
        .map(events::find)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static void addOrder(
      Map<String, SaleDifference> differences,
      BackupEvents restoredEvents,
      BackupEvents laterEvents,
      OrderView after) {
    OrderView before = findOrder(restoredEvents, after);
    if (isUnfinishedCheckout(after) || (before != null && before.hasSameStateAs(after))) {
      return;
    }
    Set<LaterPlace> places = new LinkedHashSet<>();
    for (OrderView state : before == null ? List.of(after) : List.of(before, after)) {
      for (OrderLine line : state.lines()) {
        LocatedEvent event = laterEvents.find(line.event());
        if (event != null) {
          places.add(
              new LaterPlace(
                  line.event(),
                  line.object(),
                  event.event().venue().object(line.object()).label(),
                  bookedQuantity(before, line),
                  bookedQuantity(after, line),
                  quantityByChannel(event.event(), line.object(), after.reference())));
        }
      }
    }
    EventView event = Objects.requireNonNull(firstEvent(laterEvents, after)).event();
    differences.merge(
        key(event, after.reference()),
        new SaleDifference(event, after.reference(), before, after, List.copyOf(places)),
        (first, other) -> first.changedMillis() > other.changedMillis() ? first : other);
  }

  private static int bookedQuantity(@Nullable OrderView order, OrderLine line) {
    return order != null && order.state().isBooked()
        ? order.quantityOf(line.event(), line.object())
            - order.annotations().tickets().offeredCount(line.event(), line.object())
        : 0;
  }

  private static void addBookings(
      Map<String, SaleDifference> differences, @Nullable LocatedEvent start, LocatedEvent end) {
    EventView event = end.event();
    Set<String> orders = new HashSet<>();
    end.orders().get().forEach(order -> orders.add(order.reference()));
    for (int object = 0; object < event.venue().objectCount(); object++) {
      Map<String, Integer> before =
          start == null ? Map.of() : quantityByOrder(start.event(), object);
      Map<String, Integer> after = quantityByOrder(event, object);
      Set<String> references = new TreeSet<>(before.keySet());
      references.addAll(after.keySet());
      for (String reference : references) {
        int oldQuantity = before.getOrDefault(reference, 0);
        int newQuantity = after.getOrDefault(reference, 0);
        if (oldQuantity != newQuantity
            && !orders.contains(reference)
            && !LaterSale.isWithheld(reference)) {
          String label = event.venue().object(object).label();
          differences
              .computeIfAbsent(
                  key(event, reference) + "/booking",
                  _ -> new SaleDifference(event, reference, null, null, new ArrayList<>()))
              .places
              .add(
                  new LaterPlace(
                      event.event(),
                      object,
                      label,
                      oldQuantity,
                      newQuantity,
                      quantityByChannel(event, object, reference)));
        }
      }
    }
  }

  private static Map<String, Integer> quantityByOrder(EventView event, int object) {
    if (object >= event.venue().objectCount()) {
      return Map.of();
    }
    if (event.venue().areaOf(object) < 0) {
      return event.order(object).isEmpty() ? Map.of() : Map.of(event.order(object), 1);
    }
    return event.areaShares(object).stream()
        .filter(share -> !share.order().isEmpty())
        .collect(Collectors.toMap(AreaShareView::order, AreaShareView::quantity, Integer::sum));
  }

  private static Map<String, Integer> quantityByChannel(
      EventView event, int object, String reference) {
    Map<String, Integer> quantities = new TreeMap<>();
    for (AllotmentView allotment : event.allotments(object)) {
      int quantity = event.bookedInAllotment(object, allotment.channel(), reference);
      if (quantity > 0 && !allotment.channel().isEmpty()) {
        quantities.put(allotment.channel(), quantity);
      }
    }
    return quantities;
  }

  private static String key(EventView event, String reference) {
    return event.workspace() + "/" + event.group() + "/" + reference;
  }

  long changedMillis() {
    return after == null ? 0 : after.changedWallMillis();
  }

  public Set<Integer> events() {
    Set<Integer> events = new TreeSet<>(after == null ? List.of() : after.events());
    places.forEach(place -> events.add(place.event()));
    return events;
  }

  /** The main change, as {@link LaterSale#change} words it. */
  String changeKind() {
    boolean gains = places.stream().anyMatch(place -> place.after() > place.before());
    boolean loses = places.stream().anyMatch(place -> place.after() < place.before());
    if (after == null) {
      return gains ? (loses ? "moved" : "sold") : "cancelled";
    }
    boolean was = before != null && before.state().isBooked();
    if (after.state().isBooked() && !was) {
      return "sold";
    }
    if (gains) {
      return "moved";
    }
    if (after.refunded() > (before == null ? 0 : before.refunded())) {
      return "refunded";
    }
    if (!after.state().isBooked() && (before == null || was || before.state() == OrderState.OPEN)) {
      return "cancelled";
    }
    return after.totalPaid() > (before == null ? 0 : before.totalPaid()) ? "paid" : "changed";
  }
}
