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

  /** So many keys at most are passed in one call; the next call goes on from there. */
  private static final int MAX_AT_ONCE = 50;

  private static final int MAX_REMEMBERED = 10_000;

  private final PaymentClock clock;
  private final Map<String, Place> places = new Latest();

  /**
   * How far this node has come in a row.
   *
   * @param sinceNanos when it heard first that something broke under the key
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
   * Asks under the first key of a row that is not broken.
   *
   * @param patienceNanos how long after a fault the next key may be taken: its effect may show late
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

  /** Whether an answer is an earlier one, whatever has happened since. */
  static boolean isRepeated(StripeResponse answer) {
    return answer.headers().firstValue("Idempotent-Replayed").isPresent();
  }
}
