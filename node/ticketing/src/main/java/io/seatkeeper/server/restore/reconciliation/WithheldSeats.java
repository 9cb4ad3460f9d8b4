package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredAllocation;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import io.seatkeeper.server.state.pending.PendingDecisions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the places of pending later sales off sale. Seats are blocked, even those that another sale
 * still has. Standing places are booked under a reference of their own, as far as there is room;
 * otherwise their area is blocked.
 */
public final class WithheldSeats {
  private WithheldSeats() {}

  record PlaceKey(int event, int object) {
    static PlaceKey of(LaterPlace place) {
      return new PlaceKey(place.event(), place.object());
    }
  }

  /** The event of a place; null if it or the place is gone, or another place has the index. */
  public static @Nullable EventView eventOf(ShardView shard, LaterPlace place) {
    EventView event = shard.event(place.event());
    if (event == null || place.object() >= event.venue().objectCount()) {
      return null;
    }
    VenueObject object = event.venue().object(place.object());
    return !object.isRemoved() && object.label().equals(place.label()) ? event : null;
  }

  static int bookedQuantity(ShardView shard, LaterPlace place, String reference) {
    EventView event = eventOf(shard, place);
    return event == null ? 0 : event.bookedBy(place.object(), reference);
  }

  /** The quantity that a sale needs and has neither booked nor withheld. */
  public static int missingQuantity(ShardView shard, LaterSale sale, LaterPlace place) {
    return place.after()
        - bookedQuantity(shard, place, sale.reference())
        - bookedQuantity(shard, place, sale.withheldReference());
  }

  /**
   * The places that a sale has gained since the restore point, and has neither booked nor withheld.
   * Its earlier ones are missing only if it was changed since the restore, and are not kept for it.
   */
  static int shortfall(ShardView shard, LaterSale sale, LaterPlace place) {
    int gain = eventOf(shard, place) == null ? 0 : place.after() - place.before();
    return Math.min(
        gain - bookedQuantity(shard, place, sale.withheldReference()),
        missingQuantity(shard, sale, place));
  }

  public static int freeQuantity(ShardView shard, LaterPlace place) {
    EventView event = eventOf(shard, place);
    int object = place.object();
    if (event == null) {
      return 0;
    }
    if (event.venue().areaOf(object) < 0) {
      return event.statusCode(object) == EventView.FREE ? 1 : 0;
    }
    return event.venue().object(object).capacity()
        - event.areaHeld(object)
        - event.areaBooked(object);
  }

  public static boolean isArea(ShardView shard, LaterPlace place) {
    EventView event = eventOf(shard, place);
    return event != null && event.venue().areaOf(place.object()) >= 0;
  }

  static List<PlaceKey> areasOf(ShardView shard, List<LaterSale> sales) {
    return sales.stream()
        .flatMap(sale -> sale.places().stream())
        .filter(place -> isArea(shard, place))
        .map(PlaceKey::of)
        .distinct()
        .toList();
  }

  /** Blocks the seats and areas in which a sale lacks places, unless they are blocked already. */
  public static List<UpdateObjects> block(ShardView shard, LaterSale sale) {
    return blockCommandsByEvent(
        sale.places().stream()
            .filter(place -> shortfall(shard, sale, place) > 0)
            .filter(place -> isBlockedFor(shard, place, "")),
        sale.blockReason());
  }

  /** Replaces an area's block, unless staff have made it; an empty reason ends it. */
  static List<UpdateObjects> replaceBlock(ShardView shard, PlaceKey area, String reason) {
    EventView event = Objects.requireNonNull(shard.event(area.event()));
    String current = event.blockReason(area.object());
    return !event.deleted() && isReplaceable(current) && !current.equals(reason)
        ? blockCommands(area.event(), List.of(area.object()), reason)
        : List.of();
  }

  /** False for the reason of a block that staff have made. */
  static boolean isReplaceable(String reason) {
    return reason.isEmpty() || PendingDecisions.isBlockReason(reason);
  }

  /** Ends the blocks that were made for these sales. */
  public static List<UpdateObjects> unblock(ShardView shard, List<LaterSale> sales) {
    return blockCommandsByEvent(
        sales.stream()
            .flatMap(sale ->
                sale.places().stream()
                    .filter(place -> isBlockedFor(shard, place, sale.blockReason()))),
        "");
  }

  private static boolean isBlockedFor(ShardView shard, LaterPlace place, String reason) {
    EventView event = eventOf(shard, place);
    return event != null && !event.deleted() && event.blockReason(place.object()).equals(reason);
  }

  private static List<UpdateObjects> blockCommandsByEvent(
      Stream<LaterPlace> places, String blockReason) {
    List<UpdateObjects> commands = new ArrayList<>();
    places
        .collect(
            Collectors.groupingBy(
                LaterPlace::event, Collectors.mapping(LaterPlace::object, Collectors.toList())))
        .forEach((event, objects) -> commands.addAll(blockCommands(event, objects, blockReason)));
    return commands;
  }

  /** The commands that block objects; with an empty reason, that unblock them. */
  public static List<UpdateObjects> blockCommands(int event, List<Integer> objects, String reason) {
    return updateCommands(
        event, objects.stream().map(object -> blockUpdate(object, reason)).toList());
  }

  static ObjectUpdate blockUpdate(int object, String reason) {
    return new ObjectUpdate(object, null, reason, null, null, null);
  }

  static List<UpdateObjects> updateCommands(int event, List<ObjectUpdate> updates) {
    return updates.stream()
        .gather(Gatherers.windowFixed(Limits.OBJECTS_PER_COMMAND))
        .map(batch -> new UpdateObjects(event, batch))
        .toList();
  }

  /** Withholds more standing places for a sale. */
  public static RestoreBookings withhold(
      ShardView shard, LaterSale sale, LaterPlace place, int quantity) {
    return new RestoreBookings(
        place.event(),
        List.of(),
        List.of(withheldBooking(shard, sale, place, quantity)),
        allocations(shard, sale, place, sale.withheldReference()));
  }

  static RestoredBooking withheldBooking(
      ShardView shard, LaterSale sale, LaterPlace place, int extraQuantity) {
    int quantity = bookedQuantity(shard, place, sale.withheldReference()) + extraQuantity;
    return new RestoredBooking(place.event(), place.object(), sale.withheldReference(), quantity);
  }

  /**
   * The standing places that a sale still needs from channels.
   *
   * @param reference that books them: the sale's own, or the one that withholds them
   */
  public static List<RestoredAllocation> allocations(
      ShardView shard, LaterSale sale, LaterPlace place, String reference) {
    EventView event = eventOf(shard, place);
    if (event == null) {
      return List.of();
    }
    List<RestoredAllocation> allocations = new ArrayList<>();
    place
        .channels()
        .forEach((channel, quantity) -> {
          int bookedCount =
              Stream.of(sale.reference(), reference)
                  .distinct()
                  .mapToInt(owner -> event.bookedInAllotment(place.object(), channel, owner))
                  .sum();
          if (quantity > bookedCount) {
            allocations.add(
                new RestoredAllocation(
                    place.event(), place.object(), reference, channel, quantity - bookedCount));
          }
        });
    return allocations;
  }

  /** Releases the standing places that are withheld for a sale. */
  public static List<RestoredBooking> release(ShardView shard, LaterSale sale) {
    return sale.places().stream()
        .filter(place -> bookedQuantity(shard, place, sale.withheldReference()) > 0)
        .map(place ->
            new RestoredBooking(place.event(), place.object(), sale.withheldReference(), 0))
        .toList();
  }
}
