package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.waitinglist.WaitingListSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * A copy of one event, for snapshots.
 *
 * @param statuses status names by code
 * @param channels channel names by number, the empty name first
 * @param cells two numbers an object: its properties, and its owner (a token, or an order and a
 *     buyer number)
 * @param orders orders by number, empty for unused numbers
 * @param orderCounts the quantity of each order
 * @param buyers buyers by number, empty for unused numbers
 * @param buyerCounts the quantity of each buyer
 * @param areas in the venue's order
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record EventStateSnapshot(
    int number,
    EventOrigin origin,
    String chart,
    int chartVersion,
    String name,
    EventSettings settings,
    EventSale sale,
    Prices prices,
    long version,
    boolean fenced,
    List<String> statuses,
    List<String> channels,
    long[] cells,
    String[] orders,
    int[] orderCounts,
    String[] buyers,
    int[] buyerCounts,
    Texts blockReasons,
    Texts extraData,
    List<StandingAreaSnapshot> areas,
    WaitingRoomSnapshot room,
    Deletion deletion,
    WaitingListSnapshot waitingList) {
  /** The bit offset of the kind in an object's properties. */
  static final int KIND_SHIFT = 24;

  /** The kind of a removed object. */
  static final long REMOVED = 4;

  public static long initialProperties(VenueObject venueObject) {
    return (venueObject.isRemoved() ? REMOVED : venueObject.kind().number()) << KIND_SHIFT;
  }

  /**
   * Texts of some objects.
   *
   * @param objects venue indexes, ascending
   * @param texts the text of each
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Texts(int[] objects, String[] texts) {
    static Texts of(Int2ObjectHashMap<String> values) {
      int[] objects = new int[values.size()];
      int[] count = new int[1];
      values.forEachInt((object, text) -> objects[count[0]++] = object);
      Arrays.sort(objects);
      String[] texts = new String[objects.length];
      for (int i = 0; i < texts.length; i++) {
        texts[i] = values.get(objects[i]);
      }
      return new Texts(objects, texts);
    }
  }

  static EventStateSnapshot of(EventState event) {
    List<StandingAreaSnapshot> areas = new ArrayList<>();
    for (AreaState area : event.areas()) {
      areas.add(area.snapshot());
    }
    WaitingRoomState room = event.room();
    return new EventStateSnapshot(
        event.number(),
        event.origin(),
        event.chart().chart(),
        event.chart().version(),
        event.name(),
        event.settings(),
        event.sale(),
        event.prices(),
        event.version(),
        event.isFenced(),
        event.statuses().copy(),
        event.channels().copy(),
        event.objects().copyCells(),
        event.orders().copyNames(),
        event.orders().copyCounts(),
        event.buyers().copyNames(),
        event.buyers().copyCounts(),
        Texts.of(event.blockReasons()),
        Texts.of(event.extraData()),
        areas,
        room == null ? WaitingRoomSnapshot.NONE : room.snapshot(),
        event.deletion(),
        event.waitingList().snapshot());
  }

  /** Shifts the deadlines of admitted visitors and of the purge. */
  EventStateSnapshot delayedBy(long millis) {
    return room.entries().isEmpty() && deletion.equals(Deletion.NONE)
        ? this
        : withRoomAndDeletion(room.delayedBy(millis), deletion.delayedBy(millis));
  }

  private EventStateSnapshot withRoomAndDeletion(
      WaitingRoomSnapshot otherRoom, Deletion otherDeletion) {
    return new EventStateSnapshot(
        number,
        origin,
        chart,
        chartVersion,
        name,
        settings,
        sale,
        prices,
        version,
        fenced,
        statuses,
        channels,
        cells,
        orders,
        orderCounts,
        buyers,
        buyerCounts,
        blockReasons,
        extraData,
        areas,
        otherRoom,
        otherDeletion,
        waitingList);
  }

  /** A view of the event on its own, without orders. */
  public EventView view(ChartVersion version) {
    return toDetachedState(version).view();
  }

  /** The event as part of no shard. */
  EventState toDetachedState(ChartVersion version) {
    StateHash hash = new StateHash();
    OrderTable emptyOrders = new OrderTable(hash, new PlacementGroupMoveTable(hash));
    EventState event = new EventState(hash, emptyOrders, number, origin, version, name, settings);
    restoreInto(event);
    return event;
  }

  /** Copies this snapshot into a new event. */
  void restoreInto(EventState event) {
    event.orders().restore(orders, orderCounts);
    event.buyers().restore(buyers, buyerCounts);
    event.statuses().restore(statuses);
    event.channels().restore(channels);
    event.objects().restore(cells);
    for (int area = 0; area < areas.size(); area++) {
      event.areas()[area].restore(areas.get(area));
    }
    for (int i = 0; i < blockReasons.objects().length; i++) {
      event.setBlockReason(blockReasons.objects()[i], blockReasons.texts()[i]);
    }
    for (int i = 0; i < extraData.objects().length; i++) {
      event.setExtraData(extraData.objects()[i], extraData.texts()[i]);
    }
    event.setSale(sale);
    event.setPrices(prices);
    event.waitingList().restore(waitingList);
    if (!room.equals(WaitingRoomSnapshot.NONE)) {
      event.getOrCreateRoom().restore(room);
    }
    event.setVersion(version, fenced);
    event.setDeletion(deletion);
  }
}
