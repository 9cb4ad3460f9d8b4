package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.backup.BackupContents;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.restore.laterchanges.BackupEvents.LocatedEvent;
import io.seatkeeper.server.restore.reconciliation.WithheldSeats;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterOrder;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import io.seatkeeper.server.restore.records.LaterSale.LaterStep;
import io.seatkeeper.server.restore.records.LaterSales;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Stores the sales after the restore point as pending, and takes their seats off sale. */
public final class LaterSalePlan {
  private final OfflineCluster cluster;
  private final BackupEvents restored;
  private final LaterEvents events;
  private final LaterReturns returns;
  private final int series;
  private final LaterSales abandoned;
  private final Map<String, List<AuditRecord>> changes = new HashMap<>();

  /**
   * @param events has recreated what the sales need
   */
  public LaterSalePlan(
      OfflineCluster cluster,
      BackupContents end,
      BackupEvents laterEvents,
      LaterEvents events,
      int series) {
    this.cluster = cluster;
    this.restored = new BackupEvents(cluster.contents);
    this.events = events;
    this.returns = new LaterReturns(cluster, restored);
    this.series = series;
    this.abandoned = new LaterSales(end.catalogue()::documents);
    for (AuditRecord record : end.changes()) {
      LocatedEvent event = laterEvents.find(record.change().event());
      String reference =
          switch (record.change()) {
            case OrderChanged order -> order.order();
            case ObjectChanged place -> place.order();
            case EventChanged _ -> "";
          };
      if (event != null) {
        changes
            .computeIfAbsent(event.event().group() + "/" + reference, _ -> new ArrayList<>())
            .add(record);
      }
    }
  }

  /**
   * Ends or confirms the orders that were open at the restore point and did not stay so. Otherwise
   * they would expire, and their shops would be told that a paid order had.
   */
  public static void closeOpenOrders(
      OfflineCluster cluster, BackupEvents restoredEvents, BackupEvents laterEvents)
      throws IOException {
    for (LocatedEvent end : laterEvents.all()) {
      LocatedEvent start = restoredEvents.find(end.event().event());
      if (start == null || start.event().archived()) {
        continue;
      }
      for (OrderView after : end.orders().get()) {
        OrderView openOrder = start.shard().order(end.event().event(), after.reference());
        if (openOrder != null
            && openOrder.state() == OrderState.OPEN
            && after.state() != OrderState.OPEN) {
          String payment =
              after.payment().isEmpty()
                  ? LaterSale.BY_RESTORE
                  : OrderPayment.bookingReference(after);
          var _ =
              cluster.tryApply(
                  start.log(),
                  OrderOperations.closingCommand(end.event().event(), openOrder, after, payment));
        }
      }
    }
  }

  public void store(List<SaleDifference> differences) throws IOException {
    for (WorkspaceView workspaceView : cluster.catalogue().workspaces()) {
      String workspace = workspaceView.workspace();
      store(
          workspace,
          differences.stream()
              .filter(difference -> difference.event().workspace().equals(workspace))
              .toList());
    }
  }

  private void store(String workspace, List<SaleDifference> differences) throws IOException {
    List<LaterSale> sales = differences.stream().map(this::saleOf).toList();
    Set<String> keys = sales.stream().map(LaterSale::key).collect(Collectors.toSet());
    Map<String, List<LaterSale>> documents = new TreeMap<>();
    for (LaterSale sale : sales) {
      String document = LaterSales.documentOf(sale.reference());
      if (!documents.containsKey(document)) {
        documents.put(document, retainEarlierSales(workspace, document, keys));
      }
    }
    for (SaleDifference difference : differences) {
      returns.replayReturns(difference);
    }
    for (LaterSale sale : sales) {
      withholdPlaces(sale);
    }
    for (int i = 0; i < sales.size(); i++) {
      // A returned standing place may have been withdrawn or resold above.
      OrderView before = differences.get(i).before();
      boolean seller = before != null && !before.annotations().tickets().offeredTickets().isEmpty();
      LaterSale sale = seller ? saleOf(differences.get(i)) : sales.get(i);
      Objects.requireNonNull(documents.get(LaterSales.documentOf(sale.reference()))).add(sale);
    }
    for (Map.Entry<String, List<LaterSale>> document : documents.entrySet()) {
      cluster.storeDocument(
          LaterSales.storeCommand(
              workspace, document.getKey(), DocumentCommand.ANY_REVISION, document.getValue()));
    }
  }

  /** A sale replaces the one that an earlier restore has left pending for the same order. */
  private List<LaterSale> retainEarlierSales(
      String workspace, String document, Set<String> replaced) throws IOException {
    List<LaterSale> keptSales = new ArrayList<>();
    for (LaterSale earlierSale :
        new LaterSales(cluster.catalogue()::documents).read(workspace, document).sales()) {
      LocatedEvent home = restored.find(earlierSale.event());
      if (!earlierSale.pending() || !replaced.contains(earlierSale.key())) {
        keptSales.add(earlierSale);
      } else if (home != null) {
        applyBookings(home, WithheldSeats.release(home.shard(), earlierSale));
        applyCommands(home, WithheldSeats.unblock(home.shard(), List.of(earlierSale)));
      }
    }
    return keptSales;
  }

  private LaterSale saleOf(SaleDifference difference) {
    EventView event = difference.event();
    boolean lost =
        difference.events().stream().anyMatch(number -> events.restoredNumber(number) == 0);
    OrderView after = difference.after();
    OrderView order = after == null ? null : events.renumberEvents(after);
    return new LaterSale(
        series,
        event.group(),
        difference.reference(),
        events.restoredNumber(event.event()),
        event.key(),
        difference.changeKind(),
        order == null ? null : LaterOrder.of(order, SaleDifference.findOrder(restored, order)),
        difference.places().stream()
            .map(place ->
                new LaterPlace(
                    events.restoredNumber(place.event()),
                    place.object(),
                    place.label(),
                    place.before(),
                    place.after(),
                    place.channels()))
            .toList(),
        after == null ? List.of() : orderHistory(after),
        true,
        lost ? "Its event was created after the restore point, and could not be recreated." : "");
  }

  private List<LaterStep> orderHistory(OrderView order) {
    List<AuditRecord> records =
        changes.getOrDefault(order.group() + "/" + order.reference(), List.of()).stream()
            .sorted(Comparator.comparingLong(AuditRecord::wallMillis))
            .toList();
    return abandoned.withHistory(order, records).stream()
        .map(record -> LaterStep.of(record, events.restoredNumber(record.change().event())))
        .filter(Objects::nonNull)
        .toList();
  }

  /** Standing places for which there is no room are withheld when another sale frees them. */
  private void withholdPlaces(LaterSale sale) throws IOException {
    LocatedEvent home = restored.find(sale.event());
    if (home == null) {
      return;
    }
    ShardView shard = home.shard();
    for (LaterPlace place : sale.places()) {
      int shortfall = WithheldSeats.missingQuantity(shard, sale, place);
      if (shortfall > returns.withholdableQuantity(shard, sale, place)) {
        releaseHolds(home, place);
      }
      int quantity = Math.min(shortfall, returns.withholdableQuantity(shard, sale, place));
      if (quantity > 0 && WithheldSeats.isArea(shard, place)) {
        applyCommands(home, List.of(WithheldSeats.withhold(shard, sale, place, quantity)));
      }
    }
    applyCommands(home, WithheldSeats.block(shard, sale));
  }

  /** The engine refuses to release what an order that is still open needs. */
  private void releaseHolds(LocatedEvent home, LaterPlace place) throws IOException {
    EventView event = WithheldSeats.eventOf(home.shard(), place);
    int object = place.object();
    if (event == null || (event.venue().areaOf(object) >= 0 && event.areaHeld(object) == 0)) {
      return;
    }
    List<AreaShareView> holds =
        event.venue().areaOf(object) < 0
            ? List.of(new AreaShareView("", event.token(object), "", 1))
            : event.areaShares(object);
    for (AreaShareView hold : holds) {
      if (hold.token() != 0) {
        Selection selection =
            Selection.withQuantities(
                place.event(), new int[] {object}, new int[] {hold.quantity()});
        var _ =
            cluster.tryApply(home.log(), new ReleaseObjects(hold.token(), "", List.of(selection)));
      }
    }
  }

  private void applyBookings(LocatedEvent home, List<RestoredBooking> bookings) throws IOException {
    applyCommands(home, List.of(new RestoreBookings(home.event().event(), List.of(), bookings)));
  }

  private void applyCommands(LocatedEvent home, List<? extends Command> commands)
      throws IOException {
    for (Command command : commands) {
      if (cluster.tryApply(home.log(), command) instanceof Rejected rejection) {
        cluster.losses.add(
            "Seats of %s could not be withheld: %s"
                .formatted(home.event().key(), Problem.of(rejection).detail()));
      }
    }
  }
}
