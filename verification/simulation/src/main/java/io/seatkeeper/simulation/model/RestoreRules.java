package io.seatkeeper.simulation.model;

import static io.seatkeeper.simulation.model.NaiveObject.BOOKED;
import static io.seatkeeper.simulation.model.NaiveObject.FREE;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredAllocation;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Model rules for receipt series, and for re-applying sales after a restore. Used once. */
final class RestoreRules {
  private final NaiveShard shard;
  private final List<OrderView> changed = new ArrayList<>();
  private final Map<String, String> buyers = new HashMap<>();
  private final Map<Claim, Integer> wanted =
      new TreeMap<>(
          Comparator.comparingInt(Claim::event)
              .thenComparingInt(Claim::object)
              .thenComparing(Claim::reference));

  private int bookings;

  private record Claim(int event, int object, String reference) {}

  RestoreRules(NaiveShard shard) {
    this.shard = shard;
  }

  Outcome startSeries(int series) {
    shard.checkFeatureVersion(17);
    ModelRejection.throwIf(series < 1, Rejection.MALFORMED_COMMAND, "series");
    if (series != shard.receiptSeries) {
      shard.beginChange();
    }
    shard.receiptSeries = series;
    return new Outcome.ShardConfigured();
  }

  Outcome restore(RestoreBookings command) {
    shard.checkFeatureVersion(command.allocations().isEmpty() ? 17 : 30);
    NaiveEvent home = event(command.event());
    command.orders().forEach(order -> planRestore(home, order));
    command.bookings().forEach(booking -> planRestore(home, booking));
    ModelRejection.throwIf(
        command.allocations().stream().anyMatch(allocation -> allocation.quantity() < 1),
        Rejection.MALFORMED_COMMAND,
        "allocation");
    wanted.forEach((claim, quantity) -> checkPlace(home, claim, quantity));
    wanted.keySet().forEach(this::checkCapacity);
    List<Claim> releases =
        wanted.keySet().stream().filter(claim -> quantityDelta(claim) < 0).toList();
    List<Claim> claims =
        wanted.keySet().stream().filter(claim -> quantityDelta(claim) > 0).toList();

    if (!releases.isEmpty() || !claims.isEmpty() || !changed.isEmpty()) {
      shard.beginChange();
    }
    releases.forEach(this::release);
    command.allocations().forEach(this::bookInChannel);
    claims.forEach(claim -> book(claim, quantityDelta(claim), ChannelAccess.EVERY));
    for (OrderView order : changed) {
      shard.orders.remove(findExistingOrder(order));
      shard.orders.add(order);
      shard.recordChange(events(order).getFirst().orderChanged(order));
    }
    return new Outcome.StatusChanged(releases.size() + bookings);
  }

  private void planRestore(NaiveEvent home, RestoredOrder restoredOrder) {
    OrderView order;
    try {
      order = OrderCodec.decode(restoredOrder.order()).withDeadline(shard.now);
    } catch (UnreadableException _) {
      throw ModelRejection.of(Rejection.MALFORMED_COMMAND, "order");
    }
    ModelRejection.throwIf(
        order.state() == OrderState.OPEN
            || (List.of(OrderState.FAILED, OrderState.EXPIRED).contains(order.state())
                && (shard.featureVersion < 29 || order.annotations().attempt().isNone()))
            || !order.group().equals(home.group())
            || !order.workspace().equals(home.workspace())
            || buyers.put(order.reference(), order.buyer()) != null,
        Rejection.MALFORMED_COMMAND,
        "order");
    OrderView before = findExistingOrder(order);
    if (before != null
        && OrderAnnotationRules.rank(before.link()) > OrderAnnotationRules.rank(order.link())) {
      order =
          OrderAnnotationRules.withAnnotations(order, order.annotations().withLink(before.link()));
    }
    planReplacement(before, order, restoredOrder);
  }

  private void planReplacement(
      @Nullable OrderView before, OrderView order, RestoredOrder restoredOrder) {
    if (before != null
        && before.withDeadline(shard.now).withIssued(null).equals(order.withIssued(null))) {
      return;
    }
    ModelRejection.throwIf(
        restoredOrder.replacesWallMillis() != (before == null ? 0 : before.changedWallMillis())
            || (before != null && before.state() == OrderState.OPEN),
        Rejection.ORDER_CORRECTED,
        order.reference());
    events(order).forEach(event -> shard.archiveRules.checkGroup(event.group()));
    ModelRejection.throwIf(events(order).isEmpty(), Rejection.EVENT_UNKNOWN, order.event());
    ModelRejection.throwIf(!keepsReceipts(before, order), Rejection.MALFORMED_COMMAND, "receipt");
    changed.add(order);
    if (before != null) {
      claims(before).forEach(claim -> wanted.put(claim, 0));
    }
    claims(order)
        .forEach(claim ->
            wanted.put(
                claim,
                order.quantityOf(claim.event, claim.object)
                    - order.annotations().tickets().offeredCount(claim.event, claim.object)));
  }

  private boolean keepsReceipts(@Nullable OrderView before, OrderView order) {
    if (before != null && before.receipt() > 0) {
      return isSameReceipt(before, order);
    }
    Stream<OrderView> candidates =
        shard.events.containsKey(order.event()) ? shard.orders.stream() : Stream.of();
    return order.receipt() == 0
        || (order.annotations().receiptSeries() != shard.receiptSeries
            && Stream.concat(candidates, changed.stream())
                .noneMatch(other -> isSameReceipt(other, order)));
  }

  private static boolean isSameReceipt(OrderView first, OrderView other) {
    return first.event() == other.event()
        && first.receipt() == other.receipt()
        && first.annotations().receiptSeries() == other.annotations().receiptSeries();
  }

  private void planRestore(NaiveEvent home, RestoredBooking booking) {
    String reference = booking.reference();
    ModelRejection.throwIf(
        reference.isEmpty() || reference.length() > 64 || booking.quantity() < 0,
        Rejection.MALFORMED_COMMAND,
        "booking");
    ModelRejection.throwIf(
        buyers.containsKey(reference) || shard.hasOrder(home, reference),
        Rejection.ORDER_EXISTS,
        reference);
    wanted.put(new Claim(booking.event(), booking.object(), reference), booking.quantity());
  }

  private void checkPlace(NaiveEvent home, Claim claim, int quantity) {
    NaiveEvent event = event(claim.event);
    ModelRejection.throwIf(
        !event.group().equals(home.group()), Rejection.EVENTS_IN_DIFFERENT_GROUPS, event.key);
    ModelRejection.throwIf(!event.hasObject(claim.object), Rejection.OBJECT_UNKNOWN, claim.object);
    NaiveObject object = object(claim);
    ModelRejection.throwIf(
        quantity > 1 && !object.isArea(), Rejection.QUANTITY_INVALID, object.definition.label());
  }

  private void checkCapacity(Claim claim) {
    NaiveObject object = object(claim);
    int sum = 0;
    for (Claim other : wanted.keySet()) {
      sum += other.event == claim.event && other.object == claim.object ? quantityDelta(other) : 0;
    }
    ModelRejection.throwIf(
        sum > 1 && !object.isArea(), Rejection.OBJECT_NOT_FREE, object.definition.label());
    if (sum > 0) {
      SelectionRules.checkFree(object, sum, ChannelAccess.EVERY);
    }
  }

  private void release(Claim claim) {
    NaiveObject object = object(claim);
    int quantity = -quantityDelta(claim);
    String previous = object.status;
    if (object.isArea()) {
      AreaRules.releasePlaces(object, quantity, share -> share.order.equals(claim.reference));
    } else {
      object.status = FREE;
      object.order = "";
      object.buyer = "";
    }
    shard.recordChange(object, Change.Reason.RELEASED, previous, quantity, 0, claim.reference);
  }

  private void bookInChannel(RestoredAllocation allocation) {
    Claim claim = new Claim(allocation.event(), allocation.object(), allocation.reference());
    String channel = allocation.channel();
    if (!wanted.containsKey(claim) || !object(claim).isArea() || channel.isEmpty()) {
      return;
    }
    int room =
        object(claim).allotments().stream()
            .filter(allotment -> allotment.channel().equals(channel))
            .mapToInt(allotment -> allotment.capacity() - object(claim).takenInChannel(channel))
            .sum();
    book(
        claim,
        Math.min(room, Math.min(allocation.quantity(), quantityDelta(claim))),
        new ChannelAccess(false, List.of(channel), Caller.ORGANISER, true));
  }

  private void book(Claim claim, int quantity, ChannelAccess access) {
    if (quantity <= 0) {
      return;
    }
    NaiveObject object = object(claim);
    String buyer = buyers.getOrDefault(claim.reference, "");
    if (object.isArea()) {
      AreaRules.takePlaces(object, access, quantity, 0, claim.reference, buyer);
    } else {
      object.status = BOOKED;
      object.order = claim.reference;
      object.buyer = buyer;
    }
    shard.recordChange(object, Change.Reason.BOOKED, FREE, quantity, 0, claim.reference);
    bookings++;
  }

  private int quantityDelta(Claim claim) {
    return wanted.getOrDefault(claim, 0) - object(claim).bookedBy(claim.reference);
  }

  private List<Claim> claims(OrderView order) {
    List<Claim> claims = new ArrayList<>();
    for (OrderLine line : order.lines()) {
      if (order.state().isBooked() && shard.events.containsKey(line.event())) {
        claims.add(new Claim(line.event(), line.object(), order.reference()));
      }
    }
    return claims;
  }

  private @Nullable OrderView findExistingOrder(OrderView order) {
    return shard.orders.stream()
        .filter(other -> other.group().equals(order.group()))
        .filter(other -> other.reference().equals(order.reference()))
        .findFirst()
        .orElse(null);
  }

  private List<NaiveEvent> events(OrderView order) {
    return order.events().stream()
        .map(event -> shard.events.get(event))
        .filter(Objects::nonNull)
        .toList();
  }

  private NaiveEvent event(int number) {
    return shard.requireEvent(number);
  }

  private NaiveObject object(Claim claim) {
    return event(claim.event).objects.get(claim.object);
  }
}
