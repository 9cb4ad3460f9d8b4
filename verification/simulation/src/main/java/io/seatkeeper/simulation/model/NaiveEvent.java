package io.seatkeeper.simulation.model;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.state.Deletion;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitinglist.WaitingListView;
import io.seatkeeper.simulation.model.NaiveObject.Share;
import io.seatkeeper.simulation.model.SaleRules.NaiveSale;
import io.seatkeeper.simulation.queue.NaiveWaitingList;
import io.seatkeeper.simulation.queue.NaiveWaitingRoom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An event in the reference model. */
public final class NaiveEvent implements EventView {
  final NaiveShard shard;
  final int number;
  final String workspace;
  final String key;
  final String chart;
  final long createdWallMillis;
  int chartVersion;
  Venue venue;
  String name;
  EventSettings settings;
  EventSale sale = EventSale.OPEN;
  Prices prices = Prices.FREE;
  @Nullable NaiveWaitingRoom room;
  final NaiveWaitingList waitingList = new NaiveWaitingList();
  long version;
  Deletion deletion = Deletion.NONE;

  /** The names of the custom statuses ever used, in the order of their first use. */
  final List<String> customStatuses = new ArrayList<>();

  final List<NaiveObject> objects = new ArrayList<>();

  NaiveEvent(
      NaiveShard shard,
      int number,
      String workspace,
      String key,
      String name,
      String chart,
      int chartVersion,
      Venue venue,
      EventSettings settings,
      long createdWallMillis) {
    this.shard = shard;
    this.number = number;
    this.workspace = workspace;
    this.key = key;
    this.name = name;
    this.chart = chart;
    this.chartVersion = chartVersion;
    this.venue = venue;
    this.settings = settings;
    this.createdWallMillis = createdWallMillis;
    for (int index = 0; index < venue.objectCount(); index++) {
      objects.add(new NaiveObject(this, index, venue.object(index)));
    }
  }

  public List<NaiveObject> objects() {
    return List.copyOf(objects);
  }

  /** The placement group: what stands before the first dot of the key, or the whole key. */
  @Override
  public String group() {
    return key.contains(".") ? key.substring(0, key.indexOf('.')) : key;
  }

  @Override
  public boolean archived() {
    return shard.isArchived(group());
  }

  /** Returns a buyer's held and booked places; 0 for the empty buyer. */
  @Override
  public int quantityOf(String buyer) {
    if (buyer.isEmpty()) {
      return 0;
    }
    int people = 0;
    for (NaiveObject object : objects) {
      for (Share share : object.shares) {
        people += share.buyer.equals(buyer) ? share.quantity : 0;
      }
      people += !object.isArea() && object.buyer.equals(buyer) ? object.definition.capacity() : 0;
    }
    return people;
  }

  @Override
  public List<PromoCodeUsage> codesUsed() {
    return new OrderAnnotationRules(shard).promoCodeUsage(number);
  }

  @Override
  public int ticketsOrdered(String ticketType) {
    return new TierRules(shard).ticketsOrdered(number, ticketType, true);
  }

  /** Whether an index is that of an object, and not of one that is gone. */
  boolean hasObject(int index) {
    return index >= 0 && index < objects.size() && !objects.get(index).definition.isRemoved();
  }

  /** People whose places a token holds in this event. */
  int quantityHeldBy(long token) {
    int people = 0;
    for (NaiveObject object : objects) {
      if (object.isArea()) {
        people += object.heldBy(token);
      } else if (object.token == token) {
        people += object.definition.capacity();
      }
    }
    return people;
  }

  /** Increments the version and returns the change. */
  Change objectChanged(
      NaiveObject object,
      Change.Reason reason,
      String previousStatus,
      int quantity,
      long token,
      String order) {
    version++;
    return new Change.ObjectChanged(
        number,
        version,
        object.index,
        reason,
        previousStatus,
        object.status,
        object.forSale,
        object.isBlocked(),
        quantity,
        object.areaHeld(),
        object.areaBooked(),
        token,
        order,
        shard.actor);
  }

  /** Increments the version and returns the change. */
  Change eventChanged(Change.EventFact fact) {
    return eventChanged(fact, key);
  }

  Change eventChanged(Change.EventFact fact, String detail) {
    version++;
    return new Change.EventChanged(number, version, fact, detail, shard.actor);
  }

  /** Increments the version and returns the change. */
  Change orderChanged(OrderView order) {
    return orderChanged(order, TicketAction.NONE);
  }

  Change orderChanged(OrderView order, TicketAction action) {
    version++;
    return new Change.OrderChanged(
        number, version, order.reference(), order.state(), order.total(), shard.actor, action);
  }

  NaiveSale saleScopeFor(ChannelAccess access) {
    return NaiveSale.of(this, access, shard.wallMillis);
  }

  @Override
  public int event() {
    return number;
  }

  @Override
  public WaitingListView waitingList() {
    return waitingList;
  }

  @Override
  public List<ReturnIndex.Offer> returnOffers() {
    return archived() ? List.of() : TicketRules.offers(shard, number);
  }

  @Override
  public @Nullable WaitingRoomView room() {
    return room;
  }

  @Override
  public String key() {
    return key;
  }

  @Override
  public String workspace() {
    return workspace;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String chart() {
    return chart;
  }

  @Override
  public int chartVersion() {
    return chartVersion;
  }

  @Override
  public Venue venue() {
    return venue;
  }

  @Override
  public EventSettings settings() {
    return settings;
  }

  @Override
  public EventSale sale() {
    return sale;
  }

  @Override
  public Prices prices() {
    return prices;
  }

  @Override
  public long version() {
    return version;
  }

  @Override
  public boolean fenced() {
    return false;
  }

  @Override
  public long createdWallMillis() {
    return createdWallMillis;
  }

  @Override
  public Deletion deletion() {
    return deletion;
  }

  @Override
  public int statusCode(int object) {
    String status = objects.get(object).status;
    return switch (status) {
      case NaiveObject.FREE -> FREE;
      case NaiveObject.HELD -> HELD;
      case NaiveObject.BOOKED -> BOOKED;
      default -> BOOKED + 1 + customStatuses.indexOf(status);
    };
  }

  @Override
  public byte stateByte(int object) {
    NaiveObject place = objects.get(object);
    return (byte)
        (statusCode(object) | (place.forSale ? 0 : 0x40) | (place.isBlocked() ? 0x80 : 0));
  }

  @Override
  public String statusName(int statusCode) {
    return switch (statusCode) {
      case FREE -> NaiveObject.FREE;
      case HELD -> NaiveObject.HELD;
      case BOOKED -> NaiveObject.BOOKED;
      default -> customStatuses.get(statusCode - BOOKED - 1);
    };
  }

  @Override
  public int statusCodeCount() {
    return BOOKED + 1 + customStatuses.size();
  }

  @Override
  public boolean forSale(int object) {
    return objects.get(object).forSale;
  }

  @Override
  public String blockReason(int object) {
    return objects.get(object).blockReason;
  }

  @Override
  public String channel(int object) {
    return objects.get(object).channel;
  }

  @Override
  public boolean hasChannel(String name) {
    return IntStream.range(0, objects.size())
        .anyMatch(object ->
            venue.areaOf(object) < 0
                ? channel(object).equals(name)
                : allotments(object).stream().anyMatch(part -> part.channel().equals(name)));
  }

  @Override
  public String extraData(int object) {
    return objects.get(object).extraData;
  }

  @Override
  public long token(int object) {
    return objects.get(object).token;
  }

  @Override
  public String order(int object) {
    return objects.get(object).order;
  }

  @Override
  public int areaHeld(int object) {
    return objects.get(object).areaHeld();
  }

  @Override
  public int areaBooked(int object) {
    return objects.get(object).areaBooked();
  }

  @Override
  public List<AllotmentView> allotments(int object) {
    NaiveObject area = objects.get(object);
    if (area.definition.isRemoved()) {
      return List.of();
    }
    List<AllotmentView> allotments = new ArrayList<>();
    for (ChannelCapacity allotment : area.allotments()) {
      int heldCount = area.heldInChannel(allotment.channel());
      int bookedCount = area.takenInChannel(allotment.channel()) - heldCount;
      allotments.add(
          new AllotmentView(allotment.channel(), allotment.capacity(), heldCount, bookedCount));
    }
    return allotments;
  }

  @Override
  public List<AreaShareView> areaShares(int object) {
    List<AreaShareView> shares = new ArrayList<>();
    for (Share share : objects.get(object).shares) {
      shares.add(new AreaShareView(share.channel, share.token, share.order, share.quantity));
    }
    return shares;
  }
}
