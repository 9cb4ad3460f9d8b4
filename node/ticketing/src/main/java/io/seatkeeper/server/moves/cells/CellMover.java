package io.seatkeeper.server.moves.cells;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMove.Phase;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.moves.cells.MoveMessages.MoveId;
import io.seatkeeper.server.personaldata.store.GroupFences.Fence;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves groups to other cells, one at a time, on the catalogue's leader. Every second it also ends
 * the moves that a failure has interrupted.
 */
public final class CellMover {
  private static final Logger LOG = LoggerFactory.getLogger(CellMover.class);
  private static final long EVERY_MILLIS = 1000;

  private final Cells cells;
  private final PersonalDataStore personalData;
  private final Map<String, String> errors = new HashMap<>();
  private final MoveLog log;
  private final MoveSource source;
  private final GroupEraser eraser;
  private final HomeGossip gossip;
  private final CellCall<MoveId, Running> isRunning;
  private final ReentrantLock driving = new ReentrantLock(true);
  private final LongAdder finished = new LongAdder();
  private final LongAdder aborted = new LongAdder();

  /** The personal data's revision and the count of phase changes at the last check of fences. */
  private List<Long> fencesCheckedAt = List.of();

  @Json
  record Running(boolean value) {}

  CellMover(
      MoveSource source,
      GroupEraser eraser,
      HomeGossip gossip,
      MetricRegistry metrics,
      PersonalDataStore personalData) {
    this.personalData = personalData;
    this.cells = source.cells();
    this.log = source.log();
    this.source = source;
    this.eraser = eraser;
    this.gossip = gossip;
    this.isRunning =
        cells.define(
            "move-running",
            MoveId.class,
            Running.class,
            id -> {
              CellMove move = log.latest(id.group());
              return new Running(
                  move != null && move.epoch() == id.epoch() && !move.phase().isSettled());
            });
    metrics.counter("cell.moves", "Groups that this node has moved to another cell", finished::sum);
    metrics.counter(
        "cell.moves.aborted", "Moves to another cell that this node has aborted", aborted::sum);
    metrics.gauge(
        "cell.move.paused.seconds",
        "Age of the oldest unfinished hand-over of a group to another cell",
        () -> cells.moves().pausedSeconds());
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "cell-moves", this::recover);
  }

  /**
   * Returns the name of the cell to ask instead, or an empty string once the group is at the
   * destination.
   */
  String moveForOperator(String group, String cellName) throws InterruptedException {
    Cell to =
        cells.directory().active().stream()
            .filter(cell -> cell.name().equals(cellName))
            .findFirst()
            .orElseThrow(() ->
                new PeerRejectedException("There is no cell " + cellName + ". See 'admin cells'."));
    ShardPlacementView placement = log.placement(group);
    if (placement == null && cells.directory().isPrimary()) {
      throw new PeerRejectedException(
          "There is no group "
              + group
              + ". A group is the part of an event's key before the dot; see 'admin groups'.");
    }
    int self = cells.directory().self();
    int home = placement == null ? Cell.PRIMARY : Cell.ofPlacement(placement).orElse(self);
    try {
      if (home != self) {
        return cells.numbered(home).name();
      }
      if (to.number() != self) {
        move(group, to, true);
      }
      return "";
    } catch (ProblemException | ShardException e) {
      throw new PeerRejectedException(
          "Group "
              + group
              + (cells.moves().phaseOf(group) == Phase.COMMITTING
                  ? " is paused until the destination responds: "
                  : " was not moved: ")
              + describe(Problems.of(e)));
    }
  }

  /** The API's advice on idempotency keys does not apply to an operator. */
  private static String describe(Problem problem) {
    return problem.code().equals(ProblemCode.CELL_UNAVAILABLE.name())
        ? "The cell "
            + String.join(", ", Objects.requireNonNull(problem.objects()))
            + " cannot be reached. Repeat the command later."
        : problem.detail();
  }

  /** Returns once the group is active at the destination. */
  void move(String group, Cell to, boolean pinned) throws InterruptedException {
    driving.lockInterruptibly();
    try {
      log.requireSpace();
      gossip.requirePrimary();
      settle(group);
      if (Cell.ofPlacement(log.placement(group)).isPresent()
          || !cells.registry().channels().isReachable(to)) {
        throw Cells.unavailable(to).toException();
      }
      log.send(log.catalogue(), new Command.BeginMove(group, to.placementName()));
      RuntimeException failure = null;
      try {
        source.handOver(Objects.requireNonNull(log.placement(group)), to, pinned);
      } catch (ProblemException | ShardException e) {
        failure = e;
      }
      trySettle(group);
      if (failure != null && Cell.ofPlacement(log.placement(group)).isEmpty()) {
        throw failure;
      }
      gossip.spread();
    } finally {
      driving.unlock();
    }
  }

  List<String> unfinishedWork() {
    return Stream.concat(
            cells.moves().all().stream()
                .filter(move -> !move.phase().isSettled())
                .map(move -> "Group " + move.group() + " is still being erased."),
            source.participants().stream()
                .flatMap(participant -> participant.unfinishedWork().stream()))
        .toList();
  }

  private void trySettle(String group) throws InterruptedException {
    try {
      settle(group);
      errors.remove(group);
    } catch (RuntimeException e) {
      String error = Problems.of(e).detail();
      if (!error.equals(errors.put(group, error))) {
        LOG.warn(
            "The move of group {} is stuck in the phase {}; will retry: {}",
            group,
            cells.moves().phaseOf(group),
            error);
      }
    }
  }

  private void recover() throws InterruptedException {
    if (cells.directory().isEmpty()) {
      return;
    }
    cells.moves().refresh();
    if (!log.catalogue().isLedHere() || !driving.tryLock()) {
      return;
    }
    try {
      Set<String> groups = new TreeSet<>();
      cells.moves().all().stream()
          .filter(move -> !move.phase().isSettled())
          .forEach(move -> groups.add(move.group()));
      log.catalogue()
          .read(view -> view.indexes().movingPlacements())
          .forEach(placement -> groups.add(placement.group()));
      for (String group : groups) {
        trySettle(group);
      }
      gossip.spread();
      List<Long> now = List.of(personalData.latestRevision(), cells.moves().phaseChanges());
      if (!now.equals(fencesCheckedAt)) {
        liftStrayFences();
        fencesCheckedAt = now;
      }
    } finally {
      driving.unlock();
    }
  }

  /**
   * Takes a move that nobody is driving to its end, unless that needs a cell that does not respond.
   */
  private void settle(String group) throws InterruptedException {
    CellMove move = log.latest(group);
    ShardPlacementView placement = log.placement(group);
    OptionalInt to = Cell.ofShard(placement == null ? null : placement.movingTo());
    if (placement != null
        && to.isPresent()
        && (move == null || move.epoch() < placement.movingEpoch())) {
      move =
          log.advance(
              move,
              CellMove.after(
                  move,
                  group,
                  placement.movingEpoch(),
                  Phase.ABORTING,
                  to.getAsInt(),
                  placement.shard()));
    }
    while (move != null) {
      move = nextStep(move);
    }
  }

  private @Nullable CellMove nextStep(CellMove move) throws InterruptedException {
    return switch (move.phase()) {
      case HOME, AWAY -> null;
      // After a restore, the move may have gone on in the lost history.
      case COPYING, FROZEN ->
          cells.registry().channels().isAttached()
              ? log.advance(move, move.in(Phase.ABORTING))
              : null;
      case COMMITTING -> source.resolve(move);
      case ABORTING -> count(aborted, source.resume(move));
      case DEPARTED -> count(finished, eraser.removeFromShard(move));
      case ERASING -> {
        eraser.eraseData(move);
        yield log.advance(move, move.in(Phase.AWAY));
      }
      case INCOMING -> endIfAbandoned(move);
    };
  }

  private static CellMove count(LongAdder counter, CellMove move) {
    counter.increment();
    return move;
  }

  private @Nullable CellMove endIfAbandoned(CellMove incoming) throws InterruptedException {
    Cell from = cells.directory().find(incoming.peer()).orElse(null);
    MoveId id = MoveSource.idOf(incoming);
    // Without a response the copy is discarded too: that is always safe, and the source resumes.
    if (from != null && isRunning.onReachable(List.of(from), id).containsValue(new Running(true))) {
      return null;
    }
    var _ = source.destination().decide(id);
    return log.latest(id.group());
  }

  /** A deposed leader or a restore can leave a fence on a group that is at home. */
  private void liftStrayFences() throws InterruptedException {
    for (Map.Entry<String, Fence> fence : source.fences().all().entrySet()) {
      String group = fence.getKey();
      if (cells.moves().phaseOf(group) == Phase.HOME) {
        CellMove move = log.latest(group);
        if (move == null || move.phase() == Phase.HOME) {
          source.fences().lift(group, fence.getValue().epoch());
        }
      }
    }
  }
}
