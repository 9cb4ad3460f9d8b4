package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.waitinglist.WaitingList;
import java.util.Arrays;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The engine's mutable state of one event: its properties, objects and areas, and the counts per
 * order and buyer.
 *
 * <p>Every mutator maintains the state hash and the event's counts. The engine increments the
 * version and publishes changes.
 */
public final class EventState {
  /** The highest code a custom status may have: with codes from 3, an event may have 60. */
  public static final int MAX_STATUS = 62;

  /** The maximum number of channels, counting "no channel" as one. */
  public static final int CHANNELS = 1001;

  private static final List<String> BUILT_IN_STATUSES = List.of("free", "held", "booked");
  private static final List<String> BUILT_IN_CHANNELS = List.of("");

  private final StateHash hash;
  private final long salt;
  private final int number;
  private final EventOrigin origin;
  private final String group;
  private final RefCountedNames orders;
  private final RefCountedNames buyers;
  private final InternedNames statuses;
  private final InternedNames channels;
  private final Int2ObjectHashMap<String> blockReasons = new Int2ObjectHashMap<>();
  private final Int2ObjectHashMap<String> extraData = new Int2ObjectHashMap<>();
  private final EventView view;
  private final EventOwnership ownership;
  private ChartVersion chart;
  private EventInventoryTable objects;
  private AreaState[] areas;
  private String name;
  private EventSettings settings;
  private EventSale sale = EventSale.OPEN;
  private Prices prices = Prices.FREE;
  private @Nullable WaitingRoomState room;
  private final WaitingList waitingList;
  private long version;
  private boolean fenced;
  private boolean frozen;
  private Deletion deletion = Deletion.NONE;

  /** A new event with every object free; its version is 0 until its creation is published. */
  EventState(
      StateHash hash,
      OrderTable allOrders,
      int number,
      EventOrigin origin,
      ChartVersion chart,
      String name,
      EventSettings settings) {
    this.hash = hash;
    this.view = new EventReader(this, allOrders);
    this.salt = EventHashTerms.eventSalt(number);
    this.waitingList = new WaitingList(hash, salt);
    this.number = number;
    this.origin = origin;
    this.group = origin.group();
    this.chart = chart;
    this.name = name;
    this.settings = settings;
    this.orders =
        new RefCountedNames(
            hash, EventHashTerms.ordersSalt(salt), "orders count what they have booked");
    this.buyers =
        new RefCountedNames(
            hash, EventHashTerms.buyersSalt(salt), "buyers count what they have taken");
    this.ownership = new EventOwnership(this, orders, buyers);
    this.statuses =
        new InternedNames(
            hash, (code, status) -> EventHashTerms.status(salt, code, status), BUILT_IN_STATUSES);
    this.channels =
        new InternedNames(
            hash,
            (code, channel) -> EventHashTerms.channel(salt, code, channel),
            BUILT_IN_CHANNELS);
    Venue venue = chart.venue();
    this.objects = new EventInventoryTable(hash, salt, orders, buyers, venue);
    this.areas = new AreaState[venue.areaCount()];
    for (int area = 0; area < areas.length; area++) {
      areas[area] = newArea(venue, area);
    }
    hash.add(ownHashTerms());
  }

  private AreaState newArea(Venue venue, int area) {
    int object = venue.objectOfArea(area);
    return new AreaState(hash, salt, orders, buyers, object, venue.object(object).capacity());
  }

  public int number() {
    return number;
  }

  public EventOrigin origin() {
    return origin;
  }

  public String key() {
    return origin.key();
  }

  public ChartVersion chart() {
    return chart;
  }

  public Venue venue() {
    return chart.venue();
  }

  /**
   * Switches to a chart version that preserves the indexes and all taken places. Removed objects
   * lose their properties.
   */
  void setChart(ChartVersion next) {
    Venue newVenue = next.venue();
    for (int object = 0; object < objects.size(); object++) {
      if (newVenue.object(object).isRemoved() && !objects.isRemoved(object)) {
        objects.resetObject(object);
        setBlockReason(object, "");
        setExtraData(object, "");
      }
    }
    objects = objects.migrateTo(newVenue);
    AreaState[] oldAreas = areas;
    areas = Arrays.copyOf(oldAreas, newVenue.areaCount());
    for (int area = 0; area < areas.length; area++) {
      if (area < oldAreas.length) {
        areas[area].resize(newVenue.object(newVenue.objectOfArea(area)).capacity());
      } else {
        areas[area] = newArea(newVenue, area);
      }
    }
    long before = identityHashTerm();
    chart = next;
    hash.replace(before, identityHashTerm());
  }

  public String name() {
    return name;
  }

  public EventSettings settings() {
    return settings;
  }

  public EventSale sale() {
    return sale;
  }

  public void setSale(EventSale newSale) {
    hash.replace(EventHashTerms.sale(salt, sale), EventHashTerms.sale(salt, newSale));
    sale = newSale;
  }

  public Prices prices() {
    return prices;
  }

  public void setPrices(Prices newPrices) {
    hash.replace(EventHashTerms.prices(salt, prices), EventHashTerms.prices(salt, newPrices));
    prices = newPrices;
  }

  /** Null if the event has no waiting room, and no state of an earlier one. */
  public @Nullable WaitingRoomState room() {
    return room == null || room.isUnused() ? null : room;
  }

  WaitingRoomState getOrCreateRoom() {
    if (room == null) {
      room = new WaitingRoomState(hash, salt);
    }
    return room;
  }

  /** The scheduled close of its waiting room's draw; {@link Long#MAX_VALUE} for none. */
  public long drawClosesAtWallMillis() {
    return room == null
        ? Long.MAX_VALUE
        : room.view().drawClosesAtWallMillis(sale.opensAtWallMillis());
  }

  public WaitingList waitingList() {
    return waitingList;
  }

  public long version() {
    return version;
  }

  public boolean isFenced() {
    return fenced;
  }

  /** Whether the event's placement group is frozen. */
  public boolean isFrozen() {
    return frozen;
  }

  public Deletion deletion() {
    return deletion;
  }

  public boolean isDeleted() {
    return !deletion.equals(Deletion.NONE);
  }

  /** The placement group. */
  public String group() {
    return group;
  }

  public EventInventoryTable objects() {
    return objects;
  }

  public EventOwnership ownership() {
    return ownership;
  }

  public InternedNames statuses() {
    return statuses;
  }

  public InternedNames channels() {
    return channels;
  }

  public EventView view() {
    return view;
  }

  /** The area an object is; the object must be one. */
  public AreaState area(int object) {
    return areas[venue().areaOf(object)];
  }

  /** The quantity that an object counts as: the chairs of a whole table, otherwise 1. */
  public int quantityFor(int object) {
    return objects.isTable(object) ? venue().object(object).capacity() : 1;
  }

  /** The token that holds an object; 0 when none does. */
  public long tokenOf(int object) {
    return objects.status(object) == EventView.HELD ? objects.owner(object) : 0;
  }

  /** The order that has booked an object; empty when none has. */
  public String orderOf(int object) {
    return objects.status(object) == EventView.BOOKED
        ? orders.name(EventInventoryTable.orderOf(objects.owner(object)))
        : "";
  }

  public int areaBookedBy(int object, String order) {
    int number = orders.numberOf(order);
    return number < 0 ? 0 : area(object).bookedBy(number);
  }

  /** The quantity booked by an order: 1 or 0 unless the object is an area. */
  public int bookedBy(int object, String order) {
    return objects.isArea(object)
        ? areaBookedBy(object, order)
        : orderOf(object).equals(order) ? 1 : 0;
  }

  public boolean hasBookedUnder(String order) {
    return orders.count(order) > 0;
  }

  /** A buyer's quantity, held plus booked. */
  public int quantityOf(String buyer) {
    return buyers.count(buyer);
  }

  public String blockReason(int object) {
    String reason = blockReasons.get(object);
    return reason == null ? "" : reason;
  }

  public String extraData(int object) {
    String text = extraData.get(object);
    return text == null ? "" : text;
  }

  /** Raises the version and returns it. */
  public long nextVersion() {
    setVersion(version + 1, fenced);
    return version;
  }

  /** Stops the event's sales for good. */
  public void fence() {
    setVersion(version, true);
  }

  public void updateDetails(String newName, EventSettings newSettings) {
    long before = EventHashTerms.nameAndSettings(salt, name, settings);
    name = newName;
    settings = newSettings;
    hash.replace(before, EventHashTerms.nameAndSettings(salt, name, settings));
  }

  public void setForSale(int object, boolean forSale) {
    objects.setForSale(object, forSale);
  }

  /** Blocks an object for a reason, or unblocks it when the reason is empty. */
  public void setBlockReason(int object, String reason) {
    hash.replace(
        EventHashTerms.blockReason(salt, object, blockReason(object)),
        EventHashTerms.blockReason(salt, object, reason));
    putOrRemove(blockReasons, object, reason);
    objects.setBlocked(object, !reason.isEmpty());
  }

  public void setExtraData(int object, String text) {
    hash.replace(
        EventHashTerms.extraData(salt, object, extraData(object)),
        EventHashTerms.extraData(salt, object, text));
    putOrRemove(extraData, object, text);
  }

  public void setChannel(int object, String channel) {
    objects.setChannel(object, channels.intern(channel));
  }

  public void setAllotments(int object, int[] channelNumbers, int[] capacities) {
    area(object).setAllotments(channelNumbers, capacities);
  }

  AreaState[] areas() {
    return areas;
  }

  RefCountedNames orders() {
    return orders;
  }

  RefCountedNames buyers() {
    return buyers;
  }

  Int2ObjectHashMap<String> blockReasons() {
    return blockReasons;
  }

  Int2ObjectHashMap<String> extraData() {
    return extraData;
  }

  void setVersion(long newVersion, boolean newFenced) {
    long before = EventHashTerms.eventVersion(salt, version, fenced);
    version = newVersion;
    fenced = newFenced;
    hash.replace(before, EventHashTerms.eventVersion(salt, version, fenced));
  }

  void setFrozen(boolean newFrozen) {
    frozen = newFrozen;
  }

  void setDeletion(Deletion newDeletion) {
    hash.replace(
        EventHashTerms.deletion(salt, deletion), EventHashTerms.deletion(salt, newDeletion));
    deletion = newDeletion;
  }

  long sumHashTerms() {
    long sum = ownHashTerms() + orders.sumHashTerms() + buyers.sumHashTerms();
    sum += statuses.sumHashTerms() + channels.sumHashTerms();
    for (AreaState area : areas) {
      sum += area.sumHashTerms();
    }
    for (int object = 0; object < objects.size(); object++) {
      sum += objects.hashTerm(object);
    }
    long[] texts = new long[1];
    blockReasons.forEachInt(
        (object, reason) -> texts[0] += EventHashTerms.blockReason(salt, object, reason));
    extraData.forEachInt(
        (object, text) -> texts[0] += EventHashTerms.extraData(salt, object, text));
    return sum + texts[0] + waitingList.sumHashTerms() + (room == null ? 0 : room.sumHashTerms());
  }

  private long ownHashTerms() {
    return identityHashTerm()
        + EventHashTerms.nameAndSettings(salt, name, settings)
        + EventHashTerms.sale(salt, sale)
        + EventHashTerms.prices(salt, prices)
        + EventHashTerms.deletion(salt, deletion)
        + EventHashTerms.eventVersion(salt, version, fenced);
  }

  private long identityHashTerm() {
    return EventHashTerms.eventIdentity(
        salt,
        origin.key(),
        origin.workspace(),
        chart.chart(),
        chart.version(),
        origin.createdWallMillis());
  }

  private static void putOrRemove(Int2ObjectHashMap<String> texts, int object, String text) {
    if (text.isEmpty()) {
      texts.remove(object);
    } else {
      texts.put(object, text);
    }
  }
}
