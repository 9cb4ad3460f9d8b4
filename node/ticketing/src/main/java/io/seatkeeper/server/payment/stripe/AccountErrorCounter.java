package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.AuthenticationException;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.OrderName;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts Stripe rejections that affect every buyer: wrong keys, prices or methods, which only the
 * shop can fix.
 */
final class AccountErrorCounter {
  private static final Logger LOG = LoggerFactory.getLogger(AccountErrorCounter.class);

  /** The minimum interval between log messages, because every call may fail in the same way. */
  private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

  /** Anybody can invent a token, so a single order's proves nothing. */
  private static final int UNKNOWN_TOKEN_ORDERS = 3;

  private final TimeSource time;
  private final AtomicLong count = new AtomicLong();
  private final AtomicLong loggedNanos;
  private final Set<OrderName> unknownTokenOrders = new HashSet<>();
  private volatile boolean keysMatch;

  AccountErrorCounter(TimeSource time) {
    this.time = time;
    this.loggedNanos = new AtomicLong(time.nanos() - QUIET_NANOS);
  }

  /** Whether the key is wrong, was replaced or lacks a permission. Such a call had no effect. */
  static boolean isKeyError(StripeException e) {
    return e instanceof AuthenticationException;
  }

  void onKeyRejected(StripeException e) {
    countAndLog(
        "Stripe rejects this node's key, so nobody can pay by card. Enter a valid key in the box"
            + " office, or correct the file that payments.stripe-keys names and restart the nodes"
            + " one by one",
        e);
  }

  /** Stripe recognised a token, so the publishable key and the secret key are of one account. */
  void onKnownToken() {
    keysMatch = true;
  }

  /** Stripe did not know a token. Counts only if it has known none, in several orders. */
  synchronized void onUnknownToken(OrderName order, StripeException e) {
    if (unknownTokenOrders.size() < UNKNOWN_TOKEN_ORDERS) {
      unknownTokenOrders.add(order);
    }
    if (!keysMatch && unknownTokenOrders.size() == UNKNOWN_TOKEN_ORDERS) {
      countAndLog(
          "Stripe does not know the card tokens, so nobody can pay by card. The publishable key and"
              + " the secret key probably belong to different accounts: copy both again",
          e);
    }
  }

  void onPaymentRejected(InvalidRequestException e) {
    countAndLog(
        "Stripe rejects a payment request as invalid, which may affect every buyer. "
            + switch (String.valueOf(e.getCode())) {
              case "testmode_charges_only" -> "Activate the account in Stripe's Dashboard";
              case "amount_too_small", "amount_too_large" ->
                  "Its limits depend on the account's payout currency: correct the prices";
              default -> "Its Dashboard shows the reason under Developers, Logs";
            },
        e);
  }

  /** One method that the account cannot take fails the whole request, also for a card. */
  void onMethodRejected(InvalidRequestException e) {
    countAndLog(
        "Stripe rejects a payment method of the checkout. The account is checked now, and the"
            + " methods that it has lost are paused: see Payment methods in the box office",
        e);
  }

  /** Counts a payment that was not sent to Stripe, because its amount is invalid. */
  void onInvalidPrice(OrderName order, String fault) {
    count.incrementAndGet();
    LOG.error("{} cannot be paid. {} Correct the prices.", order, fault);
  }

  private void countAndLog(String action, StripeException e) {
    count.incrementAndGet();
    long now = time.nanos();
    long before = loggedNanos.get();
    if (now - before >= QUIET_NANOS && loggedNanos.compareAndSet(before, now)) {
      LOG.error(
          "{}: {} (HTTP {}, request {})", action, e.getCode(), e.getStatusCode(), e.getRequestId());
    }
  }

  long count() {
    return count.get();
  }
}
