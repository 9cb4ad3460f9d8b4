package io.seatkeeper.server.payment.routes;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.payment.disputes.DisputeStore;
import io.seatkeeper.server.payment.method.Chargebacks;
import io.seatkeeper.server.payment.processing.PaymentProcessor;
import io.seatkeeper.server.payment.processing.PaymentReconciler;

/** Metrics for payments that need attention. Every node reports the same values. */
public final class PaymentMetrics {
  private PaymentMetrics() {}

  static void register(
      MetricRegistry metricRegistry,
      PaymentProcessor payments,
      PaymentReconciler paymentReconciler) {
    metricRegistry.gauge(
        "payments.under.way", "Buyers' payments in progress", payments::inFlightCount);
    metricRegistry.gauge("payments.line", "Queued payments", payments::queuedCount);
    metricRegistry.gauge(
        "payments.line.seconds",
        "Estimated queue wait for a new payment",
        () -> payments.waitMillis() / 1000.0);
    metricRegistry.counter(
        "payments.unanswered", "Provider calls that timed out", payments::unansweredCalls);
    metricRegistry.counter(
        "payments.refused",
        "Provider calls rejected because of the shop's keys, prices or payment methods",
        payments::rejectedCalls);
    metricRegistry.counter(
        "payments.returned.at.once",
        "Duplicate payments submitted for an immediate refund",
        payments::duplicateRefunds);
    metricRegistry.gauge(
        "payments.waiting",
        "Orders whose payment may need reconciliation",
        paymentReconciler::pendingCount);
    metricRegistry.counter(
        "payments.settler.asked",
        "Provider lookups by the reconciler",
        paymentReconciler::queryCount);
  }

  static void register(MetricRegistry metricRegistry, ShardRouter shards, DisputeStore disputes) {
    metricRegistry.gauge(
        "refunds.failed",
        "Orders whose refund failed and is still due",
        () -> shards.eventShards().stream().mapToLong(PaymentMetrics::countFailedRefunds).sum());
    metricRegistry.gauge(
        "disputes.open", "Disputes awaiting the organiser's response", disputes::countOpen);
  }

  private static long countFailedRefunds(Shard shard) {
    return shard.read(view ->
        view.workspaces().stream()
            .mapToLong(workspace -> countFailedRefunds(view, workspace))
            .sum());
  }

  private static long countFailedRefunds(ShardView view, WorkspaceView workspace) {
    return view.refundsDue(workspace.workspace()).stream()
        .filter(PaymentMetrics::hasFailedRefund)
        .filter(order -> view.group(order.group()).state() != GroupState.MOVED)
        .count();
  }

  /** Whether a refund is due and has bounced, so that staff must return it by other means. */
  static boolean hasFailedRefund(OrderView order) {
    return order.refundDue() > 0 && !Chargebacks.failedRefundsOf(order).isEmpty();
  }
}
