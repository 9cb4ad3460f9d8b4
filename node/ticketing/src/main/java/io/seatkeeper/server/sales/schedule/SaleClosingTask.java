package io.seatkeeper.server.sales.schedule;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SetSaleEnded;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.watch.EventVisit;
import io.seatkeeper.server.state.watch.EventWatcher;
import io.seatkeeper.server.state.watch.Triggers;
import java.time.Instant;

/**
 * Closes sales at the end time set in their event details, and reopens them when that moves to the
 * future. Runs on each shard's leader, using the log's wall time; a new leader catches up.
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
              followSalesEnd(visit);
              return null;
            })
        .start(scheduler);
  }

  /** Commands are not awaited: the next round checks whether they have taken effect. */
  private void followSalesEnd(EventVisit visit) {
    // Archived details have not changed since the sale last followed them.
    Show show = details.findResident(visit.workspace(), visit.key()).orElse(null);
    if (show == null) {
      return;
    }
    long end =
        show.saleEndsAt() == null
            ? Long.MAX_VALUE
            : Instant.parse(show.saleEndsAt()).toEpochMilli();
    Shard shard = visit.shard();
    boolean isLogged = end <= shard.read(ShardView::wallMillis);
    boolean isDue = isLogged || end <= time.millis();
    if (!isDue && visit.matches((_, event) -> event.sale().mayReopen())) {
      var _ = shard.submit(Request.unkeyed(new SetSaleEnded(visit.number(), false)));
      visit.repeatAt(EventVisit.NEXT_ROUND);
    } else if (show.saleEndsAt() != null
        && !visit.isArchived()
        && visit.matches((_, event) -> event.sale().state() != SaleState.CLOSED)) {
      visit.repeatAt(end);
      if (isDue) {
        // An idle log's time stands still. A tick advances it to the voters' agreed time.
        var _ = shard.submit(Request.unkeyed(isLogged ? closingCommand(visit) : new Tick()));
      }
    }
  }

  private static Command closingCommand(EventVisit visit) {
    return VersionedFeature.SAFE_CHANGES.isEnabledAt(visit.shard().read(ShardView::featureVersion))
        ? new SetSaleEnded(visit.number(), true)
        : new SetSaleState(visit.number(), SaleState.CLOSED);
  }
}
