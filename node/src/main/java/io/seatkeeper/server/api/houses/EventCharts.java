package io.seatkeeper.server.api.houses;

import io.seatkeeper.core.chart.RenewedVenue;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Behaviour;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.engine.PlacesInUse;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.ask.SetupListener;
import io.seatkeeper.server.moves.ShardCopies;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Takes events over to other versions of their charts. Places must keep their indexes: a drawing
 * that numbers them differently is stored once more, in the order that the event knows.
 */
public final class EventCharts {
  private static final int CHUNK_BYTES = 512 * 1024;

  /** How many of a chart's newest versions may be such a copy that was made before. */
  private static final int LOOKED_AT = 8;

  private final ShardRouter shards;
  private final Sender sender;
  private final SetupListener setups;
  private final ShardCopies copies;

  public EventCharts(ShardRouter shards, Sender sender, SetupListener setups) {
    this.shards = shards;
    this.sender = sender;
    this.setups = setups;
    this.copies = new ShardCopies((shard, command) -> send(shard, Request.unkeyed(command)));
  }

  /**
   * Gives an event a version of its chart.
   *
   * @param version 0 for the newest
   * @throws ProblemException when the chart has no room for what is taken; it names those places
   */
  public Reply change(RequestKey key, KnownEvent event, int version) throws InterruptedException {
    for (Shard shard : List.of(shards.catalogue(), event.shard())) {
      if (!Behaviour.RECHARTING.isIn(shard.read(ShardView::behaviourVersion))) {
        String needed = Integer.toString(Behaviour.RECHARTING.since());
        throw Problem.of(Rejection.BEHAVIOUR_TOO_OLD, needed).thrown();
      }
    }
    ChartView wanted = chart(event, version);
    if (wanted == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, event.chart()).thrown();
    }
    Venue now = event.shard().read(view -> venueOf(view, event));
    ChartView next = continuing(event, now, wanted);
    copies.chart(event.shard(), next);
    ChangeChart command = new ChangeChart(event.number(), next.version());
    try {
      return sender.sendAndWait(event.shard(), event, new Request(command, key));
    } catch (ProblemException refused) {
      throw naming(refused, event, next.venue());
    }
  }

  private @Nullable ChartView chart(KnownEvent event, int version) {
    return shards.catalogue().read(view -> view.chart(event.workspace(), event.chart(), version));
  }

  /** The version that is wanted, or one with the same drawing and the indexes of an event's. */
  private ChartView continuing(KnownEvent event, Venue now, ChartView wanted)
      throws InterruptedException {
    if (RenewedVenue.continues(now, wanted.venue())) {
      return wanted;
    }
    Venue renewed = RenewedVenue.of(now, wanted.venue());
    long hash = VenueCodec.hash(renewed);
    ChartView newest = chart(event, 0);
    int last = newest == null ? 0 : newest.version();
    for (int version = last; version > Math.max(0, last - LOOKED_AT); version--) {
      ChartView known = chart(event, version);
      if (known != null
          && known.facts().objects() == renewed.objectCount()
          && VenueCodec.hash(known.venue()) == hash) {
        return known;
      }
    }
    int stored = store(event, VenueCodec.encode(renewed));
    return new ChartView(event.workspace(), event.chart(), stored, renewed);
  }

  private int store(KnownEvent event, byte[] bytes) throws InterruptedException {
    long upload = ThreadLocalRandom.current().nextLong();
    int chunks = Math.ceilDiv(bytes.length, CHUNK_BYTES);
    for (int chunk = 0; ; chunk++) {
      int from = chunk * CHUNK_BYTES;
      byte[] piece = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + CHUNK_BYTES));
      StoreChartChunk command =
          new StoreChartChunk(
              event.workspace(), event.chart(), upload, chunk, chunks, Bytes.copyOf(piece));
      Reply reply = send(shards.catalogue(), Request.unkeyed(command));
      if (reply.outcome() instanceof ChartStored stored) {
        return stored.version();
      }
    }
  }

  private Reply send(Shard shard, Request request) throws InterruptedException {
    Reply reply = sender.sendAndWait(shard, null, request);
    setups.carriedOut(request.command());
    return reply;
  }

  /** All places that are in the way, where the engine names the first ones. */
  private static ProblemException naming(ProblemException refused, KnownEvent event, Venue next) {
    Integer number = refused.problem().number();
    if (number == null || number != Rejection.PLACES_IN_USE.number()) {
      return refused;
    }
    List<String> labels =
        event
            .shard()
            .read(
                view -> {
                  EventView seen = view.event(event.number());
                  return seen == null
                      ? List.of()
                      : PlacesInUse.lostIn(next, seen).stream()
                          .map(object -> seen.venue().object(object).label())
                          .toList();
                });
    return labels.isEmpty() ? refused : refused.problem().naming(labels).thrown();
  }

  private static Venue venueOf(ShardView view, KnownEvent event) {
    EventView seen = view.event(event.number());
    if (seen == null) {
      throw Problems.eventUnknown(event.key()).thrown();
    }
    return seen.venue();
  }
}
