package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.SeatResponses.AllotmentState;
import io.seatkeeper.server.sales.seats.SeatResponses.AreaState;
import io.seatkeeper.server.sales.seats.SeatResponses.ObjectState;
import io.seatkeeper.server.sales.seats.SeatResponses.Owner;
import io.seatkeeper.server.sales.seats.SeatResponses.Owners;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.Taken;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Endpoints for the details and owners of individual objects. */
public record SeatDetailsEndpoints(EventDirectory events) {
  private static final int PAGE = 1000;
  private static final int MAX_PAGE = 10_000;
  private static final int MAX_INDEX = 1_000_000_000;

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/objects/{label}", EVENT, OPTIONAL)
            .allowing(READER, BOX_OFFICE)
            .returning(200, ObjectState.class)
            .handle(this::readDetails),
        Route.read("/v1/events/{event}/owners", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .integerQuery("after", "limit")
            .returning(200, Owners.class)
            .handle(this::listOwners));
  }

  private ApiResponse readDetails(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    int object = event.objectIndex(exchange.param("label"));
    Credential credential = exchange.credentialFor(event.workspace());
    if (credential != null) {
      event.checkAccess(credential);
    }
    boolean secret = credential != null && credential.secret();
    ObjectState state =
        event.read((shard, view) -> {
          String order = secret ? Taken.reservingOrder(shard, event.number(), view, object) : null;
          return describe(view, object, secret, order);
        });
    return ApiResponse.json(200, state);
  }

  private static ObjectState describe(
      EventView event, int object, boolean secret, @Nullable String keptByOrder) {
    Venue venue = event.venue();
    VenueObject venueObject = venue.object(object);
    boolean area = venueObject.kind() == ObjectKind.AREA;
    return new ObjectState(
        venueObject.label(),
        venueObject.kind().name().toLowerCase(Locale.ROOT),
        venue.categories().get(venueObject.category()).key(),
        venue.sections().get(venueObject.section()).label(),
        event.statusName(event.statusCode(object)),
        event.forSale(object),
        !event.blockReason(object).isEmpty(),
        venueObject.accessible(),
        venueObject.companion(),
        venueObject.restrictedView(),
        venueObject.capacity(),
        area ? areaState(event, object, venueObject.capacity()) : null,
        secret ? emptyToNull(event.order(object)) : null,
        keptByOrder,
        secret ? tokenText(event.token(object)) : null,
        secret ? emptyToNull(event.blockReason(object)) : null,
        secret ? emptyToNull(event.channel(object)) : null,
        secret ? emptyToNull(event.extraData(object)) : null,
        secret && area ? allotments(event, object) : null,
        secret && area ? areaOwners(event, object) : null);
  }

  private static AreaState areaState(EventView event, int object, int capacity) {
    int heldCount = event.areaHeld(object);
    int bookedCount = event.areaBooked(object);
    return new AreaState(capacity, heldCount, bookedCount, capacity - heldCount - bookedCount);
  }

  static List<AllotmentState> allotments(EventView event, int object) {
    return event.allotments(object).stream()
        .map(
            part -> new AllotmentState(part.channel(), part.capacity(), part.held(), part.booked()))
        .toList();
  }

  private static List<Owner> areaOwners(EventView event, int object) {
    String label = event.venue().object(object).label();
    List<Owner> owners = new ArrayList<>();
    for (AreaShareView share : event.areaShares(object)) {
      boolean booked = !share.order().isEmpty();
      owners.add(
          new Owner(
              label,
              event.statusName(booked ? EventView.BOOKED : EventView.HELD),
              share.quantity(),
              emptyToNull(share.order()),
              tokenText(share.token()),
              emptyToNull(share.channel())));
    }
    return owners;
  }

  private ApiResponse listOwners(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    int limit = (int) exchange.query("limit", 1, MAX_PAGE, PAGE);
    int after = (int) exchange.query("after", 0, MAX_INDEX, -1);
    Owners page = event.read((_, view) -> ownersAfter(view, after, limit));
    return ApiResponse.json(200, page);
  }

  /** A page ends after the object that fills it: an area's shares are never torn apart. */
  private static Owners ownersAfter(EventView event, int after, int limit) {
    Venue venue = event.venue();
    List<Owner> items = new ArrayList<>();
    int object = after + 1;
    while (object < venue.objectCount() && items.size() < limit) {
      int status = event.statusCode(object);
      if (venue.areaOf(object) >= 0) {
        items.addAll(areaOwners(event, object));
      } else if (status == EventView.HELD || status == EventView.BOOKED) {
        items.add(
            new Owner(
                venue.object(object).label(),
                event.statusName(status),
                1,
                emptyToNull(event.order(object)),
                tokenText(event.token(object)),
                null));
      }
      object++;
    }
    Long next = object < venue.objectCount() ? (long) object - 1 : null;
    return new Owners(event.version(), items, next);
  }

  /** A token's number as the API shows it: enough to tell tokens apart, useless to hold with. */
  public static @Nullable String tokenText(long token) {
    return token == 0 ? null : HexFormat.of().toHexDigits(token);
  }

  public static @Nullable String emptyToNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
