package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.outcome.Outcome.ObjectsReleased;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.SeatResponses.Released;
import io.seatkeeper.server.state.events.RequestedObjects;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Endpoints that release objects held by a token or booked by an order. */
public record ReleaseEndpoints(SaleRequestSupport sale) {
  public List<Route> routes() {
    return List.of(
        Route.post("/v1/events/{event}/releases", EVENT, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(SeatRequests.Release.class)
            .returning(200, Released.class)
            .handleOnLoop(this::release),
        Route.post("/v1/releases", WORKSPACE, PUBLIC)
            .routedTo(
                RequestedObjects.homeOf(
                    SeatRequests.ReleaseAcross.class, SeatRequests.ReleaseAcross::selections))
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(SeatRequests.ReleaseAcross.class)
            .returning(200, Released.class)
            .handleOnLoop(this::releaseAcrossEvents));
  }

  private void release(Exchange exchange) {
    SeatRequests.Release body = exchange.body(SeatRequests.Release.class);
    releaseObjects(
        exchange, body.holdToken(), body.order(), RequestedObjects.of(exchange, body.objects()));
  }

  private void releaseAcrossEvents(Exchange exchange) {
    SeatRequests.ReleaseAcross body = exchange.body(SeatRequests.ReleaseAcross.class);
    releaseObjects(
        exchange, body.holdToken(), body.order(), RequestedObjects.acrossEvents(body.selections()));
  }

  private void releaseObjects(
      Exchange exchange,
      @Nullable String holdToken,
      @Nullable String order,
      RequestedObjects objects) {
    HoldToken token = SaleRequestSupport.optionalToken(exchange, holdToken);
    if (token != null && order != null) {
      throw Problems.fieldConflict("order", "holdToken");
    }
    if (!exchange.credential().secret()) {
      PublicKeyRestrictions.checkRelease(token);
    }
    SaleRequest request = sale.begin(exchange, objects, token);
    long number = token == null ? 0 : token.lease().token();
    request
        .resolveLabels(objects)
        .submit(
            _ -> new ReleaseObjects(number, order == null ? "" : order, request.selections()),
            reply ->
                ApiResponse.json(200, new Released(((ObjectsReleased) reply.outcome()).objects())));
  }
}
