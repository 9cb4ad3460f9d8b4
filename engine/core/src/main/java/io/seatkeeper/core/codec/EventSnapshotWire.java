package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.requirePresent;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.AreaPartMessage;
import io.seatkeeper.core.codec.wire.DeletionMessage;
import io.seatkeeper.core.codec.wire.EventPartMessage;
import io.seatkeeper.core.codec.wire.SharesMessage;
import io.seatkeeper.core.codec.wire.TextsMessage;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.state.Deletion;
import io.seatkeeper.core.state.EventOrigin;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventStateSnapshot;
import io.seatkeeper.core.state.EventStateSnapshot.Texts;
import io.seatkeeper.core.state.StandingAreaSnapshot;
import io.seatkeeper.core.state.StandingAreaSnapshot.Shares;
import io.seatkeeper.core.state.WaitingRoomSnapshot;
import io.seatkeeper.core.waitinglist.WaitingListSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Converts a snapshot's events to and from protobuf messages.
 *
 * <p>Only objects that have changed since the event was created are written. Initially an object's
 * properties hold only its kind.
 */
final class EventSnapshotWire {
  private EventSnapshotWire() {}

  static EventPartMessage write(EventStateSnapshot event, Venue venue) {
    EventPartMessage.Builder message =
        EventPartMessage.newBuilder()
            .setNumber(event.number())
            .setWorkspace(event.origin().workspace())
            .setKey(event.origin().key())
            .setCreatedWallMillis(event.origin().createdWallMillis())
            .setChart(event.chart())
            .setChartVersion(event.chartVersion())
            .setName(event.name())
            .setSettings(SaleWire.convertSettings(event.settings()))
            .setVersion(event.version())
            .setFenced(event.fenced())
            .addAllStatuses(event.statuses())
            .addAllChannels(event.channels())
            .addAllOrders(Arrays.asList(event.orders()))
            .addAllBuyers(Arrays.asList(event.buyers()))
            .setBlockReasons(write(event.blockReasons()))
            .setExtraData(write(event.extraData()));
    if (!event.sale().equals(EventSale.OPEN)) {
      message.setSale(SaleWire.write(event.sale()));
    }
    if (!event.prices().equals(Prices.FREE)) {
      message.setPrices(SaleWire.write(event.prices()));
    }
    if (!event.room().equals(WaitingRoomSnapshot.NONE)) {
      message.setRoom(WaitingRoomSnapshotWire.write(event.room()));
    }
    if (!event.deletion().equals(Deletion.NONE)) {
      message.setDeletion(
          DeletionMessage.newBuilder()
              .setWallMillis(event.deletion().wallMillis())
              .setUntilLogMillis(event.deletion().untilLogMillis()));
    }
    if (!event.waitingList().equals(WaitingListSnapshot.NONE)) {
      message.setWaitingList(ResaleWire.write(event.waitingList()));
    }
    writeCells(event.cells(), venue, message);
    for (int count : event.orderCounts()) {
      message.addOrderCounts(count);
    }
    for (int count : event.buyerCounts()) {
      message.addBuyerCounts(count);
    }
    for (StandingAreaSnapshot area : event.areas()) {
      message.addAreas(write(area));
    }
    return message.build();
  }

  private static void writeCells(long[] cells, Venue venue, EventPartMessage.Builder message) {
    message.setObjects(cells.length / 2);
    int last = 0;
    for (int object = 0; object < cells.length / 2; object++) {
      long properties = cells[2 * object] ^ initialProperties(venue, object);
      long owner = cells[2 * object + 1];
      if (properties != 0 || owner != 0) {
        message
            .addTouched(object - last)
            .addProperties(properties)
            .addOwnersHigh((int) (owner >>> 32))
            .addOwnersLow((int) owner);
        last = object;
      }
    }
  }

  private static long initialProperties(Venue venue, int object) {
    return EventStateSnapshot.initialProperties(venue.object(object));
  }

  private static TextsMessage write(Texts texts) {
    TextsMessage.Builder message = TextsMessage.newBuilder();
    for (int object : texts.objects()) {
      message.addObjects(object);
    }
    return message.addAllTexts(Arrays.asList(texts.texts())).build();
  }

  private static AreaPartMessage write(StandingAreaSnapshot area) {
    AreaPartMessage.Builder message = AreaPartMessage.newBuilder();
    for (int allotment = 0; allotment < area.channels().length; allotment++) {
      message
          .addChannels(area.channels()[allotment])
          .addCapacities(area.capacities()[allotment])
          .addHeld(area.held()[allotment])
          .addBooked(area.booked()[allotment]);
    }
    return message.setHolds(write(area.holds())).setBookings(write(area.bookings())).build();
  }

  private static SharesMessage write(Shares shares) {
    SharesMessage.Builder message = SharesMessage.newBuilder();
    for (int share = 0; share < shares.size(); share++) {
      message
          .addOwners(shares.owners()[share])
          .addChannels(shares.channels()[share])
          .addBuyers(shares.buyers()[share])
          .addQuantities(shares.quantities()[share]);
    }
    return message.build();
  }

  /**
   * Decodes an event.
   *
   * @throws UnreadableException when its columns do not match each other or the venue
   */
  static EventStateSnapshot read(EventPartMessage message, Venue venue) {
    List<StandingAreaSnapshot> areas = new ArrayList<>(message.getAreasCount());
    for (AreaPartMessage area : message.getAreasList()) {
      areas.add(read(requireKnown(area)));
    }
    ProtobufColumnReader.requireSize("areas", areas.size(), venue.areaCount());
    ProtobufColumnReader.requireSize(
        "orders' counts", message.getOrderCountsCount(), message.getOrdersCount());
    ProtobufColumnReader.requireSize(
        "buyers' counts", message.getBuyerCountsCount(), message.getBuyersCount());
    return new EventStateSnapshot(
        message.getNumber(),
        new EventOrigin(message.getWorkspace(), message.getKey(), message.getCreatedWallMillis()),
        message.getChart(),
        message.getChartVersion(),
        message.getName(),
        SaleWire.convertSettings(requirePresent(message.hasSettings(), message.getSettings())),
        message.hasSale() ? SaleWire.read(message.getSale()) : EventSale.OPEN,
        message.hasPrices() ? SaleWire.read(message.getPrices()) : Prices.FREE,
        message.getVersion(),
        message.getFenced(),
        List.copyOf(message.getStatusesList()),
        List.copyOf(message.getChannelsList()),
        readCells(message, venue),
        message.getOrdersList().toArray(String[]::new),
        ProtobufColumnReader.toIntArray(message.getOrderCountsList()),
        message.getBuyersList().toArray(String[]::new),
        ProtobufColumnReader.toIntArray(message.getBuyerCountsList()),
        read(message.getBlockReasons(), venue),
        read(message.getExtraData(), venue),
        areas,
        message.hasRoom()
            ? WaitingRoomSnapshotWire.read(requireKnown(message.getRoom()))
            : WaitingRoomSnapshot.NONE,
        message.hasDeletion() ? read(requireKnown(message.getDeletion())) : Deletion.NONE,
        ResaleWire.read(message.getWaitingList()));
  }

  private static Deletion read(DeletionMessage message) {
    return new Deletion(message.getWallMillis(), message.getUntilLogMillis());
  }

  private static long[] readCells(EventPartMessage message, Venue venue) {
    ProtobufColumnReader.requireSize("objects", message.getObjects(), venue.objectCount());
    int touchedCount = message.getTouchedCount();
    ProtobufColumnReader.requireSize("properties", message.getPropertiesCount(), touchedCount);
    ProtobufColumnReader.requireSize("owners", message.getOwnersHighCount(), touchedCount);
    ProtobufColumnReader.requireSize("owners", message.getOwnersLowCount(), touchedCount);
    long[] cells = new long[2 * venue.objectCount()];
    for (int object = 0; object < venue.objectCount(); object++) {
      cells[2 * object] = initialProperties(venue, object);
    }
    int object = 0;
    for (int i = 0; i < touchedCount; i++) {
      object += message.getTouched(i);
      requireObject(object, venue);
      cells[2 * object] ^= message.getProperties(i);
      cells[2 * object + 1] =
          ((long) message.getOwnersHigh(i) << 32) | Integer.toUnsignedLong(message.getOwnersLow(i));
    }
    return cells;
  }

  private static Texts read(TextsMessage message, Venue venue) {
    requireKnown(message);
    ProtobufColumnReader.requireSize("texts", message.getTextsCount(), message.getObjectsCount());
    int[] objects = ProtobufColumnReader.toIntArray(message.getObjectsList());
    for (int object : objects) {
      requireObject(object, venue);
    }
    return new Texts(objects, message.getTextsList().toArray(String[]::new));
  }

  private static void requireObject(int object, Venue venue) {
    if (object < 0 || object >= venue.objectCount()) {
      throw new UnreadableException("an event of a snapshot has no object " + object);
    }
  }

  private static StandingAreaSnapshot read(AreaPartMessage message) {
    int allotments = message.getChannelsCount();
    ProtobufColumnReader.requireSize("capacities", message.getCapacitiesCount(), allotments);
    ProtobufColumnReader.requireSize("held", message.getHeldCount(), allotments);
    ProtobufColumnReader.requireSize("booked", message.getBookedCount(), allotments);
    return new StandingAreaSnapshot(
        ProtobufColumnReader.toIntArray(message.getChannelsList()),
        ProtobufColumnReader.toIntArray(message.getCapacitiesList()),
        ProtobufColumnReader.toIntArray(message.getHeldList()),
        ProtobufColumnReader.toIntArray(message.getBookedList()),
        read(message.getHolds()),
        read(message.getBookings()));
  }

  private static Shares read(SharesMessage message) {
    requireKnown(message);
    int shares = message.getOwnersCount();
    ProtobufColumnReader.requireSize("channels", message.getChannelsCount(), shares);
    ProtobufColumnReader.requireSize("buyers", message.getBuyersCount(), shares);
    ProtobufColumnReader.requireSize("quantities", message.getQuantitiesCount(), shares);
    return new Shares(
        ProtobufColumnReader.toLongArray(message.getOwnersList()),
        ProtobufColumnReader.toIntArray(message.getChannelsList()),
        ProtobufColumnReader.toIntArray(message.getBuyersList()),
        ProtobufColumnReader.toIntArray(message.getQuantitiesList()));
  }
}
