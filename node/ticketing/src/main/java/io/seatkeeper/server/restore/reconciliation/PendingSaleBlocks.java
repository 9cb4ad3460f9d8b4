package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.events.deletion.UndeleteListener;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Corrects the blocks of an event that has missed decisions on its later sales. */
public final class PendingSaleBlocks implements UndeleteListener {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  private final Shard catalogue;
  private final Restores restores;
  private final CommandDispatcher dispatcher;

  public PendingSaleBlocks(Shard catalogue, Restores restores, CommandDispatcher dispatcher) {
    this.catalogue = catalogue;
    this.restores = restores;
    this.dispatcher = dispatcher;
  }

  /** A deleted event can be neither blocked nor unblocked, so both are done now. Idempotent. */
  @Override
  public void afterUndelete(EventMetadata event) throws InterruptedException {
    if (restores.latest() != null) {
      ShardReads.catchUp(List.of(catalogue), CATCH_UP);
    }
    List<LaterSale> pendingSales =
        restores
            .laterSales()
            .listPending(event.workspace())
            .filter(sale -> sale.group().equals(event.group()))
            .toList();
    Set<String> validReasons = reasonsOf(pendingSales);
    Predicate<String> isStale =
        reason -> WithheldSeats.isReplaceable(reason) && !validReasons.contains(reason);
    for (UpdateObjects command :
        event.shard().read(view -> reassign(view, event.number(), pendingSales, isStale))) {
      var _ = dispatcher.submit(event, Request.unkeyed(command));
    }
  }

  /**
   * Passes each block of a decided sale to a pending one that lacks places there, or ends it. What
   * staff have unblocked stays so.
   *
   * @param pendingSales all of the event's placement group
   */
  static List<UpdateObjects> handOver(
      ShardView shard, int event, List<LaterSale> decidedSales, List<LaterSale> pendingSales) {
    return reassign(shard, event, pendingSales, reasonsOf(decidedSales)::contains);
  }

  private static Set<String> reasonsOf(List<LaterSale> sales) {
    return sales.stream().map(LaterSale::blockReason).collect(Collectors.toSet());
  }

  private static List<UpdateObjects> reassign(
      ShardView shard, int number, List<LaterSale> pendingSales, Predicate<String> isStale) {
    EventView event = shard.event(number);
    if (event == null || event.deleted()) {
      return List.of();
    }
    Map<Integer, String> blocks = neededBlocks(shard, number, pendingSales);
    List<ObjectUpdate> updates = new ArrayList<>();
    for (int object = 0; object < event.venue().objectCount(); object++) {
      String current = event.blockReason(object);
      String reason = blocks.getOrDefault(object, "");
      if (!reason.equals(current)
          && isStale.test(current)
          && !event.venue().object(object).isRemoved()) {
        updates.add(WithheldSeats.blockUpdate(object, reason));
      }
    }
    return WithheldSeats.updateCommands(number, updates);
  }

  /** By object, the block reason of the first sale that lacks places there. */
  private static Map<Integer, String> neededBlocks(
      ShardView shard, int event, List<LaterSale> pendingSales) {
    Map<Integer, String> reasons = new HashMap<>();
    for (LaterSale sale : pendingSales) {
      for (LaterPlace place : sale.places()) {
        if (place.event() == event && WithheldSeats.shortfall(shard, sale, place) > 0) {
          reasons.putIfAbsent(place.object(), sale.blockReason());
        }
      }
    }
    return reasons;
  }
}
