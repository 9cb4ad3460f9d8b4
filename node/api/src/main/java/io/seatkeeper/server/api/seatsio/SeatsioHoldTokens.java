package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.CommandDispatcher;
import io.seatkeeper.server.api.context.HoldTokenState;
import io.seatkeeper.server.api.context.TokenLeaseConverter;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The hold token routes of the Seats.io API. They use our hold tokens, so that a map and a shop's
 * server can share one.
 */
final class SeatsioHoldTokens {
  static final Duration LONGEST = Duration.ofHours(2);
  private static final int USUAL_MINUTES = 15;

  private final ShardRouter shards;
  private final CommandDispatcher dispatcher;
  private final TokenLeaseConverter tokenLeaseConverter;
  private final SecureRandom random = new SecureRandom();

  SeatsioHoldTokens(ApiContext context) {
    this.shards = context.shards();
    this.dispatcher = context.dispatcher();
    this.tokenLeaseConverter = context.leases();
  }

  List<Route> routes() {
    return List.of(
        SeatsioRequest.route(HttpMethod.POST, "hold-tokens", this::make),
        SeatsioRequest.route(HttpMethod.GET, "hold-tokens/{token}", this::read),
        SeatsioRequest.route(HttpMethod.POST, "hold-tokens/{token}", this::expire));
  }

  private ApiResponse make(Exchange exchange) throws IOException {
    long millis = millis(SeatsioRequest.of(exchange), 1);
    HoldToken token =
        exchange.credential().tokens().make(random, tokenLeaseConverter.nowMillis(), millis, "");
    return document(exchange, token.text(), millis);
  }

  /**
   * How long a token is to live. It ends in the middle of a second, so that its end is the same
   * second whenever it is worked out again.
   */
  private long millis(SeatsioRequest request, int leastMinutes) {
    int minutes = request.number("expiresInMinutes", USUAL_MINUTES);
    if (minutes < leastMinutes || minutes > LONGEST.toMinutes()) {
      throw SeatsioRequest.refusal(
          "expiresInMinutes must be from %d to %d.".formatted(leastMinutes, LONGEST.toMinutes()));
    }
    return minutes == 0
        ? 0
        : Duration.ofMinutes(minutes).toMillis() - Math.floorMod(wallMillis() - 500, 1000);
  }

  private long wallMillis() {
    return shards.catalogue().status().wallMillis();
  }

  private ApiResponse read(Exchange exchange) {
    HoldToken token = exchange.holdToken(exchange.param("token"));
    return document(exchange, token.text(), remainingMillis(token, lives(token)));
  }

  private List<HoldTokenState> lives(HoldToken token) {
    shards.ofEvents().forEach(SeatsioEvents::catchUp);
    return HoldTokenState.of(shards, token.lease().token(), null);
  }

  private long remainingMillis(HoldToken token, List<HoldTokenState> lives) {
    long remaining =
        HoldTokenState.deciding(lives).stream()
            .mapToLong(HoldTokenState::remainingMillis)
            .min()
            .orElseGet(() -> token.lease().deadlineLogMillis() - tokenLeaseConverter.nowMillis());
    if (remaining <= 0 || lives.stream().anyMatch(HoldTokenState::ended)) {
      throw Problem.of(ProblemCode.PATH_UNKNOWN, "The hold token has expired. Create a new one.")
          .thrown();
    }
    return remaining;
  }

  private ApiResponse expire(Exchange exchange) throws IOException, InterruptedException {
    SeatsioRequest request = SeatsioRequest.of(exchange);
    HoldToken token = exchange.holdToken(exchange.param("token"));
    List<HoldTokenState> lives = lives(token);
    long remaining = remainingMillis(token, lives);
    long wanted = millis(request, 0);
    long number = token.lease().token();
    if (wanted == 0) {
      for (Shard shard : shards.ofEvents()) {
        dispatcher.sendAndWait(
            shard, null, Request.unkeyed(new EndToken(tokenLeaseConverter.in(shard, token))));
      }
      return document(exchange, token.text(), 0);
    }
    if (lives.isEmpty()) {
      // Nobody keeps a token that has held nothing: its end stands in its text.
      HoldToken other =
          exchange
              .credential()
              .tokens()
              .again(number, tokenLeaseConverter.nowMillis(), wanted, token.lease().buyer());
      return document(exchange, other.text(), wanted);
    }
    for (HoldTokenState state : wanted > remaining ? lives : List.<HoldTokenState>of()) {
      dispatcher.sendAndWait(
          state.shard(),
          null,
          Request.unkeyed(new ExtendToken(number, state.shard().logMillis() + wanted)));
    }
    return document(
        exchange, token.text(), remainingMillis(token, HoldTokenState.of(shards, number, null)));
  }

  private ApiResponse document(Exchange exchange, String token, long remainingMillis) {
    return SeatsioRequest.answer(
        JsonObject.of(
            "holdToken",
            token,
            "expiresAt",
            Instant.ofEpochSecond((wallMillis() + remainingMillis) / 1000).toString(),
            "expiresInSeconds",
            remainingMillis / 1000,
            "workspaceKey",
            exchange.credential().workspace()));
  }
}
