package io.seatkeeper.simulation.model;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A seat, table, booth or area of an event in the reference model. */
public final class NaiveObject {
  static final String FREE = "free";
  static final String HELD = "held";
  static final String BOOKED = "booked";

  final NaiveEvent event;
  final int index;
  VenueObject definition;
  boolean forSale;
  String blockReason = "";
  String extraData = "";

  /** Everything but areas: the status, the channel, and who has it. */
  String status = FREE;

  String channel = "";
  long token;
  String order = "";
  String buyer = "";

  /** Areas: the channels' allotments as given, without the general rest. */
  List<ChannelCapacity> channelAllotments = List.of();

  /** Areas: who has how much, in the order of the first taking. */
  final List<Share> shares = new ArrayList<>();

  /** One owner's part of one allotment: a token's hold (order empty) or an order's booking. */
  static final class Share {
    final String channel;
    final long token;
    final String order;
    final String buyer;
    int quantity;

    Share(String channel, long token, String order, String buyer, int quantity) {
      this.channel = channel;
      this.token = token;
      this.order = order;
      this.buyer = buyer;
      this.quantity = quantity;
    }

    boolean isHold() {
      return order.isEmpty();
    }
  }

  NaiveObject(NaiveEvent event, int index, VenueObject definition) {
    this.event = event;
    this.index = index;
    this.definition = definition;
    this.forSale = !definition.isRemoved();
  }

  /** Returns the object's position in chart order. */
  int spot() {
    return event.venue.spotOf(index);
  }

  public boolean isArea() {
    return definition.kind() == ObjectKind.AREA;
  }

  /** An area is free while it has capacity for one more. */
  public boolean isFree() {
    return isArea() ? areaHeld() + areaBooked() < definition.capacity() : status.equals(FREE);
  }

  boolean isBlocked() {
    return !blockReason.isEmpty();
  }

  /** All allotments: the general rest first, then the channels'. */
  List<ChannelCapacity> allotments() {
    int rest = definition.capacity();
    for (ChannelCapacity allotment : channelAllotments) {
      rest -= allotment.capacity();
    }
    List<ChannelCapacity> result = new ArrayList<>();
    result.add(new ChannelCapacity("", rest));
    result.addAll(channelAllotments);
    return result;
  }

  int takenInChannel(String ofChannel) {
    return sumShares(share -> share.channel.equals(ofChannel));
  }

  int heldInChannel(String ofChannel) {
    return sumShares(share -> share.channel.equals(ofChannel) && share.isHold());
  }

  int areaHeld() {
    return sumShares(Share::isHold);
  }

  int areaBooked() {
    return sumShares(share -> !share.isHold());
  }

  /** Returns a token's quantity of an area; 1 or 0 for other objects. */
  public int heldBy(long ofToken) {
    if (!isArea()) {
      return ofToken != 0 && token == ofToken ? 1 : 0;
    }
    return sumShares(share -> share.isHold() && share.token == ofToken);
  }

  /** Returns an order's quantity of an area; 1 or 0 for other objects. */
  public int bookedBy(String ofOrder) {
    if (!isArea()) {
      return !ofOrder.isEmpty() && order.equals(ofOrder) ? 1 : 0;
    }
    return sumShares(share -> share.order.equals(ofOrder) && !share.isHold());
  }

  private int sumShares(Predicate<Share> filter) {
    int sum = 0;
    for (Share share : shares) {
      sum += filter.test(share) ? share.quantity : 0;
    }
    return sum;
  }

  /** Returns a step that restores the present owners. */
  Runnable savepoint() {
    String oldStatus = status;
    long oldToken = token;
    String oldBuyer = buyer;
    List<Share> oldShares =
        shares.stream()
            .map(part -> new Share(part.channel, part.token, part.order, part.buyer, part.quantity))
            .toList();
    return () -> {
      status = oldStatus;
      token = oldToken;
      buyer = oldBuyer;
      shares.clear();
      shares.addAll(oldShares);
    };
  }
}
