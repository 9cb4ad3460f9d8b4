package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.core.chart.IndexPreservingVenueRevision;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chartchange.ChartChangeConflictFinder;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Moves events to another version of their chart. Objects must keep their indexes, so a drawing
 * that numbers them differently is stored again in the event's order.
 */
public final class EventChartUpdater {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);
  private static final int MAX_NAMED = 20;

  private final ShardRouter shards;
  private final CommandDispatcher dispatcher;
  private final DerivedChartStore charts;
  private final DocumentStore<CapacityOverrides> overrides;
  private final List<ReentrantLock> locks = Stream.generate(ReentrantLock::new).limit(64).toList();

  EventChartUpdater(
      ShardRouter shards,
      CommandDispatcher dispatcher,
      DerivedChartStore charts,
      DocumentStore<CapacityOverrides> overrides) {
    this.shards = shards;
    this.dispatcher = dispatcher;
    this.charts = charts;
    this.overrides = overrides;
  }

  /**
   * Switches an event to a version of its chart, keeping its own standing capacities.
   *
   * @param version 0 for the newest
   * @throws ProblemException if that version lacks places that are taken, or may put withheld ones
   *     on public sale; it lists them
   */
  public Reply switchVersion(RequestKey key, EventMetadata metadata, int version)
      throws InterruptedException {
    return changeInTurn(
        metadata,
        current -> {
          ChartView next = charts.require(metadata.workspace(), metadata.chart(), version);
          requireWithheldPlacesKept(metadata, current.venue(), next.venue());
          return switchFrom(current, key, metadata, next);
        });
  }

  /**
   * Switches an event to the newest version as Seats.io does, for which a renamed place is a new
   * one, without its block or channel.
   */
  public Reply followPublishedVersion(RequestKey key, EventMetadata metadata)
      throws InterruptedException {
    return changeInTurn(
        metadata,
        current ->
            switchFrom(
                current, key, metadata, charts.require(metadata.workspace(), metadata.chart(), 0)));
  }

  /** Switches an event to a copy of its own chart version with other capacities, by label. */
  public Reply setCapacities(EventMetadata metadata, Map<String, Integer> capacities)
      throws InterruptedException {
    return changeInTurn(metadata, current -> resize(current, metadata, capacities));
  }

  private interface ChartChange {
    Reply apply(ChartView current) throws InterruptedException;
  }

  /** Each change derives from the event's version. From a stale one, it would undo the last. */
  private Reply changeInTurn(EventMetadata metadata, ChartChange change)
      throws InterruptedException {
    ReentrantLock lock = locks.get(metadata.number() % locks.size());
    lock.lockInterruptibly();
    try {
      ShardReads.catchUp(List.of(shards.catalogue(), metadata.shard()), CATCH_UP);
      return change.apply(
          metadata.read((_, event) ->
              new ChartView(
                  event.workspace(), event.chart(), event.chartVersion(), event.venue())));
    } finally {
      lock.unlock();
    }
  }

  private static Venue inOrderOf(Venue now, Venue next) {
    return IndexPreservingVenueRevision.preservesIndexes(now, next)
        ? next
        : IndexPreservingVenueRevision.of(now, next);
  }

  private static void requireWithheldPlacesKept(EventMetadata metadata, Venue now, Venue newVenue) {
    Venue next = inOrderOf(now, newVenue);
    List<String> replacedPlaces =
        metadata.read((_, event) -> WithheldPlaces.of(event)).replacedBetween(now, next);
    if (!replacedPlaces.isEmpty()) {
      List<String> labels =
          Stream.concat(conflictingLabels(metadata, next).stream(), replacedPlaces.stream())
              .distinct()
              .toList();
      throw Problem.of(Rejection.PLACES_IN_USE, "")
          .withDetail(
              ("This version of the chart adds places, and lacks some that are sold, held, blocked"
                      + " or allocated: %s. Keep or release them, or rename and move them in two"
                      + " updates.")
                  .formatted(
                      String.join(", ", labels.subList(0, Math.min(labels.size(), MAX_NAMED)))))
          .withObjects(labels)
          .toException();
    }
  }

  private Reply switchFrom(
      ChartView current, RequestKey key, EventMetadata metadata, ChartView chartView)
      throws InterruptedException {
    Venue now = current.venue();
    Map<String, Integer> capacities = carriedOver(metadata, now, chartView.venue());
    Venue venue = inOrderOf(now, chartView.venue());
    ChartView next = chartView;
    if (!capacities.isEmpty()) {
      next = charts.storeForEvent(current, CapacityOverrides.resize(venue, capacities));
    } else if (!IndexPreservingVenueRevision.preservesIndexes(now, chartView.venue())) {
      next = charts.storeShared(current, venue);
    }
    Reply reply = submit(metadata, next, command -> new Request(command, key));
    if (!overrides.get(metadata.workspace(), metadata.key()).record().areas().isEmpty()) {
      Venue latest = latestVenue(metadata);
      overrides.update(
          metadata.workspace(), metadata.key(), record -> record.withoutEditedIn(latest));
    }
    return reply;
  }

  private Reply resize(ChartView now, EventMetadata metadata, Map<String, Integer> capacities)
      throws InterruptedException {
    capacities.keySet().forEach(label -> requireArea(now.venue(), label));
    Venue venue = CapacityOverrides.resize(now.venue(), capacities);
    // The engine decides, but a hopeless request should not leave versions behind.
    requireNoneInUse(conflictingLabels(metadata, venue));
    ChartView next = isSameLayout(now.venue(), venue) ? now : charts.storeForEvent(now, venue);
    Reply reply = submit(metadata, next, Request::unkeyed);
    Venue latest = latestVenue(metadata);
    overrides.update(
        metadata.workspace(), metadata.key(), current -> current.with(capacities, latest));
    return reply;
  }

  private static void requireNoneInUse(List<String> labels) {
    if (!labels.isEmpty()) {
      throw Problem.of(Rejection.PLACES_IN_USE, String.join(", ", labels))
          .withObjects(labels)
          .toException();
    }
  }

  /** Whether a switch to the newest version would change nothing. */
  boolean isUpToDate(EventMetadata metadata) {
    Venue now = metadata.read((_, event) -> event.venue());
    Venue latest = latestVenue(metadata);
    return isSameLayout(now, CapacityOverrides.resize(latest, carriedOver(metadata, now, latest)));
  }

  private Venue latestVenue(EventMetadata metadata) {
    return charts.require(metadata.workspace(), metadata.chart(), 0).venue();
  }

  private Map<String, Integer> carriedOver(EventMetadata metadata, Venue now, Venue next) {
    return overrides.get(metadata.workspace(), metadata.key()).record().carriedOver(now, next);
  }

  private static boolean isSameLayout(Venue first, Venue other) {
    return VenueCodec.hash(IndexPreservingVenueRevision.inChartOrder(first))
        == VenueCodec.hash(IndexPreservingVenueRevision.inChartOrder(other));
  }

  private static void requireArea(Venue venue, String label) {
    if (venue.indexOf(label) < 0) {
      throw Problems.objectsUnknown(List.of(label)).toException();
    }
    if (CapacityOverrides.capacityOf(venue, label) == 0) {
      throw Problems.invalidValue(
          "/areas", label + " is not a standing area. Change it in the seating chart.");
    }
  }

  private Reply submit(
      EventMetadata metadata, ChartView next, Function<ChangeChart, Request> toRequest)
      throws InterruptedException {
    charts.copyTo(metadata.shard(), next);
    try {
      return dispatcher.submit(
          metadata, toRequest.apply(new ChangeChart(metadata.number(), next.version())));
    } catch (ProblemException e) {
      // The engine reports only the first few conflicts.
      List<String> labels =
          e.problem().is(Rejection.PLACES_IN_USE)
              ? conflictingLabels(metadata, next.venue())
              : List.of();
      throw labels.isEmpty() ? e : e.problem().withObjects(labels).toException();
    }
  }

  private static List<String> conflictingLabels(EventMetadata metadata, Venue next) {
    return metadata.readOr(
        List.of(),
        (_, event) ->
            // A concurrent switch may have added objects, which the engine then reports.
            event.venue().objectCount() > next.objectCount()
                ? List.of()
                : ChartChangeConflictFinder.findConflicts(next, event).stream()
                    .map(object -> event.venue().object(object).label())
                    .toList());
  }
}
