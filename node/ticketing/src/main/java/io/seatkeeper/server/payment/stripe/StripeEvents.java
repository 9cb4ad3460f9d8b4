package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import io.seatkeeper.server.cache.BoundedMap;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.payment.PaymentProvider.Listening;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.stripe.PaymentStatusCache.CachedPayment;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Interprets Stripe events, however they arrive. They can be late, duplicated, out of order or
 * lost, so each is only a hint to check, and a final status stays final.
 */
final class StripeEvents {
  /** The event types that every payment causes. */
  static final Set<String> PAYMENT_TYPES =
      Set.of(
          "payment_intent.amount_capturable_updated",
          "payment_intent.succeeded",
          "payment_intent.canceled",
          "payment_intent.payment_failed");

  /** The event types of refunds and disputes: rare, and not detected in any other way. */
  static final Set<String> RARE_TYPES =
      Set.of(
          "refund.created",
          "refund.updated",
          "refund.failed",
          "charge.dispute.created",
          "charge.dispute.updated",
          "charge.dispute.closed");

  private static final Logger LOG = LoggerFactory.getLogger(StripeEvents.class);
  private static final int MAX_CONCURRENT = 1_000;
  private static final int MAX_ORDERS = 10_000;

  private final boolean live;
  private final StripeApiClient client;
  private final PaymentStatusCache cache;
  private final List<PaymentNews> listeners = new CopyOnWriteArrayList<>();
  private final Semaphore slots = new Semaphore(MAX_CONCURRENT);

  /** Orders by payment ID. The newest must stay, because a miss uses up a read at Stripe. */
  private final Map<String, OrderName> orders =
      Collections.synchronizedMap(BoundedMap.fifo(MAX_ORDERS));

  StripeEvents(boolean live, StripeApiClient client, PaymentStatusCache cache) {
    this.live = live;
    this.client = client;
    this.cache = cache;
  }

  Listening addListener(PaymentNews news) {
    listeners.add(news);
    return () -> listeners.remove(news);
  }

  /** Handles an event in the background. {@link MissedWebhookPoller} finds any that are dropped. */
  void handleAsync(StripeFields event) {
    if (!slots.tryAcquire()) {
      return;
    }
    Thread.ofVirtual()
        .name("stripe-event")
        .start(() -> {
          try {
            handle(event);
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          } catch (StripeException | RuntimeException e) {
            LOG.info(
                "Could not process Stripe event {}; will retry: {}",
                event.text("id"),
                e.toString());
          } finally {
            slots.release();
          }
        });
  }

  /** Handles an event. An exception means that it must be retried. */
  void handle(StripeFields event) throws StripeException, InterruptedException {
    String type = event.text("type");
    StripeFields object = event.object("data").object("object");
    if (event.isTrue("livemode") != live) {
      return;
    }
    if (PAYMENT_TYPES.contains(type)) {
      onPayment(object);
    } else if (type.startsWith("refund.") && isRefundFinished(event)) {
      onRefund(object);
    } else if (type.startsWith("charge.dispute.")) {
      onDispute(object);
    }
  }

  private void onPayment(StripeFields intent) {
    StripeFields metadata = intent.object("metadata");
    OrderName name = orderOf(metadata);
    OrderName order =
        name == null ? null : name.withDifference(metadata.text(StripeApiClient.DIFFERENCE));
    Standing standing = paymentStatus(intent);
    if (order == null || standing instanceof Pending) {
      return;
    }
    CachedPayment before = cache.get(order);
    String payment = intent.text("id");
    if (before != null && before.payment().equals(payment)) {
      if (standing.equals(before.standing()) || isFinal(before.standing())) {
        return;
      }
      cache.invalidate(order, payment);
    } else if (before == null) {
      cache.invalidate(order, payment);
    }
    listeners.forEach(listener -> listener.payment(order, standing));
  }

  private static Standing paymentStatus(StripeFields intent) {
    String payment = intent.text("id");
    return switch (intent.text("status")) {
      case "requires_capture" -> new Authorised(payment);
      case "succeeded" -> new Taken(payment);
      case "canceled" -> new GivenUp(payment);
      case "requires_payment_method" ->
          intent.has("last_payment_error") ? new Declined() : new Pending();
      default -> new Pending();
    };
  }

  private static boolean isFinal(@Nullable Standing standing) {
    return !(standing == null || standing instanceof Authorised);
  }

  /** Returns null for a payment of another shop that uses the same account. */
  private static @Nullable OrderName orderOf(StripeFields metadata) {
    String event = metadata.text(StripeApiClient.EVENT);
    String order = metadata.text(StripeApiClient.ORDER);
    return event.isEmpty() || order.isEmpty() ? null : new OrderName(event, order);
  }

  /** Ignores a refund's many other updates, which move no money. */
  private static boolean isRefundFinished(StripeFields event) {
    StripeFields data = event.object("data");
    boolean changed =
        !data.has("previous_attributes") || data.object("previous_attributes").has("status");
    return changed && !data.object("object").text("status").equals("pending");
  }

  private void onRefund(StripeFields refund) throws StripeException, InterruptedException {
    String payment = refund.objectId("payment_intent");
    OrderName order = orderOf(payment);
    if (order != null) {
      for (PaymentNews listener : listeners) {
        listener.refund(order, payment);
      }
    }
  }

  /** A refund and a dispute name only the payment; that one names the order. */
  private @Nullable OrderName orderOf(String payment) throws StripeException, InterruptedException {
    if (payment.isEmpty()) {
      return null;
    }
    OrderName before = orders.get(payment);
    if (before != null) {
      return before;
    }
    Map<String, String> metadata;
    try {
      metadata = client.fetchPayment(payment).getMetadata();
    } catch (InvalidRequestException e) {
      LOG.info("A Stripe event refers to {}, which Stripe cannot find: {}", payment, e.getCode());
      return null;
    }
    OrderName order = metadata == null ? null : orderOf(new StripeFields(metadata));
    if (order != null) {
      orders.put(payment, order);
    }
    return order;
  }

  private void onDispute(StripeFields dispute) throws StripeException, InterruptedException {
    String payment = dispute.objectId("payment_intent");
    OrderName order = orderOf(payment);
    if (order == null) {
      return;
    }
    String currency = dispute.text("currency").toUpperCase(Locale.ROOT);
    Dispute.Kind kind = disputeKind(dispute.text("status"));
    Dispute.State state =
        kind == Dispute.Kind.PREVENTED && hasRepaidBuyer(dispute, payment)
            ? Dispute.State.LOST
            : disputeState(dispute.text("status"));
    Long dueBy = dispute.object("evidence_details").number("due_by");
    Dispute parsedDispute =
        new Dispute(
            dispute.text("id"),
            payment,
            state,
            dispute.text("reason"),
            StripeAmount.toMinorUnits(currency, orZero(dispute.number("amount"))),
            currency,
            TimeUnit.SECONDS.toMillis(orZero(dispute.number("created"))),
            dueBy == null || state != Dispute.State.OPEN ? null : TimeUnit.SECONDS.toMillis(dueBy),
            kind);
    for (PaymentNews listener : listeners) {
      listener.dispute(order, parsedDispute);
    }
  }

  private static Dispute.Kind disputeKind(String status) {
    if (status.equals("prevented")) {
      return Dispute.Kind.PREVENTED;
    }
    return status.startsWith("warning_") ? Dispute.Kind.INQUIRY : Dispute.Kind.CHARGEBACK;
  }

  /**
   * Whether a prevented dispute has itself taken the money: a resolution does, and a block does
   * not. Its withdrawal may not be listed yet. Money that went back as a refund must not count
   * twice.
   */
  private boolean hasRepaidBuyer(StripeFields dispute, String payment)
      throws StripeException, InterruptedException {
    List<StripeFields> movements = dispute.objects("balance_transactions");
    if (!movements.isEmpty()) {
      return movements.stream().mapToLong(movement -> orZero(movement.number("amount"))).sum() < 0;
    }
    String caseType = dispute.object("payment_method_details").object("card").text("case_type");
    return caseType.equals("resolution")
        && StripeRefunds.liveAmount(client.listRefunds(payment)) < orZero(dispute.number("amount"));
  }

  private static long orZero(@Nullable Long number) {
    return number == null ? 0 : number;
  }

  /** A closed inquiry costs nothing. An unknown status counts as open, so that staff review it. */
  private static Dispute.State disputeState(String status) {
    return switch (status) {
      case "under_review", "warning_under_review" -> Dispute.State.ANSWERED;
      case "won", "warning_closed", "prevented" -> Dispute.State.WON;
      case "lost" -> Dispute.State.LOST;
      default -> Dispute.State.OPEN;
    };
  }
}
