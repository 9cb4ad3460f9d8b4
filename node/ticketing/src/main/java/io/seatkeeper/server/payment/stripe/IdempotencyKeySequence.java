package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.IdempotencyException;
import com.stripe.exception.StripeException;
import com.stripe.model.StripeError;
import com.stripe.net.RequestOptions;
import com.stripe.net.StripeResponse;
import io.seatkeeper.server.cache.BoundedMap;
import io.seatkeeper.server.payment.processing.PaymentClock;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Sends a request that must take effect once, under an idempotency key that every node can derive.
 * Stripe replays a failure or a rejection for a day under the same key, so the next key in the
 * sequence is then used; all nodes see that response and arrive at the same key. A first rejection
 * is no reason to move on, because Stripe may not have stored it, and another node could then
 * succeed under that key.
 */
final class IdempotencyKeySequence {
  private static final int SERVER_ERROR = 500;

  /** The maximum number of keys that one call skips; the next call continues from there. */
  private static final int MAX_SKIPS = 50;

  private static final int MAX_REMEMBERED = 10_000;

  /** A request whose call failed may take this long to show its effect. */
  private static final long GRACE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final PaymentClock clock;

  /** The number of the key at which this node continues, by sequence. */
  private final Map<String, Integer> positions =
      Collections.synchronizedMap(BoundedMap.fifo(MAX_REMEMBERED));

  /** The time at which this node first saw an unknown outcome, by key. */
  private final Map<String, Long> unknownSinceNanos =
      Collections.synchronizedMap(BoundedMap.fifo(MAX_REMEMBERED));

  /** The consequence of executing a request twice, under different keys. */
  enum Duplicate {
    /** Nothing: Stripe rejects the second, or the first is a payment whose ID nobody got. */
    HARMLESS,

    /**
     * Money. The sequence's name must change as soon as the effect shows. Each call begins at the
     * first key, because Stripe forgets keys, and a node without a position would begin there.
     */
    COSTLY
  }

  /** A call that has one effect under one key. */
  @FunctionalInterface
  interface KeyedCall<T> {
    T execute(RequestOptions key) throws StripeException, InterruptedException;
  }

  IdempotencyKeySequence(PaymentClock clock) {
    this.clock = clock;
  }

  /** Sends a request under the sequence's first key that has not failed. */
  <T> T sendOnce(String name, Duplicate duplicate, KeyedCall<T> call)
      throws StripeException, InterruptedException {
    boolean harmless = duplicate == Duplicate.HARMLESS;
    int first =
        Objects.requireNonNullElse(harmless ? positions.get(name) : positions.remove(name), 1);
    for (int number = first; true; number++) {
      String key = "seatkeeper:" + (number == 1 ? name : name + ":" + number);
      try {
        return call.execute(RequestOptions.builder().setIdempotencyKey(key).build());
      } catch (StripeException e) {
        if (!(harmless ? isReplayed(e) : hasFailedForGood(key, e))) {
          throw e;
        }
        boolean last = number - first == MAX_SKIPS;
        if (harmless || last) {
          positions.put(name, number + 1);
        }
        if (last) {
          throw e;
        }
      }
    }
  }

  /**
   * A stored rejection had no effect. A server error may have one late, and so may a request with
   * other parameters, whose response Stripe does not reveal.
   */
  private boolean hasFailedForGood(String key, StripeException e) {
    boolean clash = e instanceof IdempotencyException;
    Integer status = e.getStatusCode();
    if (!clash && (status == null || status < SERVER_ERROR)) {
      return isReplayed(e);
    }
    long now = clock.nanos();
    if (!clash && !isReplayed(e)) {
      unknownSinceNanos.put(key, now);
    }
    return now - unknownSinceNanos.computeIfAbsent(key, _ -> now) >= GRACE_NANOS;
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
