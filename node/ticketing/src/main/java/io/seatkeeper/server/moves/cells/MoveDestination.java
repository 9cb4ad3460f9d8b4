package io.seatkeeper.server.moves.cells;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.coordination.AddedShards;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMove.Phase;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.cells.GlobalDataReplicator;
import io.seatkeeper.server.moves.cells.MoveMessages.Batch;
import io.seatkeeper.server.moves.cells.MoveMessages.Chart;
import io.seatkeeper.server.moves.cells.MoveMessages.Chunk;
import io.seatkeeper.server.moves.cells.MoveMessages.Item;
import io.seatkeeper.server.moves.cells.MoveMessages.MoveId;
import io.seatkeeper.server.moves.cells.MoveMessages.Offer;
import io.seatkeeper.server.moves.cells.MoveMessages.Verdict;
import io.seatkeeper.server.personaldata.store.GroupFences;
import io.seatkeeper.server.personaldata.store.GroupFences.Fence;
import io.seatkeeper.server.personaldata.store.GroupFences.State;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.ShardProvisioner;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Receives groups from other cells. It rejects the calls of a move that has ended, however late
 * they arrive.
 */
final class MoveDestination {

  final CellCall<Offer, Empty> offer;
  final CellCall<Batch, Empty> batch;
  final CellCall<Chunk, Empty> chunk;

  /** Ends a move for good, one way or the other. */
  final CellCall<MoveId, Verdict> decide;

  private final Cells cells;
  private final MoveLog log;
  private final GroupFences fences;
  private final GroupEraser eraser;
  private final GlobalDataReplicator replicator;

  MoveDestination(
      Cells cells,
      MoveLog log,
      GroupFences fences,
      GroupEraser eraser,
      GlobalDataReplicator replicator) {
    this.cells = cells;
    this.log = log;
    this.fences = fences;
    this.eraser = eraser;
    this.replicator = replicator;
    this.offer = cells.define("move-offer", Offer.class, Empty.class, this::accept);
    this.batch = cells.define("move-batch", Batch.class, Empty.class, this::importBatch);
    this.chunk = cells.define("move-chunk", Chunk.class, Empty.class, this::importChunk);
    this.decide = cells.define("move-decide", MoveId.class, Verdict.class, this::decide);
  }

  private synchronized Empty accept(Offer request) throws InterruptedException {
    String group = request.id().group();
    log.requireVersion(request.version());
    if (cells.registry().operations().isRetiring()) {
      throw MovingGroup.rejection("The destination is being retired.");
    }
    replicator.catchUp();
    CellMove before = log.latest(group);
    ShardPlacementView placement = log.placement(group);
    if ((before != null && before.epoch() >= request.id().epoch())
        || (placement != null && Cell.ofPlacement(placement).isEmpty())) {
      throw MovingGroup.rejection("The destination has the group, or knows a later move of it.");
    }
    if (before != null && before.phase() == Phase.DEPARTED) {
      throw MoveLog.superseded();
    }
    log.send(
        log.catalogue(),
        new Command.UpdatePlacement(
            group, Cell.placementName(request.source()), request.placedEpoch()));
    Shard shard =
        Collections.min(
            AddedShards.acceptingEvents(log.shards()),
            Comparator.comparingInt(candidate -> candidate.read(ShardView::eventCount)));
    CellMove move =
        CellMove.after(
            before, group, request.id().epoch(), Phase.INCOMING, request.source(), shard.name());
    move =
        log.advance(
            before,
            move.withEvents(before == null ? List.of() : before.events())
                .withOrigin(
                    new CellMove.Origin(
                        move.origin().revision(),
                        request.incarnations(),
                        request.pinned(),
                        move.origin().arrivals())));
    // An earlier stay or attempt may have left something.
    eraser.eraseData(move);
    return new Empty();
  }

  private CellMove requireIncoming(MoveId id) {
    CellMove move = log.latest(id.group());
    if (move == null || move.epoch() != id.epoch() || move.phase() != Phase.INCOMING) {
      throw MoveLog.superseded();
    }
    return move;
  }

  private synchronized Empty importBatch(Batch request) throws InterruptedException {
    CellMove move = requireIncoming(request.id());
    if (request.number() != move.batch() + 1) {
      throw MoveLog.superseded();
    }
    log.requireSpace();
    Shard shard = log.shardOf(move);
    for (Chart chart : request.charts()) {
      provision(shard, chart);
    }
    // Built before the record advances, so that they fail if a later write overtakes them.
    List<DocumentCommand> writes = request.documents().stream().map(this::toCommand).toList();
    CellMove next = move.withBatch(request.number()).withEvents(request.events());
    String cursor = request.feedCursor();
    log.advance(
        move,
        cursor == null
            ? next
            : next.withOrigin(
                move.origin()
                    .with(
                        new CellMove.Arrival(shard.name(), shard.read(ShardView::index), cursor))));
    log.sendAll(log.catalogue(), writes);
    List<PersonalDataChange> changes =
        request.records().stream()
            .map(item ->
                new PersonalDataChange(
                    item.workspace(),
                    item.kind(),
                    item.name(),
                    PersonalDataChange.ANY_REVISION,
                    item.wallMillis(),
                    item.bytes()))
            .toList();
    Fence expected =
        new Fence(move.batch() == 0 ? State.GONE : State.INCOMING, move.epoch(), move.batch());
    if (!fences.replace(
        move.group(),
        Optional.of(expected)::equals,
        new Fence(State.INCOMING, move.epoch(), request.number()),
        changes)) {
      throw MoveLog.superseded();
    }
    return new Empty();
  }

  private void provision(Shard shard, Chart request) throws InterruptedException {
    ChartView chart =
        log.catalogue()
            .read(view -> view.chart(request.workspace(), request.key(), request.version()));
    if (chart == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, request.key()).toException();
    }
    ShardProvisioner provisioner = new ShardProvisioner(log);
    provisioner.copyWorkspace(log.catalogue(), shard, request.workspace());
    provisioner.copyChart(shard, chart);
  }

  private DocumentCommand toCommand(Item item) {
    StoredDocument document =
        log.catalogue().read(view -> view.document(item.workspace(), item.name()));
    long revision = document == null ? 0 : document.revision();
    Bytes content = item.bytes();
    return content.length() == 0
        ? new RemoveDocument(item.workspace(), item.name(), revision)
        : new Command.CopyDocument(
            item.workspace(), item.name(), revision, content, item.wallMillis());
  }

  private synchronized Empty importChunk(Chunk request) throws InterruptedException {
    CellMove move = requireIncoming(request.id());
    Reply reply =
        log.send(
            log.shardOf(move),
            new Command.ActivateGroupChunk(
                move.group(),
                move.epoch(),
                Cell.placementName(move.peer()),
                request.upload(),
                request.number(),
                request.count(),
                Bytes.copyOf(request.content().toBytes())));
    if (reply.outcome() instanceof Outcome.GroupActivated) {
      arrive(move);
    }
    return new Empty();
  }

  private void arrive(CellMove move) throws InterruptedException {
    fences.lift(move.group(), move.epoch());
    log.send(
        log.catalogue(), new Command.UpdatePlacement(move.group(), move.shard(), move.epoch()));
    log.advance(
        move,
        move.in(Phase.HOME)
            .withOrigin(
                move.origin().withRevision(log.catalogue().read(ShardView::documentRevision))));
  }

  /** The shard's log orders the fence and a last chunk that may still be in flight. */
  synchronized Verdict decide(MoveId id) throws InterruptedException {
    CellMove move = log.latest(id.group());
    if (move != null && move.epoch() == id.epoch() && move.phase() == Phase.INCOMING) {
      Shard shard = log.shardOf(move);
      try {
        log.send(shard, new Command.UnfreezeGroup(id.group(), id.epoch()));
      } catch (ProblemException e) {
        // The shard already knows this epoch.
        if (!e.problem().is(Rejection.EPOCH_STALE) && !e.problem().is(Rejection.GROUP_MOVED)) {
          throw e;
        }
      }
      PlacementGroupView groupView = shard.read(view -> view.group(id.group()));
      if (groupView.state() == GroupState.ACTIVE && groupView.epoch() == id.epoch()) {
        arrive(move);
      } else {
        log.advance(move, move.in(Phase.ERASING));
      }
    }
    ShardPlacementView placement = log.placement(id.group());
    return new Verdict(placement != null && placement.epoch() >= id.epoch());
  }
}
