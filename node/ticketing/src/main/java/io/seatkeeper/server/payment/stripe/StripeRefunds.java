package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.IdempotencyException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.PartRefund;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Refunds payments with Stripe, always checking earlier refunds first. */
record StripeRefunds(StripeApiClient client) {
  private static final Set<Integer> REJECTED = Set.of(400, 402, 404);

  /**
   * Refunds the remainder of a payment. Returns the refund's ID; null while any refund is pending.
   */
  @Nullable String refundRemainder(Charge charge, PaymentIntent intent)
      throws StripeException, InterruptedException {
    List<Refund> refunds = client.listRefunds(intent.getId());
    List<Refund> liveRefunds =
        new ArrayList<>(
            refunds.stream()
                .filter(candidate -> !hasStatus(candidate, "failed", "canceled"))
                .toList());
    // Somebody may have returned a part in Stripe's Dashboard.
    if (liveAmount(refunds) < intent.getAmount()) {
      int failedCount = refunds.size() - liveRefunds.size();
      String key = charge.idempotencyId() + ":refund:" + failedCount;
      liveRefunds.addFirst(client.refund(intent.getId(), key));
    }
    return liveRefunds.stream().allMatch(refund -> hasStatus(refund, "succeeded"))
        ? liveRefunds.getFirst().getId()
        : null;
  }

  /** The sum of the refunds that have not failed, in Stripe's units. */
  static long liveAmount(List<Refund> refunds) {
    return refunds.stream()
        .filter(refund -> !hasStatus(refund, "failed", "canceled"))
        .mapToLong(Refund::getAmount)
        .sum();
  }

  /** Refunds part of a payment, or returns an existing refund that the order does not know. */
  PartRefund refundPart(Charge charge, long amount, Set<String> knownRefunds)
      throws StripeException, InterruptedException {
    List<Refund> before = client.listRefunds(charge.payment());
    Refund refund =
        before.stream()
            .filter(candidate ->
                !hasStatus(candidate, "failed", "canceled")
                    && !knownRefunds.contains(candidate.getId()))
            .findFirst()
            .orElse(null);
    if (refund == null) {
      String key = charge.idempotencyId() + ":part:" + before.size();
      refund =
          client.refund(
              charge.payment(), StripeAmount.fromMinorUnits(charge.currency(), amount), key);
    }
    return new PartRefund(
        refund.getId(),
        StripeAmount.toMinorUnits(charge.currency(), refund.getAmount()),
        hasStatus(refund, "succeeded"));
  }

  List<MadeRefund> list(String payment, String currency)
      throws StripeException, InterruptedException {
    return client.listRefunds(payment).stream()
        .map(refund -> toMadeRefund(refund, currency))
        .toList();
  }

  /** A clash with a concurrent refund is no rejection: the next attempt finds that refund. */
  static void throwIfRejected(@Nullable Throwable failure) {
    if (failure instanceof StripeException e
        && e.getStatusCode() != null
        && REJECTED.contains(e.getStatusCode())
        && !(e instanceof IdempotencyException)
        && !"charge_already_refunded".equals(e.getCode())) {
      throw NotDoneException.refundRejected(
          (e.getCode() == null ? "" : e.getCode() + ", ") + "request " + e.getRequestId());
    }
  }

  static MadeRefund toMadeRefund(Refund refund, String currency) {
    MadeRefund.State state =
        hasStatus(refund, "succeeded")
            ? MadeRefund.State.RETURNED
            : hasStatus(refund, "failed", "canceled")
                ? MadeRefund.State.FAILED
                : MadeRefund.State.UNDER_WAY;
    return new MadeRefund(
        refund.getId(),
        StripeAmount.toMinorUnits(currency, refund.getAmount()),
        state,
        TimeUnit.SECONDS.toMillis(Objects.requireNonNullElse(refund.getCreated(), Long.MAX_VALUE)));
  }

  private static boolean hasStatus(Refund refund, String... statuses) {
    return List.of(statuses).contains(refund.getStatus());
  }
}
