package io.seatkeeper.server.api.money;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.api.money.DisputeBook.Lost;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.work.Upkeep;

/**
 * Tells orders of disputes that their organisers have lost, once more: an earlier release kept the
 * disputes and left the money due. The node that leads the catalogue does so when it begins to.
 */
public final class LostDisputeRound {
  private static final long EVERY_MILLIS = 5000;

  private final Shard catalogue;
  private final DisputeBook book;
  private final PaymentNews news;
  private boolean done;

  public LostDisputeRound(Shard catalogue, DisputeBook book, PaymentNews news) {
    this.catalogue = catalogue;
    this.book = book;
    this.news = news;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return Upkeep.every(scheduler, EVERY_MILLIS, "lost-disputes", this::look);
  }

  private void look() throws InterruptedException {
    if (!catalogue.status().leader()) {
      done = false;
    } else if (!done) {
      for (Lost lost : book.lost()) {
        news.dispute(lost.order(), lost.dispute());
      }
      done = true;
    }
  }
}
