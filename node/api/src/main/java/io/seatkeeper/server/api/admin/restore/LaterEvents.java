package io.seatkeeper.server.api.admin.restore;

import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command.CopyChartChunk;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.order.OrderAnnotations;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderCorrectionHistory.Adjustment;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.state.ArchivedDocuments;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.server.api.admin.kinds.StoredData;
import io.seatkeeper.server.api.admin.restore.BackupEvents.Located;
import io.seatkeeper.server.api.shop.receipts.ReceiptNumbers;
import io.seatkeeper.server.rebalance.ShardProvisioner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Recreates the events that were created after the restore point and have sales, paused, so that
 * those sales can be applied. Such an event gets a new number.
 */
final class LaterEvents {
  private final OfflineCluster cluster;
  private final BackupEvents restored;
  private final BackupEvents later;
  private final ShardView laterCatalogue;

  /** By the number at the end of the backup; 0 for an event that cannot be recreated. */
  private final Map<Integer, Integer> numbers = new HashMap<>();

  LaterEvents(
      OfflineCluster cluster, BackupEvents restored, BackupEvents later, ShardView laterCatalogue) {
    this.cluster = cluster;
    this.restored = restored;
    this.later = later;
    this.laterCatalogue = laterCatalogue;
  }

  /** The number that an event has in the restored cluster; 0 if it could not be recreated. */
  int numberOf(int event) {
    return numbers.getOrDefault(event, event);
  }

  boolean has(int event) {
    return restored.find(event) != null || numbers.getOrDefault(event, 0) != 0;
  }

  /** Recreates an event, unless the restore point has it or it was purged before that. */
  void require(int event) throws IOException {
    Located end = later.find(event);
    if (end != null && restored.find(event) == null && !numbers.containsKey(event)) {
      int number = create(end);
      numbers.put(event, number);
      cluster.notices.add(
          "The event %s was created after the restore point and has sales. "
                  .formatted(end.event().key())
              + (number == 0
                  ? "It cannot be recreated, because its workspace, key or seating chart differs."
                  : "It is recreated with its sale paused, without blocks or channels."));
    }
  }

  private int create(Located end) throws IOException {
    EventView event = end.event();
    WorkspaceView workspace = OfflineCluster.workspace(cluster.catalogue(), event.workspace());
    ChartView chart = end.shard().chart(event.workspace(), event.chart(), event.chartVersion());
    boolean keyTaken =
        cluster.contents.logs().values().stream()
            .anyMatch(shard -> shard.eventByKey(event.key()) != null);
    if (workspace == null || chart == null || keyTaken || !provide(DataDirectory.MAIN, chart)) {
      return 0;
    }
    String log = place(end);
    if (OfflineCluster.workspace(cluster.shard(log), event.workspace()) == null) {
      cluster.apply(log, ShardProvisioner.copyOf(workspace));
    }
    CreateEvent create =
        new CreateEvent(
            event.workspace(),
            event.key(),
            event.name(),
            event.chart(),
            event.chartVersion(),
            event.settings());
    if (!provide(log, chart) || cluster.attempt(log, create) instanceof Refused) {
      return 0;
    }
    int number = Objects.requireNonNull(cluster.shard(log).eventByKey(event.key())).event();
    cluster.apply(log, new SetSaleState(number, SaleState.PAUSED));
    cluster.apply(log, new SetPrices(number, event.prices()));
    copyDocuments(event, number);
    return number;
  }

  /** The shard for an event's group. */
  private String place(Located end) throws IOException {
    Set<String> logs = cluster.contents.logs().keySet();

    ShardPlacementView placed = cluster.catalogue().placement(end.event().group());
    if (placed != null) {
      return placed.shard();
    }
    String log = logs.contains(end.log()) ? end.log() : Collections.max(logs);
    cluster.apply(DataDirectory.MAIN, new PlaceGroup(end.event().group(), log));
    return log;
  }

  /** Copies a chart version to a log if it is missing. Returns whether the log's copy matches. */
  private boolean provide(String log, ChartView chart) throws IOException {
    if (cluster.shard(log).chart(chart.workspace(), chart.chart(), chart.version()) == null) {
      for (CopyChartChunk chunk : ShardProvisioner.chunksOf(chart.workspace(), chart)) {
        var _ = cluster.attempt(log, chunk);
      }
    }
    ChartView there = cluster.shard(log).chart(chart.workspace(), chart.chart(), chart.version());
    return there != null
        && Arrays.equals(VenueCodec.encode(there.venue()), VenueCodec.encode(chart.venue()));
  }

  private void copyDocuments(EventView event, int number) throws IOException {
    StoredDocument series =
        laterCatalogue.paper(event.workspace(), ReceiptNumbers.SERIES.prefix() + event.event());
    if (series != null) {
      cluster.copy(series, ReceiptNumbers.SERIES.prefix() + number);
    }
    for (StoredDocument document : candidates(event)) {
      if (!event.deleted() && StoredData.KINDS.belongsToEvent(document.name(), event.key())) {
        cluster.copy(document, document.name());
      }
    }
  }

  /** The documents in memory and those of the event's archive; no other archive is opened. */
  private List<StoredDocument> candidates(EventView event) {
    ShardView.Indexes indexes = laterCatalogue.indexes();
    List<StoredDocument> all = new ArrayList<>(indexes.residentDocuments(event.workspace(), ""));
    String name = ArchiveCommand.nameOfDocuments(event.workspace(), event.key());
    if (indexes.archive(name) instanceof ArchivedDocuments archive) {
      for (ArchivedDocuments.Folder folder : archive.folders()) {
        all.addAll(laterCatalogue.withParts(event.workspace(), folder.name() + event.key()));
      }
    }
    return all;
  }

  /** An order with the numbers that its events have in the restored cluster. */
  OrderView renumbered(OrderView order) {
    if (order.events().stream().noneMatch(numbers::containsKey)) {
      return order;
    }
    OrderAnnotations marks = order.marks();
    return new OrderView(
        order.workspace(),
        order.group(),
        order.reference(),
        order.token(),
        order.buyer(),
        order.state(),
        order.currency(),
        renumbered(order.lines()),
        order.orderFee(),
        order.total(),
        order.payByLogMillis(),
        order.openedWallMillis(),
        order.changedWallMillis(),
        order.idempotencyId(),
        order.payment(),
        order.refund(),
        order.isCorrected() ? order.ledger().with(renumbered(order.corrections())) : order.ledger(),
        new OrderAnnotations(
            marks.code(),
            numberOf(marks.codeEvent()),
            marks.saved(),
            marks.prolonged(),
            marks.receipt(),
            marks.receiptSeries(),
            marks.failedRefunds(),
            marks.note(),
            marks.extendedUntilWallMillis(),
            new TicketHistory(
                marks.tickets().changes().stream()
                    .map(change -> change.in(numberOf(change.event())))
                    .toList())));
  }

  private OrderCorrectionHistory renumbered(OrderCorrectionHistory corrections) {
    return new OrderCorrectionHistory(
        corrections.count(),
        numberOf(corrections.firstEvent()),
        corrections.charged(),
        renumbered(corrections.returned()),
        corrections.adjustments().stream()
            .map(each -> new Adjustment(numberOf(each.event()), each.amount()))
            .toList(),
        corrections.keptAtEnd(),
        corrections.payments());
  }

  private List<OrderLine> renumbered(List<OrderLine> lines) {
    return lines.stream()
        .map(
            line ->
                new OrderLine(
                    numberOf(line.event()),
                    line.object(),
                    line.quantity(),
                    line.ticketType(),
                    line.price(),
                    line.fee(),
                    line.typeName()))
        .toList();
  }
}
