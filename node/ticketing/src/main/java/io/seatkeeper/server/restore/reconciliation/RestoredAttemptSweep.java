package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentProvider.ListedAttempt;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentProcessor;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.events.EventDirectory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/**
 * Once a restored cluster is promoted, asks the providers for the payment attempts of the abandoned
 * history, because the backup may lack them. Other installations may share the account and its
 * event keys, so a payment is touched only if it has a value that is derived from the workspace's
 * secret.
 */
final class RestoredAttemptSweep {
  private static final long INTERVAL_MILLIS = 1_000;
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  /** A payment is created before it is attempted, and by another clock. */
  private static final Duration MARGIN = Duration.ofHours(1);

  /** Nothing records a finished sweep, so each new leader repeats it for this long. */
  private static final Duration REPEATED_FOR = Duration.ofDays(30);

  private final Shard catalogue;
  private final Restores restores;
  private final Providers providers;
  private final OrderService orders;
  private final PaymentOrderAccess paymentOrders;
  private final PaymentProcessor payments;

  /** The owner may have to enter the provider's key again after a restore. */
  private final Set<PaymentProvider> swept = new HashSet<>();

  private Instant retryAt = Instant.MIN;

  RestoredAttemptSweep(
      Shard catalogue,
      Restores restores,
      Providers providers,
      OrderService orders,
      PaymentOrderAccess paymentOrders,
      PaymentProcessor payments) {
    this.catalogue = catalogue;
    this.restores = restores;
    this.providers = providers;
    this.orders = orders;
    this.paymentOrders = paymentOrders;
    this.payments = payments;
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(
        scheduler,
        INTERVAL_MILLIS,
        "restored-attempts",
        () -> sweepIfDue(scheduler.time().instant()));
  }

  private void sweepIfDue(Instant now) throws InterruptedException {
    Restores.StoredRestore latest = restores.latest();
    if (latest == null || !catalogue.status().leader() || now.isBefore(retryAt)) {
      return;
    }
    Instant from = Instant.ofEpochMilli(latest.restore().restorePointMillis()).minus(MARGIN);
    Instant to = Instant.ofEpochMilli(latest.restore().restoredMillis()).plus(MARGIN);
    retryAt = now.plus(RETRY_DELAY);
    for (PaymentProvider provider : providers.all()) {
      if (now.isBefore(to.plus(REPEATED_FOR)) && !swept.contains(provider)) {
        for (ListedAttempt attempt : provider.listAttempts(from, to)) {
          resume(provider, attempt);
        }
        swept.add(provider);
      }
    }
  }

  private void resume(PaymentProvider provider, ListedAttempt listedAttempt)
      throws InterruptedException {
    OrderName name = listedAttempt.charge().name();
    if (paymentOrders.isInAnotherCell(name)) {
      return;
    }
    OrderContext context = paymentOrders.findLatest(name);
    if (context == null) {
      if (returnsToOurPage(listedAttempt)) {
        provider.giveUp(listedAttempt.charge());
      }
    } else if (!wasPaidBy(context.order(), listedAttempt.attempt())
        && context.order().idempotencyId().equals(listedAttempt.charge().idempotencyId())) {
      PaymentAttempt attempt = listedAttempt.attempt();
      paymentOrders.submit(
          name,
          (event, order) ->
              new RecordPaymentAttempt(event, order, attempt.payment(), attempt.method()));
      payments.reconcileLater(name);
    }
  }

  private static boolean wasPaidBy(OrderView order, PaymentAttempt attempt) {
    return order.wasCaptured() && order.payment().equals(attempt.payment());
  }

  /** The event may be lost too, so every workspace's key is tried. */
  private boolean returnsToOurPage(ListedAttempt attempt) {
    OrderName name = attempt.charge().name();
    String group = EventDirectory.groupOf(name.event());
    return catalogue.read(ShardView::workspaces).stream()
        .map(workspace -> orders.keysOf(workspace.workspace()))
        .anyMatch(keys -> keys.isReturnUrl(group, name.reference(), attempt.returnUrl()));
  }
}
