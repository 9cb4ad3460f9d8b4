package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An editable copy of which objects of an event are for sale, and in which channels. */
final class SeatsioInventory {
  /** The channel that has the places of an area that are not for sale. No request opens it. */
  static final String NOT_FOR_SALE = "not-for-sale";

  final Venue venue;
  private final Flags before;
  private final Flags after;

  /**
   * @param allotments for each area, its places by channel
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared or hashed.
  private record Flags(
      String[] channels, BitSet notForSale, Map<Integer, Map<String, Integer>> allotments) {
    Flags copy() {
      Map<Integer, Map<String, Integer>> areas = new TreeMap<>();
      allotments.forEach((area, places) -> areas.put(area, new LinkedHashMap<>(places)));
      return new Flags(channels.clone(), (BitSet) notForSale.clone(), areas);
    }

    Map<String, Integer> allotmentsOf(int area) {
      return Objects.requireNonNull(allotments.get(area));
    }
  }

  /**
   * @param event null for one that is still to be created
   */
  SeatsioInventory(Venue venue, @Nullable EventView event) {
    this.venue = venue;
    before = new Flags(new String[venue.objectCount()], new BitSet(), new TreeMap<>());
    for (int object = 0; object < venue.objectCount(); object++) {
      before.channels[object] = event == null ? "" : event.channel(object);
      before.notForSale.set(object, event != null && !event.forSale(object));
    }
    for (int area = 0; area < venue.areaCount(); area++) {
      int object = venue.objectOfArea(area);
      Map<String, Integer> places = new LinkedHashMap<>();
      if (event != null) {
        event.allotments(object).stream()
            .filter(allotment -> !allotment.channel().isEmpty())
            .forEach(allotment -> places.put(allotment.channel(), allotment.capacity()));
      }
      before.allotments.put(object, places);
    }
    after = before.copy();
  }

  static SeatsioInventory of(EventMetadata event) {
    return SeatsioEvents.readState(event, (_, view) -> new SeatsioInventory(view.venue(), view));
  }

  static int indexOf(Venue venue, String label) {
    int object = venue.indexOf(label);
    if (object < 0) {
      throw SeatsioRequest.rejection(Rejection.OBJECT_UNKNOWN.explain(label));
    }
    return object;
  }

  boolean isArea(int object) {
    return venue.areaOf(object) >= 0;
  }

  String channel(int object) {
    return after.channels[object];
  }

  /** An area goes to a channel with all its places. */
  void assignToChannel(int object, String channel) {
    if (isArea(object)) {
      after.allotmentsOf(object).keySet().removeIf(other -> !other.equals(NOT_FOR_SALE));
      setAllotment(
          object, channel, venue.object(object).capacity() - allottedPlaces(object, NOT_FOR_SALE));
    } else {
      after.channels[object] = channel;
    }
  }

  void removeFromChannel(int object, String channel) {
    if (isArea(object)) {
      setAllotment(object, channel, 0);
    } else if (channel(object).equals(channel)) {
      after.channels[object] = "";
    }
  }

  int allottedPlaces(int area, String channel) {
    return after.allotmentsOf(area).getOrDefault(channel, 0);
  }

  void setAllotment(int area, String channel, int places) {
    if (places > 0) {
      after.allotmentsOf(area).put(channel, places);
    } else {
      after.allotmentsOf(area).remove(channel);
    }
  }

  void setForSale(int object, boolean forSale) {
    after.notForSale.set(object, !forSale);
  }

  /** The labels in each channel, without areas. */
  Map<String, List<String>> objectsByChannel() {
    Map<String, List<String>> labels = new LinkedHashMap<>();
    for (int spot = 0; spot < venue.spotCount(); spot++) {
      String channel = channel(venue.objectAt(spot));
      if (!channel.isEmpty()) {
        labels
            .computeIfAbsent(channel, _ -> new ArrayList<>())
            .add(venue.objectAtSpot(spot).label());
      }
    }
    return labels;
  }

  /** The places in each channel, by the labels of their areas. */
  Map<String, Map<String, Integer>> placesByChannel() {
    Map<String, Map<String, Integer>> result = new LinkedHashMap<>();
    after.allotments.forEach((area, places) ->
        places.forEach((channel, count) ->
            result
                .computeIfAbsent(channel, _ -> new LinkedHashMap<>())
                .put(venue.object(area).label(), count)));
    result.remove(NOT_FOR_SALE);
    return result;
  }

  /** The channels that have anything. */
  Set<String> channels() {
    Set<String> keys = new LinkedHashSet<>(objectsByChannel().keySet());
    keys.addAll(placesByChannel().keySet());
    return keys;
  }

  /**
   * The edits, with areas first, because only they can be rejected, and what goes on sale last.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when an area has too few places
   */
  List<ObjectUpdate> pendingUpdates() {
    List<ObjectUpdate> updates = new ArrayList<>();
    for (int spot = 0; spot < venue.spotCount(); spot++) {
      int object = venue.objectAt(spot);
      boolean closed = after.notForSale.get(object);
      Boolean forSale = closed == before.notForSale.get(object) ? null : Boolean.valueOf(!closed);
      String channel = channel(object).equals(before.channels[object]) ? null : channel(object);
      List<ChannelCapacity> places =
          isArea(object) && !after.allotmentsOf(object).equals(before.allotmentsOf(object))
              ? channelCapacities(object)
              : null;
      if (forSale != null || channel != null || places != null) {
        updates.add(new ObjectUpdate(object, forSale, null, channel, places, null));
      }
    }
    updates.sort(
        Comparator.comparing((ObjectUpdate update) -> update.channelCapacities() == null)
            .thenComparing(update -> Boolean.TRUE.equals(update.forSale())));
    return updates;
  }

  private List<ChannelCapacity> channelCapacities(int area) {
    VenueObject venueObject = venue.object(area);
    if (after.allotmentsOf(area).values().stream().mapToLong(Integer::longValue).sum()
        > venueObject.capacity()) {
      throw SeatsioRequest.rejection(
          "The area %s has only %d places for its channels and those not for sale."
              .formatted(venueObject.label(), venueObject.capacity()));
    }
    return after.allotmentsOf(area).entrySet().stream()
        .map(entry -> new ChannelCapacity(entry.getKey(), entry.getValue()))
        .toList();
  }
}
