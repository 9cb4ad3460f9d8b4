package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.auth.holdtokens.HoldTokenSigner;
import io.seatkeeper.server.sales.seatsio.SeatsioObjectState.Holder;
import io.seatkeeper.server.sales.seatsio.SeatsioReport.Item;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps the objects of one event to the Seats.io format. */
final class SeatsioObjectMapper {
  static final String HELD = "reservedByToken";
  private static final String NO_TICKET_TYPE = "NO_TICKET_TYPE";

  final SeatsioChartObjects chart;
  private final Venue venue;
  private final HoldTokenSigner signer;
  private final @Nullable HoldToken requestToken;

  /**
   * @param requestToken the token of the request; null for none
   */
  SeatsioObjectMapper(
      SeatsioChartObjects chart, HoldTokenSigner signer, @Nullable HoldToken requestToken) {
    this.chart = chart;
    this.venue = chart.venue;
    this.signer = signer;
    this.requestToken = requestToken;
  }

  /** An object as one item of a report. */
  Item toReportItem(SeatsioObjectState state) {
    return new Item(
        venue.object(state.object()),
        status(state),
        state.channel(),
        state.forSale(),
        orderId(state),
        1,
        () -> toJson(state));
  }

  /** An object's places as a summary counts them: those of an area by channel and status. */
  Stream<Item> toSummaryItems(SeatsioObjectState state) {
    Item item = toReportItem(state);
    return venue.areaOf(state.object()) < 0
        ? Stream.of(item)
        : state.allotments().stream()
            .flatMap(part -> {
              boolean closed = part.channel().equals(SeatsioInventory.NOT_FOR_SALE);
              return Stream.of(
                      Map.entry("free", freePlaces(part)),
                      Map.entry("booked", part.booked()),
                      Map.entry(HELD, part.held()))
                  .filter(entry -> entry.getValue() > 0)
                  .map(entry ->
                      new Item(
                          item.drawn(),
                          entry.getKey(),
                          closed ? "" : part.channel(),
                          state.forSale() && !closed,
                          item.order(),
                          entry.getValue(),
                          item.info()));
            });
  }

  private static int freePlaces(AllotmentView part) {
    return part.capacity() - part.booked() - part.held();
  }

  private int freePlaces(SeatsioObjectState area) {
    return venue.object(area.object()).capacity() - area.booked() - area.held();
  }

  /** An area is free until it is full. */
  private String status(SeatsioObjectState state) {
    if (venue.areaOf(state.object()) >= 0 && freePlaces(state) == 0) {
      return state.held() > 0 ? HELD : "booked";
    }
    return toSeatsioStatus(state.status());
  }

  static String toSeatsioStatus(String status) {
    return status.equals("held") ? HELD : status;
  }

  /** Empty for none. References that the node generated are hidden from the shop. */
  String orderId(SeatsioObjectState state) {
    String notedId = state.note(venue).orderId();
    return !notedId.isEmpty() || SeatsioCommandMapper.isGeneratedReference(state.order())
        ? notedId
        : state.order();
  }

  JsonObject toJson(SeatsioObjectState state) {
    VenueObject venueObject = venue.object(state.object());
    SeatsioObjectNote note = state.note(venue);
    Item item = toReportItem(state);
    JsonObject info =
        chart
            .toJson(venueObject)
            .put("status", item.status())
            .put("forSale", state.forSale())
            .put("isAvailable", item.isAvailable())
            .put("availabilityReason", item.availabilityReason())
            .put("seasonStatusOverriddenQuantity", 0)
            .put("seasonStatusOverriddenQuantities", new JsonObject());
    SeatsioRequest.putIfPresent(info, "orderId", item.order());
    SeatsioRequest.putIfPresent(info, "ticketType", note.ticketType());
    SeatsioRequest.putIfPresent(info, "extraData", note.extraData());
    SeatsioRequest.putIfPresent(info, "channel", state.channel());
    if (state.token() != 0) {
      info.put("holdToken", holdTokenText(state.holders().getFirst(), note));
    }
    if (chart.occupancyLimits(venueObject) != null) {
      int party = note.quantity() > 0 ? note.quantity() : venueObject.capacity();
      boolean free = state.status().equals("free");
      boolean held = state.token() != 0;
      JsonObject holds = new JsonObject();
      if (held) {
        String ticketType = note.ticketType().isEmpty() ? NO_TICKET_TYPE : note.ticketType();
        holds.put(info.getString("holdToken"), JsonObject.of(ticketType, party));
      }
      return addCounters(
          info.put("holds", holds),
          free || held ? 0 : party,
          held ? party : 0,
          free ? venueObject.capacity() : 0,
          free && !state.forSale() ? venueObject.capacity() : 0);
    }
    return venueObject.kind() == ObjectKind.AREA ? addAreaFields(info, state) : info;
  }

  private JsonObject addAreaFields(JsonObject info, SeatsioObjectState state) {
    Map<String, Integer> held = new LinkedHashMap<>();
    state
        .holders()
        .forEach(holder ->
            held.merge(
                holdTokenText(holder, SeatsioObjectNote.NONE), holder.quantity(), Integer::sum));
    JsonObject holds = new JsonObject();
    held.forEach((token, people) -> holds.put(token, JsonObject.of(NO_TICKET_TYPE, people)));
    int closedCount =
        state.allotments().stream()
            .filter(
                part -> !state.forSale() || part.channel().equals(SeatsioInventory.NOT_FOR_SALE))
            .mapToInt(SeatsioObjectMapper::freePlaces)
            .sum();
    return addCounters(info, state.booked(), state.held(), freePlaces(state), closedCount)
        .put("holds", holds);
  }

  private static JsonObject addCounters(
      JsonObject info, int bookedCount, int heldCount, int freeCount, int closedCount) {
    return info.put("numBooked", bookedCount)
        .put("numHeld", heldCount)
        .put("numFree", freeCount - closedCount)
        .put("numNotForSale", closedCount);
  }

  /**
   * Rebuilds a token's text from its number. Tokens from the seat map also need the note's lease.
   */
  String holdTokenText(Holder holder, SeatsioObjectNote note) {
    if (requestToken != null && requestToken.lease().token() == holder.token()) {
      return requestToken.text();
    }
    String buyer = holder.buyer().startsWith(HoldTokenSigner.TOKEN_BUYER) ? "" : holder.buyer();
    List<Long> lease = note.lease();
    return (lease.size() == 2
            ? signer
                .withOrigin(note.origin())
                .reissue(holder.token(), lease.getFirst() - lease.getLast(), lease.getLast(), buyer)
            : SeatsioHoldTokens.registeredToken(signer, holder.token(), buyer))
        .text();
  }
}
