package io.seatkeeper.server.sales.seatsio;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.SetTokenDeadline;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.auth.holdtokens.HoldTokenSigner;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.HoldTokenState;
import io.seatkeeper.server.state.events.TokenLeaseConverter;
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
  static final Duration MAX_LIFETIME = Duration.ofHours(2);
  private static final int DEFAULT_MINUTES = 15;

  private final ShardRouter shards;
  private final Keyring keyring;
  private final CommandDispatcher dispatcher;
  private final TokenLeaseConverter tokenLeaseConverter;
  private final SecureRandom random = new SecureRandom();
  private final CellCall<SignedToken, Lifetimes> readLifetimes;
  private final CellCall<Expiry, Empty> changeExpiry;

  @Json
  record SignedToken(String workspace, String text) {}

  /** A token's state in one shard. */
  @Json
  record Lifetime(long remainingMillis, boolean holding, boolean ended) {}

  @Json
  record Lifetimes(List<Lifetime> all) {}

  /**
   * @param millis from now; 0 ends the token
   * @param holding whether the token holds objects in any cell
   * @param caller the name of the API key, for the audit log
   */
  @Json
  record Expiry(SignedToken token, long millis, boolean holding, String caller) {}

  SeatsioHoldTokens(
      ShardRouter shards,
      CommandDispatcher dispatcher,
      TokenLeaseConverter tokenLeaseConverter,
      Cells cells,
      Keyring keyring) {
    this.keyring = keyring;
    this.shards = shards;
    this.dispatcher = dispatcher;
    this.tokenLeaseConverter = tokenLeaseConverter;
    this.readLifetimes =
        cells.define(
            "seatsio-read-token",
            SignedToken.class,
            Lifetimes.class,
            token -> lifetimesOf(statesOnShards(verify(token))));
    this.changeExpiry =
        cells.define(
            "seatsio-expire-token",
            Expiry.class,
            Empty.class,
            expiry -> CurrentApiKey.callOnBehalfOf(expiry.caller, () -> applyExpiry(expiry)));
  }

  List<Route> routes() {
    return List.of(
        SeatsioRequest.route(HttpMethod.POST, "hold-tokens", CellRouting.anyCell(), this::create),
        SeatsioRequest.route(
            HttpMethod.GET, "hold-tokens/{token}", CellRouting.anyCell(), this::read),
        SeatsioRequest.route(
            HttpMethod.POST, "hold-tokens/{token}", CellRouting.anyCell(), this::setExpiry));
  }

  /**
   * The text of a token whose deadline only the shards know. It depends on nothing that changes, so
   * it can be written again from the token's number.
   */
  static HoldToken registeredToken(HoldTokenSigner signer, long number, String buyer) {
    long defaultMillis = Duration.ofMinutes(DEFAULT_MINUTES).toMillis();
    return signer.reissue(number, -defaultMillis, defaultMillis, buyer);
  }

  private ApiResponse create(Exchange exchange) throws IOException, InterruptedException {
    long millis = parseLifetimeMillis(SeatsioRequest.of(exchange), 1);
    HoldTokenSigner signer = exchange.credential().tokens();
    HoldToken token = signer.issue(random, tokenLeaseConverter.nowMillis(), millis, "");
    Shard home = homeShard(token);
    long end = wallMillis() + millis;
    setDeadline(home, token, millis);
    // The text has no deadline, so other cells must be told.
    var _ =
        changeExpiry.onOtherHomes(new Expiry(signed(token), millis, false, CurrentApiKey.name()));
    return tokenResponse(
        exchange, registeredToken(signer, token.lease().token(), "").text(), end - wallMillis());
  }

  /** The shard of the workspace's Seats.io events. Others learn a token from it. */
  private Shard homeShard(HoldToken token) {
    String group = token.lease().workspace();
    List<Shard> eventShards = shards.eventShards();
    return eventShards.size() == 1
        ? eventShards.getFirst()
        : eventShards.stream()
            .filter(shard ->
                shard.read(view ->
                    view.group(group).state() == GroupState.ACTIVE
                        && view.events(group).stream()
                            .anyMatch(event -> event.group().equals(group))))
            .findFirst()
            .orElse(eventShards.getFirst());
  }

  private void setDeadline(Shard shard, HoldToken token, long millis) throws InterruptedException {
    TokenLease lease = token.lease();
    dispatcher.submit(
        shard,
        Request.unkeyed(
            new SetTokenDeadline(
                new TokenLease(
                    lease.token(), lease.workspace(), shard.logMillis() + millis, lease.buyer()))));
  }

  /** A malformed token is reported as not found. */
  private static HoldToken tokenInPath(Exchange exchange) {
    try {
      return exchange.verifyHoldToken(exchange.param("token"));
    } catch (ProblemException _) {
      throw Problem.of(ProblemCode.PATH_UNKNOWN, "There is no such hold token.").toException();
    }
  }

  /**
   * The token's lifetime. It ends in the middle of a second, so that recomputing its expiry always
   * gives the same second.
   */
  private long parseLifetimeMillis(SeatsioRequest request, int minMinutes) {
    int minutes = request.number("expiresInMinutes", DEFAULT_MINUTES);
    if (minutes < minMinutes || minutes > MAX_LIFETIME.toMinutes()) {
      throw SeatsioRequest.rejection(
          "expiresInMinutes must be from %d to %d."
              .formatted(minMinutes, MAX_LIFETIME.toMinutes()));
    }
    return minutes == 0
        ? 0
        : Duration.ofMinutes(minutes).toMillis() - Math.floorMod(wallMillis() - 500, 1000);
  }

  private long wallMillis() {
    return shards.catalogue().status().wallMillis();
  }

  private ApiResponse read(Exchange exchange) throws InterruptedException {
    HoldToken token = tokenInPath(exchange);
    return tokenResponse(exchange, token.text(), remainingMillis(token, lifetimesInCells(token)));
  }

  private static SignedToken signed(HoldToken token) {
    return new SignedToken(token.lease().workspace(), token.text());
  }

  private HoldToken verify(SignedToken token) {
    return tokenLeaseConverter
        .origin()
        .toLocal(
            new HoldTokenSigner(token.workspace, keyring.of(token.workspace)).verify(token.text));
  }

  private List<Lifetime> lifetimesInCells(HoldToken token) throws InterruptedException {
    return readLifetimes.onAll(signed(token)).stream().flatMap(cell -> cell.all.stream()).toList();
  }

  private static Lifetimes lifetimesOf(List<HoldTokenState> states) {
    return new Lifetimes(
        states.stream()
            .map(state ->
                new Lifetime(state.remainingMillis(), !state.held().isEmpty(), state.ended()))
            .toList());
  }

  private List<HoldTokenState> statesOnShards(HoldToken token) {
    shards.eventShards().forEach(SeatsioEvents::catchUp);
    return HoldTokenState.readAll(shards, token.lease().token(), null);
  }

  private long remainingMillis(HoldToken token, List<Lifetime> states) {
    long remaining =
        HoldTokenState.governing(states, Lifetime::holding).stream()
            .mapToLong(Lifetime::remainingMillis)
            .min()
            .orElseGet(() -> token.lease().deadlineLogMillis() - tokenLeaseConverter.nowMillis());
    if (remaining <= 0 || states.stream().anyMatch(Lifetime::ended)) {
      throw Problem.of(ProblemCode.PATH_UNKNOWN, "The hold token has expired. Create a new one.")
          .toException();
    }
    return remaining;
  }

  private ApiResponse setExpiry(Exchange exchange) throws IOException, InterruptedException {
    SeatsioRequest request = SeatsioRequest.of(exchange);
    HoldToken token = tokenInPath(exchange);
    List<Lifetime> states = lifetimesInCells(token);
    // Rejects an expired token.
    var _ = remainingMillis(token, states);
    long lifetimeMillis = parseLifetimeMillis(request, 0);
    long end = wallMillis() + lifetimeMillis;
    var _ =
        changeExpiry.onAll(
            new Expiry(
                signed(token),
                lifetimeMillis,
                states.stream().anyMatch(Lifetime::holding),
                CurrentApiKey.name()));
    return tokenResponse(exchange, token.text(), Math.max(0, end - wallMillis()));
  }

  private Empty applyExpiry(Expiry expiry) throws InterruptedException {
    HoldToken token = verify(expiry.token);
    if (expiry.millis == 0) {
      for (Shard shard : shards.eventShards()) {
        dispatcher.submit(
            shard, Request.unkeyed(new EndToken(tokenLeaseConverter.toLease(shard, token))));
      }
      return new Empty();
    }
    List<HoldTokenState> states = HoldTokenState.readAll(shards, token.lease().token(), null);
    try {
      setDeadlines(token, states, expiry.millis);
    } catch (ProblemException e) {
      // The events with the holds limit extensions. A cell without any would apply the defaults.
      if (e.problem().status() >= 500
          || !expiry.holding
          || states.stream().anyMatch(state -> !state.held().isEmpty())) {
        throw e;
      }
    }
    return new Empty();
  }

  private void setDeadlines(HoldToken token, List<HoldTokenState> states, long millis)
      throws InterruptedException {
    if (states.isEmpty()) {
      setDeadline(homeShard(token), token, millis);
    }
    for (HoldTokenState state : states) {
      setDeadline(state.shard(), token, millis);
    }
  }

  private ApiResponse tokenResponse(Exchange exchange, String token, long remainingMillis) {
    return SeatsioRequest.jsonResponse(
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
