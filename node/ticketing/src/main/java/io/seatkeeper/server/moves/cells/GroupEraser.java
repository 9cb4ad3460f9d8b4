package io.seatkeeper.server.moves.cells;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMove.Phase;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.personaldata.store.GroupFences;
import io.seatkeeper.server.personaldata.store.GroupFences.Fence;
import io.seatkeeper.server.personaldata.store.GroupFences.State;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** Removes a group from a cell that it has left, or never reached. Every step can be repeated. */
record GroupEraser(
    MoveLog log, GroupDocuments documents, GroupFences fences, List<MoveParticipant> participants) {
  private static final int BATCH = 1000;

  /** Routes the group's requests to its new home, and removes it from its shard. */
  CellMove removeFromShard(CellMove move) throws InterruptedException {
    String group = move.group();
    log.send(
        log.catalogue(),
        new Command.UpdatePlacement(group, Cell.placementName(move.peer()), move.epoch()));
    hideRecords(move);
    log.catchUp();
    CellMove next = move.in(Phase.ERASING);
    for (Shard shard : log.shards().eventShards()) {
      MovingGroup movingGroup = log.readGroup(shard, group);
      if (!movingGroup.events().isEmpty()
          || shard.read(view -> view.group(group).state()) == GroupState.FROZEN) {
        // A restored cell may have a copy that is not frozen.
        log.send(
            shard, new Command.FreezeGroup(group, move.epoch(), Cell.placementName(move.peer())));
        List<StoredDocument> left =
            participants.stream()
                .flatMap(participant -> participant.documentsLeftBehind(movingGroup, move).stream())
                .toList();
        log.requireCurrent(move);
        for (StoredDocument document : left) {
          log.send(
              log.catalogue(),
              new StoreDocument(
                  document.workspace(),
                  document.name(),
                  DocumentCommand.ANY_REVISION,
                  document.bytes()));
        }
        log.send(shard, new Command.ForgetGroup(group, move.epoch()));
      }
      next = next.withEvents(movingGroup.numbers());
    }
    return log.advance(move, next);
  }

  private void hideRecords(CellMove move) throws InterruptedException {
    log.requireCurrent(move);
    var _ =
        fences.replace(
            move.group(),
            fence -> fence.map(Fence::epoch).orElse(0L) <= move.epoch(),
            new Fence(State.GONE, move.epoch(), 0),
            List.of());
  }

  /** Each write names the revision that it removes, so none can hit the group after its return. */
  void eraseData(CellMove move) throws InterruptedException {
    hideRecords(move);
    Fence fence = new Fence(State.GONE, move.epoch(), 0);
    List<PersonalDataRecord> records = fences.recordsOf(move.group());
    log.requireCurrent(move);
    for (List<PersonalDataChange> batch :
        records.stream()
            .map(record ->
                PersonalDataChange.erase(
                    record.workspace(), record.kind(), record.key(), record.revision()))
            .gather(Gatherers.windowFixed(BATCH))
            .toList()) {
      if (!fences.replace(move.group(), Optional::isPresent, fence, batch)) {
        throw MoveLog.superseded();
      }
    }
    for (Shard shard : log.shards().shards()) {
      List<StoredDocument> groupDocuments =
          documents.list(shard, move.group(), move.events(), _ -> true);
      log.requireCurrent(move);
      log.sendAll(
          shard,
          groupDocuments.stream()
              .map(entry -> new RemoveDocument(entry.workspace(), entry.name(), entry.revision()))
              .toList());
    }
  }
}
