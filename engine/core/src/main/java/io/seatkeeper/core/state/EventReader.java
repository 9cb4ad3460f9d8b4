package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.waitinglist.WaitingListView;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A read-only view of an event that hides its mutators. */
final class EventReader implements EventView {
  private final EventState event;
  private final OrderTable orders;

  EventReader(EventState event, OrderTable orders) {
    this.event = event;
    this.orders = orders;
  }

  @Override
  public int event() {
    return event.number();
  }

  @Override
  public String key() {
    return event.key();
  }

  @Override
  public String workspace() {
    return event.origin().workspace();
  }

  @Override
  public String group() {
    return event.group();
  }

  @Override
  public String name() {
    return event.name();
  }

  @Override
  public String chart() {
    return event.chart().chart();
  }

  @Override
  public int chartVersion() {
    return event.chart().version();
  }

  @Override
  public Venue venue() {
    return event.venue();
  }

  @Override
  public EventSettings settings() {
    return event.settings();
  }

  @Override
  public EventSale sale() {
    return event.sale();
  }

  @Override
  public Prices prices() {
    return event.prices();
  }

  @Override
  public WaitingListView waitingList() {
    return event.waitingList();
  }

  @Override
  public List<ReturnIndex.Offer> returnOffers() {
    return orders.returns().offersOf(event.number());
  }

  @Override
  public Collection<ReturnIndex.Offer> returnOffers(int object, boolean claimed) {
    ReturnIndex.Offers offers = orders.returns().offersOf(event.number(), object);
    return offers == null
        ? List.of()
        : Collections.unmodifiableSet(claimed ? offers.booked() : offers.unbooked());
  }

  @Override
  public int heldInGeneral(int object, long token) {
    return event.area(object).heldInGeneral(token);
  }

  @Override
  public @Nullable WaitingRoomView room() {
    WaitingRoomState room = event.room();
    return room == null ? null : room.view();
  }

  @Override
  public long version() {
    return event.version();
  }

  @Override
  public boolean fenced() {
    return event.isFenced();
  }

  @Override
  public long createdWallMillis() {
    return event.origin().createdWallMillis();
  }

  @Override
  public InventoryCounts counts() {
    EventInventoryTable objects = event.objects();
    int freeCount = objects.countInStatus(FREE);
    int heldCount = objects.countInStatus(HELD);
    int bookedCount = objects.countInStatus(BOOKED);
    int blockedCount = objects.freeOffSaleCount();
    int other = objects.nonAreaCount() - freeCount - heldCount - bookedCount;
    InventoryCounts counts =
        new InventoryCounts(freeCount - blockedCount, heldCount, bookedCount, blockedCount, other);
    AreaState[] areas = event.areas();
    for (int area = 0; area < areas.length; area++) {
      int object = venue().objectOfArea(area);
      counts =
          counts.plusArea(
              venue().object(object).capacity(),
              areas[area].held(),
              areas[area].booked(),
              !objects.isForSale(object) || objects.isBlocked(object));
    }
    return counts;
  }

  @Override
  public long freeToPublic() {
    EventInventoryTable objects = event.objects();
    int withdrawnCount = objects.freeOffSaleCount() + objects.openInChannelsCount();
    int freeCount = objects.countInStatus(FREE) - withdrawnCount;
    AreaState[] areas = event.areas();
    for (int area = 0; area < areas.length; area++) {
      if (objects.isOpen(venue().objectOfArea(area))) {
        freeCount += areas[area].freeCapacity(areas[area].allotmentOf(AreaState.GENERAL));
      }
    }
    return freeCount;
  }

  @Override
  public Deletion deletion() {
    return event.deletion();
  }

  @Override
  public int statusCode(int object) {
    return event.objects().status(object);
  }

  @Override
  public String statusName(int statusCode) {
    return event.statuses().name(statusCode);
  }

  @Override
  public int statusCodeCount() {
    return event.statuses().size();
  }

  @Override
  public byte stateByte(int object) {
    return event.objects().stateByte(object);
  }

  @Override
  public boolean forSale(int object) {
    return event.objects().isForSale(object);
  }

  @Override
  public String blockReason(int object) {
    return event.blockReason(object);
  }

  @Override
  public String channel(int object) {
    return event.channels().name(event.objects().channel(object));
  }

  @Override
  public boolean hasChannel(String name) {
    return event.channels().numberOf(name) >= 0;
  }

  @Override
  public String extraData(int object) {
    return event.extraData(object);
  }

  @Override
  public long token(int object) {
    return event.tokenOf(object);
  }

  @Override
  public String order(int object) {
    return event.orderOf(object);
  }

  @Override
  public int areaHeld(int object) {
    return event.objects().isArea(object) ? event.area(object).held() : 0;
  }

  @Override
  public int areaBooked(int object) {
    return event.objects().isArea(object) ? event.area(object).booked() : 0;
  }

  @Override
  public List<AllotmentView> allotments(int object) {
    return event.objects().isArea(object)
        ? event.area(object).allotments(event.channels())
        : List.of();
  }

  @Override
  public List<AreaShareView> areaShares(int object) {
    return event.objects().isArea(object) ? event.area(object).shares(event.channels()) : List.of();
  }

  @Override
  public int quantityOf(String buyer) {
    return event.quantityOf(buyer);
  }

  @Override
  public List<PromoCodeUsage> codesUsed() {
    return orders.codesUsed(event.number());
  }

  @Override
  public int codeUses(String code) {
    return orders.codeUses(event.number(), code);
  }

  @Override
  public int bookedInAllotment(int object, String channel, String reference) {
    return event.objects().isArea(object)
        ? event.area(object).bookedIn(event.channels().numberOf(channel), reference)
        : 0;
  }

  @Override
  public int bookedBy(int object, String reference) {
    return event.objects().isArea(object)
        ? event.areaBookedBy(object, reference)
        : EventView.super.bookedBy(object, reference);
  }

  @Override
  public int ticketsOrdered(String ticketType) {
    return orders.ticketsOrdered(event.number(), ticketType);
  }
}
