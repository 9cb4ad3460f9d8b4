package io.seatkeeper.testbed.stripe;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The responses that the fake Stripe has stored under idempotency keys. As at Stripe, they include
 * errors and rejections, except of parameters that are invalid by themselves.
 */
public final class FakeStripeIdempotency {
  private final Map<String, Stored> stored = new LinkedHashMap<>();

  private record Stored(String request, FakeStripeResponse response) {}

  /** A response, and whether it repeats an earlier one. */
  record Result(FakeStripeResponse response, boolean replayed) {}

  FakeStripeIdempotency() {}

  /**
   * Executes a request, unless its key has been used.
   *
   * @param request its path and parameters
   */
  synchronized Result execute(
      @Nullable String key, String request, Supplier<FakeStripeResponse> execution) {
    Stored before = key == null ? null : stored.get(key);
    if (before != null) {
      return before.request.equals(request)
          ? new Result(before.response, true)
          : new Result(FakeStripeResponse.error(400, "idempotency_error", "", null), false);
    }
    FakeStripeResponse response = execution.get();
    if (key != null && !response.errorCode().startsWith("parameter_")) {
      stored.put(key, new Stored(request, response));
    }
    return new Result(response, false);
  }

  /** The keys with a stored response, the oldest first. */
  public synchronized List<String> keys() {
    return List.copyOf(stored.keySet());
  }

  /** Forgets all keys, as Stripe does after a day. */
  public synchronized void expire() {
    stored.clear();
  }
}
