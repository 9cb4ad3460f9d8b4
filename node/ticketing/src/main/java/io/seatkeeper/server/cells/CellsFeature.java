package io.seatkeeper.server.cells;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.personaldata.buyers.BuyersFeature;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.state.commands.IdempotentCommandSender;
import java.util.ArrayList;
import java.util.List;

/** Wires the copying of global data and erasures, and the assignment of homes. */
public final class CellsFeature extends ApiFeature {
  private final GlobalDataReplicator replicator;
  private final HomeAssigner homeAssigner;

  public CellsFeature(
      ApiContext context,
      BuyersFeature buyers,
      ApiKeyCache keys,
      DataKinds kinds,
      Restores restores) {
    Cells cells = context.cells();
    Shard catalogue = context.catalogue();
    IdempotentCommandSender sender = GlobalWriteGuard.bypass(context.dispatcher());
    List<GlobalData> data =
        new ArrayList<>(
            List.of(
                new GlobalWorkspaces(catalogue, sender),
                new GlobalDocuments(catalogue, sender, kinds, cells),
                new GlobalCharts(catalogue, sender)));
    kinds.personalData().stream()
        .filter(kind -> kind.location() == Location.GLOBAL)
        .forEach(kind -> data.add(new GlobalRecords(catalogue, context.personalData(), kind)));
    replicator =
        new GlobalDataReplicator(cells, catalogue, List.copyOf(data), keys, context.time());
    homeAssigner = new HomeAssigner(cells, context.shards(), context.homes(), replicator);
    context
        .metrics()
        .gauge(
            "cells.unreachable",
            "Cells of which no node responds",
            () ->
                cells.directory().active().stream()
                    .filter(cell -> !cells.registry().channels().isReachable(cell))
                    .count());
    context
        .metrics()
        .gauge(
            "global.data.lag.seconds",
            "Age of this cell's copy of the global data, on its catalogue's leader",
            replicator::lagSeconds);
    if (!cells.isStandalone()) {
      RestoredPrimary restoredPrimary =
          new RestoredPrimary(cells, catalogue, restores, context.homes(), replicator);
      cells.registry().attachment().setSteps(restoredPrimary);
      context.dispatcher().addListener(restoredPrimary);
      schedule(
          new CellErasures(
                  cells, catalogue, context.personalData(), buyers.invoices(), context.time())
              ::start);
    }
    if (!cells.directory().isPrimary()) {
      context.dispatcher().addListener(new GlobalWriteGuard(kinds));
      context.dispatcher().addListener(homeAssigner);
      schedule(replicator::start);
    }
  }

  public GlobalDataReplicator replicator() {
    return replicator;
  }

  public HomeAssigner homeAssigner() {
    return homeAssigner;
  }
}
