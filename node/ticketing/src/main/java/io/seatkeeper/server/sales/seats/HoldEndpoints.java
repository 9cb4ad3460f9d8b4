package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.Route.Step;
import io.seatkeeper.server.sales.seats.SeatRequests.BestAvailable;
import io.seatkeeper.server.sales.seats.SeatResponses.Held;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.RequestedObjects;
import java.util.List;

/** Endpoints that hold specific objects or the best available. */
public final class HoldEndpoints {

  private final HoldRequests holds;

  HoldEndpoints(HoldRequests holds) {
    this.holds = holds;
  }

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/events/{event}/holds", EVENT, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .purchaseStep(Step.BEGINS)
            .accepting(SeatRequests.Hold.class)
            .returning(201, Held.class)
            .handleOnLoop(this::hold),
        Route.post("/v1/holds", WORKSPACE, PUBLIC)
            .routedTo(
                RequestedObjects.homeOf(
                    SeatRequests.HoldAcross.class, SeatRequests.HoldAcross::selections))
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .purchaseStep(Step.BEGINS)
            .accepting(SeatRequests.HoldAcross.class)
            .returning(201, Held.class)
            .handleOnLoop(this::holdAcrossEvents));
  }

  private void hold(Exchange exchange) {
    SeatRequests.Hold body = exchange.body(SeatRequests.Hold.class);
    HoldToken token = exchange.verifyHoldToken(body.holdToken());
    BestAvailable best = body.bestAvailable();
    if (best != null && body.objects() != null) {
      throw Problems.fieldConflict("objects", "bestAvailable");
    } else if (best != null) {
      holdBestAvailable(exchange, token, best, body);
    } else if (body.objects() != null) {
      holdObjects(exchange, token, RequestedObjects.of(exchange, body.objects()), body);
    } else {
      throw Problems.missingField("/objects", "Provide objects, or bestAvailable with a count.");
    }
  }

  private void holdAcrossEvents(Exchange exchange) {
    SeatRequests.HoldAcross body = exchange.body(SeatRequests.HoldAcross.class);
    HoldToken token = exchange.verifyHoldToken(body.holdToken());
    holdObjects(exchange, token, RequestedObjects.acrossEvents(body.selections()), body);
  }

  private void holdObjects(
      Exchange exchange,
      HoldToken token,
      RequestedObjects objects,
      SaleRequest.ChannelFields body) {
    objects.checkCount();
    SaleRequest request = holds.begin(exchange, objects.eventKeys(), token, body);
    request
        .resolveLabels(objects)
        .submit(
            shard -> holds.toCommand(shard, request, token, request.selections()),
            reply -> heldResponse(token, request.events(), objects.multiEvent(), reply));
  }

  private void holdBestAvailable(
      Exchange exchange, HoldToken token, BestAvailable best, SaleRequest.ChannelFields body) {
    SaleRequest request = holds.begin(exchange, List.of(exchange.param("event")), token, body);
    request.submit(
        shard -> holds.toCommand(shard, request, token, best),
        reply -> heldResponse(token, request.events(), false, reply));
  }

  private static ApiResponse heldResponse(
      HoldToken token, List<EventMetadata> events, boolean across, Reply reply) {
    ObjectsHeld hold = (ObjectsHeld) reply.outcome();
    long remaining = Math.max(0, hold.deadlineLogMillis() - reply.logMillis());
    Held response =
        new Held(
            token.text(),
            remaining,
            RequestedObjects.describeTaken(events, hold.selections(), across));
    return ApiResponse.json(201, response);
  }
}
