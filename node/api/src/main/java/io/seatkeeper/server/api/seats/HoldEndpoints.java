package io.seatkeeper.server.api.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.context.EventDirectory;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.context.RequestedObjects;
import io.seatkeeper.server.api.salesrules.IdempotencyCacheHeadroom;
import io.seatkeeper.server.api.salesrules.OnlineSaleGate;
import io.seatkeeper.server.api.salesrules.SaleRequestSupport;
import io.seatkeeper.server.api.seats.SeatRequests.BestAvailable;
import io.seatkeeper.server.api.seats.SeatResponses.Held;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.exchange.Route.Step;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.util.List;
import java.util.function.Function;

/** Endpoints that hold specific objects or the best available. */
public final class HoldEndpoints {

  private final SaleRequestSupport sale;
  private final OnlineSaleGate gate;
  private final IdempotencyCacheHeadroom reserve = new IdempotencyCacheHeadroom();

  public HoldEndpoints(SaleRequestSupport sale, OnlineSaleGate gate) {
    this.gate = gate;
    this.sale = sale;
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
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .purchaseStep(Step.BEGINS)
            .accepting(SeatRequests.HoldAcross.class)
            .returning(201, Held.class)
            .handleOnLoop(this::holdAcross));
  }

  private void hold(Exchange exchange) {
    SeatRequests.Hold body = exchange.body(SeatRequests.Hold.class);
    HoldToken token = exchange.holdToken(body.holdToken());
    Function<List<EventMetadata>, ChannelAccess> access =
        about ->
            sale.access(
                exchange, about, body.channels(), body.ignoreChannels(), body.presaleCode());
    BestAvailable best = body.bestAvailable();
    if (best != null) {
      if (body.objects() != null) {
        throw SaleRequestSupport.conflict("objects", "bestAvailable");
      }
      String event = exchange.param("event");
      RequestKey key = exchange.requestKey(EventDirectory.groupOf(event), token);
      sale.events()
          .withAll(
              exchange,
              List.of(event),
              key,
              about ->
                  gate.admit(
                      exchange,
                      about,
                      () -> holdBest(exchange, about.getFirst(), token, key, best, access)));
      return;
    }
    if (body.objects() == null) {
      throw Problem.of(ProblemCode.FIELD_MISSING, "Provide objects, or bestAvailable with a count.")
          .at("/objects")
          .thrown();
    }
    holdChosen(exchange, token, RequestedObjects.of(exchange, body.objects()), access);
  }

  private void holdAcross(Exchange exchange) {
    SeatRequests.HoldAcross body = exchange.body(SeatRequests.HoldAcross.class);
    HoldToken token = exchange.holdToken(body.holdToken());
    holdChosen(
        exchange,
        token,
        RequestedObjects.across(body.selections()),
        about ->
            sale.access(
                exchange, about, body.channels(), body.ignoreChannels(), body.presaleCode()));
  }

  private void holdChosen(
      Exchange exchange,
      HoldToken token,
      RequestedObjects requested,
      Function<List<EventMetadata>, ChannelAccess> access) {
    requested.check();
    RequestKey key = exchange.requestKey(requested.group(), token);
    sale.events()
        .withAll(
            exchange,
            requested.events(),
            key,
            about ->
                gate.admit(
                    exchange,
                    about,
                    () -> holdChosen(exchange, token, key, requested, about, access.apply(about))));
  }

  private void holdChosen(
      Exchange exchange,
      HoldToken token,
      RequestKey key,
      RequestedObjects requested,
      List<EventMetadata> about,
      ChannelAccess access) {
    SaleRequestSupport.Asking asking =
        (shard, selections) ->
            new Request(new HoldObjects(sale.leases().in(shard, token), selections, access), key);
    SaleRequestSupport.Wording wording =
        (_, reply) -> held(token, about, requested.across(), reply);
    reserve.admit(
        exchange,
        about.getFirst().shard(),
        key,
        () -> sale.send(exchange, requested, about, asking, wording));
  }

  private void holdBest(
      Exchange exchange,
      EventMetadata event,
      HoldToken token,
      RequestKey key,
      BestAvailable best,
      Function<List<EventMetadata>, ChannelAccess> accessTo) {
    List<EventMetadata> about = List.of(event);
    ChannelAccess access = accessTo.apply(about);
    Runnable send =
        () ->
            sale.sender()
                .send(
                    exchange,
                    about,
                    shard ->
                        new Request(
                            bestAvailable(sale.leases().in(shard, token), event, best, access),
                            key),
                    reply -> held(token, about, false, reply));
    reserve.admit(exchange, event.shard(), key, send);
  }

  private static Command bestAvailable(
      TokenLease lease, EventMetadata event, BestAvailable best, ChannelAccess access) {
    List<String> fallbacks = best.fallbacks() == null ? List.of() : best.fallbacks();
    return new HoldBestAvailable(
        lease,
        event.number(),
        best.count(),
        best.categories() == null ? List.of() : best.categories(),
        best.section(),
        best.zone(),
        Boolean.TRUE.equals(best.accessible()),
        fallbacks.contains("scattered"),
        fallbacks.contains("acrossSections"),
        fallbacks.contains("area"),
        access);
  }

  private static ApiResponse held(
      HoldToken token, List<EventMetadata> about, boolean across, Reply reply) {
    ObjectsHeld held = (ObjectsHeld) reply.outcome();
    long remaining = Math.max(0, held.deadlineLogMillis() - reply.logMillis());
    Held answer =
        new Held(token.text(), remaining, RequestedObjects.taken(about, held.selections(), across));
    return ApiResponse.json(201, answer);
  }
}
