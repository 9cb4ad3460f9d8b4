package io.seatkeeper.server.api.inventory.charts;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.IndexPreservingVenueRevision;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chartchange.ChartChangeConflictFinder;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.SetupListener;
import io.seatkeeper.server.cell.Binary;
import io.seatkeeper.server.cell.CellCall;
import io.seatkeeper.server.cell.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.rebalance.ShardProvisioner;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Moves events to another version of their chart. Objects must keep their indexes, so a drawing
 * that numbers them differently is stored again in the event's order.
 */
public final class EventChartUpdater {
  private static final int CHUNK_BYTES = 512 * 1024;

  /** The number of recent chart versions searched for an existing reindexed copy. */
  private static final int VERSIONS_SEARCHED = 8;

  private final ShardRouter shards;
  private final CellCall<NewVersion, StoredVersion> store;
  private final CommandDispatcher dispatcher;
  private final SetupListener setupListener;
  private final ShardProvisioner provisioner;

  EventChartUpdater(
      ShardRouter shards, CommandDispatcher dispatcher, SetupListener setupListener, Cells cells) {
    this.shards = shards;
    this.dispatcher = dispatcher;
    this.setupListener = setupListener;
    this.provisioner =
        new ShardProvisioner((shard, command) -> submit(shard, Request.unkeyed(command)));
    this.store =
        cells.define("store-chart", NewVersion.class, StoredVersion.class, this::storeChart);
  }

  /**
   * Switches an event to a version of its chart.
   *
   * @param version 0 for the newest
   * @throws ProblemException if that version lacks places that are taken; it lists them
   */
  public Reply switchVersion(RequestKey key, EventMetadata metadata, int version)
      throws InterruptedException {
    for (Shard shard : List.of(shards.catalogue(), metadata.shard())) {
      if (!VersionedFeature.CHART_CHANGES.isEnabledAt(shard.read(ShardView::behaviourVersion))) {
        String needed = Integer.toString(VersionedFeature.CHART_CHANGES.sinceVersion());
        throw Problem.of(Rejection.BEHAVIOUR_TOO_OLD, needed).toException();
      }
    }
    ChartView wanted = findChart(metadata, version);
    if (wanted == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, metadata.chart()).toException();
    }
    Venue now = metadata.shard().read(view -> venueOf(view, metadata));
    ChartView next = indexPreservingVersion(metadata, now, wanted);
    provisioner.copyChart(metadata.shard(), next);
    ChangeChart command = new ChangeChart(metadata.number(), next.version());
    try {
      return dispatcher.submit(metadata, new Request(command, key));
    } catch (ProblemException refused) {
      throw withConflictingLabels(refused, metadata, next.venue());
    }
  }

  private @Nullable ChartView findChart(EventMetadata metadata, int version) {
    return shards
        .catalogue()
        .read(view -> view.chart(metadata.workspace(), metadata.chart(), version));
  }

  /** Returns the wanted version, or a copy of it that preserves the event's indexes. */
  private ChartView indexPreservingVersion(EventMetadata metadata, Venue now, ChartView wanted)
      throws InterruptedException {
    if (IndexPreservingVenueRevision.preservesIndexes(now, wanted.venue())) {
      return wanted;
    }
    Venue renewed = IndexPreservingVenueRevision.of(now, wanted.venue());
    long hash = VenueCodec.hash(renewed);
    ChartView newest = findChart(metadata, 0);
    int last = newest == null ? 0 : newest.version();
    for (int version = last; version > Math.max(0, last - VERSIONS_SEARCHED); version--) {
      ChartView known = findChart(metadata, version);
      if (known != null
          && known.summary().objects() == renewed.objectCount()
          && VenueCodec.hash(known.venue()) == hash) {
        return known;
      }
    }
    Binary content = Binary.of(VenueCodec.encode(renewed));
    int stored =
        store.onPrimary(new NewVersion(metadata.workspace(), metadata.chart(), content)).version;
    ChartView derived = new ChartView(metadata.workspace(), metadata.chart(), stored, renewed);
    // The next request must find it, even if this cell has not copied it yet.
    provisioner.copyChart(shards.catalogue(), derived);
    return derived;
  }

  @Json
  record NewVersion(String workspace, String chart, Binary venue) {}

  @Json
  record StoredVersion(int version) {}

  /** Only the primary cell numbers chart versions. A repeated call leaves an unused one. */
  private StoredVersion storeChart(NewVersion chart) throws InterruptedException {
    byte[] bytes = chart.venue.toBytes();
    long upload = ThreadLocalRandom.current().nextLong();
    int chunks = Math.ceilDiv(bytes.length, CHUNK_BYTES);
    for (int chunk = 0; ; chunk++) {
      int from = chunk * CHUNK_BYTES;
      byte[] piece = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + CHUNK_BYTES));
      StoreChartChunk command =
          new StoreChartChunk(
              chart.workspace, chart.chart, upload, chunk, chunks, Bytes.copyOf(piece));
      Reply reply = submit(shards.catalogue(), Request.unkeyed(command));
      if (reply.outcome() instanceof ChartStored stored) {
        return new StoredVersion(stored.version());
      }
    }
  }

  private Reply submit(Shard shard, Request request) throws InterruptedException {
    Reply reply = dispatcher.submit(shard, request);
    setupListener.onApplied(request.command());
    return reply;
  }

  /** Lists all conflicting places, because the engine reports only the first few. */
  private static ProblemException withConflictingLabels(
      ProblemException refused, EventMetadata metadata, Venue next) {
    Integer number = refused.problem().number();
    if (number == null || number != Rejection.PLACES_IN_USE.number()) {
      return refused;
    }
    List<String> labels =
        metadata.readOr(
            List.of(),
            (_, seen) ->
                ChartChangeConflictFinder.findConflicts(next, seen).stream()
                    .map(object -> seen.venue().object(object).label())
                    .toList());
    return labels.isEmpty() ? refused : refused.problem().withObjects(labels).toException();
  }

  private static Venue venueOf(ShardView view, EventMetadata metadata) {
    EventView seen = view.event(metadata.number());
    if (seen == null) {
      throw Problems.eventUnknown(metadata.key()).toException();
    }
    return seen.venue();
  }
}
