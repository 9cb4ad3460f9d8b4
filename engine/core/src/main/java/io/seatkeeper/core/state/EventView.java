package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.waitinglist.WaitingListView;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of an event's state, under the same rule as {@link ShardView}. Objects are venue
 * indexes.
 */
public interface EventView {
  int FREE = 0;

  int HELD = 1;

  /** The status code of a booked object; custom statuses have higher codes, an event's own. */
  int BOOKED = 2;

  int event();

  String key();

  String workspace();

  /** The placement group. */
  String group();

  String name();

  String chart();

  int chartVersion();

  Venue venue();

  EventSettings settings();

  EventSale sale();

  Prices prices();

  /** Null if the event has no waiting room, and no state of an earlier one. */
  @Nullable WaitingRoomView room();

  /** Its waiting list, which is closed and empty unless it was ever opened. */
  WaitingListView waitingList();

  /** The tickets that are offered for return, by object; none while it is archived. */
  List<ReturnIndex.Offer> returnOffers();

  /**
   * The offered tickets of an object that an unpaid order has claimed, or that none has; oldest
   * first.
   */
  default Collection<ReturnIndex.Offer> returnOffers(int object, boolean claimed) {
    return returnOffers().stream()
        .filter(offer ->
            offer.ticket().object() == object && offer.ticket().buyerOrder().isEmpty() != claimed)
        .toList();
  }

  /** The places that a token holds in the general allotment of an area. */
  default int heldInGeneral(int object, long token) {
    return areaShares(object).stream()
        .filter(share -> share.token() == token && share.channel().isEmpty())
        .mapToInt(AreaShareView::quantity)
        .sum();
  }

  /** Raised by one with every change. */
  long version();

  boolean fenced();

  long createdWallMillis();

  default Deletion deletion() {
    return Deletion.NONE;
  }

  /** Whether it is deleted, and therefore visible only to its organiser. */
  default boolean deleted() {
    return !deletion().equals(Deletion.NONE);
  }

  /** Whether most of it has to be read from a file. It is the same event in every other respect. */
  default boolean archived() {
    return false;
  }

  default InventoryCounts counts() {
    return InventoryCounts.of(this);
  }

  /** The number of places on public sale: free, for sale and in no channel. */
  default long freeToPublic() {
    long total = 0;
    for (int object = 0; object < venue().objectCount(); object++) {
      total += freeToPublic(object);
    }
    return total;
  }

  /** The number of an object's places on public sale. */
  default int freeToPublic(int object) {
    if (stateByte(object) != FREE) {
      return 0;
    }
    if (venue().areaOf(object) < 0) {
      return channel(object).isEmpty() ? 1 : 0;
    }
    AllotmentView generalAllotment = allotments(object).getFirst();
    return generalAllotment.capacity() - generalAllotment.held() - generalAllotment.booked();
  }

  /** The status code; {@link #FREE} for areas. */
  int statusCode(int object);

  /** The status name of a code: {@code free}, {@code held}, {@code booked} or a custom one. */
  String statusName(int statusCode);

  /** One more than the highest status code in use. */
  int statusCodeCount();

  /** The status code, with 0x40 set when the object is not for sale and 0x80 when it is blocked. */
  byte stateByte(int object);

  boolean forSale(int object);

  /** Empty if the object is not blocked. */
  String blockReason(int object);

  /** The channel; empty for none and for areas. */
  String channel(int object);

  /** Whether anything belongs, or once belonged, to a channel of that name. */
  boolean hasChannel(String name);

  /** The organiser's text; empty for none. */
  String extraData(int object);

  /** The token that holds the object; 0 for none and for areas. */
  long token(int object);

  /** The order that booked the object; empty for none and for areas. */
  String order(int object);

  int areaHeld(int object);

  int areaBooked(int object);

  /**
   * An area's allotments: first the general one with the empty channel, then the channels in their
   * given order.
   */
  List<AllotmentView> allotments(int object);

  /** Each owner's quantity in an area: by allotment, then holds by token and bookings by order. */
  List<AreaShareView> areaShares(int object);

  /** The places that are booked under a reference in one allotment of an area. */
  default int bookedInAllotment(int object, String channel, String reference) {
    return areaShares(object).stream()
        .filter(share -> share.order().equals(reference) && share.channel().equals(channel))
        .mapToInt(AreaShareView::quantity)
        .sum();
  }

  /** The quantity of an object that is booked under a reference; 1 or 0 for a seat. */
  default int bookedBy(int object, String reference) {
    if (venue().areaOf(object) < 0) {
      return order(object).equals(reference) ? 1 : 0;
    }
    return areaShares(object).stream()
        .filter(share -> share.order().equals(reference))
        .mapToInt(AreaShareView::quantity)
        .sum();
  }

  /** A buyer's quantity, held plus booked. */
  int quantityOf(String buyer);

  /** The promo codes in use, by name. */
  List<PromoCodeUsage> codesUsed();

  /** The tickets of a type in open and booked orders, without complimentary ones. */
  int ticketsOrdered(String ticketType);

  /** The number of open, confirmed and paid orders that use a promo code. */
  default int codeUses(String code) {
    for (PromoCodeUsage use : codesUsed()) {
      if (use.code().equals(code)) {
        return use.orders();
      }
    }
    return 0;
  }

  /**
   * A part of an area's capacity.
   *
   * @param channel empty for the general part
   */
  record AllotmentView(String channel, int capacity, int held, int booked) {}

  /**
   * One owner's quantity in one allotment of an area.
   *
   * @param token 0 for a booking
   * @param order empty for a hold
   */
  record AreaShareView(String channel, long token, String order, int quantity) {}
}
