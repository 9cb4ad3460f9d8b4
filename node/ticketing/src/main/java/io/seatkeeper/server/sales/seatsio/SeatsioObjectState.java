package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.List;

/**
 * A copy of one object's state, so that it can be serialised outside the shard's lock.
 *
 * @param status the engine's
 * @param forSale and not blocked
 * @param holders the tokens that hold some of it
 * @param shares of an area; those of orders with prices are not among them
 */
record SeatsioObjectState(
    int object,
    String status,
    long token,
    String order,
    boolean forSale,
    String channel,
    String extraData,
    int held,
    int booked,
    List<Holder> holders,
    List<AreaShareView> shares,
    List<AllotmentView> allotments) {

  /** A token, with the data needed to rebuild its text. */
  record Holder(long token, String buyer, int quantity) {}

  static SeatsioObjectState of(ShardView view, EventView event, int object) {
    boolean area = event.venue().areaOf(object) >= 0;
    List<AreaShareView> shares = area ? event.areaShares(object) : List.of();
    List<Holder> holders = new ArrayList<>();
    if (event.token(object) != 0) {
      holders.add(holder(view, event.token(object), 1));
    }
    shares.stream()
        .filter(share -> share.token() != 0)
        .forEach(share -> holders.add(holder(view, share.token(), share.quantity())));
    return new SeatsioObjectState(
        object,
        event.statusName(event.statusCode(object)),
        event.token(object),
        event.order(object),
        event.forSale(object) && event.blockReason(object).isEmpty(),
        event.channel(object),
        event.extraData(object),
        area ? event.areaHeld(object) : 0,
        area ? event.areaBooked(object) : 0,
        List.copyOf(holders),
        shares.stream()
            .filter(share -> share.token() == 0 && view.order(event.event(), share.order()) == null)
            .toList(),
        area ? event.allotments(object) : List.of());
  }

  static SeatsioObjectState of(EventMetadata event, int object) {
    return SeatsioEvents.readState(event, (view, eventView) -> of(view, eventView, object));
  }

  private static Holder holder(ShardView view, long token, int quantity) {
    TokenView tokenView = view.token(token);
    return new Holder(token, tokenView == null ? "" : tokenView.buyer(), quantity);
  }

  String stateKey(Venue venue) {
    return venue.areaOf(object) >= 0 ? "" : SeatsioObjectNote.stateKey(status, token, order);
  }

  /** A hold by the map, or a search for the best seats, leaves a free seat's extra data on it. */
  SeatsioObjectNote note(Venue venue) {
    SeatsioObjectNote note = SeatsioObjectNote.parse(extraData, stateKey(venue));
    return token == 0 || !note.equals(SeatsioObjectNote.NONE)
        ? note
        : SeatsioObjectNote.NONE.withStateAndData(
            stateKey(venue), SeatsioObjectNote.parse(extraData, "free").extraData());
  }
}
