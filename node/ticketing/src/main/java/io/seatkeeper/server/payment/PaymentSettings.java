package io.seatkeeper.server.payment;

import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;

/**
 * A node's payment settings.
 *
 * @param providers the payment providers
 * @param mostUnderWay the maximum number of payments that buyers wait for at once; more are
 *     rejected
 * @param answer the timeout of a provider call, after which its outcome is unknown
 * @param settleAfter how long a payment may stall before it is reconciled
 */
public record PaymentSettings(
    Providers providers, int mostUnderWay, Duration answer, Duration settleAfter) {
  public PaymentSettings {
    if (mostUnderWay < 1 || !answer.isPositive() || !settleAfter.isPositive()) {
      throw new IllegalArgumentException("the payment limit and timeouts must be positive");
    }
  }

  /** The built-in providers with the default limits, using a node's time source. */
  public static PaymentSettings builtIn(TimeSource time) {
    return with(Providers.builtIn(time));
  }

  /** The given providers with the default limits. */
  public static PaymentSettings with(Providers providers) {
    return new PaymentSettings(providers, 512, Duration.ofSeconds(10), Duration.ofSeconds(5));
  }

  /** A copy with a different timeout for provider calls. */
  public PaymentSettings answeredWithin(Duration other) {
    return new PaymentSettings(providers, mostUnderWay, other, settleAfter);
  }
}
