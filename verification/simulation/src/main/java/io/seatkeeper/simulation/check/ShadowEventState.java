package io.seatkeeper.simulation.check;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An event's state, reconstructed only from its changes. */
final class ShadowEventState {
  final int event;
  final String group;
  Venue venue;
  long version;
  private String[] status;
  private boolean[] closed;
  private boolean[] blocked;
  private long[] token;
  private String[] order;
  private int[] areaHeld;
  private int[] areaBooked;

  /** Each owner's quantity, by area. */
  private final Map<Integer, Map<Owner, Integer>> owners = new HashMap<>();

  /** A token or an order. */
  private record Owner(long token, String order) implements Comparable<Owner> {
    @Override
    public int compareTo(Owner other) {
      int byToken = Long.compare(token, other.token);
      return byToken != 0 ? byToken : order.compareTo(other.order);
    }
  }

  ShadowEventState(EventView newEvent) {
    this.event = newEvent.event();
    this.group = newEvent.group();
    this.venue = newEvent.venue();
    int size = venue.objectCount();
    this.status = new String[size];
    this.closed = new boolean[size];
    this.blocked = new boolean[size];
    this.token = new long[size];
    this.order = new String[size];
    this.areaHeld = new int[size];
    this.areaBooked = new int[size];
    for (int object = 0; object < size; object++) {
      resetObject(object);
    }
  }

  /** Initialises a new or removed object. */
  private void resetObject(int object) {
    status[object] = "free";
    order[object] = "";
    closed[object] = venue.object(object).isRemoved();
    blocked[object] = false;
  }

  /** Switches charts. No held or booked object may be removed. */
  void changeVenue(Venue next, List<String> faults) {
    Venue old = venue;
    venue = next;
    int size = next.objectCount();
    status = Arrays.copyOf(status, size);
    closed = Arrays.copyOf(closed, size);
    blocked = Arrays.copyOf(blocked, size);
    token = Arrays.copyOf(token, size);
    order = Arrays.copyOf(order, size);
    areaHeld = Arrays.copyOf(areaHeld, size);
    areaBooked = Arrays.copyOf(areaBooked, size);
    for (int object = 0; object < size; object++) {
      boolean known = object < old.objectCount() && !old.object(object).isRemoved();
      if (!known || next.object(object).isRemoved()) {
        if (token[object] != 0
            || (order[object] != null && !order[object].isEmpty())
            || areaHeld[object] + areaBooked[object] > 0) {
          faults.add("I1: somebody had what is gone: " + describeMismatch(object));
        }
        resetObject(object);
      }
    }
  }

  private ShadowEventState(ShadowEventState old) {
    this.event = old.event;
    this.group = old.group;
    this.venue = old.venue;
    this.version = old.version;
    this.status = old.status.clone();
    this.closed = old.closed.clone();
    this.blocked = old.blocked.clone();
    this.token = old.token.clone();
    this.order = old.order.clone();
    this.areaHeld = old.areaHeld.clone();
    this.areaBooked = old.areaBooked.clone();
    old.owners.forEach((area, shares) -> owners.put(area, new TreeMap<>(shares)));
  }

  /** Returns an independent copy for the target shard of a move. */
  ShadowEventState copy() {
    return new ShadowEventState(this);
  }

  boolean isArea(int object) {
    return venue.areaOf(object) >= 0;
  }

  /** Applies a change, and adds impossible transitions to {@code faults}. */
  void applyChange(ObjectChanged change, List<String> faults) {
    int object = change.object();
    if (!status[object].equals(change.previousStatus())) {
      faults.add("I1: it was " + status[object] + " before " + change);
    }
    if (isArea(object)) {
      applyAreaChange(change);
    } else {
      applyStatusChange(change, faults);
    }
    status[object] = change.status();
    closed[object] = !change.forSale();
    blocked[object] = change.blocked();
    areaHeld[object] = change.areaHeld();
    areaBooked[object] = change.areaBooked();
  }

  private void applyStatusChange(ObjectChanged change, List<String> faults) {
    int object = change.object();
    switch (change.reason()) {
      case HELD -> {
        expect(status[object].equals("free"), "held though not free", change, faults);
        expect(!closed[object] && !blocked[object], "held though not on sale", change, faults);
        expect(change.status().equals("held"), "not held afterwards", change, faults);
        token[object] = change.token();
        order[object] = "";
      }
      case BOOKED -> {
        boolean own = status[object].equals("held") && token[object] == change.token();
        boolean free = status[object].equals("free") && change.token() == 0;
        expect(own || free, "booked though somebody else had it", change, faults);
        expect(change.status().equals("booked"), "not booked afterwards", change, faults);
        token[object] = 0;
        order[object] = change.order();
      }
      case RELEASED, EXPIRED, STATUS_CHANGED -> {
        expect(token[object] == change.token(), "another token lost it", change, faults);
        expect(order[object].equals(change.order()), "another order lost it", change, faults);
        token[object] = 0;
        order[object] = "";
      }
      case UPDATED -> expect(status[object].equals(change.status()), "moved", change, faults);
    }
  }

  private void applyAreaChange(ObjectChanged change) {
    Owner holder = new Owner(change.token(), "");
    Owner buyer = new Owner(0, change.order());
    switch (change.reason()) {
      case HELD -> adjustShare(change, holder, 1);
      case BOOKED -> {
        if (change.token() != 0) {
          adjustShare(change, holder, -1);
        }
        adjustShare(change, buyer, 1);
      }
      case RELEASED, EXPIRED -> adjustShare(change, change.token() != 0 ? holder : buyer, -1);
      case STATUS_CHANGED, UPDATED -> {
        // Nobody comes or goes.
      }
    }
  }

  private void adjustShare(ObjectChanged change, Owner owner, int sign) {
    Map<Owner, Integer> shares = owners.computeIfAbsent(change.object(), area -> new TreeMap<>());
    if (shares.merge(owner, sign * change.quantity(), Integer::sum) == 0) {
      shares.remove(owner);
    }
  }

  private static void expect(
      boolean holds, String fault, ObjectChanged change, List<String> faults) {
    if (!holds) {
      faults.add("I1: " + fault + ": " + change);
    }
  }

  /**
   * Adds to {@code faults} where the view differs from what the changes said: the state and the
   * owner of every object, and how full every area is.
   */
  void compare(EventView view, List<String> faults) {
    if (view.version() != version) {
      faults.add("event " + event + " has version " + view.version() + ", changes " + version);
    }
    for (int object = 0; object < status.length; object++) {
      int state = view.stateByte(object) & 0xFF;
      int code = state & 0x3F;
      long holder = view.token(object);
      String buyer = view.order(object);
      boolean same =
          status[object].equals(view.statusName(code))
              && closed[object] == ((state & 0x40) != 0)
              && blocked[object] == ((state & 0x80) != 0)
              && token[object] == holder
              && order[object].equals(buyer);
      if (same && isArea(object)) {
        same =
            areaHeld[object] == view.areaHeld(object)
                && areaBooked[object] == view.areaBooked(object);
        if (areaHeld[object] + areaBooked[object] > venue.object(object).capacity()) {
          faults.add("I2: event " + event + " area " + object + " is over its capacity");
        }
      }
      if (!same) {
        faults.add(describeMismatch(object));
      }
      if ((code == EventView.HELD) != (holder != 0)) {
        faults.add(
            "I1: " + describeObject(object) + " is held by nobody, or by somebody and not held");
      }
      if ((code == EventView.BOOKED) == buyer.isEmpty()) {
        faults.add(
            "I1: " + describeObject(object) + " is booked by no order, or by one and not booked");
      }
    }
  }

  /** Adds to {@code faults} if an area's owners differ from those in its changes. */
  void compareOwners(EventView view, int area, List<String> faults) {
    Map<Owner, Integer> actual = new TreeMap<>();
    for (AreaShareView share : view.areaShares(area)) {
      actual.merge(new Owner(share.token(), share.order()), share.quantity(), Integer::sum);
    }
    if (!actual.equals(owners.getOrDefault(area, Map.of()))) {
      faults.add(describeMismatch(area));
    }
  }

  private String describeObject(int object) {
    return "event " + event + " object " + object;
  }

  private String describeMismatch(int object) {
    return "I1: event %d object %d is not what its changes said (%s, token %d, order '%s', %s)"
        .formatted(event, object, status[object], token[object], order[object], owners.get(object));
  }

  /** I2: no area is sold beyond its capacity, in total or for a channel. */
  static void checkArea(EventView event, int area, List<String> faults) {
    HeldObjectRef place = new HeldObjectRef(event.event(), area);
    Map<String, Integer> holds = new TreeMap<>();
    Map<String, Integer> bookings = new TreeMap<>();
    for (AreaShareView share : event.areaShares(area)) {
      boolean hold = share.token() != 0;
      if (hold != share.order().isEmpty() || share.quantity() < 1) {
        faults.add("I1: " + place + " has a share of nobody, of two, or of none: " + share);
      }
      (hold ? holds : bookings).merge(share.channel(), share.quantity(), Integer::sum);
    }
    int capacity = 0;
    for (AllotmentView allotment : event.allotments(area)) {
      capacity += allotment.capacity();
      if (allotment.held() != holds.getOrDefault(allotment.channel(), 0)
          || allotment.booked() != bookings.getOrDefault(allotment.channel(), 0)) {
        faults.add("I2: the shares of " + place + " do not add up to " + allotment);
      }
      if (allotment.held() + allotment.booked() > allotment.capacity()) {
        faults.add("I2: " + place + " is over an allotment: " + allotment);
      }
    }
    int heldTotal = holds.values().stream().mapToInt(Integer::intValue).sum();
    int bookedTotal = bookings.values().stream().mapToInt(Integer::intValue).sum();
    if (heldTotal != event.areaHeld(area) || bookedTotal != event.areaBooked(area)) {
      faults.add("I2: the shares of " + place + " do not add up");
    }
    if (capacity != event.venue().object(area).capacity() || heldTotal + bookedTotal > capacity) {
      faults.add("I2: " + place + " is over its capacity");
    }
  }
}
