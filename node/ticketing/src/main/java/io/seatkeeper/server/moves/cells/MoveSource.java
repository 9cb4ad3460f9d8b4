package io.seatkeeper.server.moves.cells;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.Binary;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMove.Phase;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.moves.cells.MoveMessages.Chunk;
import io.seatkeeper.server.moves.cells.MoveMessages.MoveId;
import io.seatkeeper.server.moves.cells.MoveMessages.Offer;
import io.seatkeeper.server.personaldata.store.GroupFences;
import io.seatkeeper.server.personaldata.store.GroupFences.Fence;
import io.seatkeeper.server.personaldata.store.GroupFences.State;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands groups over to other cells (ADR 0071). */
record MoveSource(
    Cells cells,
    MoveLog log,
    GroupDocuments documents,
    GroupFences fences,
    List<MoveParticipant> participants,
    MoveDestination destination,
    Supplier<String> feedCursor,
    TimeSource time) {
  private static final Logger LOG = LoggerFactory.getLogger(MoveSource.class);

  /** Lets emails that are being sent finish, so that the destination does not repeat them. */
  private static final Duration MAIL_DRAIN = Duration.ofMillis(1500);

  /** Rounds of copying before the freeze, unless one leaves little to do. */
  private static final int MAX_ROUNDS = 5;

  private static final long MAX_PAUSE_SECONDS = 30;

  /**
   * Runs a move until the group is active at the destination. After a failure, its record says what
   * to undo.
   */
  void handOver(ShardPlacementView placement, Cell to, boolean pinned) throws InterruptedException {
    String group = placement.group();
    MoveId id = new MoveId(group, placement.movingEpoch());
    CellMove before = log.latest(group);
    if (before != null && before.epoch() >= id.epoch()) {
      throw MoveLog.superseded();
    }
    CellMove move =
        log.advance(
            before,
            CellMove.after(
                before, group, id.epoch(), Phase.COPYING, to.number(), placement.shard()));
    long beganNanos = time.nanos();
    Shard shard = log.shardOf(move);
    for (MoveParticipant participant : participants) {
      participant.prepareMove(readGroup(shard, group));
    }
    List<Long> incarnations =
        Stream.concat(
                move.origin().incarnations().stream(), Stream.of(shard.status().incarnation()))
            .distinct()
            .toList();
    var _ =
        destination.offer.on(
            to,
            new Offer(
                id,
                cells.directory().self(),
                placement.epoch(),
                log.version(),
                incarnations,
                pinned));
    if (fences.recordsOf(group).stream().anyMatch(MailOutbox.UNSENT::matches)) {
      time.sleepUntil(beganNanos + MAIL_DRAIN.toNanos());
    }
    GroupCopy copy =
        new GroupCopy(
            id,
            log.shards(),
            documents,
            fences,
            participants,
            batch -> {
              requireShortPause(group);
              return destination.batch.on(to, batch);
            });
    for (int round = 0; round < MAX_ROUNDS; round++) {
      if (copy.sendChanges(readGroup(shard, group), null) == 1) {
        break;
      }
    }

    log.send(shard, new Command.FreezeGroup(group, id.epoch(), to.placementName()));
    long frozenNanos = time.nanos();
    MovingGroup frozenGroup = readGroup(shard, group);
    move = log.advance(move, move.in(Phase.FROZEN).withEvents(frozenGroup.numbers()));
    if (!fences.replace(
        group,
        fence -> fence.map(Fence::epoch).orElse(0L) < id.epoch(),
        new Fence(State.FROZEN, id.epoch(), 0),
        List.of())) {
      throw MoveLog.superseded();
    }
    var _ = copy.sendChanges(frozenGroup, feedCursor.get());
    commit(move, to);
    LOG.info(
        "Group {} moved to the cell {}; it was frozen for {} ms",
        group,
        to.name(),
        Duration.ofNanos(time.nanos() - frozenNanos).toMillis());
  }

  private void requireShortPause(String group) {
    if (cells.moves().pausedSeconds(group) >= MAX_PAUSE_SECONDS) {
      throw Problem.of(
              ProblemCode.UNAVAILABLE, "The transfer was too slow, so sales were resumed here.")
          .toException();
    }
  }

  private MovingGroup readGroup(Shard shard, String group) {
    log.catchUp();
    return log.readGroup(shard, group);
  }

  private void commit(CellMove move, Cell to) throws InterruptedException {
    PlacementGroupExport export = log.shardOf(move).export(move.group(), move.epoch());
    if (export == null) {
      throw MoveLog.superseded();
    }
    List<Bytes> chunks = export.chunks();
    CellMove committingMove = move.in(Phase.COMMITTING);
    for (int number = 0; number < chunks.size(); number++) {
      requireShortPause(move.group());
      if (number == chunks.size() - 1) {
        log.advance(move, committingMove);
      }
      var _ =
          destination.chunk.on(
              to,
              new Chunk(
                  idOf(move),
                  move.epoch(),
                  number,
                  chunks.size(),
                  Binary.of(chunks.get(number).toArray())));
    }
    log.advance(committingMove, committingMove.in(Phase.DEPARTED));
  }

  /**
   * Asks for the outcome of a commit whose response was lost. The group stays frozen until it is
   * known.
   */
  CellMove resolve(CellMove move) throws InterruptedException {
    Cell to = cells.directory().find(move.peer()).orElse(null);
    boolean arrived = to != null && destination.decide.on(to, idOf(move)).arrived();
    return log.advance(move, move.in(arrived ? Phase.DEPARTED : Phase.ABORTING));
  }

  /** Needs no other cell. */
  CellMove resume(CellMove aborting) throws InterruptedException {
    fences.lift(aborting.group(), aborting.epoch());
    log.send(log.shardOf(aborting), new Command.UnfreezeGroup(aborting.group(), aborting.epoch()));
    log.send(log.catalogue(), new Command.AbandonMove(aborting.group(), aborting.epoch()));
    return log.advance(aborting, aborting.in(Phase.HOME));
  }

  static MoveId idOf(CellMove move) {
    return new MoveId(move.group(), move.epoch());
  }
}
