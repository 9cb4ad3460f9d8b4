package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seatsio.SeatsioConfigStore.Edit;
import io.seatkeeper.server.sales.seatsio.SeatsioEventConfig.NamedChannel;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The channel routes of the Seats.io API, over the engine's channels. */
record SeatsioChannels(SeatsioEvents events, SeatsioConfigStore configs, SeatsioHomes homes) {
  static final String NO_CHANNEL = "NO_CHANNEL";

  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9_-]{1,64}");
  private static final String PATH = "events/{event}/channels";
  private static final String DEFAULT_COLOR = "#87A9CD";
  private static final int MAX_CHANNELS = 1000;

  @FunctionalInterface
  private interface EditParser {
    Edit parse(Exchange exchange) throws IOException;
  }

  List<Route> routes() {
    return List.of(
        route(HttpMethod.POST, "", exchange -> add(parseOneOrMany(SeatsioRequest.body(exchange)))),
        route(
            HttpMethod.POST, "/replace", exchange -> replaceOrUpdate(SeatsioRequest.of(exchange))),
        route(
            HttpMethod.POST,
            "/{channel}",
            exchange -> update(exchange.param("channel"), SeatsioRequest.of(exchange))),
        route(HttpMethod.DELETE, "/{channel}", exchange -> remove(exchange.param("channel"))),
        route(
            HttpMethod.POST,
            "/{channel}/objects",
            exchange ->
                moveObjectsEdit(exchange.param("channel"), SeatsioRequest.of(exchange), true)),
        route(
            HttpMethod.DELETE,
            "/{channel}/objects",
            exchange ->
                moveObjectsEdit(exchange.param("channel"), SeatsioRequest.of(exchange), false)));
  }

  private Route route(HttpMethod method, String path, EditParser call) {
    return homes.route(
        method,
        PATH + path,
        exchange -> {
          var _ = configs.edit(events.findFreshWithConfig(exchange), call.parse(exchange));
          return ApiResponse.empty(204);
        });
  }

  private static List<SeatsioRequest> parseOneOrMany(Object body) {
    return (body instanceof JsonArray array ? array.stream() : Stream.of(body))
        .map(item -> SeatsioRequest.of("Each channel", item))
        .toList();
  }

  /** The channels that were named here, then those that only the engine has. */
  static List<NamedChannel> all(SeatsioEventConfig config, SeatsioInventory inventory) {
    List<NamedChannel> channels = new ArrayList<>(config.channels());
    Set<String> keys = inventory.channels();
    channels.forEach(channel -> keys.remove(channel.key()));
    keys.forEach(key -> channels.add(new NamedChannel("ch_" + key, key, key, DEFAULT_COLOR, null)));
    return channels;
  }

  static List<JsonObject> toJson(SeatsioEventConfig config, SeatsioInventory inventory) {
    Map<String, List<String>> objects = inventory.objectsByChannel();
    Map<String, Map<String, Integer>> places = inventory.placesByChannel();
    List<JsonObject> documents = new ArrayList<>();
    for (NamedChannel channel : all(config, inventory)) {
      JsonObject document =
          JsonObject.of(
                  "id",
                  channel.id(),
                  "key",
                  channel.key(),
                  "name",
                  channel.name(),
                  "color",
                  channel.color())
              .put("objects", objects.getOrDefault(channel.key(), List.of()))
              .put("areaPlaces", places.getOrDefault(channel.key(), Map.of()));
      SeatsioRequest.putIfPresent(document, "index", channel.index());
      documents.add(document);
    }
    return documents;
  }

  /** Updating a channel with the key {@code replace} has the same path, and must not remove all. */
  private static Edit replaceOrUpdate(SeatsioRequest request) {
    boolean updates =
        !request.json().containsKey("channels")
            && Stream.of("name", "color", "objects", "areaPlaces").anyMatch(request::has);
    return updates ? update("replace", request) : replace(request.objects("channels"));
  }

  static Edit replace(List<SeatsioRequest> requests) {
    return (config, inventory) -> {
      Set<String> channels = inventory.channels();
      for (int object = 0; object < inventory.venue.objectCount(); object++) {
        for (String key : inventory.isArea(object) ? channels : Set.of(inventory.channel(object))) {
          inventory.removeFromChannel(object, key);
        }
      }
      return add(requests).apply(config.withChannels(List.of()), inventory);
    };
  }

  private static Edit add(List<SeatsioRequest> requests) {
    return (config, inventory) -> {
      List<NamedChannel> channels = all(config, inventory);
      if (channels.size() + requests.size() > MAX_CHANNELS) {
        throw SeatsioRequest.rejection("An event can have at most " + MAX_CHANNELS + " channels.");
      }
      for (SeatsioRequest request : requests) {
        String key = request.text("key");
        if (!KEY.matcher(key).matches()
            || List.of(NO_CHANNEL, SeatsioInventory.NOT_FOR_SALE).contains(key)) {
          throw SeatsioRequest.rejection(
              "A channel's key must be up to 64 letters, digits, _ and -, other than NO_CHANNEL and"
                  + " not-for-sale.");
        }
        channels.add(
            withRequestedFields(
                new NamedChannel("ch_" + key, key, key, DEFAULT_COLOR, null), request));
        moveObjects(key, request, inventory, true);
      }
      return config.withChannels(requireDistinct(channels));
    };
  }

  private static NamedChannel withRequestedFields(NamedChannel channel, SeatsioRequest request) {
    return new NamedChannel(
        channel.id(),
        channel.key(),
        request.has("name") ? request.text("name") : channel.name(),
        request.has("color") ? request.text("color") : channel.color(),
        request.has("index") ? Integer.valueOf(request.number("index", 0)) : channel.index());
  }

  private static List<NamedChannel> requireDistinct(List<NamedChannel> channels) {
    if (channels.stream().map(NamedChannel::key).distinct().count() < channels.size()
        || channels.stream().map(NamedChannel::name).distinct().count() < channels.size()) {
      throw SeatsioRequest.rejection("The event already has a channel with this key or name.");
    }
    return channels;
  }

  private static Edit update(String key, SeatsioRequest request) {
    return (config, inventory) -> {
      List<NamedChannel> channels = all(config, inventory);
      int at = indexOf(channels, key);
      channels.set(at, withRequestedFields(channels.get(at), request));
      unassignAll(key, inventory, request.has("objects"), request.has("areaPlaces"));
      moveObjects(key, request, inventory, true);
      return config.withChannels(requireDistinct(channels));
    };
  }

  private static Edit remove(String key) {
    return (config, inventory) -> {
      List<NamedChannel> channels = all(config, inventory);
      channels.remove(indexOf(channels, key));
      unassignAll(key, inventory, true, true);
      return config.withChannels(channels);
    };
  }

  private static Edit moveObjectsEdit(String key, SeatsioRequest request, boolean into) {
    return (config, inventory) -> {
      List<NamedChannel> channels = all(config, inventory);
      var _ = indexOf(channels, key);
      moveObjects(key, request, inventory, into);
      return config.withChannels(channels);
    };
  }

  private static int indexOf(List<NamedChannel> channels, String key) {
    int at = channels.stream().map(NamedChannel::key).toList().indexOf(key);
    if (at < 0) {
      throw Problem.of(ProblemCode.PATH_UNKNOWN, "The event has no channel " + key + ".")
          .toException();
    }
    return at;
  }

  private static void unassignAll(
      String key, SeatsioInventory inventory, boolean objects, boolean areas) {
    for (int object = 0; object < inventory.venue.objectCount(); object++) {
      if (inventory.isArea(object) ? areas : objects) {
        inventory.removeFromChannel(object, key);
      }
    }
  }

  private static void moveObjects(
      String key, SeatsioRequest request, SeatsioInventory inventory, boolean into) {
    for (String label : request.texts("objects")) {
      int object = SeatsioInventory.indexOf(inventory.venue, label);
      if (into) {
        inventory.assignToChannel(object, key);
      } else {
        inventory.removeFromChannel(object, key);
      }
    }
    request
        .quantities("areaPlaces")
        .forEach((label, places) -> {
          int area = SeatsioInventory.indexOf(inventory.venue, label);
          if (!inventory.isArea(area) || places > inventory.venue.object(area).capacity()) {
            throw SeatsioRequest.rejection(label + " is not an area with " + places + " places.");
          }
          inventory.setAllotment(
              area, key, inventory.allottedPlaces(area, key) + (into ? places : -places));
        });
  }
}
