package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.api.seatsio.OuterPlace.Holder;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.auth.HoldTokens;
import io.seatkeeper.server.charts.RowNames;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Words the objects of one event as Seats.io does. */
final class ObjectInfos {
  static final String HELD = "reservedByToken";

  /**
   * A token that is written again works for as long as it holds something, whatever its text says.
   */
  private static final long AGAIN_MILLIS = 0;

  private final Venue venue;
  private final RowNames rows;
  private final HoldTokens tokens;
  private final @Nullable HoldToken asking;

  /**
   * @param asking the token of the request; null for none
   */
  ObjectInfos(Venue venue, HoldTokens tokens, @Nullable HoldToken asking) {
    this.venue = venue;
    this.rows = new RowNames(venue);
    this.tokens = tokens;
    this.asking = asking;
  }

  /** How many places of an object count in a summary, by their statuses. */
  Map<String, Integer> places(OuterPlace place) {
    VenueObject drawn = venue.object(place.object());
    if (drawn.kind() != ObjectKind.AREA) {
      return Map.of(status(place), 1);
    }
    return Map.of("free", free(place), "booked", place.booked(), HELD, place.held());
  }

  private int free(OuterPlace area) {
    return venue.object(area.object()).capacity() - area.booked() - area.held();
  }

  /** An area is free until it is full. */
  String status(OuterPlace place) {
    if (venue.areaOf(place.object()) >= 0 && free(place) == 0) {
      return place.held() > 0 ? HELD : "booked";
    }
    return place.status().equals("held") ? HELD : place.status();
  }

  static String reason(OuterPlace place, String status) {
    return !status.equals("free") ? status : place.forSale() ? "available" : "not_for_sale";
  }

  static String type(VenueObject drawn) {
    return drawn.kind() == ObjectKind.AREA
        ? "generalAdmission"
        : drawn.kind().name().toLowerCase(Locale.ROOT);
  }

  /** Empty for none: a reference that the node made up is none to the shop. */
  String orderId(OuterPlace place) {
    String noted = place.note(venue).orderId();
    return !noted.isEmpty() || OuterSale.isMadeUp(place.order()) ? noted : place.order();
  }

  JsonObject of(OuterPlace place) {
    VenueObject drawn = venue.object(place.object());
    Category category = venue.categories().get(drawn.category());
    Section section = venue.sections().get(drawn.section());
    PlaceNote note = place.note(venue);
    String status = status(place);
    String reason = reason(place, status);
    JsonObject info =
        names(place.object(), section)
            .put("label", drawn.label())
            .put("status", status)
            .put("objectType", type(drawn))
            .put("categoryKey", category.key())
            .put("categoryLabel", category.label())
            .put("forSale", place.forSale())
            .put("isAvailable", reason.equals("available"))
            .put("availabilityReason", reason)
            .put("distanceToFocalPoint", drawn.distance() / 10.0)
            .put("seasonStatusOverriddenQuantity", 0);
    OuterCall.put(info, "orderId", orderId(place));
    OuterCall.put(info, "ticketType", note.ticketType());
    OuterCall.put(info, "extraData", note.extraData());
    OuterCall.put(info, "section", section.label());
    OuterCall.put(info, "entrance", section.entrance());
    OuterCall.put(info, "zone", section.zone());
    OuterCall.put(info, "channel", place.channel());
    if (place.token() != 0) {
      info.put("holdToken", text(place.holders().getFirst(), note));
    }
    return switch (drawn.kind()) {
      case SEAT -> seat(info, place.object());
      case AREA -> area(info, place);
      case TABLE -> info.put("numSeats", drawn.capacity()).put("bookAsAWhole", true);
      case BOOTH -> info;
    };
  }

  private JsonObject names(int object, Section section) {
    VenueObject drawn = venue.object(object);
    String own = without(RowNames.label(drawn), RowNames.label(section));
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
    OuterCall.put(labels, "section", RowNames.label(section));
    OuterCall.put(ids, "section", section.label());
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

  private JsonObject area(JsonObject info, OuterPlace place) {
    Map<String, Integer> held = new LinkedHashMap<>();
    place
        .holders()
        .forEach(
            holder -> held.merge(text(holder, PlaceNote.NONE), holder.quantity(), Integer::sum));
    JsonObject holds = new JsonObject();
    held.forEach((token, people) -> holds.put(token, JsonObject.of("NO_TICKET_TYPE", people)));
    return info.put("capacity", venue.object(place.object()).capacity())
        .put("numBooked", place.booked())
        .put("numHeld", place.held())
        .put("numFree", place.forSale() ? free(place) : 0)
        .put("numNotForSale", place.forSale() ? 0 : free(place))
        .put("holds", holds)
        .put("bookAsAWhole", false)
        .put("variableOccupancy", false)
        .put("minOccupancy", 1);
  }

  /**
   * The engine keeps only a token's number: without a note, another text for it is all there is.
   */
  private String text(Holder holder, PlaceNote note) {
    if (asking != null && asking.lease().token() == holder.token()) {
      return asking.text();
    }
    List<Long> lease =
        note.lease().size() == 2 ? note.lease() : List.of(AGAIN_MILLIS, AGAIN_MILLIS);
    String buyer = holder.buyer().startsWith(HoldTokens.TOKEN_BUYER) ? "" : holder.buyer();
    return tokens
        .again(holder.token(), lease.getFirst() - lease.getLast(), lease.getLast(), buyer)
        .text();
  }
}
