package io.seatkeeper.server.payment.disputes;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.payment.disputes.DisputeStore.LostDispute;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.pending.PendingDecisions;

/**
 * Reapplies lost disputes to their orders, because release {@code d66dcf37} stored the disputes but
 * left the refunds due. Runs when a node becomes the catalogue's leader, and until a restore's
 * later sales are decided, because their orders are skipped meanwhile.
 */
public final class LegacyDisputeBackfill {
  private static final long INTERVAL_MILLIS = 5000;

  private final Shard catalogue;
  private final DisputeStore store;
  private final PaymentNews news;
  private final PendingDecisions decisions;
  private boolean done;

  public LegacyDisputeBackfill(
      Shard catalogue, DisputeStore store, PaymentNews news, PendingDecisions decisions) {
    this.catalogue = catalogue;
    this.store = store;
    this.news = news;
    this.decisions = decisions;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, INTERVAL_MILLIS, "lost-disputes", this::backfillIfLeader);
  }

  private void backfillIfLeader() throws InterruptedException {
    if (!catalogue.status().leader()) {
      done = false;
    } else if (!done) {
      boolean decided =
          catalogue.read(ShardView::workspaces).stream()
              .noneMatch(workspace -> decisions.hasPendingOrders(workspace.workspace()));
      for (LostDispute lost : store.listLost()) {
        news.dispute(lost.order(), lost.dispute());
      }
      done = decided;
    }
  }
}
