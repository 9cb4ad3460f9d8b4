package io.seatkeeper.core.state;

import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.state.AreaShares.Share;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * One general-admission area: its allotments and each owner's quantity in them.
 *
 * <p>An allotment is a part of the capacity set aside for a channel. Its <em>place</em> is its
 * position in the area's list, which starts with the general allotment (no channel). Quantities are
 * released, and booked from a hold, from the first place to the last; where an order has quantities
 * for several buyers in one allotment, they are taken by buyer.
 */
public final class AreaState {
  /** The channel number of the general allotment. */
  static final int GENERAL = 0;

  private static final String WITHIN_CAPACITY = "area is sold within its capacity";
  private static final String OWNERS_KNOWN = "area quantities have the owner that was recorded";

  private final StateHash hash;
  private final long salt;
  private final RefCountedNames orders;
  private final RefCountedNames buyers;
  private final int object;
  private final AreaShares holds;
  private final AreaShares bookings;
  private int[] channels = {GENERAL};
  private int[] capacities;
  private int[] held = new int[1];
  private int[] booked = new int[1];

  /** The sums of {@link #held} and {@link #booked}, cached because every change reports them. */
  private int heldTotal;

  private int bookedTotal;

  AreaState(
      StateHash hash,
      long salt,
      RefCountedNames orders,
      RefCountedNames buyers,
      int object,
      int capacity) {
    this.hash = hash;
    this.salt = salt;
    this.orders = orders;
    this.buyers = buyers;
    this.object = object;
    this.capacities = new int[] {capacity};
    this.holds =
        new AreaShares(hash, salt, object, (token, buyer) -> EventHashTerms.tokenOwner(token));
    this.bookings =
        new AreaShares(
            hash,
            salt,
            object,
            (order, buyer) ->
                EventHashTerms.orderOwner(orders.nameHash((int) order), buyers.nameHash(buyer)));
    hash.add(allotmentTerm(0));
  }

  /** The number of allotments, including the general one. */
  public int allotmentCount() {
    return channels.length;
  }

  /** The place of a channel's allotment; -1 when the area has none for it. */
  public int allotmentOf(int channel) {
    for (int place = 0; place < channels.length; place++) {
      if (channels[place] == channel) {
        return place;
      }
    }
    return -1;
  }

  public int freeCapacity(int place) {
    return capacities[place] - held[place] - booked[place];
  }

  /** The quantity held or booked in an allotment. */
  public int takenQuantity(int place) {
    return held[place] + booked[place];
  }

  public int channelAt(int place) {
    return channels[place];
  }

  public int capacityAt(int place) {
    return capacities[place];
  }

  public int held() {
    return heldTotal;
  }

  public int booked() {
    return bookedTotal;
  }

  public int heldBy(long token) {
    return holds.quantity(token);
  }

  int heldInGeneral(long token) {
    return holds.sharesOf(token).stream()
        .filter(share -> share.channel == GENERAL)
        .mapToInt(Share::quantity)
        .sum();
  }

  int bookedBy(int order) {
    return bookings.quantity(order);
  }

  int bookedIn(int channel, String order) {
    return bookings.sharesOf(orders.numberOf(order)).stream()
        .filter(share -> share.channel == channel)
        .mapToInt(Share::quantity)
        .sum();
  }

  public boolean hasGeneralBooking(String order) {
    return bookedIn(GENERAL, order) > 0;
  }

  /** The capacity of the general allotment that is available or held. */
  public int generalUnbooked() {
    return capacities[0] - booked[0];
  }

  void hold(int place, long token, int quantity) {
    adjustCounts(place, quantity, 0);
    holds.add(token, channels[place], 0, quantity);
  }

  void book(int place, int order, int buyer, int quantity) {
    adjustCounts(place, 0, quantity);
    bookings.add(order, channels[place], buyer, quantity);
  }

  void releaseHeld(long token, int quantity) {
    for (int left = quantity; left > 0; ) {
      Share share = firstShare(holds.sharesOf(token));
      int count = Math.min(left, share.quantity());
      adjustCounts(allotmentOf(share.channel), -count, 0);
      holds.remove(token, share, count);
      left -= count;
    }
  }

  void bookHeld(long token, int order, int buyer, int quantity) {
    for (int left = quantity; left > 0; ) {
      Share share = firstShare(holds.sharesOf(token));
      int count = Math.min(left, share.quantity());
      adjustCounts(allotmentOf(share.channel), -count, count);
      holds.remove(token, share, count);
      bookings.add(order, share.channel, buyer, count);
      left -= count;
    }
  }

  /** Releases an order's booking, and subtracts it from its buyers' counts. */
  void releaseBooked(int order, int quantity) {
    for (int left = quantity; left > 0; ) {
      Share share = firstShare(bookings.sharesOf(order));
      int count = Math.min(left, share.quantity());
      adjustCounts(allotmentOf(share.channel), 0, -count);
      bookings.remove(order, share, count);
      buyers.remove(share.buyer, count);
      left -= count;
    }
  }

  /** Replaces the allotments; those that disappear must be empty. */
  void setAllotments(int[] newChannels, int[] newCapacities) {
    int[] newHeld = new int[newChannels.length];
    int[] newBooked = new int[newChannels.length];
    hash.remove(allotmentTerms());
    for (int place = 0; place < newChannels.length; place++) {
      int before = allotmentOf(newChannels[place]);
      newHeld[place] = before < 0 ? 0 : held[before];
      newBooked[place] = before < 0 ? 0 : booked[before];
    }
    if (sum(newHeld) != held() || sum(newBooked) != booked()) {
      throw new InvariantBrokenException(WITHIN_CAPACITY);
    }
    channels = newChannels.clone();
    capacities = newCapacities.clone();
    held = newHeld;
    booked = newBooked;
    hash.add(allotmentTerms());
  }

  /**
   * Sets the capacity by resizing the general allotment. A capacity of 0 removes the area, which
   * must be empty.
   */
  void resize(int capacity) {
    int[] sizes = capacity == 0 ? new int[1] : capacities.clone();
    sizes[0] = capacity;
    for (int place = 1; place < sizes.length; place++) {
      sizes[0] -= sizes[place];
    }
    setAllotments(Arrays.copyOf(channels, sizes.length), sizes);
  }

  List<AllotmentView> allotments(InternedNames names) {
    List<AllotmentView> views = new ArrayList<>();
    for (int place = 0; place < channels.length; place++) {
      views.add(
          new AllotmentView(
              names.name(channels[place]), capacities[place], held[place], booked[place]));
    }
    return views;
  }

  /** By place, holds before bookings, tokens by number, orders by reference. */
  List<AreaShareView> shares(InternedNames names) {
    List<AreaShareView> views = new ArrayList<>();
    for (int channel : channels) {
      List<AreaShareView> result = new ArrayList<>();
      holds.forEach(
          (token, shares) -> addView(result, names.name(channel), token, "", shares, channel));
      bookings.forEach((order, shares) ->
          addView(result, names.name(channel), 0, orders.name((int) order), shares, channel));
      result.sort(
          Comparator.comparing(AreaShareView::order)
              .thenComparing(AreaShareView::token, Long::compareUnsigned));
      views.addAll(result);
    }
    return views;
  }

  long sumHashTerms() {
    return allotmentTerms() + holds.sumHashTerms() + bookings.sumHashTerms();
  }

  StandingAreaSnapshot snapshot() {
    return new StandingAreaSnapshot(
        channels.clone(),
        capacities.clone(),
        held.clone(),
        booked.clone(),
        holds.snapshot(),
        bookings.snapshot());
  }

  /** Restores a snapshot; orders and buyers must be restored first. */
  void restore(StandingAreaSnapshot image) {
    hash.remove(allotmentTerms());
    channels = image.channels().clone();
    capacities = image.capacities().clone();
    held = image.held().clone();
    booked = image.booked().clone();
    heldTotal = sum(held);
    bookedTotal = sum(booked);
    hash.add(allotmentTerms());
    holds.restore(image.holds());
    bookings.restore(image.bookings());
  }

  /** Visits each token's quantity, in no particular order. */
  void forEachHold(HoldVisitor visitor) {
    holds.forEach((token, shares) -> visitor.visit(token, holds.quantity(token)));
  }

  /** Visits the quantity of each order and buyer, in no particular order. */
  void forEachBooking(BookingVisitor visitor) {
    bookings.forEach((order, shares) -> {
      for (Share share : shares) {
        visitor.visit((int) order, share.buyer, share.quantity());
      }
    });
  }

  interface HoldVisitor {
    void visit(long token, int quantity);
  }

  /** Visits a booking; order and buyer are given by number. */
  interface BookingVisitor {
    void visit(int order, int buyer, int quantity);
  }

  /** Whether the allotments' quantities are the sum of their shares. */
  boolean isConsistent() {
    long[] left = new long[] {held(), booked()};
    holds.forEach((token, shares) -> left[0] -= holds.quantity(token));
    bookings.forEach((order, shares) -> left[1] -= bookings.quantity(order));
    boolean fits = held() == sum(held) && booked() == sum(booked);
    for (int place = 0; place < channels.length; place++) {
      fits &= held[place] >= 0 && booked[place] >= 0 && freeCapacity(place) >= 0;
    }
    return fits && left[0] == 0 && left[1] == 0;
  }

  private void adjustCounts(int place, int moreHeld, int moreBooked) {
    if (place < 0
        || held[place] + moreHeld < 0
        || booked[place] + moreBooked < 0
        || moreHeld + moreBooked > freeCapacity(place)) {
      throw new InvariantBrokenException(WITHIN_CAPACITY);
    }
    long before = allotmentTerm(place);
    held[place] += moreHeld;
    booked[place] += moreBooked;
    heldTotal += moreHeld;
    bookedTotal += moreBooked;
    hash.replace(before, allotmentTerm(place));
  }

  private Share firstShare(List<Share> shares) {
    if (shares.isEmpty()) {
      throw new InvariantBrokenException(OWNERS_KNOWN);
    }
    Share first = shares.getFirst();
    for (Share share : shares) {
      int byPlace = Integer.compare(allotmentOf(share.channel), allotmentOf(first.channel));
      boolean earlierBuyer =
          byPlace == 0 && buyers.name(share.buyer).compareTo(buyers.name(first.buyer)) < 0;
      if (byPlace < 0 || earlierBuyer) {
        first = share;
      }
    }
    return first;
  }

  private static void addView(
      List<AreaShareView> views,
      String channel,
      long token,
      String order,
      List<Share> shares,
      int channelNumber) {
    int quantity = 0;
    for (Share share : shares) {
      quantity += share.channel == channelNumber ? share.quantity() : 0;
    }
    if (quantity > 0) {
      views.add(new AreaShareView(channel, token, order, quantity));
    }
  }

  private long allotmentTerms() {
    long sum = 0;
    for (int place = 0; place < channels.length; place++) {
      sum += allotmentTerm(place);
    }
    return sum;
  }

  private long allotmentTerm(int place) {
    return EventHashTerms.allotment(
        salt, object, place, channels[place], capacities[place], held[place], booked[place]);
  }

  private static int sum(int[] values) {
    int sum = 0;
    for (int value : values) {
      sum += value;
    }
    return sum;
  }
}
