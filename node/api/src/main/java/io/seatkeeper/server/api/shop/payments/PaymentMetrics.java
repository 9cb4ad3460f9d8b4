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
    metricRegistry.gauge("payments.under.way", "Payments that buyers wait for", payments::underWay);
    metricRegistry.gauge("payments.line", "Payments that wait for their turn", payments::waiting);
    metricRegistry.gauge(
        "payments.line.seconds",
        "About how long whoever pays now waits for a turn",
        () -> payments.waitMillis() / 1000.0);
    metricRegistry.counter(
        "payments.unanswered", "Provider calls that had no answer in time", payments::unanswered);
    metricRegistry.counter(
        "payments.refused",
        "Provider calls refused because the shop's keys or prices are wrong",
        payments::refused);
    metricRegistry.counter(
        "payments.returned.at.once",
        "Second payments of an order that the provider was told to return",
        payments::returnedAtOnce);
    metricRegistry.gauge(
        "payments.waiting",
        "Orders whose payment may need looking after",
        paymentReconciler::waiting);
    metricRegistry.counter(
        "payments.settler.asked", "Orders the settler has asked about", paymentReconciler::asked);
  }

  static void watch(MetricRegistry metricRegistry, ShardRouter shards, DisputeStore disputes) {
    metricRegistry.gauge(
        "refunds.failed",
        "Orders whose refund came back and whose money is still due",
        () -> shards.ofEvents().stream().mapToLong(PaymentMetrics::failed).sum());
    metricRegistry.gauge(
        "disputes.open", "Disputes that wait for the organiser's answer", disputes::countOpen);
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

  /** Whether a refund of what is due was tried, and came back: a person returns it otherwise. */
  static boolean hasFailed(OrderView order) {
    return order.refundDue() > 0 && !order.marks().failedRefunds().isEmpty();
  }
}
