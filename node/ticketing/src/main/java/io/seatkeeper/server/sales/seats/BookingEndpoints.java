package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.bodies.CommonResponses.TakenObject;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.SeatResponses.Booked;
import io.seatkeeper.server.state.events.RequestedObjects;
import java.util.HexFormat;
import java.util.List;

/** Endpoints that book held or available objects. */
public record BookingEndpoints(SaleRequestSupport sale, FreeEventGuard freeEventGuard) {
  public List<Route> routes() {
    return List.of(
        Route.post("/v1/events/{event}/bookings", EVENT, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(SeatRequests.Book.class)
            .returning(201, Booked.class)
            .handleOnLoop(this::book),
        Route.post("/v1/bookings", WORKSPACE, PUBLIC)
            .routedTo(
                RequestedObjects.homeOf(
                    SeatRequests.BookAcross.class, SeatRequests.BookAcross::selections))
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(SeatRequests.BookAcross.class)
            .returning(201, Booked.class)
            .handleOnLoop(this::bookAcrossEvents));
  }

  private void book(Exchange exchange) {
    SeatRequests.Book body = exchange.body(SeatRequests.Book.class);
    bookObjects(
        exchange,
        new SeatRequests.BookAcross(
            List.of(),
            body.holdToken(),
            body.order(),
            body.buyer(),
            body.channels(),
            body.ignoreChannels(),
            body.presaleCode()),
        RequestedObjects.of(exchange, body.objects()));
  }

  private void bookAcrossEvents(Exchange exchange) {
    SeatRequests.BookAcross body = exchange.body(SeatRequests.BookAcross.class);
    bookObjects(exchange, body, RequestedObjects.acrossEvents(body.selections()));
  }

  private void bookObjects(
      Exchange exchange, SeatRequests.BookAcross body, RequestedObjects objects) {
    HoldToken token = SaleRequestSupport.optionalToken(exchange, body.holdToken());
    if (!exchange.credential().secret()) {
      PublicKeyRestrictions.checkBooking(exchange.credential(), token, body.buyer());
    }
    if (token != null && body.buyer() != null) {
      throw Problems.fieldConflict("buyer", "holdToken");
    }
    if (body.buyer() != null) {
      PublicKeyRestrictions.checkBuyer(body.buyer());
    }
    SaleRequest request = sale.begin(exchange, objects, token);
    String order = body.order() == null ? defaultOrderReference(request.key()) : body.order();
    String buyer = body.buyer() == null ? "" : body.buyer();
    long number = token == null ? 0 : token.lease().token();
    request
        .resolveChannels(body)
        .addStage(freeEventGuard::requireFree)
        .resolveLabels(objects)
        .submit(
            _ -> new BookObjects(number, order, buyer, request.selections(), request.access()),
            reply -> bookedResponse(objects.describeRequested(request.events()), reply));
  }

  private static ApiResponse bookedResponse(List<TakenObject> objects, Reply reply) {
    ObjectsBooked booking = (ObjectsBooked) reply.outcome();
    return ApiResponse.json(201, new Booked(booking.order(), objects, booking.objects()));
  }

  /** Derives a reference from the idempotency key, so that retries get the same one. */
  public static String defaultOrderReference(RequestKey key) {
    HexFormat hex = HexFormat.of();
    return "o-" + hex.toHexDigits(key.identityHigh()) + hex.toHexDigits(key.identityLow());
  }
}
