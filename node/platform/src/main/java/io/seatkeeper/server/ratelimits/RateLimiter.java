package io.seatkeeper.server.ratelimits;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.ratelimits.BuyerRateLimiter.Excess;
import io.seatkeeper.server.requests.ClientConnection;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.RequestValidator;
import io.seatkeeper.server.requests.Route.Step;
import io.seatkeeper.server.requests.TrustedProxies;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Applies the rate limits per buyer, address and public key. Secret keys are exempt. */
public final class RateLimiter {
  private static final int MAX_KEYS = 1024;

  private final TimeSource time;
  private final TrustedProxies proxies;
  private final ApiKeyCache keys;
  private final BuyerRateLimiter live;
  private final BuyerRateLimiter test;
  private final @Nullable RateBuckets<String> publicKeys;
  private final LongAdder rejections = new LongAdder();

  public RateLimiter(RateLimits limits, ApiKeyCache keys, TimeSource time) {
    this.time = time;
    this.proxies = limits.proxies();
    this.keys = keys;
    this.live = new BuyerRateLimiter(limits.liveBuyer(), limits.liveAddress(), limits.liveTokens());
    this.test = new BuyerRateLimiter(Rate.UNLIMITED, limits.testAddress(), Rate.UNLIMITED);
    this.publicKeys =
        limits.publicKey().isLimited() ? new RateBuckets<>(limits.publicKey(), MAX_KEYS) : null;
  }

  public long rejections() {
    return rejections.sum();
  }

  /**
   * Counts a request.
   *
   * @param step its part in a purchase; one that prepares it issues a hold token
   * @param credential null if there is none, or the route ignores it
   * @throws io.seatkeeper.server.problem.ProblemException if it exceeds a limit
   */
  public void enforce(Exchange exchange, Step step, @Nullable Credential credential) {
    if (credential != null && credential.secret()) {
      return;
    }
    HttpServerRequest request = exchange.request();
    long now = time.nanos();
    boolean isLive = credential == null ? keys.hasMode(Mode.LIVE) : credential.mode() == Mode.LIVE;
    ClientConnection from = proxies.clientConnection(request);
    if (from != null && step == Step.REPORTS) {
      from = new ClientConnection(from.address(), 0);
    }
    if (from != null) {
      Excess excess = (isLive ? live : test).tryAcquire(from, step == Step.PREPARES, now);
      if (excess != null && !(credential == null && hasSecretKey(request))) {
        throw tooManyRequests(exchange, excess);
      }
    }
    if (credential != null && publicKeys != null) {
      long nanos = publicKeys.tryAcquire(credential.keyHash(), now);
      if (nanos > 0) {
        throw tooManyRequests(exchange, new Excess("this public key's pages", nanos, false));
      }
    }
  }

  /**
   * Counts a request for the buyer whose hold token it shows.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there were too many
   */
  public void enforce(Exchange exchange, HoldToken token, Credential credential) {
    if (!credential.secret() && credential.mode() == Mode.LIVE) {
      Excess excess = live.tryAcquire(token.lease(), time.nanos());
      if (excess != null) {
        throw tooManyRequests(exchange, excess);
      }
    }
  }

  /** Counts a hold token that is issued and used by one request. */
  public void enforceNewToken(Exchange exchange, HoldToken token, Credential credential) {
    if (!credential.secret() && credential.mode() == Mode.LIVE) {
      ClientConnection from = proxies.clientConnection(exchange.request());
      Excess excess = from == null ? null : live.tryAcquireToken(from, time.nanos());
      if (excess != null) {
        throw tooManyRequests(exchange, excess);
      }
    }
    enforce(exchange, token, credential);
  }

  /** Secret keys are exempt even on routes that ignore credentials. */
  private boolean hasSecretKey(HttpServerRequest request) {
    String key = RequestValidator.apiKeyOrNull(request);
    Credential credential = key == null ? null : keys.lookUp(key);
    return credential != null && credential.secret();
  }

  /**
   * Builds the 429 error. It is delayed for callers who exceed a limit alone: a script that retries
   * immediately would otherwise cause thousands of responses per second.
   */
  private RuntimeException tooManyRequests(Exchange exchange, Excess excess) {
    rejections.increment();
    if (excess.callerAlone()) {
      exchange.progress().delayRejection();
    }
    int seconds = (int) Math.max(1, (excess.nanos() + 999_999_999) / TimeUnit.SECONDS.toNanos(1));
    return Problem.of(
            ProblemCode.TOO_MANY_REQUESTS,
            "Too many requests came from "
                + excess.subject()
                + ". Nothing was executed: retry in "
                + seconds
                + " s, with the same idempotency key.")
        .retryAfter(seconds)
        .toException();
  }
}
