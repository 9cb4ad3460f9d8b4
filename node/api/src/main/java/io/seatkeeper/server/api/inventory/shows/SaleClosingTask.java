package io.seatkeeper.server.api.inventory.shows;

import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.watch.EventVisit;
import io.seatkeeper.server.api.inventory.watch.EventWatcher;
import io.seatkeeper.server.api.inventory.watch.Triggers;
import java.time.Instant;

/**
 * Closes sales at the end time set in their event details. Runs on each shard's leader, using the
 * log's wall time; a new leader closes any that are overdue.
 */
public final class SaleClosingTask {
  private final TimeSource time;
  private final ShardRouter shards;
  private final DocumentStore<Show> details;

  public SaleClosingTask(ShardRouter shards, DocumentStore<Show> details, TimeSource time) {
    this.shards = shards;
    this.details = details;
    this.time = time;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return EventWatcher.onShardLeaders(
            "sale-ender",
            shards,
            time,
            Triggers.of(EventDetailsStore.KIND),
            (visit, _) -> {
              closeIfDue(visit);
              return null;
            })
        .start(scheduler);
  }

  private void closeIfDue(EventVisit visit) {
    String endsAt =
        !visit.isArchived() && visit.matches((_, event) -> event.sale().state() != SaleState.CLOSED)
            ? details.getResident(visit.workspace(), visit.key()).saleEndsAt()
            : null;
    if (endsAt == null) {
      return;
    }
    long end = Instant.parse(endsAt).toEpochMilli();
    // Once that has passed, every round checks whether the command has taken effect.
    visit.repeatAt(end);
    Shard shard = visit.shard();
    if (end <= shard.read(ShardView::wallMillis)) {
      var _ = shard.submit(Request.unkeyed(new SetSaleState(visit.number(), SaleState.CLOSED)));
    } else if (end <= time.millis()) {
      // An idle log's time stands still. A tick advances it to the voters' agreed time.
      var _ = shard.submit(Request.unkeyed(new Tick()));
    }
  }
}
