package io.seatkeeper.server.state.placement;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.Binary;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.files.tables.RowBatches;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.events.ShardReads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves this cell's part of each {@link CellExport}, page by page. */
final class ExportCursors<T> {
  static final Duration IDLE_TIMEOUT = Duration.ofMinutes(3);

  private static final int MAX_OPEN = 16;
  private static final int PAGE_ROWS = 2_000;

  /** Leaves time for the background budget's pause before the call times out. */
  private static final long PAGE_NANOS = Duration.ofSeconds(1).toNanos();

  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private final ShardRouter shards;
  private final BackgroundBudget.Share budget;
  private final TimeSource time;
  private final CellExport.Source<T> source;
  private final BiConsumer<PeerWriter, T> writer;
  private final Map<String, Cursor> cursors = new ConcurrentHashMap<>();

  /**
   * @param id chosen by the caller, so that a repeated call replaces its cursor
   */
  @Json
  record Open(String id, String workspace, String filter) {}

  @Json
  record Opened(int cell, List<String> columns, Page first) {}

  /**
   * @param page the next one, or the current one again
   */
  @Json
  record Read(String id, int page) {}

  @Json
  record Page(Binary rows, boolean last) {}

  @Json
  record Close(String id) {}

  ExportCursors(
      ShardRouter shards,
      BackgroundBudget.Share budget,
      TimeSource time,
      CellExport.Source<T> source,
      BiConsumer<PeerWriter, T> writer) {
    this.shards = shards;
    this.budget = budget;
    this.time = time;
    this.source = source;
    this.writer = writer;
  }

  Opened open(Open request) throws InterruptedException {
    cursors.remove(request.id);
    if (cursors.size() >= MAX_OPEN) {
      throw Problems.overloaded(2).toException();
    }
    ShardReads.catchUp(shards.shards(), CATCH_UP);
    Set<PlacementGroupView> moves = movedGroups();
    RowBatches<T> rows = source.open(request.workspace, request.filter);
    Cursor cursor = new Cursor(rows.batches(), moves);
    Page first = cursor.read(0);
    if (!first.last) {
      cursors.put(request.id, cursor);
      expireWhenIdle(request.id);
    }
    return new Opened(shards.cells().self(), rows.columns(), first);
  }

  Page read(Read request) throws InterruptedException {
    Cursor cursor = cursors.get(request.id);
    if (cursor == null) {
      throw Problem.of(
              ProblemCode.UNAVAILABLE,
              "The export has expired, or a cell has changed its leader. Download it again.")
          .toException();
    }
    budget.awaitTurn();
    return cursor.read(request.page);
  }

  Empty close(Close request) {
    cursors.remove(request.id);
    return new Empty();
  }

  private void expireWhenIdle(String id) {
    PeriodicTask.after(
        time,
        IDLE_TIMEOUT.toMillis(),
        () -> {
          Cursor cursor = cursors.get(id);
          if (cursor != null && time.nanos() - cursor.readNanos < IDLE_TIMEOUT.toNanos()) {
            expireWhenIdle(id);
          } else {
            cursors.remove(id);
          }
        });
  }

  /** Every step of a move changes its group's state or epoch on a shard. */
  private Set<PlacementGroupView> movedGroups() {
    return shards.eventShards().stream()
        .flatMap(shard -> shard.read(ShardView::groups).stream())
        .collect(Collectors.toSet());
  }

  private final class Cursor {
    private final Iterator<List<T>> batches;
    private final Set<PlacementGroupView> movesAtStart;
    private Iterator<T> batch = Collections.emptyIterator();
    private int number = -1;
    private @Nullable Page page;
    private volatile long readNanos;

    Cursor(Iterator<List<T>> batches, Set<PlacementGroupView> movesAtStart) {
      this.batches = batches;
      this.movesAtStart = movesAtStart;
    }

    synchronized Page read(int requestedNumber) {
      readNanos = time.nanos();
      if (requestedNumber == number + 1) {
        number = requestedNumber;
        // A page that fails has consumed rows, so a repeated call must fail too.
        page = null;
        page = budget.charge(this::nextPage);
      }
      if (page == null || requestedNumber != number) {
        throw new IllegalStateException("page " + requestedNumber + " cannot be read");
      }
      return page;
    }

    private boolean hasMore() {
      return batch.hasNext() || batches.hasNext();
    }

    private Page nextPage() {
      List<T> rows = new ArrayList<>();
      try {
        while (hasMore() && rows.size() < PAGE_ROWS && time.nanos() - readNanos < PAGE_NANOS) {
          if (batch.hasNext()) {
            rows.add(batch.next());
          } else {
            batch = batches.next().iterator();
          }
        }
      } catch (RuntimeException e) {
        requireNoMove();
        throw e;
      }
      boolean last = !hasMore();
      requireNoMove();
      return new Page(Binary.of(new PeerWriter().list(rows, writer).toBytes()), last);
    }

    private void requireNoMove() {
      for (PlacementGroupView group : movedGroups()) {
        if (!movesAtStart.contains(group)) {
          throw Problem.of(Rejection.GROUP_MOVED, group.group()).toException();
        }
      }
    }
  }
}
