package io.seatkeeper.server.api.payments;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.api.payments.DisputeStore.Lost;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.scheduling.PeriodicTask;

/**
 * Applies lost disputes to their orders once more: an earlier release kept the disputes and left
 * the money due. The node that leads the catalogue does so when it begins to.
 */
public final class LostDisputeBackfill {
  private static final long EVERY_MILLIS = 5000;

  private final Shard catalogue;
  private final DisputeStore store;
  private final PaymentNews news;
  private boolean done;

  public LostDisputeBackfill(Shard catalogue, DisputeStore store, PaymentNews news) {
    this.catalogue = catalogue;
    this.store = store;
    this.news = news;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "lost-disputes", this::look);
  }

  private void look() throws InterruptedException {
    if (!catalogue.status().leader()) {
      done = false;
    } else if (!done) {
      for (Lost lost : store.lost()) {
        news.dispute(lost.order(), lost.dispute());
      }
      done = true;
    }
  }
}
