package io.seatkeeper.server.moves.cells;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.cells.GlobalDataReplicator;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.personaldata.store.GroupFences;
import java.util.List;
import java.util.function.Supplier;

/** Wires both ends of moves between cells. */
public final class MovesFeature extends ApiFeature {
  private final CellMover mover;

  public MovesFeature(
      ApiContext context,
      DataKinds kinds,
      List<ApiFeature> features,
      GlobalDataReplicator replicator,
      Supplier<String> feedCursor) {
    Cells cells = context.cells();
    List<MoveParticipant> participants =
        features.stream().flatMap(feature -> feature.moveParticipants().stream()).toList();
    MoveLog log = new MoveLog(context.shards(), cells.moves());
    GroupFences fences = context.personalData().fences();
    GroupDocuments documents = new GroupDocuments(kinds, cells.moves());
    GroupEraser eraser = new GroupEraser(log, documents, fences, participants);
    MoveDestination destination = new MoveDestination(cells, log, fences, eraser, replicator);
    HomeGossip gossip = new HomeGossip(cells, log);
    mover =
        new CellMover(
            new MoveSource(
                cells,
                log,
                documents,
                fences,
                participants,
                destination,
                feedCursor,
                context.time()),
            eraser,
            gossip,
            context.metrics(),
            context.personalData());
    if (!cells.isStandalone()) {
      context.dispatcher().addListener(documents);
      context.dispatcher().addListener(gossip);
      cells.registry().channels().allowWhileDetached(HomeGossip.ASK);
      cells.registry().channels().allowWhileDetached(HomeGossip.ASK_EXPECTED);
      cells.registry().attachment().setHomeUpdate(gossip);
      schedule(mover::start);
    }
  }

  public CellMover mover() {
    return mover;
  }
}
