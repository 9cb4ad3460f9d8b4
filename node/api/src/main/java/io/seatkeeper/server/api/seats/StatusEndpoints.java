package io.seatkeeper.server.api.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.server.api.context.RequestedObjects;
import io.seatkeeper.server.api.salesrules.SaleRequestSupport;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Endpoints that set objects to free or to a custom status. */
public final class StatusEndpoints {
  private static final JsonBody<SeatRequests.ChangeStatus> STATUS =
      JsonBody.of(SeatRequests.ChangeStatus.class);
  private static final JsonBody<SeatRequests.ChangeStatusAcross> STATUS_ACROSS =
      JsonBody.of(SeatRequests.ChangeStatusAcross.class);

  private final SaleRequestSupport sale;

  public StatusEndpoints(SaleRequestSupport sale) {
    this.sale = sale;
  }

  public List<Route> routes() {
    return List.of(
        SaleRequestSupport.route(
                "/v1/events/{event}/status-changes", RouteAccess.SECRET, this::changeStatus)
            .replaying(Route.Replay.BY_ENDPOINT)
            .allowing(BOX_OFFICE),
        SaleRequestSupport.route("/v1/status-changes", RouteAccess.SECRET, this::changeStatusAcross)
            .replaying(Route.Replay.BY_ENDPOINT)
            .allowing(BOX_OFFICE));
  }

  private void changeStatus(Exchange exchange) {
    SeatRequests.ChangeStatus body = exchange.body(STATUS);
    changeChosen(
        exchange,
        RequestedObjects.of(exchange, body.objects()),
        body.status(),
        body.allowedPrevious(),
        body.rejectedPrevious());
  }

  private void changeStatusAcross(Exchange exchange) {
    SeatRequests.ChangeStatusAcross body = exchange.body(STATUS_ACROSS);
    changeChosen(
        exchange,
        RequestedObjects.across(body.selections()),
        body.status(),
        body.allowedPrevious(),
        body.rejectedPrevious());
  }

  private void changeChosen(
      Exchange exchange,
      RequestedObjects requested,
      String status,
      @Nullable List<String> allowed,
      @Nullable List<String> rejected) {
    RequestKey key = exchange.requestKey(requested.group(), null);
    sale.send(
        exchange,
        requested,
        key,
        (_, selections) ->
            new Request(
                new ChangeObjectStatus(
                    selections,
                    status,
                    allowed == null ? List.of() : allowed,
                    rejected == null ? List.of() : rejected),
                key),
        (_, reply) ->
            ApiResponse.json(
                200,
                Json.type(SeatResponses.StatusChanged.class),
                new SeatResponses.StatusChanged(((StatusChanged) reply.outcome()).objects())));
  }
}
