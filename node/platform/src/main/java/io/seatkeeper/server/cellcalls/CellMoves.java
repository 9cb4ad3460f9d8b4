package io.seatkeeper.server.cellcalls;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellMove.Phase;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** This node's view of the catalogue's {@link CellMove} records. Lookups do not block. */
public final class CellMoves implements ChangeListener {
  /** The time for which a request waits for a hand-over before it is rejected. */
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  public static final Duration RETRY_INTERVAL = Duration.ofMillis(50);
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private final ShardRouter shards;
  private final TimeSource time;
  private final Map<String, CellMove> byGroup = new ConcurrentHashMap<>();
  private final Map<String, Long> handOverSinceNanos = new ConcurrentHashMap<>();
  private final List<Consumer<CellMove>> listeners = new CopyOnWriteArrayList<>();
  private final AtomicInteger catchingUp = new AtomicInteger();
  private final AtomicLong phaseChanges = new AtomicLong();
  private volatile long settledSinceNanos;
  private @Nullable Cursor cursor;

  CellMoves(ShardRouter shards, TimeSource time) {
    this.shards = shards;
    this.time = time;
    this.settledSinceNanos = time.nanos() - Duration.ofDays(1).toNanos();
    var _ = shards.catalogue().subscribe(this);
    refresh();
  }

  public @Nullable CellMove find(String group) {
    return byGroup.get(group);
  }

  /** {@code HOME} for a group that has never moved from or to this cell. */
  public Phase phaseOf(String group) {
    CellMove move = find(group);
    return move == null ? Phase.HOME : move.phase();
  }

  /** Whether a group is on its way from or to this cell, or has left it. */
  public boolean isMovingOrAway(String group) {
    return phaseOf(group) != Phase.HOME;
  }

  /** Whether a group's data may be changed here, as it still may while it is first copied. */
  public boolean isWritable(String group) {
    return phaseOf(group).isWritable();
  }

  public boolean isAnyArriving() {
    return all().stream().anyMatch(move -> move.phase() == Phase.INCOMING);
  }

  /** A group that is at rest on a local shard, after its move here or an aborted move away. */
  public record Resumed(String group, String shard) {}

  /** The listener must not block. */
  public void onResumed(Consumer<Resumed> listener) {
    addListener(move -> {
      if (move.phase() == Phase.HOME) {
        listener.accept(new Resumed(move.group(), move.shard()));
      }
    });
  }

  public Collection<CellMove> all() {
    return Collections.unmodifiableCollection(byGroup.values());
  }

  /** Calls a listener, which must not block, whenever a move enters a phase. */
  public void addListener(Consumer<CellMove> listener) {
    listeners.add(listener);
  }

  public long phaseChanges() {
    return phaseChanges.get();
  }

  /**
   * The time since a group was last handed over; negative during a hand-over. Responses of several
   * cells cover each group once if every cell has been settled since before the first was asked.
   */
  public long settledMillis() {
    return handOverSinceNanos.isEmpty() && catchingUp.get() == 0
        ? Duration.ofNanos(time.nanos() - settledSinceNanos).toMillis()
        : -1;
  }

  /** The age of the oldest unfinished hand-over; 0 for none. */
  public long pausedSeconds() {
    return handOverSinceNanos.keySet().stream().mapToLong(this::pausedSeconds).max().orElse(0);
  }

  public long pausedSeconds(String group) {
    long now = time.nanos();
    return Duration.ofNanos(now - handOverSinceNanos.getOrDefault(group, now)).toSeconds();
  }

  /** Whether a request that has failed should be routed again. */
  public static boolean isCausedByMove(Problem problem) {
    return problem.is(Rejection.GROUP_FROZEN) || problem.is(Rejection.GROUP_MOVED);
  }

  public static ProblemException moving(String group) {
    return Problem.of(Rejection.GROUP_FROZEN, group).toException();
  }

  /** The error for a request that needs all cells during a hand-over. */
  public static ProblemException unsettled() {
    return moving("of another event");
  }

  @Override
  public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
    if (!shards.cells().isEmpty()) {
      refresh();
    }
  }

  @Override
  public void onReplaced(long index) {
    refresh();
  }

  public void refresh() {
    try {
      shards.catalogue().read(this::update).forEach(this::onPhaseChanged);
    } catch (ShardException _) {
      // The node is stopping, or loading a snapshot.
    }
  }

  /** Returns the moves whose phase has changed. */
  private synchronized List<CellMove> update(ShardView view) {
    boolean starting = cursor == null;
    Changes<DocumentKey> changes = view.indexes().changedDocuments(cursor);
    cursor = changes.next();
    List<DocumentKey> keys = changes.keys();
    List<StoredDocument> documents =
        keys == null
            ? ClusterDocuments.oldestFirst(view, CellMove.KIND.prefix())
            : keys.stream()
                .filter(key -> CellMove.KIND.matches(key.name()))
                .flatMap(key -> Stream.ofNullable(view.document(key.workspace(), key.name())))
                .toList();
    List<CellMove> changedMoves = new ArrayList<>();
    for (StoredDocument document : documents) {
      CellMove move = CellMove.parse(document);
      CellMove before = byGroup.put(move.group(), move);
      if (!starting
          && (before == null || before.phase() != move.phase() || before.epoch() != move.epoch())) {
        phaseChanges.incrementAndGet();
        catchingUp.incrementAndGet();
        changedMoves.add(move);
      }
      if (move.phase().isHandOver()) {
        handOverSinceNanos.putIfAbsent(move.group(), time.nanos());
      } else {
        handOverSinceNanos.remove(move.group());
      }
    }
    return changedMoves;
  }

  /** This node's replica of the group's shard may be behind its catalogue. */
  private void onPhaseChanged(CellMove move) {
    Thread.startVirtualThread(() -> {
      try {
        Objects.requireNonNullElse(shards.named(move.shard()), shards.catalogue())
            .awaitLatest(CATCH_UP)
            .handle((_, _) -> true)
            .join();
      } finally {
        settledSinceNanos = time.nanos();
        catchingUp.decrementAndGet();
      }
    });
    listeners.forEach(listener -> listener.accept(move));
  }
}
