package io.seatkeeper.server.events.seatingcharts;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.IndexPreservingVenueRevision;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The standing capacities that were set for one event. The engine sells from the event's chart
 * version; this document only carries them over to the next one.
 */
@Json
public record CapacityOverrides(List<AreaOverride> areas) {
  public static final DocumentKind<CapacityOverrides> KIND =
      new DocumentKind<>(
          "capacities/",
          CapacityOverrides.class,
          new CapacityOverrides(List.of()),
          new DocumentOwner.EventKey(OnNewDate.COPY, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  /** An area's capacity for the event, and the chart's at the time when it was set. */
  @Json
  public record AreaOverride(String label, int capacity, int chartCapacity) {}

  CapacityOverrides with(Map<String, Integer> capacities, Venue chart) {
    List<AreaOverride> next = new ArrayList<>(areas);
    next.removeIf(area -> capacities.containsKey(area.label));
    capacities.forEach(
        (label, capacity) -> next.add(new AreaOverride(label, capacity, capacityOf(chart, label))));
    return new CapacityOverrides(next);
  }

  /** The capacities that survive a switch: still in force, and not edited in the chart since. */
  Map<String, Integer> carriedOver(Venue current, Venue next) {
    return areas.stream()
        .filter(area -> area.chartCapacity > 0 && area.chartCapacity != area.capacity)
        .filter(area -> capacityOf(current, area.label) == area.capacity)
        .filter(area -> capacityOf(next, area.label) == area.chartCapacity)
        .collect(Collectors.toMap(AreaOverride::label, AreaOverride::capacity));
  }

  /** Drops those that the chart has superseded, so that undoing its edit does not revive them. */
  CapacityOverrides withoutEditedIn(Venue chart) {
    return new CapacityOverrides(
        areas.stream()
            .filter(area -> capacityOf(chart, area.label) == area.chartCapacity)
            .toList());
  }

  /** Returns 0 if the venue has no such standing area. */
  public static int capacityOf(Venue venue, String label) {
    int object = venue.indexOf(label);
    return object < 0 || venue.areaOf(object) < 0 ? 0 : venue.object(object).capacity();
  }

  /** Copies a venue, changing nothing but the capacities of the areas with these labels. */
  static Venue resize(Venue venue, Map<String, Integer> capacities) {
    if (capacities.isEmpty()) {
      return venue;
    }
    VenueBuilder builder = new VenueBuilder(venue.name());
    venue.categories().forEach(builder::category);
    venue.zones().forEach(builder::zone);
    venue.sections().forEach(builder::section);
    venue.decorations().forEach(builder::decoration);
    for (int index = 0; index < venue.objectCount(); index++) {
      VenueObject object = venue.object(index);
      if (object.isRemoved()) {
        builder.addRemoved(object);
      } else {
        Integer capacity = capacities.get(object.label());
        builder.object(capacity == null ? object : withCapacity(object, capacity));
      }
    }
    venue.outlines().forEach(builder::outline);
    builder.setChartOrder(
        IntStream.range(0, venue.spotCount()).map(venue::objectAt).toArray(),
        IntStream.range(0, venue.runCount())
            .mapToObj(run -> new int[] {venue.runStart(run), venue.runEnd(run)})
            .toList());
    Venue resizedVenue = builder.build();
    return venue.hasInheritedIndexes()
        ? resizedVenue
        : IndexPreservingVenueRevision.inChartOrder(resizedVenue);
  }

  private static VenueObject withCapacity(VenueObject area, int capacity) {
    return new VenueObject(
        area.label(),
        area.kind(),
        area.category(),
        area.section(),
        area.x(),
        area.y(),
        area.distance(),
        area.accessible(),
        capacity,
        area.displayedLabel(),
        area.companion(),
        area.restrictedView());
  }
}
