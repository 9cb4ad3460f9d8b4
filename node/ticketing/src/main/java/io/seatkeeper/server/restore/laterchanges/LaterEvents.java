package io.seatkeeper.server.restore.laterchanges;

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
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.ArchivedDocuments;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.server.accounting.receipts.ReceiptNumbers;
import io.seatkeeper.server.api.kinds.StoredData;
import io.seatkeeper.server.events.seatingcharts.CapacityOverrides;
import io.seatkeeper.server.restore.laterchanges.BackupEvents.LocatedEvent;
import io.seatkeeper.server.state.commands.ShardProvisioner;
import io.seatkeeper.server.state.events.Workspaces;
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
public final class LaterEvents {
  private final OfflineCluster cluster;
  private final BackupEvents restored;
  private final BackupEvents later;
  private final ShardView laterCatalogue;

  /** By the number at the end of the backup; 0 for an event that cannot be recreated. */
  private final Map<Integer, Integer> numbers = new HashMap<>();

  public LaterEvents(
      OfflineCluster cluster, BackupEvents restored, BackupEvents later, ShardView laterCatalogue) {
    this.cluster = cluster;
    this.restored = restored;
    this.later = later;
    this.laterCatalogue = laterCatalogue;
  }

  /** The number that an event has in the restored cluster; 0 if it could not be recreated. */
  int restoredNumber(int event) {
    return numbers.getOrDefault(event, event);
  }

  boolean isRestored(int event) {
    return restored.find(event) != null || numbers.getOrDefault(event, 0) != 0;
  }

  /** Recreates an event, unless the restore point has it or it was purged before that. */
  public void recreateIfMissing(int event) throws IOException {
    LocatedEvent end = later.find(event);
    if (end != null && restored.find(event) == null && !numbers.containsKey(event)) {
      int number = recreate(end);
      numbers.put(event, number);
      String intro =
          "The event %s was created after the restore point and has sales. "
              .formatted(end.event().key());
      if (number == 0) {
        cluster.losses.add(
            intro + "It cannot be recreated, because its workspace, key or seating chart differs.");
      } else {
        cluster.notices.add(
            intro
                + "It is recreated %s, without blocks or channels."
                    .formatted(
                        end.event().sale().isUnannounced()
                            ? "as a draft"
                            : "with its sale paused"));
      }
    }
  }

  /** Names the later events that no sale has needed. */
  public void reportDropped() {
    for (LocatedEvent end : later.all()) {
      EventView event = end.event();
      if (restored.find(event.event()) == null
          && !numbers.containsKey(event.event())
          && !event.deleted()) {
        cluster.notices.add(
            "The event %s was created after the restore point, has no sales, and is not restored."
                .formatted(event.key()));
      }
    }
  }

  private int recreate(LocatedEvent end) throws IOException {
    EventView event = end.event();
    WorkspaceView workspace = Workspaces.findOrNull(cluster.catalogue(), event.workspace());
    ChartView chart = end.shard().chart(event.workspace(), event.chart(), event.chartVersion());
    boolean keyTaken =
        cluster.contents.logs().values().stream()
            .anyMatch(shard -> shard.eventByKey(event.key()) != null);
    if (workspace == null || chart == null || keyTaken || !ensureChart(DataDirectory.MAIN, chart)) {
      return 0;
    }
    keepOwnCapacityFromNewEvents(event);
    String log = placeGroup(end);
    if (Workspaces.findOrNull(cluster.shard(log), event.workspace()) == null) {
      cluster.apply(log, ShardProvisioner.workspaceCopyCommand(workspace));
    }
    CreateEvent create =
        new CreateEvent(
            event.workspace(),
            event.key(),
            event.name(),
            event.chart(),
            event.chartVersion(),
            event.settings(),
            event.sale().isUnannounced());
    if (!ensureChart(log, chart) || cluster.tryApply(log, create) instanceof Rejected) {
      return 0;
    }
    int number = Objects.requireNonNull(cluster.shard(log).eventByKey(event.key())).event();
    if (!event.sale().isUnannounced()) {
      cluster.apply(log, new SetSaleState(number, SaleState.PAUSED));
    }
    cluster.apply(log, new SetPrices(number, event.prices()));
    copyDocuments(event, number);
    return number;
  }

  /** A version with one event's capacities must not be the latest, which new events get. */
  private void keepOwnCapacityFromNewEvents(EventView event) throws IOException {
    String workspace = event.workspace();
    ChartView latest = laterCatalogue.chart(workspace, event.chart());
    ChartView restoredLatest =
        Objects.requireNonNull(cluster.catalogue().chart(workspace, event.chart()));
    if (latest != null
        && restoredLatest.version() == event.chartVersion()
        && laterCatalogue.document(workspace, CapacityOverrides.KIND.prefix() + event.key())
            != null) {
      var _ = ensureChart(DataDirectory.MAIN, latest);
    }
  }

  /** The shard for an event's group. */
  private String placeGroup(LocatedEvent end) throws IOException {
    Set<String> logs = cluster.contents.logs().keySet();

    ShardPlacementView placement = cluster.catalogue().placement(end.event().group());
    if (placement != null) {
      return placement.shard();
    }
    String log = logs.contains(end.log()) ? end.log() : Collections.max(logs);
    cluster.apply(DataDirectory.MAIN, new PlaceGroup(end.event().group(), log));
    return log;
  }

  /** Copies a chart version to a log if it is missing. Returns whether the log's copy matches. */
  private boolean ensureChart(String log, ChartView chart) throws IOException {
    if (cluster.shard(log).chart(chart.workspace(), chart.chart(), chart.version()) == null) {
      for (CopyChartChunk chunk : ShardProvisioner.chartCopyCommands(chart.workspace(), chart)) {
        var _ = cluster.tryApply(log, chunk);
      }
    }
    ChartView existingChart =
        cluster.shard(log).chart(chart.workspace(), chart.chart(), chart.version());
    return existingChart != null
        && Arrays.equals(
            VenueCodec.encode(existingChart.venue()), VenueCodec.encode(chart.venue()));
  }

  private void copyDocuments(EventView event, int number) throws IOException {
    StoredDocument series =
        laterCatalogue.document(event.workspace(), ReceiptNumbers.SERIES.prefix() + event.event());
    if (series != null) {
      cluster.copyDocument(series, ReceiptNumbers.SERIES.prefix() + number);
    }
    for (StoredDocument document : candidateDocuments(event)) {
      if (!event.deleted() && StoredData.KINDS.belongsToEvent(document.name(), event.key())) {
        cluster.copyDocument(document, document.name());
      }
    }
  }

  /** The documents in memory and those of the event's archive; no other archive is opened. */
  private List<StoredDocument> candidateDocuments(EventView event) {
    ShardView.Indexes indexes = laterCatalogue.indexes();
    List<StoredDocument> documents =
        new ArrayList<>(indexes.residentDocuments(event.workspace(), ""));
    String name = ArchiveCommand.nameOfDocuments(event.workspace(), event.key());
    if (indexes.archive(name) instanceof ArchivedDocuments archive) {
      for (ArchivedDocuments.Prefix folder : archive.prefixes()) {
        documents.addAll(
            laterCatalogue.documentWithParts(event.workspace(), folder.name() + event.key()));
      }
    }
    return documents;
  }

  /** An order with the numbers that its events have in the restored cluster. */
  OrderView renumberEvents(OrderView order) {
    if (order.events().stream().noneMatch(numbers::containsKey)) {
      return order;
    }
    OrderAnnotations marks = order.annotations();
    return new OrderView(
        order.workspace(),
        order.group(),
        order.reference(),
        order.token(),
        order.buyer(),
        order.state(),
        order.currency(),
        renumberEvents(order.lines()),
        order.orderFee(),
        order.total(),
        order.payByLogMillis(),
        order.openedWallMillis(),
        order.changedWallMillis(),
        order.idempotencyId(),
        order.payment(),
        order.refund(),
        order.isCorrected()
            ? order.ledger().with(renumberEvents(order.corrections()))
            : order.ledger(),
        new OrderAnnotations(
            marks.code(),
            restoredNumber(marks.codeEvent()),
            marks.discount(),
            marks.prolonged(),
            marks.receipt(),
            marks.receiptSeries(),
            marks.paid(),
            marks.note(),
            marks.extendedUntilWallMillis(),
            new TicketHistory(
                marks.tickets().changes().stream()
                    .map(change -> change.withEvent(restoredNumber(change.event())))
                    .toList()),
            marks.attempt(),
            marks.link(),
            marks.issued() == null ? null : marks.issued().withEvents(this::restoredNumber)));
  }

  private OrderCorrectionHistory renumberEvents(OrderCorrectionHistory corrections) {
    return new OrderCorrectionHistory(
        corrections.count(),
        restoredNumber(corrections.firstEvent()),
        corrections.charged(),
        renumberEvents(corrections.returned()),
        corrections.adjustments().stream()
            .map(entry -> new Adjustment(restoredNumber(entry.event()), entry.amount()))
            .toList(),
        corrections.retainedAtEnd());
  }

  private List<OrderLine> renumberEvents(List<OrderLine> lines) {
    return lines.stream().map(line -> line.withEvent(restoredNumber(line.event()))).toList();
  }
}
