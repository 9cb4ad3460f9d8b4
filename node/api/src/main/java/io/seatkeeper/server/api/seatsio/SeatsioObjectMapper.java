package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.api.seatsio.SeatsioObjectState.Holder;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.auth.HoldTokenSigner;
import io.seatkeeper.server.charts.SeatLabelRowSplitter;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Maps the objects of one event to the Seats.io format. */
final class SeatsioObjectMapper {
  static final String HELD = "reservedByToken";

  /**
   * A token that is written again works for as long as it holds something, whatever its text says.
   */
  private static final long AGAIN_MILLIS = 0;

  private final Venue venue;
  private final SeatLabelRowSplitter rows;
  private final HoldTokenSigner signer;
  private final @Nullable HoldToken asking;

  /**
   * @param asking the token of the request; null for none
   */
  SeatsioObjectMapper(Venue venue, HoldTokenSigner signer, @Nullable HoldToken asking) {
    this.venue = venue;
    this.rows = new SeatLabelRowSplitter(venue);
    this.signer = signer;
    this.asking = asking;
  }

  /** How many places of an object count in a summary, by their statuses. */
  Map<String, Integer> places(SeatsioObjectState state) {
    VenueObject drawn = venue.object(state.object());
    if (drawn.kind() != ObjectKind.AREA) {
      return Map.of(status(state), 1);
    }
    return Map.of("free", free(state), "booked", state.booked(), HELD, state.held());
  }

  private int free(SeatsioObjectState area) {
    return venue.object(area.object()).capacity() - area.booked() - area.held();
  }

  /** An area is free until it is full. */
  String status(SeatsioObjectState state) {
    if (venue.areaOf(state.object()) >= 0 && free(state) == 0) {
      return state.held() > 0 ? HELD : "booked";
    }
    return state.status().equals("held") ? HELD : state.status();
  }

  static String reason(SeatsioObjectState state, String status) {
    return !status.equals("free") ? status : state.forSale() ? "available" : "not_for_sale";
  }

  static String type(VenueObject drawn) {
    return drawn.kind() == ObjectKind.AREA
        ? "generalAdmission"
        : drawn.kind().name().toLowerCase(Locale.ROOT);
  }

  /** Empty for none: a reference that the node made up is none to the shop. */
  String orderId(SeatsioObjectState state) {
    String noted = state.note(venue).orderId();
    return !noted.isEmpty() || SeatsioCommandMapper.isMadeUp(state.order()) ? noted : state.order();
  }

  JsonObject of(SeatsioObjectState state) {
    VenueObject drawn = venue.object(state.object());
    Category category = venue.categories().get(drawn.category());
    Section section = venue.sections().get(drawn.section());
    SeatsioObjectNote note = state.note(venue);
    String status = status(state);
    String reason = reason(state, status);
    JsonObject info =
        names(state.object(), section)
            .put("label", drawn.label())
            .put("status", status)
            .put("objectType", type(drawn))
            .put("categoryKey", category.key())
            .put("categoryLabel", category.label())
            .put("forSale", state.forSale())
            .put("isAvailable", reason.equals("available"))
            .put("availabilityReason", reason)
            .put("distanceToFocalPoint", drawn.distance() / 10.0)
            .put("seasonStatusOverriddenQuantity", 0);
    SeatsioRequest.put(info, "orderId", orderId(state));
    SeatsioRequest.put(info, "ticketType", note.ticketType());
    SeatsioRequest.put(info, "extraData", note.extraData());
    SeatsioRequest.put(info, "section", section.label());
    SeatsioRequest.put(info, "entrance", section.entrance());
    SeatsioRequest.put(info, "zone", section.zone());
    SeatsioRequest.put(info, "channel", state.channel());
    if (state.token() != 0) {
      info.put("holdToken", text(state.holders().getFirst(), note));
    }
    return switch (drawn.kind()) {
      case SEAT -> seat(info, state.object());
      case AREA -> area(info, state);
      case TABLE -> info.put("numSeats", drawn.capacity()).put("bookAsAWhole", true);
      case BOOTH -> info;
    };
  }

  private JsonObject names(int object, Section section) {
    VenueObject drawn = venue.object(object);
    String own = without(SeatLabelRowSplitter.label(drawn), SeatLabelRowSplitter.label(section));
    String ownId = without(drawn.label(), section.label());
    String row = rows.rowOf(object);
    JsonObject labels =
        JsonObject.of("own", JsonObject.of("label", without(own, row), "type", type(drawn)));
    int dash =
        row.isEmpty() ? -1 : ownId.startsWith(row + "-") ? row.length() : ownId.lastIndexOf('-');
    JsonObject ids = JsonObject.of("own", ownId.substring(dash + 1));
    if (dash > 0) {
      labels.put("parent", JsonObject.of("label", row, "type", "row"));
      ids.put("parent", ownId.substring(0, dash));
    }
    SeatsioRequest.put(labels, "section", SeatLabelRowSplitter.label(section));
    SeatsioRequest.put(ids, "section", section.label());
    return JsonObject.of("labels", labels, "ids", ids);
  }

  private static String without(String label, String beginning) {
    return !beginning.isEmpty() && label.startsWith(beginning + "-")
        ? label.substring(beginning.length() + 1)
        : label;
  }

  private JsonObject seat(JsonObject info, int object) {
    VenueObject drawn = venue.object(object);
    int spot = venue.spotOf(object);
    int run = venue.runAt(spot);
    if (run >= 0 && spot > venue.runStart(run)) {
      info.put("leftNeighbour", venue.drawn(spot - 1).label());
    }
    if (run >= 0 && spot + 1 < venue.runEnd(run)) {
      info.put("rightNeighbour", venue.drawn(spot + 1).label());
    }
    return info.put("isAccessible", drawn.accessible())
        .put("isCompanionSeat", drawn.companion())
        .put("hasRestrictedView", drawn.restrictedView());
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
    return info.put("capacity", venue.object(state.object()).capacity())
        .put("numBooked", state.booked())
        .put("numHeld", state.held())
        .put("numFree", state.forSale() ? free(state) : 0)
        .put("numNotForSale", state.forSale() ? 0 : free(state))
        .put("holds", holds)
        .put("bookAsAWhole", false)
        .put("variableOccupancy", false)
        .put("minOccupancy", 1);
  }

  /**
   * The engine keeps only a token's number: without a note, another text for it is all there is.
   */
  private String text(Holder holder, SeatsioObjectNote note) {
    if (asking != null && asking.lease().token() == holder.token()) {
      return asking.text();
    }
    List<Long> lease =
        note.lease().size() == 2 ? note.lease() : List.of(AGAIN_MILLIS, AGAIN_MILLIS);
    String buyer = holder.buyer().startsWith(HoldTokenSigner.TOKEN_BUYER) ? "" : holder.buyer();
    return signer
        .again(holder.token(), lease.getFirst() - lease.getLast(), lease.getLast(), buyer)
        .text();
  }
}
