package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.SeatResponses.Extended;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.HoldTokenState;
import io.seatkeeper.server.state.events.TokenLeaseConverter;
import java.util.List;
import java.util.stream.Stream;

/**
 * Extends a hold token by the same duration on every shard that knows it. The duration is capped by
 * the strictest event in which the token has holds.
 */
public final class HoldExtensionEndpoint {

  private final ShardRouter shards;
  private final CommandDispatcher dispatcher;
  private final TokenLeaseConverter tokenLeaseConverter;

  public HoldExtensionEndpoint(
      ShardRouter shards, CommandDispatcher dispatcher, TokenLeaseConverter tokenLeaseConverter) {
    this.shards = shards;
    this.dispatcher = dispatcher;
    this.tokenLeaseConverter = tokenLeaseConverter;
  }

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/hold-tokens/{holdToken}/extensions", WORKSPACE, PUBLIC)
            .routedTo(new CellRouting.Merged((_, responses) -> mergeExtensions(responses)))
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(SeatRequests.Extension.class)
            .returning(200, Extended.class)
            .handle(this::extend));
  }

  private ApiResponse extend(Exchange exchange) throws InterruptedException {
    SeatRequests.Extension body = exchange.body(SeatRequests.Extension.class);
    HoldToken token = exchange.verifyHoldToken(exchange.param("holdToken"));
    long requestedMillis = body.extendMillis() == null ? token.holdMillis() : body.extendMillis();
    RequestKey key = exchange.keys().requestKey("", token);
    return dispatcher.retryWhileMoving(() -> extend(token, requestedMillis, key));
  }

  private ApiResponse extend(HoldToken token, long wantedMillis, RequestKey key)
      throws InterruptedException {
    long number = token.lease().token();
    List<HoldTokenState> states = HoldTokenState.readAll(shards, number, key);
    checkAlive(token, states);
    List<HoldTokenState> governingStates = HoldTokenState.governingStates(states);
    long millis = wantedMillis;
    for (HoldTokenState state : governingStates) {
      if (!state.isRetry()) {
        state.checkExtensible();
        millis = Math.min(millis, state.maxExtensionMillis());
      }
    }
    ApiResponse response = ApiResponse.empty(200);
    for (HoldTokenState state : states) {
      long extraMillis = Math.min(millis, state.maxExtensionMillis());
      if (state.isRetry() || extraMillis > 0) {
        ExtendToken command =
            new ExtendToken(number, state.deadlineLogMillis() + Math.max(0, extraMillis));
        Reply reply = dispatcher.submit(state.shard(), new Request(command, key));
        response = CommandDispatcher.withCausalToken(response, reply);
      }
    }
    return extendedResponse(
        response, HoldTokenState.governingStates(HoldTokenState.readAll(shards, number, null)));
  }

  /** No shard lists a token whose holds are moving, but the source shard's rejection reveals it. */
  private void checkNotMoving(long token) throws InterruptedException {
    for (Shard shard : shards.eventShards()) {
      CommandDispatcher.tryRun(
          () -> dispatcher.submit(shard, Request.unkeyed(new ExtendToken(token, 0))),
          Rejection.TOKEN_EXPIRED);
    }
  }

  private void checkAlive(HoldToken token, List<HoldTokenState> states)
      throws InterruptedException {
    boolean ended = states.stream().anyMatch(HoldTokenState::ended);
    if (ended
        || (states.isEmpty()
            && token.lease().deadlineLogMillis() <= tokenLeaseConverter.nowMillis())) {
      throw Problem.of(Rejection.TOKEN_EXPIRED, "").toException();
    }
    if (states.isEmpty()) {
      checkNotMoving(token.lease().token());
      throw Problem.of(
              ProblemCode.HOLD_TOKEN_UNUSED,
              "The hold token has not held anything yet, so there is nothing to extend. Hold"
                  + " something first, or create a new token when this one expires.")
          .withField("holdToken")
          .toException();
    }
  }

  private static ApiResponse extendedResponse(ApiResponse response, List<HoldTokenState> states) {
    long remaining = states.stream().mapToLong(HoldTokenState::remainingMillis).min().orElse(0);
    int left = states.stream().mapToInt(HoldTokenState::extensionsLeft).min().orElse(0);
    if (remaining <= 0) {
      throw Problem.of(Rejection.TOKEN_EXPIRED, "").toException();
    }
    long pay =
        states.stream().mapToLong(HoldTokenState::payWithinMillis).min().orElse(Long.MAX_VALUE);
    Extended extension = new Extended(remaining, left, pay == Long.MAX_VALUE ? null : pay);
    ApiResponse document = ApiResponse.json(200, extension);
    return new ApiResponse(200, document.contentType(), document.body(), response.headers());
  }

  /** A buyer in an isolated cell can still extend the holds there. */
  private static ApiResponse mergeExtensions(CellResponses responses) {
    List<Extended> extensions =
        responses
            .ignoring(ProblemCode.HOLD_TOKEN_UNUSED)
            .ignoring(Rejection.TOKEN_EXPIRED)
            .ignoring(ProblemCode.CELL_UNAVAILABLE)
            .parse(Extended.class);
    return ApiResponse.json(
        200,
        new Extended(
            extensions.stream().mapToLong(Extended::remainingMillis).min().orElseThrow(),
            extensions.stream().mapToInt(Extended::extensionsLeft).min().orElseThrow(),
            extensions.stream()
                .flatMap(extension -> Stream.ofNullable(extension.payWithinMillis()))
                .min(Long::compare)
                .orElse(null)));
  }
}
