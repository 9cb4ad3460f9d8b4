package io.seatkeeper.server.api.inventory.shows;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Closes sales at the end time set in their event details. Runs on each shard's leader, using the
 * log's wall time; a new leader closes any that are overdue.
 */
public final class SaleClosingTask {
  private static final long EVERY_MILLIS = 1000;

  private final TimeSource time;
  private final ShardRouter shards;
  private final EventSchedule schedule;

  public SaleClosingTask(ShardRouter shards, EventSchedule schedule, TimeSource time) {
    this.shards = shards;
    this.schedule = schedule;
    this.time = time;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "sale-ender", this::closeDueSales);
  }

  private void closeDueSales() {
    Map<DocumentKey, Instant> saleEnds = schedule.saleEnds();
    for (Shard shard : saleEnds.isEmpty() ? List.<Shard>of() : shards.eventShards()) {
      if (shard.status().leader()) {
        for (Command end : shard.read(view -> dueCommands(view, saleEnds))) {
          var _ = shard.submit(Request.unkeyed(end));
        }
      }
    }
  }

  /**
   * Returns commands for the sales that are due by the log's time. An idle log's time stands still,
   * so if a sale is due only by the local clock, a tick advances it to the voters' agreed time.
   */
  private List<Command> dueCommands(ShardView view, Map<DocumentKey, Instant> saleEnds) {
    Instant logged = Instant.ofEpochMilli(view.wallMillis());
    Instant own = time.instant();
    List<Command> ends = new ArrayList<>();
    boolean late = false;
    for (EventView event : view.residentEvents()) {
      Instant end =
          event.sale().state() == SaleState.CLOSED
              ? null
              : saleEnds.get(new DocumentKey(event.workspace(), event.key()));
      if (end != null && !end.isAfter(logged)) {
        ends.add(new SetSaleState(event.event(), SaleState.CLOSED));
      } else {
        late |= end != null && !end.isAfter(own);
      }
    }
    return ends.isEmpty() && late ? List.of(new Tick()) : ends;
  }
}
