package io.seatkeeper.server.sales.seatsio;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.engine.Limits;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an event that only Seats.io's clients read back. Which objects are in a channel
 * or for sale is stored in the engine.
 *
 * @param channels in the order of their creation
 * @param categories the event's own, in addition to the chart's
 * @param objectCategories category keys by label, where they differ from the chart's
 */
@Json
record SeatsioEventConfig(
    List<NamedChannel> channels,
    @Nullable ForSale forSale,
    List<OwnCategory> categories,
    Map<String, String> objectCategories) {
  static final SeatsioEventConfig NONE =
      new SeatsioEventConfig(List.of(), null, List.of(), Map.of());

  @Json
  record NamedChannel(String id, String key, String name, String color, @Nullable Integer index) {}

  /**
   * @param forSale whether the lists name all that is for sale, or all that is not
   */
  @Json
  record ForSale(
      boolean forSale,
      List<String> objects,
      Map<String, Integer> areaPlaces,
      List<String> categories) {
    static final ForSale EVERYTHING = new ForSale(false, List.of(), Map.of(), List.of());
  }

  @Json
  record OwnCategory(String key, String label, String color, boolean accessible) {}

  SeatsioEventConfig withChannels(List<NamedChannel> others) {
    return new SeatsioEventConfig(others, forSale, categories, objectCategories);
  }

  SeatsioEventConfig withForSale(@Nullable ForSale other) {
    return new SeatsioEventConfig(channels, other, categories, objectCategories);
  }

  /** The chart's categories, then the event's own. */
  List<Category> allCategories(Venue venue) {
    return Stream.concat(
            venue.categories().stream(),
            categories.stream()
                .map(entry -> new Category(entry.key, entry.label, entry.color, entry.accessible)))
        .toList();
  }

  Category categoryOf(Venue venue, VenueObject object) {
    Category chartCategory = venue.categories().get(object.category());
    String key = objectCategories.get(object.label());
    return key == null
        ? chartCategory
        : allCategories(venue).stream()
            .filter(category -> category.key().equals(key))
            .findFirst()
            .orElse(chartCategory);
  }

  /** Replaces the categories and the objects' categories that a request has; null removes them. */
  SeatsioEventConfig withCategories(SeatsioRequest request, Venue venue) {
    List<OwnCategory> ownCategories =
        !request.json().containsKey("categories")
            ? categories
            : request.objects("categories").stream()
                .map(item ->
                    new OwnCategory(
                        item.text("key"),
                        item.text("label"),
                        item.text("color"),
                        item.flag("accessible")))
                .toList();
    Map<String, String> byLabel =
        new LinkedHashMap<>(
            request.json().containsKey("objectCategories") ? Map.of() : objectCategories);
    JsonObject json = request.object("objectCategories");
    if (json != null) {
      for (String label : json.fieldNames()) {
        var _ = SeatsioInventory.indexOf(venue, label);
        byLabel.put(label, SeatsioRequest.text("Each of objectCategories", json.getValue(label)));
      }
    }
    SeatsioEventConfig next = new SeatsioEventConfig(channels, forSale, ownCategories, byLabel);
    next.checkCategories(venue);
    return next;
  }

  private void checkCategories(Venue venue) {
    if (categories.size() > Limits.CHART_CATEGORIES) {
      throw SeatsioRequest.rejection(
          "An event can have at most " + Limits.CHART_CATEGORIES + " categories.");
    }
    Set<String> keys = new HashSet<>();
    for (Category category : allCategories(venue)) {
      if (category.key().isEmpty() || !keys.add(category.key())) {
        throw SeatsioRequest.rejection(
            "Each category needs a key that neither the chart nor the event has yet.");
      }
    }
    for (String key : objectCategories.values()) {
      if (!keys.contains(key)) {
        throw SeatsioRequest.rejection(
            "objectCategories uses the category " + key + ", which the event does not have.");
      }
    }
  }
}
