package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.StripeException;
import com.stripe.model.StripeError;
import com.stripe.net.RequestOptions;
import com.stripe.net.StripeResponse;
import io.seatkeeper.server.payment.PaymentClock;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request that must take effect once, under an idempotency key that every node can derive.
 * Stripe replays a failure for a day under the same key, so the next key in the sequence is then
 * used; all nodes see that response and arrive at the same key.
 */
final class IdempotencyKeySequence {
  private static final int FAULT = 500;

  /** The maximum number of keys that one call skips; the next call continues from there. */
  private static final int MAX_AT_ONCE = 50;

  private static final int MAX_REMEMBERED = 10_000;

  private final PaymentClock clock;
  private final Map<String, Place> places = new Latest();

  /**
   * This node's position in a sequence.
   *
   * @param sinceNanos the time at which it first saw a failure under the key
   */
  private record Place(int number, long sinceNanos) {}

  private static final class Latest extends LinkedHashMap<String, Place> {
    private static final long serialVersionUID = 1L;

    @Override
    protected boolean removeEldestEntry(Map.Entry<String, Place> eldest) {
      return size() > MAX_REMEMBERED;
    }
  }

  /** A call that has one effect under one key. */
  @FunctionalInterface
  interface Keyed<T> {
    T now(RequestOptions key) throws StripeException, InterruptedException;
  }

  IdempotencyKeySequence(PaymentClock clock) {
    this.clock = clock;
  }

  /**
   * Sends a request under the sequence's first key that has not failed.
   *
   * @param patienceNanos the delay between a failure and the next key: the failed call may take
   *     effect late
   */
  <T> T ask(String name, long patienceNanos, Keyed<T> call)
      throws StripeException, InterruptedException {
    for (int passed = 0; true; passed++) {
      Place place = place(name);
      int number = place == null ? 1 : place.number;
      try {
        return call.now(key(number == 1 ? name : name + ":" + number));
      } catch (StripeException e) {
        Integer status = e.getStatusCode();
        if (status == null || status < FAULT) {
          throw e;
        }
        long now = clock.nanos();
        long since = place == null ? now : place.sinceNanos;
        boolean next = isRepeated(e) && now - since >= patienceNanos;
        keep(name, next ? new Place(number + 1, now) : new Place(number, since));
        if (!next || passed == MAX_AT_ONCE) {
          throw e;
        }
      }
    }
  }

  private static RequestOptions key(String key) {
    return RequestOptions.builder().setIdempotencyKey("seatkeeper:" + key).build();
  }

  private synchronized @Nullable Place place(String name) {
    return places.get(name);
  }

  private synchronized void keep(String name, Place place) {
    places.put(name, place);
  }

  private static boolean isRepeated(StripeException e) {
    StripeError error = e.getStripeError();
    return error != null && error.getLastResponse() != null && isRepeated(error.getLastResponse());
  }

  /** Whether a response is a replay of an earlier one, and so may be stale. */
  static boolean isRepeated(StripeResponse answer) {
    return answer.headers().firstValue("Idempotent-Replayed").isPresent();
  }
}
