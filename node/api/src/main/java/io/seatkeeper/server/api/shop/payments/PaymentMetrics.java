package io.seatkeeper.server.api.shop.payments;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.payment.PaymentProcessor;
import io.seatkeeper.server.payment.PaymentReconciler;

/** Metrics for payments that need attention. Every node reports the same values. */
public final class PaymentMetrics {
  private PaymentMetrics() {}

  static void watch(
      MetricRegistry metricRegistry,
      PaymentProcessor payments,
      PaymentReconciler paymentReconciler) {
    metricRegistry.gauge("payments.under.way", "Buyers' payments in progress", payments::underWay);
    metricRegistry.gauge("payments.line", "Queued payments", payments::waiting);
    metricRegistry.gauge(
        "payments.line.seconds",
        "Estimated queue wait for a new payment",
        () -> payments.waitMillis() / 1000.0);
    metricRegistry.counter(
        "payments.unanswered", "Provider calls that timed out", payments::unanswered);
    metricRegistry.counter(
        "payments.refused",
        "Provider calls rejected because the shop's keys or prices are wrong",
        payments::refused);
    metricRegistry.counter(
        "payments.returned.at.once",
        "Duplicate payments submitted for an immediate refund",
        payments::returnedAtOnce);
    metricRegistry.gauge(
        "payments.waiting",
        "Orders whose payment may need reconciliation",
        paymentReconciler::waiting);
    metricRegistry.counter(
        "payments.settler.asked", "Provider lookups by the reconciler", paymentReconciler::asked);
  }

  static void watch(MetricRegistry metricRegistry, ShardRouter shards, DisputeStore disputes) {
    metricRegistry.gauge(
        "refunds.failed",
        "Orders whose refund failed and is still due",
        () -> shards.ofEvents().stream().mapToLong(PaymentMetrics::failed).sum());
    metricRegistry.gauge(
        "disputes.open", "Disputes awaiting the organiser's response", disputes::countOpen);
  }

  private static long failed(Shard shard) {
    return shard.read(
        view -> view.workspaces().stream().mapToLong(workspace -> failed(view, workspace)).sum());
  }

  private static long failed(ShardView view, WorkspaceView workspace) {
    return view.refundsDue(workspace.workspace()).stream()
        .filter(PaymentMetrics::hasFailed)
        .filter(order -> view.group(order.group()).state() != GroupState.MOVED)
        .count();
  }

  /** Whether a refund is due and has bounced, so that staff must return it by other means. */
  static boolean hasFailed(OrderView order) {
    return order.refundDue() > 0 && !order.marks().failedRefunds().isEmpty();
  }
}
