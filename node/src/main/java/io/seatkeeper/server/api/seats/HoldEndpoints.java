package io.seatkeeper.server.api.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.ask.Chosen;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.seats.SeatAnswers.Held;
import io.seatkeeper.server.api.seats.SeatRequests.BestAvailable;
import io.seatkeeper.server.api.terms.RetryReserve;
import io.seatkeeper.server.api.terms.Sale;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.exchange.Route.Step;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.util.List;
import java.util.function.Function;

/** Holds: chosen objects, or the best there are. */
public final class HoldEndpoints {
  private static final JsonBody<SeatRequests.Hold> HOLD = JsonBody.of(SeatRequests.Hold.class);
  private static final JsonBody<SeatRequests.HoldAcross> HOLD_ACROSS =
      JsonBody.of(SeatRequests.HoldAcross.class);

  private final Sale sale;
  private final RetryReserve reserve = new RetryReserve();

  public HoldEndpoints(Sale sale) {
    this.sale = sale;
  }

  public List<Route> routes() {
    return List.of(
        Sale.route("/v1/events/{event}/holds", Access.PUBLIC, this::hold)
            .replaying(Route.Replay.BY_ENDPOINT)
            .allowing(BOX_OFFICE)
            .as(Step.BEGINS),
        Sale.route("/v1/holds", Access.PUBLIC, this::holdAcross)
            .replaying(Route.Replay.BY_ENDPOINT)
            .allowing(BOX_OFFICE)
            .as(Step.BEGINS));
  }

  private void hold(Exchange exchange) {
    SeatRequests.Hold body = exchange.body(HOLD);
    HoldToken token = exchange.holdToken(body.holdToken());
    Function<List<KnownEvent>, ChannelAccess> access =
        about ->
            sale.access(
                exchange, about, body.channels(), body.ignoreChannels(), body.presaleCode());
    BestAvailable best = body.bestAvailable();
    if (best != null) {
      if (body.objects() != null) {
        throw Sale.conflict("objects", "bestAvailable");
      }
      String event = exchange.param("event");
      RequestKey key = exchange.requestKey(EventDirectory.groupOf(event), token);
      sale.events()
          .withAll(
              exchange,
              List.of(event),
              key,
              about -> holdBest(exchange, about.getFirst(), token, key, best, access));
      return;
    }
    if (body.objects() == null) {
      throw Problem.of(
              ProblemCode.FIELD_MISSING, "Name the objects, or say bestAvailable and how many.")
          .at("/objects")
          .thrown();
    }
    holdChosen(exchange, token, Chosen.of(exchange, body.objects()), access);
  }

  private void holdAcross(Exchange exchange) {
    SeatRequests.HoldAcross body = exchange.body(HOLD_ACROSS);
    HoldToken token = exchange.holdToken(body.holdToken());
    holdChosen(
        exchange,
        token,
        Chosen.across(body.selections()),
        about ->
            sale.access(
                exchange, about, body.channels(), body.ignoreChannels(), body.presaleCode()));
  }

  private void holdChosen(
      Exchange exchange,
      HoldToken token,
      Chosen chosen,
      Function<List<KnownEvent>, ChannelAccess> access) {
    chosen.check();
    RequestKey key = exchange.requestKey(chosen.group(), token);
    sale.events()
        .withAll(
            exchange,
            chosen.events(),
            key,
            about -> holdChosen(exchange, token, key, chosen, about, access.apply(about)));
  }

  private void holdChosen(
      Exchange exchange,
      HoldToken token,
      RequestKey key,
      Chosen chosen,
      List<KnownEvent> about,
      ChannelAccess access) {
    Sale.Asking asking =
        (shard, selections) ->
            new Request(new HoldObjects(sale.leases().in(shard, token), selections, access), key);
    Sale.Wording wording = (_, reply) -> held(token, about, chosen.across(), reply);
    reserve.admit(
        exchange,
        about.getFirst().shard(),
        key,
        () -> sale.send(exchange, chosen, about, asking, wording));
  }

  private void holdBest(
      Exchange exchange,
      KnownEvent event,
      HoldToken token,
      RequestKey key,
      BestAvailable best,
      Function<List<KnownEvent>, ChannelAccess> accessTo) {
    List<KnownEvent> about = List.of(event);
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
      TokenLease lease, KnownEvent event, BestAvailable best, ChannelAccess access) {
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

  private static Answer held(HoldToken token, List<KnownEvent> about, boolean across, Reply reply) {
    ObjectsHeld held = (ObjectsHeld) reply.outcome();
    long remaining = Math.max(0, held.deadlineLogMillis() - reply.logMillis());
    Held answer = new Held(token.text(), remaining, Chosen.taken(about, held.selections(), across));
    return Answer.json(201, Json.type(Held.class), answer);
  }
}
