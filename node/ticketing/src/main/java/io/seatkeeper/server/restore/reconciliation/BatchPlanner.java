package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredAllocation;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.restore.reconciliation.WithheldSeats.PlaceKey;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterOrder;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Plans the commands that decide some sales, and keep the places that they free for the others. */
final class BatchPlanner {
  /** Bookings and allocations beyond which a command withholds no more, and blocks instead. */
  private static final int MAX_WITHHELD = Limits.RESTORED_PER_COMMAND / 4;

  private final boolean apply;
  private final PendingResales resales;
  private final Predicate<LaterSale> isDecided;

  /** The pending sales that need standing places which they neither have nor withhold. */
  private final Map<PlaceKey, Deque<Shortage>> shortages = new HashMap<>();

  private record Shortage(LaterSale sale, LaterPlace place) {}

  /**
   * @param apply false to discard
   * @param pendingSales all of one placement group
   */
  BatchPlanner(
      Shard shard,
      List<LaterSale> pendingSales,
      boolean apply,
      PendingResales resales,
      Predicate<LaterSale> isDecided) {
    this.apply = apply;
    this.resales = resales;
    this.isDecided = isDecided;
    for (LaterSale sale : pendingSales) {
      for (LaterPlace place : sale.places()) {
        if (shard.read(
            view ->
                WithheldSeats.isArea(view, place)
                    && WithheldSeats.shortfall(view, sale, place) > 0)) {
          shortages
              .computeIfAbsent(PlaceKey.of(place), _ -> new ArrayDeque<>())
              .add(new Shortage(sale, place));
        }
      }
    }
  }

  /**
   * An area stays blocked for as long as another sale lacks places in it. That block comes first,
   * because the waiting list would take a freed place within the same log entry.
   */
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
    Set<String> references = batch.stream().map(LaterSale::reference).collect(Collectors.toSet());
    List<Command> commands = new ArrayList<>();
    List<Command> unblocking = new ArrayList<>();
    for (PlaceKey area : WithheldSeats.areasOf(view, batch)) {
      AreaForecast forecast = resales.forecast(view, area, batch, apply);
      LaterSale shortSale =
          withhold(
              view,
              forecast,
              shortages.getOrDefault(area, new ArrayDeque<>()),
              references,
              bookings,
              allocations);
      if (shortSale == null) {
        unblocking.addAll(WithheldSeats.replaceBlock(view, area, ""));
      } else {
        commands.addAll(WithheldSeats.replaceBlock(view, area, shortSale.blockReason()));
      }
    }
    commands.add(new RestoreBookings(batch.getFirst().event(), orders, bookings, allocations));
    commands.addAll(unblocking);
    return commands;
  }

  /**
   * Adds the bookings that withhold an area's free places for the sales outside a batch.
   *
   * @return the first of those that still lacks places; null for none
   */
  private @Nullable LaterSale withhold(
      ShardView view,
      AreaForecast forecast,
      Deque<Shortage> queue,
      Set<String> batch,
      List<RestoredBooking> bookings,
      List<RestoredAllocation> allocations) {
    LaterSale shortSale = null;
    for (Iterator<Shortage> iterator = queue.iterator(); iterator.hasNext(); ) {
      boolean full =
          forecast.freeQuantity() <= 0 || bookings.size() + allocations.size() >= MAX_WITHHELD;
      if (full && shortSale != null) {
        break;
      }
      Shortage shortage = iterator.next();
      int shortfall = WithheldSeats.shortfall(view, shortage.sale, shortage.place);
      if (shortfall <= 0 || isDecided.test(shortage.sale)) {
        iterator.remove();
      } else if (!batch.contains(shortage.sale.reference())) {
        List<RestoredAllocation> channels =
            WithheldSeats.allocations(
                view, shortage.sale, shortage.place, shortage.sale.withheldReference());
        int quantity = full ? 0 : Math.min(shortfall, forecast.withholdableQuantity(channels));
        if (quantity > 0) {
          bookings.add(
              WithheldSeats.withheldBooking(view, shortage.sale, shortage.place, quantity));
          allocations.addAll(channels);
          forecast.book(quantity, channels);
        }
        shortSale = shortSale == null && quantity < shortfall ? shortage.sale : shortSale;
      }
    }
    return shortSale;
  }
}
