package io.seatkeeper.testbed.stripe;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The stages of a dispute in the fake Stripe. */
public enum FakeStripeDispute {
  INQUIRY("warning_needs_response", "inquiry", "created"),
  INQUIRY_CLOSED("warning_closed", "inquiry", "closed"),
  CHARGEBACK("needs_response", "chargeback", "created"),
  WON("won", "chargeback", "closed"),
  LOST("lost", "chargeback", "closed"),
  /** The card network has blocked a chargeback, and the shop keeps the money. */
  BLOCKED("prevented", "block", "created"),
  /** The card network has repaid the buyer instead of a chargeback. */
  RESOLVED("prevented", "resolution", "created"),
  /** The same, while the dispute lists no withdrawal. */
  RESOLVED_WITHOUT_WITHDRAWAL("prevented", "resolution", "created");

  private final String status;
  private final String caseType;
  private final String event;

  FakeStripeDispute(String status, String caseType, String event) {
    this.status = status;
    this.caseType = caseType;
    this.event = event;
  }

  String eventType() {
    return "charge.dispute." + event;
  }

  boolean allowsRefund() {
    return switch (this) {
      case INQUIRY, INQUIRY_CLOSED, WON, BLOCKED -> true;
      case CHARGEBACK, LOST, RESOLVED, RESOLVED_WITHOUT_WITHDRAWAL -> false;
    };
  }

  /** The changes of the account's balance. */
  private List<Long> movements(long amount) {
    return switch (this) {
      case INQUIRY, INQUIRY_CLOSED, BLOCKED, RESOLVED_WITHOUT_WITHDRAWAL -> List.of();
      case CHARGEBACK, LOST, RESOLVED -> List.of(-amount);
      case WON -> List.of(-amount, amount);
    };
  }

  Map<String, @Nullable Object> toJsonMap(FakePaymentIntent intent) {
    Map<String, @Nullable Object> dispute = new LinkedHashMap<>();
    dispute.put("id", "du_" + intent.id);
    dispute.put("object", "dispute");
    dispute.put("amount", intent.amount);
    dispute.put("currency", intent.currency);
    dispute.put("created", 1_790_000_000);
    dispute.put("payment_intent", intent.id);
    dispute.put("reason", "fraudulent");
    dispute.put("status", status);
    dispute.put("is_charge_refundable", allowsRefund());
    dispute.put(
        "balance_transactions",
        movements(intent.amount).stream()
            .map(amount -> Map.of("object", "balance_transaction", "amount", amount))
            .toList());
    dispute.put(
        "payment_method_details", Map.of("type", "card", "card", Map.of("case_type", caseType)));
    dispute.put("evidence_details", Map.of("due_by", 1_790_600_000));
    dispute.put("metadata", Map.of());
    return dispute;
  }
}
