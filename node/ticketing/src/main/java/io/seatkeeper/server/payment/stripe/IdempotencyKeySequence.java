package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.StripeException;
import com.stripe.model.StripeError;
import com.stripe.net.RequestOptions;
import com.stripe.net.StripeResponse;
import io.seatkeeper.server.cache.BoundedMap;
import io.seatkeeper.server.payment.processing.PaymentClock;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request that must take effect once, under an idempotency key that every node can derive.
 * Stripe replays a failure for a day under the same key, so the next key in the sequence is then
 * used; all nodes see that response and arrive at the same key.
 */
final class IdempotencyKeySequence {
  private static final int SERVER_ERROR = 500;

  /** The maximum number of keys that one call skips; the next call continues from there. */
  private static final int MAX_SKIPS = 50;

  private static final int MAX_REMEMBERED = 10_000;

  private final PaymentClock clock;
  private final Map<String, Position> positions = BoundedMap.fifo(MAX_REMEMBERED);

  /**
   * This node's position in a sequence.
   *
   * @param sinceNanos the time at which it first saw a failure under the key
   */
  private record Position(int number, long sinceNanos) {}

  /** A call that has one effect under one key. */
  @FunctionalInterface
  interface KeyedCall<T> {
    T execute(RequestOptions key) throws StripeException, InterruptedException;
  }

  IdempotencyKeySequence(PaymentClock clock) {
    this.clock = clock;
  }

  /**
   * Sends a request under the sequence's first key that has not failed.
   *
   * @param graceNanos the delay between a failure and the next key: the failed call may take effect
   *     late
   */
  <T> T sendOnce(String name, long graceNanos, KeyedCall<T> call)
      throws StripeException, InterruptedException {
    for (int attempt = 0; true; attempt++) {
      Position position = positionOf(name);
      int number = position == null ? 1 : position.number;
      try {
        return call.execute(optionsWithKey(number == 1 ? name : name + ":" + number));
      } catch (StripeException e) {
        Integer status = e.getStatusCode();
        if (status == null || status < SERVER_ERROR) {
          throw e;
        }
        long now = clock.nanos();
        long since = position == null ? now : position.sinceNanos;
        boolean next = isReplayed(e) && now - since >= graceNanos;
        savePosition(name, next ? new Position(number + 1, now) : new Position(number, since));
        if (!next || attempt == MAX_SKIPS) {
          throw e;
        }
      }
    }
  }

  private static RequestOptions optionsWithKey(String key) {
    return RequestOptions.builder().setIdempotencyKey("seatkeeper:" + key).build();
  }

  private synchronized @Nullable Position positionOf(String name) {
    return positions.get(name);
  }

  private synchronized void savePosition(String name, Position position) {
    positions.put(name, position);
  }

  private static boolean isReplayed(StripeException e) {
    StripeError error = e.getStripeError();
    return error != null && error.getLastResponse() != null && isReplayed(error.getLastResponse());
  }

  /** Whether a response is a replay of an earlier one, and so may be stale. */
  static boolean isReplayed(StripeResponse response) {
    return response.headers().firstValue("Idempotent-Replayed").isPresent();
  }
}
