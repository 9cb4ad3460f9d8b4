package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.Leases;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.ask.TokenLife;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.Answer;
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

/** Their hold tokens are this API's, so that a map and a shop's server can share one. */
final class OuterTokens {
  static final Duration LONGEST = Duration.ofHours(2);
  private static final int USUAL_MINUTES = 15;

  private final ShardRouter shards;
  private final Sender sender;
  private final Leases leases;
  private final SecureRandom random = new SecureRandom();

  OuterTokens(Ground ground) {
    this.shards = ground.shards();
    this.sender = ground.sender();
    this.leases = ground.leases();
  }

  List<Route> routes() {
    return List.of(
        OuterCall.route(HttpMethod.POST, "hold-tokens", this::make),
        OuterCall.route(HttpMethod.GET, "hold-tokens/{token}", this::read),
        OuterCall.route(HttpMethod.POST, "hold-tokens/{token}", this::expire));
  }

  private Answer make(Exchange exchange) throws IOException {
    long millis = millis(OuterCall.of(exchange), 1);
    HoldToken token = exchange.credential().tokens().make(random, leases.nowMillis(), millis, "");
    return document(exchange, token.text(), millis);
  }

  /**
   * How long a token is to live. It ends in the middle of a second, so that its end is the same
   * second whenever it is worked out again.
   */
  private long millis(OuterCall call, int leastMinutes) {
    int minutes = call.number("expiresInMinutes", USUAL_MINUTES);
    if (minutes < leastMinutes || minutes > LONGEST.toMinutes()) {
      throw OuterCall.refusal(
          "expiresInMinutes must be from %d to %d.".formatted(leastMinutes, LONGEST.toMinutes()));
    }
    return minutes == 0
        ? 0
        : Duration.ofMinutes(minutes).toMillis() - Math.floorMod(wallMillis() - 500, 1000);
  }

  private long wallMillis() {
    return shards.catalogue().status().wallMillis();
  }

  private Answer read(Exchange exchange) {
    HoldToken token = exchange.holdToken(exchange.param("token"));
    return document(exchange, token.text(), remainingMillis(token, lives(token)));
  }

  private List<TokenLife> lives(HoldToken token) {
    shards.ofEvents().forEach(OuterEvents::catchUp);
    return TokenLife.of(shards, token.lease().token(), null);
  }

  private long remainingMillis(HoldToken token, List<TokenLife> lives) {
    long remaining =
        TokenLife.deciding(lives).stream()
            .mapToLong(TokenLife::remainingMillis)
            .min()
            .orElseGet(() -> token.lease().deadlineLogMillis() - leases.nowMillis());
    if (remaining <= 0 || lives.stream().anyMatch(TokenLife::ended)) {
      throw Problem.of(ProblemCode.PATH_UNKNOWN, "The hold token has expired. Make a new one.")
          .thrown();
    }
    return remaining;
  }

  private Answer expire(Exchange exchange) throws IOException, InterruptedException {
    OuterCall call = OuterCall.of(exchange);
    HoldToken token = exchange.holdToken(exchange.param("token"));
    List<TokenLife> lives = lives(token);
    long remaining = remainingMillis(token, lives);
    long wanted = millis(call, 0);
    long number = token.lease().token();
    if (wanted == 0) {
      for (Shard shard : shards.ofEvents()) {
        sender.sendAndWait(shard, null, Request.unkeyed(new EndToken(leases.in(shard, token))));
      }
      return document(exchange, token.text(), 0);
    }
    if (lives.isEmpty()) {
      // Nobody keeps a token that has held nothing: its end stands in its text.
      HoldToken other =
          exchange
              .credential()
              .tokens()
              .again(number, leases.nowMillis(), wanted, token.lease().buyer());
      return document(exchange, other.text(), wanted);
    }
    for (TokenLife life : wanted > remaining ? lives : List.<TokenLife>of()) {
      sender.sendAndWait(
          life.shard(),
          null,
          Request.unkeyed(new ExtendToken(number, life.shard().logMillis() + wanted)));
    }
    return document(
        exchange, token.text(), remainingMillis(token, TokenLife.of(shards, number, null)));
  }

  private Answer document(Exchange exchange, String token, long remainingMillis) {
    return OuterCall.answer(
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
