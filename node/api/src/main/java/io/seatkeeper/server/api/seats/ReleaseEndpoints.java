package io.seatkeeper.server.api.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome.ObjectsReleased;
import io.seatkeeper.server.api.context.PublicKeyRestrictions;
import io.seatkeeper.server.api.context.RequestedObjects;
import io.seatkeeper.server.api.salesrules.SaleRequestSupport;
import io.seatkeeper.server.api.seats.SeatResponses.Released;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Endpoints that release objects held by a token or booked by an order. */
public final class ReleaseEndpoints {
  private static final JsonBody<SeatRequests.Release> RELEASE =
      JsonBody.of(SeatRequests.Release.class);
  private static final JsonBody<SeatRequests.ReleaseAcross> RELEASE_ACROSS =
      JsonBody.of(SeatRequests.ReleaseAcross.class);

  private final SaleRequestSupport sale;

  public ReleaseEndpoints(SaleRequestSupport sale) {
    this.sale = sale;
  }

  public List<Route> routes() {
    return List.of(
        SaleRequestSupport.route("/v1/events/{event}/releases", RouteAccess.PUBLIC, this::release)
            .replaying(Route.Replay.BY_ENDPOINT)
            .allowing(BOX_OFFICE),
        SaleRequestSupport.route("/v1/releases", RouteAccess.PUBLIC, this::releaseAcross)
            .replaying(Route.Replay.BY_ENDPOINT)
            .allowing(BOX_OFFICE));
  }

  private void release(Exchange exchange) {
    SeatRequests.Release body = exchange.body(RELEASE);
    releaseChosen(
        exchange, body.holdToken(), body.order(), RequestedObjects.of(exchange, body.objects()));
  }

  private void releaseAcross(Exchange exchange) {
    SeatRequests.ReleaseAcross body = exchange.body(RELEASE_ACROSS);
    releaseChosen(
        exchange, body.holdToken(), body.order(), RequestedObjects.across(body.selections()));
  }

  private void releaseChosen(
      Exchange exchange,
      @Nullable String holdToken,
      @Nullable String order,
      RequestedObjects requested) {
    HoldToken token = SaleRequestSupport.token(exchange, holdToken);
    if (token != null && order != null) {
      throw SaleRequestSupport.conflict("order", "holdToken");
    }
    if (!exchange.credential().secret()) {
      PublicKeyRestrictions.permitRelease(token);
    }
    RequestKey key = exchange.requestKey(requested.group(), token);
    long number = token == null ? 0 : token.lease().token();
    sale.send(
        exchange,
        requested,
        key,
        (_, selections) ->
            new Request(new ReleaseObjects(number, order == null ? "" : order, selections), key),
        (_, reply) ->
            ApiResponse.json(
                200,
                Json.type(Released.class),
                new Released(((ObjectsReleased) reply.outcome()).objects())));
  }
}
