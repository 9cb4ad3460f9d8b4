package io.seatkeeper.server.payment.tills;

import io.avaje.jsonb.Json;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.payment.tills.TillRequests.KeptTill;
import io.seatkeeper.server.payment.tills.TillRequests.TillSums;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.ShardReads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds up the {@link TillTotals} of all cells. */
final class ClusterTillTotals {
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final ShardRouter shards;
  private final Cells cells;
  private final TillTotals totals;
  private final DocumentStore<KeptTill> tills;
  private final TimeSource time;
  private final CellCall<Query, Sums> call;

  @Json
  record Query(String workspace, List<String> tills, boolean closed) {}

  @Json
  record Sums(Map<String, TillSums> byTill) {}

  ClusterTillTotals(
      ShardRouter shards,
      Cells cells,
      TillTotals totals,
      DocumentStore<KeptTill> tills,
      TimeSource time) {
    this.shards = shards;
    this.cells = cells;
    this.totals = totals;
    this.tills = tills;
    this.time = time;
    this.call = cells.define("till-sums", Query.class, Sums.class, this::sumInThisCell);
  }

  /** The current sums, by till. */
  Map<String, TillSums> sum(String workspace, List<String> ids) throws InterruptedException {
    return ids.isEmpty() ? Map.of() : sumInAllCells(new Query(workspace, ids, false));
  }

  /**
   * The sums of a closed till. Each cell counts only once its copy is closed, so a transaction is
   * either included or notices the closing.
   */
  TillSums sumClosed(String workspace, String id) throws InterruptedException {
    return sumInAllCells(new Query(workspace, List.of(id), true)).getOrDefault(id, TillSums.NONE);
  }

  private Map<String, TillSums> sumInAllCells(Query query) throws InterruptedException {
    Map<String, TillSums> sums = new HashMap<>();
    for (Sums part : call.onAll(query)) {
      part.byTill.forEach((till, tillSums) -> sums.merge(till, tillSums, TillSums::plus));
    }
    return sums;
  }

  private Sums sumInThisCell(Query query) throws InterruptedException {
    if (query.closed) {
      awaitClosing(query);
    }
    // The caller's causal token does not reach other cells.
    if (query.closed || cells.hasEventsElsewhere()) {
      ShardReads.catchUp(shards.eventShards(), CATCH_UP_TIMEOUT);
    }
    Map<String, TillSums> sums = new HashMap<>();
    query.tills.forEach(till -> sums.put(till, totals.sumForTill(query.workspace, till)));
    return new Sums(sums);
  }

  private void awaitClosing(Query query) throws InterruptedException {
    long beganNanos = time.nanos();
    while (query.tills.stream()
        .anyMatch(till -> tills.get(query.workspace, till).record().closedAt() == null)) {
      if (time.nanos() - beganNanos > CATCH_UP_TIMEOUT.toNanos()) {
        throw Problem.of(
                ProblemCode.NOT_CAUGHT_UP,
                "The till's closing has not reached every cell yet. Retry shortly.")
            .toException();
      }
      time.sleep(POLL_INTERVAL);
    }
  }
}
