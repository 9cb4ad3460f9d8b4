package io.seatkeeper.server.api.admin.reconciliation;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredAllocation;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.admin.reconciliation.WithheldSeats.PlaceKey;
import io.seatkeeper.server.api.inventory.quarantine.LaterSale;
import io.seatkeeper.server.api.inventory.quarantine.LaterSale.LaterOrder;
import io.seatkeeper.server.api.inventory.quarantine.LaterSale.LaterPlace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Plans the commands that decide some sales, and keep the places that they free for the others. */
final class BatchPlanner {
  private final boolean apply;
  private final PendingResales resales;
  private final Predicate<LaterSale> isDecided;

  /** The pending sales that need standing places which they neither have nor withhold. */
  private final Map<PlaceKey, List<Shortage>> shortages = new HashMap<>();

  private record Shortage(LaterSale sale, LaterPlace place) {}

  /**
   * @param apply false to discard
   * @param pending all of one placement group
   */
  BatchPlanner(
      Shard shard,
      List<LaterSale> pending,
      boolean apply,
      PendingResales resales,
      Predicate<LaterSale> isDecided) {
    this.apply = apply;
    this.resales = resales;
    this.isDecided = isDecided;
    for (LaterSale sale : pending) {
      for (LaterPlace place : sale.places()) {
        if (shard.read(
            view ->
                WithheldSeats.isArea(view, place)
                    && WithheldSeats.missingQuantity(view, sale, place) > 0)) {
          shortages
              .computeIfAbsent(PlaceKey.of(place), _ -> new ArrayList<>())
              .add(new Shortage(sale, place));
        }
      }
    }
  }

  /** Blocks come first: the waiting list would take a freed place within the same log entry. */
  List<Command> plan(ShardView view, List<LaterSale> batch) {
    List<RestoredOrder> orders = new ArrayList<>();
    List<RestoredBooking> bookings = new ArrayList<>();
    List<RestoredAllocation> allocations = new ArrayList<>();
    for (LaterSale sale : batch) {
      bookings.addAll(WithheldSeats.release(view, sale));
      LaterOrder order = sale.order();
      if (apply && order != null) {
        orders.add(new RestoredOrder(order.bytes(), order.replacesMillis()));
      }
      for (LaterPlace place : apply ? sale.places() : List.<LaterPlace>of()) {
        allocations.addAll(WithheldSeats.allocations(view, sale, place, sale.reference()));
        if (order == null && WithheldSeats.eventOf(view, place) != null) {
          bookings.add(
              new RestoredBooking(place.event(), place.object(), sale.reference(), place.after()));
        }
      }
    }
    List<Command> commands = new ArrayList<>();
    for (PlaceKey area : WithheldSeats.areasOf(view, batch)) {
      AreaForecast forecast = resales.forecast(view, area, batch, apply);
      List<Shortage> unmet =
          withhold(view, forecast, findShortages(forecast, area, batch), bookings, allocations);
      if (!unmet.isEmpty() && forecast.freeQuantity() > 0) {
        Shortage next = unmet.getFirst();
        commands.addAll(WithheldSeats.takeOverBlock(view, next.sale, next.place, batch));
      }
    }
    commands.add(new RestoreBookings(batch.getFirst().event(), orders, bookings, allocations));
    return commands;
  }

  /** Those of the sales outside a batch; none if it leaves the area full. */
  private List<Shortage> findShortages(
      AreaForecast forecast, PlaceKey area, List<LaterSale> batch) {
    Set<String> included = batch.stream().map(LaterSale::reference).collect(Collectors.toSet());
    return shortages.getOrDefault(area, List.of()).stream()
        .takeWhile(_ -> forecast.freeQuantity() > 0)
        .filter(each -> !included.contains(each.sale.reference()) && !isDecided.test(each.sale))
        .toList();
  }

  /** Adds the bookings that withhold free places, and returns the shortages that stay. */
  private static List<Shortage> withhold(
      ShardView view,
      AreaForecast forecast,
      List<Shortage> waiting,
      List<RestoredBooking> bookings,
      List<RestoredAllocation> allocations) {
    List<Shortage> unmet = new ArrayList<>();
    for (Shortage each : waiting) {
      if (forecast.freeQuantity() <= 0) {
        break;
      }
      int missing = WithheldSeats.missingQuantity(view, each.sale, each.place);
      List<RestoredAllocation> channels =
          WithheldSeats.allocations(view, each.sale, each.place, each.sale.withheldReference());
      int more = Math.min(missing, forecast.withholdableQuantity(channels));
      if (more > 0) {
        bookings.add(WithheldSeats.withheldBooking(view, each.sale, each.place, more));
        allocations.addAll(channels);
        forecast.book(more, channels);
      }
      if (more < missing) {
        unmet.add(each);
      }
    }
    return unmet;
  }
}
