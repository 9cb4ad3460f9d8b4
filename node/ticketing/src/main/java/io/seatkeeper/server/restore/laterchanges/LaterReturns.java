package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.restore.laterchanges.BackupEvents.LocatedEvent;
import io.seatkeeper.server.restore.reconciliation.AreaForecast;
import io.seatkeeper.server.restore.reconciliation.WithheldSeats;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Withholding a returned standing place resells it. This limits that to the tickets that were
 * really resold.
 */
final class LaterReturns {
  private final OfflineCluster cluster;
  private final BackupEvents restored;
  private final Set<Ticket> resold = new HashSet<>();

  private record Ticket(String order, int event, int object, int ordinal) {
    Ticket(String order, TicketChange change) {
      this(order, change.event(), change.object(), change.ordinal());
    }
  }

  LaterReturns(OfflineCluster cluster, BackupEvents restored) {
    this.cluster = cluster;
    this.restored = restored;
  }

  /** Notes an order's later resales, and repeats its later withdrawals. */
  void replayReturns(SaleDifference difference) throws IOException {
    OrderView before = difference.before();
    OrderView after = difference.after();
    if (before == null || after == null) {
      return;
    }
    TicketHistory laterHistory = after.annotations().tickets();
    laterHistory
        .changesOf(TicketAction.RESELL)
        .forEach(ticket -> resold.add(new Ticket(after.reference(), ticket)));
    for (TicketChange ticket : before.annotations().tickets().offeredTickets()) {
      LocatedEvent home = restored.find(ticket.event());
      if (home != null
          && home.event().venue().areaOf(ticket.object()) >= 0
          && !resold.contains(new Ticket(after.reference(), ticket))
          && laterHistory.offerOf(ticket.event(), ticket.object(), ticket.ordinal()) == null) {
        var _ =
            cluster.tryApply(
                home.log(),
                new OrderCommand.ChangeTicket(
                    ticket.event(),
                    before.reference(),
                    TicketAction.WITHDRAW_RETURN,
                    ticket.object(),
                    ticket.ordinal(),
                    ticket.ticketType(),
                    before.corrections().count(),
                    0));
      }
    }
  }

  /** The free quantity that can be withheld. The engine resells the oldest offers first. */
  int withholdableQuantity(ShardView shard, LaterSale sale, LaterPlace place) {
    EventView event = WithheldSeats.eventOf(shard, place);
    if (event == null || !WithheldSeats.isArea(shard, place)) {
      return WithheldSeats.freeQuantity(shard, place);
    }
    long keptCount =
        event.returnOffers(place.object(), false).stream()
            .dropWhile(offer -> resold.contains(new Ticket(offer.order(), offer.ticket())))
            .count();
    return new AreaForecast(event, place.object(), (int) keptCount)
        .withholdableQuantity(
            WithheldSeats.allocations(shard, sale, place, sale.withheldReference()));
  }
}
