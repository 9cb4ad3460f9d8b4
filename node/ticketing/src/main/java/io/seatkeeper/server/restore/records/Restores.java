package io.seatkeeper.server.restore.records;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.state.auditlog.Timeline;
import io.seatkeeper.server.state.pending.PendingDecisions;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The restores in this cluster's past, and whether it is quarantined. A restore needs a new data
 * directory, so once a node has seen its cluster released, nothing here changes any more.
 */
public final class Restores implements PendingDecisions, Timeline {
  private static final JsonType<RestoreRecord> RECORD = Json.lenientType(RestoreRecord.class);

  private final Shard catalogue;
  private final LaterSales laterSales;
  private volatile @Nullable List<StoredRestore> settled;
  private volatile boolean quarantined;

  /** A record with the workspace that stores it. */
  public record StoredRestore(String workspace, RestoreRecord restore) {}

  public Restores(Shard catalogue) {
    this.catalogue = catalogue;
    this.laterSales =
        new LaterSales((workspace, prefix) ->
            list().isEmpty() && LaterSales.KIND.matches(prefix)
                ? List.of()
                : catalogue.read(view -> view.documents(workspace, prefix)));
  }

  public LaterSales laterSales() {
    return laterSales;
  }

  /** The latest restore; null if there was none. */
  public @Nullable StoredRestore latest() {
    List<StoredRestore> restores = list();
    return restores.isEmpty() ? null : restores.getLast();
  }

  public boolean isQuarantined() {
    StoredRestore latest = latest();
    return latest != null && latest.restore.quarantined();
  }

  /** The last result of {@link #isQuarantined}. Takes no lock. */
  public boolean wasQuarantined() {
    return quarantined;
  }

  /** Neither in a quarantine, nor while this node's catalogue is still empty. */
  @Override
  public boolean mayContactOutside() {
    return !isQuarantined() && settled != null;
  }

  @Override
  public boolean isPending(String workspace, String group, String reference) {
    return laterSales.findPending(workspace, group, reference) != null;
  }

  @Override
  public boolean isOnHold(OrderView order) {
    return laterSales.isOnHold(order);
  }

  @Override
  public boolean hasPendingOrders(String workspace) {
    return laterSales.listPending(workspace).findAny().isPresent();
  }

  @Override
  public List<AuditRecord> historyOf(OrderView order, List<AuditRecord> records) {
    return laterSales.withHistory(order, records);
  }

  @Override
  public boolean hasBreak() {
    return !list().isEmpty();
  }

  @Override
  public boolean predatesLastBreak(long wallMillis) {
    StoredRestore latest = latest();
    return latest != null && wallMillis <= latest.restore.restoredMillis();
  }

  @Override
  public boolean isAbandoned(long wallMillis) {
    return list().stream().anyMatch(entry -> entry.restore.isInAbandonedPeriod(wallMillis));
  }

  @Override
  public int seriesAt(long wallMillis) {
    int series = 0;
    for (StoredRestore entry : list()) {
      series = entry.restore.restoredMillis() < wallMillis ? entry.restore.series() : series;
    }
    return series;
  }

  private List<StoredRestore> list() {
    List<StoredRestore> cachedList = settled;
    return cachedList == null ? catalogue.read(this::read) : cachedList;
  }

  private List<StoredRestore> read(ShardView view) {
    List<StoredRestore> restores =
        view.workspaces().stream()
            .flatMap(workspace ->
                view.documents(workspace.workspace(), RestoreRecord.KIND.prefix()).stream())
            .sorted(Comparator.comparingLong(StoredDocument::revision))
            .map(document ->
                new StoredRestore(
                    document.workspace(), RECORD.fromJson(document.bytes().toArray())))
            .toList();
    quarantined = !restores.isEmpty() && restores.getLast().restore.quarantined();
    if (!quarantined && !view.workspaces().isEmpty()) {
      settled = restores;
    }
    return restores;
  }
}
