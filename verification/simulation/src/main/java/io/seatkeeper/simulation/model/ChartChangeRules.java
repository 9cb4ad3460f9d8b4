package io.seatkeeper.simulation.model;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Model rules for switching an event to another version of its chart. Everything that is taken
 * keeps its place.
 */
final class ChartChangeRules {
  private final NaiveShard shard;

  ChartChangeRules(NaiveShard shard) {
    this.shard = shard;
  }

  Outcome change(ChangeChart command) {
    shard.checkFeatureVersion(8);
    NaiveEvent event = shard.requireUndeletedEvent(command.event());
    int version = command.chartVersion();
    ModelRejection.throwIf(version < 1, Rejection.MALFORMED_COMMAND, "chartVersion");
    if (version == event.chartVersion) {
      return new Outcome.ChartChanged(event.number, version);
    }
    ChartView chart = shard.catalogue.chart(event.workspace, event.chart, version);
    if (chart == null) {
      throw ModelRejection.of(Rejection.CHART_UNKNOWN, event.chart + " in version " + version);
    }
    check(event, chart.venue());

    shard.beginChange();
    event.chartVersion = version;
    event.venue = chart.venue();
    for (int index = 0; index < chart.venue().objectCount(); index++) {
      VenueObject venueObject = chart.venue().object(index);
      if (index == event.objects.size()) {
        event.objects.add(new NaiveObject(event, index, venueObject));
      } else if (venueObject.isRemoved() || event.objects.get(index).definition.isRemoved()) {
        event.objects.set(index, new NaiveObject(event, index, venueObject));
      } else {
        event.objects.get(index).definition = venueObject;
      }
    }
    shard.recordChange(event.eventChanged(EventFact.CHART_CHANGED, String.valueOf(version)));
    return new Outcome.ChartChanged(event.number, version);
  }

  private void check(NaiveEvent event, Venue next) {
    boolean same =
        next.objectCount() >= event.objects.size()
            && event.objects.stream().allMatch(object -> isSameObject(object, next));
    ModelRejection.throwIf(!same, Rejection.CHART_NOT_CONTINUED, event.key);
    List<String> lostLabels =
        event.objects.stream()
            .filter(object -> !fitsCapacity(object, next.object(object.index).capacity()))
            .map(object -> object.definition.label())
            .toList();
    String suffix = lostLabels.size() > 10 ? " and " + (lostLabels.size() - 10) + " more" : "";
    String names = String.join(", ", lostLabels.subList(0, Math.min(10, lostLabels.size())));
    ModelRejection.throwIf(!lostLabels.isEmpty(), Rejection.PLACES_IN_USE, names + suffix);
    event.objects.forEach(object ->
        shard.ticketRules.checkLeavesReturns(
            object, object.definition.capacity() - next.object(object.index).capacity()));
    if (!event.prices.equals(Prices.FREE)) {
      SaleRules.checkPrices(event.prices, next);
    }
  }

  /** Whether an index still means the same place, and no other index does. */
  private static boolean isSameObject(NaiveObject object, Venue next) {
    VenueObject old = object.definition;
    VenueObject now = next.object(object.index);
    boolean elsewhere =
        !old.isRemoved()
            && IntStream.range(0, next.objectCount())
                .filter(index -> index != object.index)
                .mapToObj(next::object)
                .anyMatch(other ->
                    !other.isRemoved()
                        && other.kind() == old.kind()
                        && other.label().equals(old.label()));
    boolean moved = now.x() != old.x() || now.y() != old.y();
    boolean isSamePlace = now.label().equals(old.label()) || (!old.isRemoved() && !moved);
    return now.kind() == old.kind() && !elsewhere && (now.isRemoved() || isSamePlace);
  }

  private static boolean fitsCapacity(NaiveObject object, int capacity) {
    if (!object.isArea()) {
      boolean had = object.status.equals(NaiveObject.HELD) || !object.order.isEmpty();
      return !had || capacity == object.definition.capacity();
    }
    if (capacity == 0) {
      return object.shares.isEmpty();
    }
    int setAside = object.channelAllotments.stream().mapToInt(ChannelCapacity::capacity).sum();
    return setAside + object.takenInChannel("") <= capacity;
  }
}
