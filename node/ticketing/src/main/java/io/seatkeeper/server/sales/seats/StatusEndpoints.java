package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.RequestedObjects;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Endpoints that set objects to free or to a custom status. */
public record StatusEndpoints(SaleRequestSupport sale) {
  public List<Route> routes() {
    return List.of(
        Route.post("/v1/events/{event}/status-changes", EVENT, SECRET)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(SeatRequests.ChangeStatus.class)
            .returning(200, SeatResponses.StatusChanged.class)
            .handleOnLoop(this::changeStatus),
        Route.post("/v1/status-changes", WORKSPACE, SECRET)
            .routedTo(
                RequestedObjects.homeOf(
                    SeatRequests.ChangeStatusAcross.class,
                    SeatRequests.ChangeStatusAcross::selections))
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(SeatRequests.ChangeStatusAcross.class)
            .returning(200, SeatResponses.StatusChanged.class)
            .handleOnLoop(this::changeStatusAcross));
  }

  private void changeStatus(Exchange exchange) {
    SeatRequests.ChangeStatus body = exchange.body(SeatRequests.ChangeStatus.class);
    submitStatusChange(
        exchange,
        RequestedObjects.of(exchange, body.objects()),
        body.status(),
        body.allowedPrevious(),
        body.rejectedPrevious());
  }

  private void changeStatusAcross(Exchange exchange) {
    SeatRequests.ChangeStatusAcross body = exchange.body(SeatRequests.ChangeStatusAcross.class);
    submitStatusChange(
        exchange,
        RequestedObjects.acrossEvents(body.selections()),
        body.status(),
        body.allowedPrevious(),
        body.rejectedPrevious());
  }

  private void submitStatusChange(
      Exchange exchange,
      RequestedObjects objects,
      String status,
      @Nullable List<String> allowedStatuses,
      @Nullable List<String> rejectedStatuses) {
    SaleRequest request = sale.begin(exchange, objects, null);
    request
        .resolveLabels(objects)
        .submit(
            _ ->
                new ChangeObjectStatus(
                    request.selections(),
                    status,
                    allowedStatuses == null ? List.of() : allowedStatuses,
                    rejectedStatuses == null ? List.of() : rejectedStatuses),
            reply ->
                ApiResponse.json(
                    200,
                    new SeatResponses.StatusChanged(((StatusChanged) reply.outcome()).objects())));
  }
}
