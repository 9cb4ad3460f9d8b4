package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredAllocation;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.command.Command.StartReceiptSeries;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Generates the commands of a restore: earlier states of orders, copies of them, and bookings. */
public final class RestoreCommandGenerator {
  /** The series of copied orders' receipts. It has gaps, and no shard ever starts it. */
  public static final int ABANDONED_SERIES = 100;

  private final SeededRandom random;
  private final GeneratorContext context;
  private final List<OrderView> earlierOrders = new ArrayList<>();
  private int copies;

  RestoreCommandGenerator(SeededRandom random, GeneratorContext context) {
    this.random = random;
    this.context = context;
  }

  /** The shard must have an event. */
  Command nextCommand() {
    if (random.chance(8)) {
      return new StartReceiptSeries(random.between(0, 3));
    }
    EventView event = random.oneOf(context.events());
    // Other references are used for bookings without an order, too.
    List<OrderView> presentOrders =
        context.orders(event.event()).stream()
            .filter(order -> !order.reference().startsWith("order-"))
            .filter(order -> !order.reference().equals("paid-1"))
            .toList();
    earlierOrders.addAll(presentOrders);
    earlierOrders.subList(0, Math.max(0, earlierOrders.size() - 200)).clear();
    List<OrderView> knownOrders =
        earlierOrders.stream().filter(order -> order.hasEvent(event.event())).toList();
    List<RestoredOrder> orders = new ArrayList<>();
    for (int left = knownOrders.isEmpty() ? 0 : random.oneOf(0, 1, 1, 1, 2); left > 0; left--) {
      orders.add(restoredOrder(random.oneOf(knownOrders), presentOrders));
    }
    List<RestoredBooking> bookings = new ArrayList<>();
    for (int left = orders.isEmpty() ? random.between(0, 3) : random.oneOf(0, 0, 1);
        left > 0;
        left--) {
      bookings.add(restoredBooking(event));
    }
    return new RestoreBookings(
        random.onceIn(40) ? 0 : event.event(),
        orders,
        bookings,
        allocations(event, knownOrders, bookings));
  }

  /** Some name seats, full or unknown channels, or references that the command does not book. */
  private List<RestoredAllocation> allocations(
      EventView event, List<OrderView> orders, List<RestoredBooking> bookings) {
    if (!VersionedFeature.RESTORED_ALLOCATIONS.isEnabledAt(context.featureVersion())
        && !random.onceIn(20)) {
      return List.of();
    }
    List<RestoredAllocation> allocations = new ArrayList<>();
    for (RestoredBooking booking : bookings) {
      allocations.add(allocation(event, booking.object(), booking.reference()));
    }
    for (OrderView order : orders.stream().distinct().limit(20).toList()) {
      for (OrderLine line : order.lines()) {
        // An earlier order may be from a chart with more places than the event has now.
        if (line.event() == event.event()
            && line.object() < event.venue().objectCount()
            && event.venue().areaOf(line.object()) >= 0) {
          allocations.add(allocation(event, line.object(), order.reference()));
        }
      }
    }
    return allocations;
  }

  private RestoredAllocation allocation(EventView event, int object, String reference) {
    List<String> channels = new ArrayList<>(List.of("nobody"));
    if (object >= 0) {
      event.allotments(object).stream().map(AllotmentView::channel).forEach(channels::add);
    }
    return new RestoredAllocation(
        event.event(),
        object,
        reference,
        random.chance(70) ? channels.getLast() : random.oneOf(channels),
        random.onceIn(200) ? 0 : random.between(1, 2));
  }

  private RestoredOrder restoredOrder(OrderView original, List<OrderView> presentOrders) {
    if (random.onceIn(30)) {
      return new RestoredOrder(Bytes.copyOf(new byte[] {1, 7}), 0);
    }
    if (original.annotations().issued() != null && random.chance(40)) {
      // The backup of an earlier release has no issued facts.
      return restoredOrder(original.withIssued(null), presentOrders);
    }
    if (random.chance(40)) {
      return new RestoredOrder(OrderCodec.encode(copyOrder(original)), random.onceIn(20) ? 1 : 0);
    }
    long replaces =
        presentOrders.stream()
            .filter(order -> order.reference().equals(original.reference()))
            .mapToLong(OrderView::changedWallMillis)
            .findFirst()
            .orElse(0);
    return new RestoredOrder(OrderCodec.encode(original), random.onceIn(10) ? 0 : replaces);
  }

  private OrderView copyOrder(OrderView order) {
    OrderView copy =
        new OrderView(
            order.workspace(),
            order.group(),
            "restored-" + ++copies,
            order.token(),
            order.buyer(),
            order.state(),
            order.currency(),
            order.lines(),
            order.orderFee(),
            order.total(),
            order.payByLogMillis(),
            order.openedWallMillis(),
            order.changedWallMillis(),
            order.idempotencyId(),
            order.payment(),
            order.refund(),
            order.ledger(),
            order.annotations());
    return order.receipt() == 0 ? copy : copy.withReceipt(ABANDONED_SERIES, random.between(1, 4));
  }

  private RestoredBooking restoredBooking(EventView event) {
    List<Integer> allocatedObjects =
        IntStream.range(0, event.venue().objectCount())
            .filter(index -> event.allotments(index).size() > 1)
            .boxed()
            .toList();
    int object =
        !allocatedObjects.isEmpty() && random.chance(40)
            ? random.oneOf(allocatedObjects)
            : random.between(0, event.venue().objectCount() - 1);
    String reference =
        event.order(object).isEmpty() || random.chance(30)
            ? random.oneOf("withheld-1", "withheld-2", random.onceIn(10) ? "" : "withheld-1")
            : event.order(object);
    return new RestoredBooking(
        random.onceIn(30) ? event.event() + 1 : event.event(),
        random.onceIn(40) ? -1 : object,
        reference,
        random.oneOf(0, 0, 1, 1, 1, random.between(-1, 3)));
  }
}
