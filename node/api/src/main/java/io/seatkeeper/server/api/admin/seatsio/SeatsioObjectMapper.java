package io.seatkeeper.server.api.admin.seatsio;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.server.api.admin.seatsio.SeatsioObjectState.Holder;
import io.seatkeeper.server.api.admin.seatsio.SeatsioReport.Lot;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.auth.HoldTokenSigner;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps the objects of one event to the Seats.io format. */
final class SeatsioObjectMapper {
  static final String HELD = "reservedByToken";

  final SeatsioChartObjects chart;
  private final Venue venue;
  private final HoldTokenSigner signer;
  private final @Nullable HoldToken asking;

  /**
   * @param asking the token of the request; null for none
   */
  SeatsioObjectMapper(
      SeatsioChartObjects chart, HoldTokenSigner signer, @Nullable HoldToken asking) {
    this.chart = chart;
    this.venue = chart.venue;
    this.signer = signer;
    this.asking = asking;
  }

  /** An object as one item of a report. */
  Lot whole(SeatsioObjectState state) {
    return new Lot(
        venue.object(state.object()),
        status(state),
        state.channel(),
        state.forSale(),
        orderId(state),
        1,
        () -> of(state));
  }

  /** An object's places as a summary counts them: those of an area by channel and status. */
  Stream<Lot> places(SeatsioObjectState state) {
    Lot whole = whole(state);
    return venue.areaOf(state.object()) < 0
        ? Stream.of(whole)
        : state.allotments().stream()
            .flatMap(
                part -> {
                  boolean closed = part.channel().equals(SeatsioInventory.NOT_FOR_SALE);
                  return Stream.of(
                          Map.entry("free", free(part)),
                          Map.entry("booked", part.booked()),
                          Map.entry(HELD, part.held()))
                      .filter(each -> each.getValue() > 0)
                      .map(
                          each ->
                              new Lot(
                                  whole.drawn(),
                                  each.getKey(),
                                  closed ? "" : part.channel(),
                                  state.forSale() && !closed,
                                  whole.order(),
                                  each.getValue(),
                                  whole.info()));
                });
  }

  private static int free(AllotmentView part) {
    return part.capacity() - part.booked() - part.held();
  }

  private int free(SeatsioObjectState area) {
    return venue.object(area.object()).capacity() - area.booked() - area.held();
  }

  /** An area is free until it is full. */
  private String status(SeatsioObjectState state) {
    if (venue.areaOf(state.object()) >= 0 && free(state) == 0) {
      return state.held() > 0 ? HELD : "booked";
    }
    return outer(state.status());
  }

  static String outer(String status) {
    return status.equals("held") ? HELD : status;
  }

  /** Empty for none. References that the node generated are hidden from the shop. */
  String orderId(SeatsioObjectState state) {
    String noted = state.note(venue).orderId();
    return !noted.isEmpty() || SeatsioCommandMapper.isMadeUp(state.order()) ? noted : state.order();
  }

  JsonObject of(SeatsioObjectState state) {
    VenueObject drawn = venue.object(state.object());
    SeatsioObjectNote note = state.note(venue);
    Lot whole = whole(state);
    JsonObject info =
        chart
            .of(drawn)
            .put("status", whole.status())
            .put("forSale", state.forSale())
            .put("isAvailable", whole.isAvailable())
            .put("availabilityReason", whole.reason())
            .put("seasonStatusOverriddenQuantity", 0);
    SeatsioRequest.put(info, "orderId", whole.order());
    SeatsioRequest.put(info, "ticketType", note.ticketType());
    SeatsioRequest.put(info, "extraData", note.extraData());
    SeatsioRequest.put(info, "channel", state.channel());
    if (state.token() != 0) {
      info.put("holdToken", text(state.holders().getFirst(), note));
    }
    if (chart.box(drawn) != null) {
      int party = note.quantity() > 0 ? note.quantity() : drawn.capacity();
      boolean free = state.status().equals("free");
      boolean held = state.token() != 0;
      return counters(
          info,
          free || held ? 0 : party,
          held ? party : 0,
          free ? drawn.capacity() : 0,
          free && !state.forSale() ? drawn.capacity() : 0);
    }
    return drawn.kind() == ObjectKind.AREA ? area(info, state) : info;
  }

  private JsonObject area(JsonObject info, SeatsioObjectState state) {
    Map<String, Integer> held = new LinkedHashMap<>();
    state
        .holders()
        .forEach(
            holder ->
                held.merge(text(holder, SeatsioObjectNote.NONE), holder.quantity(), Integer::sum));
    JsonObject holds = new JsonObject();
    held.forEach((token, people) -> holds.put(token, JsonObject.of("NO_TICKET_TYPE", people)));
    int closed =
        state.allotments().stream()
            .filter(
                part -> !state.forSale() || part.channel().equals(SeatsioInventory.NOT_FOR_SALE))
            .mapToInt(SeatsioObjectMapper::free)
            .sum();
    return counters(info, state.booked(), state.held(), free(state), closed).put("holds", holds);
  }

  private static JsonObject counters(JsonObject info, int booked, int held, int free, int closed) {
    return info.put("numBooked", booked)
        .put("numHeld", held)
        .put("numFree", free - closed)
        .put("numNotForSale", closed);
  }

  /**
   * Rebuilds a token's text from its number. Tokens from the seat map also need the note's lease.
   */
  String text(Holder holder, SeatsioObjectNote note) {
    if (asking != null && asking.lease().token() == holder.token()) {
      return asking.text();
    }
    String buyer = holder.buyer().startsWith(HoldTokenSigner.TOKEN_BUYER) ? "" : holder.buyer();
    List<Long> lease = note.lease();
    return (lease.size() == 2
            ? signer.again(
                holder.token(), lease.getFirst() - lease.getLast(), lease.getLast(), buyer)
            : SeatsioHoldTokens.registered(signer, holder.token(), buyer))
        .text();
  }
}
