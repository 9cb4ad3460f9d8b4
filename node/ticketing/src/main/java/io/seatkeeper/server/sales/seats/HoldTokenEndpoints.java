package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.Route.Step;
import io.seatkeeper.server.sales.seats.SeatResponses.HeldObject;
import io.seatkeeper.server.sales.seats.SeatResponses.NewToken;
import io.seatkeeper.server.sales.seats.SeatResponses.TokenState;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.HoldTokenState;
import io.seatkeeper.server.state.events.HoldTokenState.EventHold;
import io.seatkeeper.server.state.events.TokenLeaseConverter;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Endpoints that create, read and end hold tokens. */
public final class HoldTokenEndpoints {
  private static final String OF_EVENT = "/v1/events/{event}/hold-tokens/{holdToken}";

  private final ShardRouter shards;
  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final TokenLeaseConverter tokenLeaseConverter;
  private final HoldTokenIssuer issuer;

  public HoldTokenEndpoints(
      ShardRouter shards,
      EventDirectory events,
      CommandDispatcher dispatcher,
      TokenLeaseConverter tokenLeaseConverter,
      HoldTokenIssuer issuer) {
    this.shards = shards;
    this.events = events;
    this.dispatcher = dispatcher;
    this.tokenLeaseConverter = tokenLeaseConverter;
    this.issuer = issuer;
  }

  public List<Route> routes() {
    return List.of(
        Route.postUnkeyed("/v1/hold-tokens", WORKSPACE, PUBLIC)
            .routedTo(LOCAL)
            .allowing(BOX_OFFICE)
            .purchaseStep(Step.PREPARES)
            .accepting(SeatRequests.NewHoldToken.class)
            .returning(201, NewToken.class)
            .handleOnLoop(this::create),
        Route.read("/v1/hold-tokens/{holdToken}", WORKSPACE, PUBLIC)
            .routedTo(new CellRouting.Merged((_, responses) -> mergeStates(responses)))
            .allowing(READER, BOX_OFFICE)
            .returning(200, TokenState.class)
            .handle(this::read),
        Route.delete("/v1/hold-tokens/{holdToken}", WORKSPACE, PUBLIC)
            .routedTo(CellRouting.broadcast())
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .returning(204)
            .handle(this::end),
        Route.read(OF_EVENT, EVENT, PUBLIC)
            .allowing(READER, BOX_OFFICE)
            .returning(200, TokenState.class)
            .handle(this::read),
        Route.delete(OF_EVENT, EVENT, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .returning(204)
            .handle(this::end));
  }

  /** The shard of the event in the path, which may be deleted; all shards if the path has none. */
  private List<Shard> shardsOf(Exchange exchange) {
    String key = exchange.paramOr("event", "");
    return key.isEmpty()
        ? shards.eventShards()
        : List.of(events.findIncludingDeleted(WorkspaceScope.of(exchange), key).shard());
  }

  private void create(Exchange exchange) {
    HoldToken token =
        issuer.issue(exchange.credential(), exchange.body(SeatRequests.NewHoldToken.class));
    exchange.respond(ApiResponse.json(201, new NewToken(token.text(), token.holdMillis())));
  }

  private ApiResponse read(Exchange exchange) {
    // Rejects an unknown event.
    var _ = shardsOf(exchange);
    HoldToken token = exchange.verifyHoldToken(exchange.param("holdToken"));
    List<HoldTokenState> states = HoldTokenState.readAll(shards, token.lease().token(), null);
    List<HoldTokenState> governingStates = HoldTokenState.governingStates(states);
    long remainingMillis =
        states.stream().anyMatch(HoldTokenState::ended)
            ? 0
            : governingStates.stream()
                .mapToLong(HoldTokenState::remainingMillis)
                .min()
                .orElseGet(
                    () -> token.lease().deadlineLogMillis() - tokenLeaseConverter.nowMillis());
    if (remainingMillis <= 0) {
      throw Problem.of(Rejection.TOKEN_EXPIRED, "").toException();
    }
    int extensionsLeft =
        governingStates.stream()
            .mapToInt(HoldTokenState::extensionsLeft)
            .min()
            .orElse(EventSettings.DEFAULT.maxExtensions());
    List<HeldObject> objects = new ArrayList<>();
    for (HoldTokenState state : states) {
      for (EventHold hold : state.held()) {
        for (int position = 0; position < hold.selection().size(); position++) {
          String label = hold.venue().object(hold.selection().object(position)).label();
          objects.add(new HeldObject(hold.event(), label, hold.selection().quantity(position)));
        }
      }
    }
    return ApiResponse.json(200, new TokenState(remainingMillis, extensionsLeft, objects));
  }

  private ApiResponse end(Exchange exchange) throws InterruptedException {
    List<Shard> namedShards = shardsOf(exchange);
    HoldToken token = exchange.verifyHoldToken(exchange.param("holdToken"));
    Set<Shard> awaitedShards = new LinkedHashSet<>();
    // These come first, so that another shard's failure does not keep the seats.
    HoldTokenState.readAll(shards, token.lease().token(), null).stream()
        .filter(state -> !state.held().isEmpty())
        .forEach(state -> awaitedShards.add(state.shard()));
    awaitedShards.addAll(namedShards);
    ApiResponse response = ApiResponse.empty(204);
    for (Shard shard : awaitedShards) {
      response =
          CommandDispatcher.withCausalToken(
              response, dispatcher.submit(shard, endTokenRequest(shard, token)));
    }
    for (Shard shard : shards.eventShards()) {
      if (!awaitedShards.contains(shard)) {
        var _ = shard.submit(endTokenRequest(shard, token));
      }
    }
    return response;
  }

  private Request endTokenRequest(Shard shard, HoldToken token) {
    return Request.unkeyed(new EndToken(tokenLeaseConverter.toLease(shard, token)));
  }

  /** Cells with holds decide: the others know nothing of extensions. */
  private static ApiResponse mergeStates(CellResponses responses) {
    List<TokenState> holding =
        responses.ignoring(Rejection.TOKEN_EXPIRED).parse(TokenState.class).stream()
            .filter(state -> !state.objects().isEmpty())
            .toList();
    List<TokenState> states = holding.isEmpty() ? responses.parse(TokenState.class) : holding;
    return ApiResponse.json(
        200,
        new TokenState(
            states.stream().mapToLong(TokenState::remainingMillis).min().orElseThrow(),
            states.stream().mapToInt(TokenState::extensionsLeft).min().orElseThrow(),
            states.stream().flatMap(state -> state.objects().stream()).toList()));
  }
}
