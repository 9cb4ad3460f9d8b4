package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.driver.NotSentException;
import io.seatkeeper.testbed.http.ClusterTransport;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.http.LoadHttpResponse;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request until its outcome is known. After a 503, a 504 or a broken connection, it retries
 * on the next node with the same idempotency key.
 */
final class RetryingCaller {
  private final ClusterTransport transport;
  private final BuyerRetryPolicy retries;
  private final LoadStatistics statistics;
  private final Pause pause;

  @FunctionalInterface
  interface Pause {
    /**
     * Waits; false when the request is not to be sent again.
     *
     * @param sends the attempts so far, at least 1
     * @param askedMillis the requested delay; 0 for nothing
     * @param uncertain whether it may have been applied
     * @param random from 0 to below 1
     */
    boolean awaitRetry(int sends, long askedMillis, boolean uncertain, double random)
        throws InterruptedException;
  }

  /** A caller who sleeps as long as the policy says. */
  RetryingCaller(ClusterTransport transport, BuyerRetryPolicy retries, LoadStatistics statistics) {
    this(
        transport,
        retries,
        statistics,
        (sends, askedMillis, _, random) -> {
          Thread.sleep(retries.pauseMillis(sends, askedMillis, random));
          return true;
        });
  }

  RetryingCaller(
      ClusterTransport transport,
      BuyerRetryPolicy retries,
      LoadStatistics statistics,
      Pause pause) {
    this.transport = transport;
    this.retries = retries;
    this.statistics = statistics;
    this.pause = pause;
  }

  /**
   * Sends a request, and again where that helps.
   *
   * @param random spreads the retries, from 0 to below 1
   */
  FinalReply call(LoadHttpRequest request, DoubleSupplier random) throws InterruptedException {
    long startNanos = System.nanoTime();
    boolean maybeDone = false;
    for (int sends = 1; ; sends++) {
      LoadHttpResponse response = null;
      long wireNanos = 0;
      try {
        ClusterTransport.TimedResponse timedResponse = transport.exchange(request);
        response = timedResponse.response();
        wireNanos = timedResponse.wireNanos();
      } catch (NotSentException _) {
        statistics.recordLostConnection();
      } catch (IOException _) {
        statistics.recordLostConnection();
        maybeDone = true;
      }
      if (response != null && !worthRetrying(response.status())) {
        return toFinalReply(response, maybeDone, sends, startNanos, wireNanos);
      }
      maybeDone |= response != null && response.status() != 503 && response.status() != 429;
      long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      long askedMillis = response == null ? 0 : response.retryAfterMillis();
      if (askedMillis > 0) {
        statistics.recordRetryAfter();
      }
      if (!retries.allowsRetry(elapsedMillis)
          || !pause.awaitRetry(sends, askedMillis, maybeDone, random.getAsDouble())) {
        return exhaustedReply(response, maybeDone, sends, startNanos, wireNanos);
      }
      statistics.recordRetry();
    }
  }

  /** Sends a request of which there are too few at a time for their retries to need spreading. */
  FinalReply call(LoadHttpRequest request) throws InterruptedException {
    return call(request, () -> 0.5);
  }

  private static boolean worthRetrying(int status) {
    return status == 429 || status >= 500;
  }

  private static FinalReply toFinalReply(
      LoadHttpResponse response, boolean maybeDone, int sends, long startNanos, long wireNanos) {
    boolean ok = response.status() < 400;
    return new FinalReply(
        ok ? FinalReply.Verdict.OK : FinalReply.Verdict.FAILED,
        response.status(),
        ok ? "" : problemCode(response),
        response.body(),
        response.causalToken(),
        sends,
        startNanos,
        System.nanoTime(),
        wireNanos,
        maybeDone && !ok);
  }

  private static FinalReply exhaustedReply(
      @Nullable LoadHttpResponse response,
      boolean maybeDone,
      int sends,
      long startNanos,
      long wireNanos) {
    return new FinalReply(
        maybeDone ? FinalReply.Verdict.UNKNOWN : FinalReply.Verdict.FAILED,
        response == null ? 0 : response.status(),
        response == null ? "" : problemCode(response),
        response == null ? "" : response.body(),
        "",
        sends,
        startNanos,
        System.nanoTime(),
        wireNanos,
        maybeDone);
  }

  /** The problem's code, or the bare status where there is none. */
  private static String problemCode(LoadHttpResponse response) {
    try {
      return new JsonObject(response.body()).getString("code", "HTTP_" + response.status());
    } catch (DecodeException | ClassCastException _) {
      return "HTTP_" + response.status();
    }
  }
}
