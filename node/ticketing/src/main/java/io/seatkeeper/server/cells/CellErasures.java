package io.seatkeeper.server.cells;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cell.CellChannels;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellMove.Phase;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.personaldata.buyers.ErasedRecords;
import io.seatkeeper.server.personaldata.retention.InvoiceRetention;
import io.seatkeeper.server.personaldata.store.Erasure;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Copies the traces of erasures from the other cells, and repeats those that this cell has lost in
 * a restore (ADR 0081). A trace moves with its group, so the group's home lacks one only after a
 * restore. Runs on one node of a cell.
 */
public final class CellErasures {
  private static final String CALL = "erasures";
  private static final long INTERVAL_MILLIS = 5_000;
  private static final int PAGE = 500;

  /** The home's own trace may have expired by its clock, and must not look lost. */
  private static final long EXPIRY_MARGIN_MILLIS = Duration.ofDays(1).toMillis();

  private final Cells cells;
  private final Shard catalogue;
  private final PersonalDataStore personalData;
  private final InvoiceRetention invoices;
  private final TimeSource time;
  private final CellCall<After, Traces> call;

  /** By cell: the revision up to which its traces are known. A restored cell has a new id. */
  private final Map<UUID, Long> copiedUntil = new HashMap<>();

  private long phaseChanges;

  @Json
  record After(long revision) {}

  @Json
  record Trace(String workspace, long revision, long endsWallMillis, Erasure erasure) {}

  /** The next traces by revision; empty at the end. */
  @Json
  record Traces(List<Trace> page) {}

  public CellErasures(
      Cells cells,
      Shard catalogue,
      PersonalDataStore personalData,
      InvoiceRetention invoices,
      TimeSource time) {
    this.cells = cells;
    this.catalogue = catalogue;
    this.personalData = personalData;
    this.invoices = invoices;
    this.time = time;
    this.call = cells.define(CALL, After.class, Traces.class, this::list);
    cells.registry().channels().allowWhileDetached(CALL);
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.onceReadyThenEvery(
        scheduler,
        INTERVAL_MILLIS,
        "cell-erasures",
        personalData::isOpen,
        this::runRound,
        this::runRound);
  }

  /** A page ends with a whole revision. */
  private Traces list(After after) {
    List<PersonalDataRecord> records =
        catalogue.read(ShardView::workspaces).stream()
            .flatMap(
                workspace -> personalData.scan(workspace.workspace(), Erasure.KIND, "").stream())
            .filter(record -> record.revision() > after.revision)
            .sorted(Comparator.comparingLong(PersonalDataRecord::revision))
            .toList();
    long last = records.size() > PAGE ? records.get(PAGE).revision() : Long.MAX_VALUE;
    return new Traces(
        records.stream()
            .takeWhile(record -> record.revision() <= last)
            .map(record ->
                new Trace(
                    record.workspace(),
                    record.revision(),
                    record.endsWallMillis(),
                    Erasure.KIND.parse(record)))
            .toList());
  }

  private void runRound() throws InterruptedException {
    if (cells.directory().others().isEmpty()
        || !personalData.isLeader()
        || !personalData.isReviewing()) {
      return;
    }
    // A group that leaves takes its traces along, so they are copied again.
    long phaseCount = cells.moves().phaseChanges();
    if (phaseCount != phaseChanges) {
      copiedUntil.clear();
      phaseChanges = phaseCount;
    }
    CellChannels channels = cells.registry().channels();
    for (Cell cell : cells.directory().others()) {
      // A restored cell does not watch the others until it is attached.
      if (!channels.isAttached() || channels.isReachable(cell)) {
        PeriodicTask.runLoggingFailure("cell-erasures", () -> copyFrom(cell));
      }
    }
  }

  private void copyFrom(Cell cell) throws InterruptedException {
    List<Trace> traces = new ArrayList<>();
    long revision = copiedUntil.getOrDefault(cell.cluster(), 0L);
    for (List<Trace> page = pageOf(cell, revision);
        !page.isEmpty();
        page = pageOf(cell, revision)) {
      traces.addAll(page);
      revision = page.getLast().revision;
    }
    // An invoice may have been kept first, and removed later.
    traces.sort(Comparator.comparingLong(trace -> trace.erasure.atWallMillis()));
    if (adopt(traces)) {
      copiedUntil.put(cell.cluster(), revision);
    }
  }

  /** Empty if the cell does not respond, or runs an earlier release. */
  private List<Trace> pageOf(Cell cell, long revision) throws InterruptedException {
    Traces traces = call.onReachable(List.of(cell), new After(revision)).get(cell);
    return traces == null ? List.of() : traces.page;
  }

  /** Returns false if some must wait for the end of a move. */
  private boolean adopt(List<Trace> traces) throws InterruptedException {
    boolean complete = true;
    List<PersonalDataChange> copies = new ArrayList<>();
    // Reading a group scans all records.
    Map<String, List<PersonalDataRecord>> groups = new HashMap<>();
    for (Trace trace : traces) {
      String group = trace.erasure.group();
      Phase phase = group == null ? Phase.HOME : cells.moves().phaseOf(group);
      PersonalDataRecord knownTrace = personalData.knownTrace(trace.workspace, trace.erasure);
      if (!phase.isSettled()) {
        complete = false;
      } else if (trace.erasure.isLaterThan(knownTrace)
          && trace.endsWallMillis > time.millis() + EXPIRY_MARGIN_MILLIS) {
        if (group != null && isHome(group)) {
          if (repeat(
              trace, groups.computeIfAbsent(group, personalData.fences()::recordsOf), knownTrace)) {
            groups.remove(group);
          }
        } else {
          copies.add(store(trace, knownTrace, false));
        }
      }
    }
    for (List<PersonalDataChange> batch :
        copies.stream().gather(Gatherers.windowFixed(PAGE)).toList()) {
      personalData.apply(batch);
    }
    return complete;
  }

  private boolean isHome(String group) {
    ShardPlacementView placement = catalogue.read(view -> view.placement(group));
    return placement != null && Cell.ofPlacement(placement).isEmpty();
  }

  private static PersonalDataChange store(
      Trace trace, @Nullable PersonalDataRecord knownTrace, boolean isHome) {
    return Erasure.KIND.put(
        trace.workspace,
        trace.erasure.traceKey(),
        knownTrace == null ? 0 : knownTrace.revision(),
        trace.endsWallMillis,
        trace.erasure.inCell(isHome));
  }

  /** Returns whether it has added an invoice to the group's records. */
  private boolean repeat(
      Trace trace, List<PersonalDataRecord> records, @Nullable PersonalDataRecord knownTrace)
      throws InterruptedException {
    List<PersonalDataRecord> erasedRecords =
        ErasedRecords.among(records, Set.of(trace.erasure.erasedName(trace.workspace)));
    List<PersonalDataChange> changes = new ArrayList<>(List.of(store(trace, knownTrace, true)));
    for (PersonalDataRecord record : erasedRecords) {
      changes.add(
          PersonalDataChange.erase(
              record.workspace(), record.kind(), record.key(), PersonalDataChange.ANY_REVISION));
    }
    if (trace.erasure.invoiceKept()) {
      changes.addAll(invoices.keepAmong(erasedRecords));
    }
    personalData.apply(changes);
    return trace.erasure.invoiceKept() && !erasedRecords.isEmpty();
  }
}
