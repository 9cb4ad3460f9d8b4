package io.seatkeeper.server.events.seatingcharts;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.cellcalls.Binary;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.SetupListener;
import io.seatkeeper.server.state.commands.ShardProvisioner;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.Workspaces;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Stores the chart versions that the server derives for events, reusing recent equal ones. */
final class DerivedChartStore {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /** The number of recent chart versions searched for an existing copy. */
  private static final int VERSIONS_SEARCHED = 8;

  private final ShardRouter shards;
  private final CommandDispatcher dispatcher;
  private final SetupListener setupListener;
  private final ShardProvisioner provisioner;
  private final CellCall<NewVersion, StoredVersion> store;
  private final CellCall<NewVersion, InsertedVersion> insert;

  DerivedChartStore(
      ShardRouter shards, CommandDispatcher dispatcher, SetupListener setupListener, Cells cells) {
    this.shards = shards;
    this.dispatcher = dispatcher;
    this.setupListener = setupListener;
    this.provisioner =
        new ShardProvisioner((shard, command) -> submit(shard, Request.unkeyed(command)));
    this.store =
        cells.define("store-chart", NewVersion.class, StoredVersion.class, this::storeChart);
    this.insert =
        cells.define("insert-chart", NewVersion.class, InsertedVersion.class, this::insertChart);
  }

  /** Returns a version of a chart, or the latest for 0. */
  ChartView require(String workspace, String chart, int version) {
    return Workspaces.requireChart(shards.catalogue(), workspace, chart, version);
  }

  void copyTo(Shard shard, ChartView chart) throws InterruptedException {
    provisioner.copyChart(shard, chart);
  }

  /** Stores a venue that any event of the chart may use. */
  ChartView storeShared(ChartView base, Venue venue) throws InterruptedException {
    ChartView recentChart = findRecent(base, venue);
    return recentChart != null
        ? recentChart
        : copyToCatalogue(base, store.onPrimary(toRequest(base, venue)).version, venue);
  }

  /** Stores a venue that must not become the latest version, which new events get. */
  ChartView storeForEvent(ChartView base, Venue venue) throws InterruptedException {
    ChartView recentChart = findRecent(base, venue);
    if (recentChart != null && recentChart.version() >= base.version()) {
      return recentChart;
    }
    InsertedVersion insertion = insert.onPrimary(toRequest(base, venue));
    copyToCatalogue(base, insertion.version + 1, VenueCodec.decode(insertion.latest.toBytes()));
    return copyToCatalogue(base, insertion.version, venue);
  }

  private static NewVersion toRequest(ChartView base, Venue venue) {
    return new NewVersion(base.workspace(), base.chart(), encode(venue));
  }

  private static Binary encode(Venue venue) {
    return Binary.of(VenueCodec.encode(venue));
  }

  /** The next request must find the version, even if this cell has not copied it yet. */
  private ChartView copyToCatalogue(ChartView base, int version, Venue venue)
      throws InterruptedException {
    ChartView derivedChart = new ChartView(base.workspace(), base.chart(), version, venue);
    copyTo(shards.catalogue(), derivedChart);
    return derivedChart;
  }

  private @Nullable ChartView find(String workspace, String chart, int version) {
    return shards.catalogue().read(view -> view.chart(workspace, chart, version));
  }

  private @Nullable ChartView findRecent(ChartView base, Venue venue) {
    long hash = VenueCodec.hash(venue);
    int last = require(base.workspace(), base.chart(), 0).version();
    for (int version = last; version > Math.max(0, last - VERSIONS_SEARCHED); version--) {
      ChartView recentChart = find(base.workspace(), base.chart(), version);
      if (recentChart != null
          && recentChart.summary().objects() == venue.objectCount()
          && VenueCodec.hash(recentChart.venue()) == hash) {
        return recentChart;
      }
    }
    return null;
  }

  /** A stored version, and the content of the one above it. */
  @Json
  record InsertedVersion(int version, Binary latest) {}

  /**
   * Copies the latest version N to N + 3, then stores the venue as N + 2, so that it is never the
   * latest, even after a crash. N + 1 stays free to reveal a concurrent import, which the copy
   * would hide. A round is repeated only if another request has stored its version.
   */
  private InsertedVersion insertChart(NewVersion request) throws InterruptedException {
    String workspace = request.workspace;
    String chart = request.chart;
    Venue venue = VenueCodec.decode(request.venue.toBytes());
    ShardReads.catchUp(List.of(shards.catalogue()), CATCH_UP);
    while (true) {
      ChartView latest = require(workspace, chart, 0);
      int version = latest.version() + 2;
      copyTo(shards.catalogue(), new ChartView(workspace, chart, version + 1, latest.venue()));
      ChartView importedChart = find(workspace, chart, version - 1);
      if (importedChart != null) {
        storeChart(new NewVersion(workspace, chart, encode(importedChart.venue())));
        continue;
      }
      copyTo(shards.catalogue(), new ChartView(workspace, chart, version, venue));
      if (VenueCodec.hash(require(workspace, chart, version).venue()) == VenueCodec.hash(venue)) {
        return new InsertedVersion(version, encode(latest.venue()));
      }
    }
  }

  @Json
  record NewVersion(String workspace, String chart, Binary venue) {}

  @Json
  record StoredVersion(int version) {}

  /** Only the primary cell numbers chart versions. A repeated call leaves an unused one. */
  private StoredVersion storeChart(NewVersion chart) throws InterruptedException {
    List<Bytes> pieces = ChartEndpoints.splitIntoChunks(chart.venue.toBytes());
    long upload = ThreadLocalRandom.current().nextLong();
    for (int chunk = 0; ; chunk++) {
      StoreChartChunk command =
          new StoreChartChunk(
              chart.workspace, chart.chart, upload, chunk, pieces.size(), pieces.get(chunk));
      Reply reply = submit(shards.catalogue(), Request.unkeyed(command));
      if (reply.outcome() instanceof ChartStored outcome) {
        return new StoredVersion(outcome.version());
      }
    }
  }

  private Reply submit(Shard shard, Request request) throws InterruptedException {
    Reply reply = dispatcher.submit(shard, request);
    setupListener.onApplied(request.command());
    return reply;
  }
}
