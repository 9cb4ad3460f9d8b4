package io.seatkeeper.server.pipeline;

import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.CausalTokenException;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteTrait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads that wait until the node has caught up with what the caller has seen, or with the latest
 * state.
 */
public final class CausalReads {
  private static final String LINEARIZABLE = "linearizable";

  private static final Pattern ADDED_SHARD = Pattern.compile("s[1-9]\\d?");

  private final ShardRouter shards;
  private final Duration timeout;

  CausalReads(ShardRouter shards, Duration timeout) {
    this.shards = shards;
    this.timeout = timeout;
  }

  /**
   * Runs the endpoint once the node has caught up with the caller.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if the token is not from this cluster
   */
  void handleWhenCaughtUp(Exchange exchange, Route route) {
    String text = route.has(RouteTrait.CAUSAL) ? causalToken(exchange, route) : null;
    if (route.has(RouteTrait.CAUSAL) && isLinearizable(exchange)) {
      awaitLatest(exchange, route);
      return;
    }
    if (text == null) {
      route.endpoint().handle(exchange);
      return;
    }
    CausalToken token = parseToken(text);
    if (shards.cells().isOtherIncarnation(token.incarnation())) {
      // That cell waits for it, if the request needs its data.
      route.endpoint().handle(exchange);
      return;
    }
    Shard shard = shards.named(token.group());
    if (shard == null && mayBeOfAddedShard(token)) {
      throw notCaughtUp().toException();
    }
    if (shard == null) {
      throw Problem.of(
              ProblemCode.CAUSAL_TOKEN_INVALID,
              "The token belongs to another cluster. Drop the token and read again.")
          .withField("Seatkeeper-Token")
          .toException();
    }
    var _ =
        shard
            .await(token, timeout)
            .whenComplete(
                (_, failure) -> exchange.loop().post(() -> onCaughtUp(exchange, route, failure)));
  }

  /** A node that was cut off while a shard was added opens it later than the others. */
  private boolean mayBeOfAddedShard(CausalToken token) {
    ShardStatus catalogue = shards.catalogue().status();
    return token.incarnation() == catalogue.incarnation()
        && ADDED_SHARD.matcher(token.group()).matches();
  }

  /**
   * Whether a read must show everything that was acknowledged anywhere before it came.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it asks for something else
   */
  public static boolean isLinearizable(Exchange exchange) {
    String consistency = exchange.query(Route.CONSISTENCY);
    if (consistency == null) {
      return false;
    }
    if (!consistency.equals(LINEARIZABLE)) {
      throw Problems.invalidQuery(
          Route.CONSISTENCY,
          "The only valid value for consistency is linearizable. Omit it to read this node's"
              + " local state.");
    }
    return true;
  }

  /** Waits only for the logs that the response can depend on. */
  private void awaitLatest(Exchange exchange, Route route) {
    // Nothing about a hold token is in the catalogue, unless that also stores the events.
    boolean ofToken = route.template().contains("{holdToken}");
    String event = exchange.paramOr("event", "");
    CompletableFuture<Void> latest;
    if (event.isEmpty() || shards.shards().size() == 1) {
      latest = catchUpWith(ofToken ? shards.eventShards() : shards.shards());
    } else {
      latest =
          CompletableFuture.allOf(
              catchUpWithEvent(event),
              catchUpWith(ofToken ? List.of() : List.of(shards.catalogue())));
    }
    var _ =
        latest.whenComplete(
            (_, failure) -> exchange.loop().post(() -> onCaughtUp(exchange, route, failure)));
  }

  /** An event that is new, or turns out to have moved, can be on any shard. */
  private CompletableFuture<Void> catchUpWithEvent(String event) {
    return CompletableFuture.runAsync(
        () -> {
          List<Shard> owners = shards.shardsWithEvent(event);
          catchUpWith(owners).join();
          if (owners.stream().noneMatch(shard -> ShardRouter.isActiveOn(shard, event))) {
            catchUpWith(shards.eventShards()).join();
          }
        },
        Thread::startVirtualThread);
  }

  private CompletableFuture<Void> catchUpWith(List<Shard> logs) {
    return CompletableFuture.allOf(
        logs.stream().map(log -> log.awaitLatest(timeout)).toArray(CompletableFuture[]::new));
  }

  private static void onCaughtUp(Exchange exchange, Route route, @Nullable Throwable failure) {
    if (failure == null) {
      RequestPipeline.runOrReject(exchange, () -> route.endpoint().handle(exchange));
    } else {
      exchange.reject(notCaughtUp(failure));
    }
  }

  private static @Nullable String causalToken(Exchange exchange, Route route) {
    String parameter = route.causalParameter();
    String inQuery = parameter == null ? null : exchange.query(parameter);
    return inQuery != null ? inQuery : exchange.header(RequestPipeline.SEATKEEPER_TOKEN);
  }

  private static CausalToken parseToken(String text) {
    try {
      return CausalToken.parse(text);
    } catch (CausalTokenException e) {
      throw Problem.of(ProblemCode.CAUSAL_TOKEN_INVALID, String.valueOf(e.getMessage()))
          .withField("Seatkeeper-Token")
          .toException();
    }
  }

  private static Problem notCaughtUp(Throwable failure) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    return cause instanceof ShardUnavailableException ? notCaughtUp() : Problems.of(failure);
  }

  private static Problem notCaughtUp() {
    return Problem.of(
        ProblemCode.NOT_CAUGHT_UP,
        "The node has not caught up with what you have seen. Retry shortly.");
  }
}
