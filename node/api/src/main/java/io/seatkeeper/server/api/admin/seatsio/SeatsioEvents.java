package io.seatkeeper.server.api.admin.seatsio;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.inventory.charts.ChartDetailsStore;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStores;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.chartdetails.ChartDetails;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.DocumentOwner.OnDeletion;
import io.seatkeeper.server.lifecycle.DocumentOwner.OnNewDate;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.problem.Problem;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Events under the keys that Seats.io allows: any text, unique only within a workspace. A
 * workspace's events share one placement group, so one request can change several.
 */
public final class SeatsioEvents {

  /** Stored before its event is created, so the clean-up of a reused key must leave it. */
  public static final DocumentKind<Outer> KIND =
      new DocumentKind<>(
          "seatsio/",
          Outer.class,
          new Outer("", "", false),
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.KEEP),
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private static final Pattern PLAIN = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");
  private static final int KEPT_CHARACTERS = 48;
  private static final int MAX_INDEXED = 100;
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private final ShardRouter shards;
  private final EventDirectory events;
  private final DocumentStore<Outer> documents;
  private final SeatsioConfigStore configs;
  private final ChartDetailsStore details;
  private final Map<String, Indexed> indexed = new ConcurrentHashMap<>();

  /**
   * The event attributes that only Seats.io's clients use.
   *
   * @param date yyyy-MM-dd; empty for none
   * @param unnamed whether its key only stands in for a name
   */
  @Json
  record Outer(String key, String date, boolean unnamed) {}

  private record Indexed(long revision, SeatsioChartObjects.Details details) {}

  SeatsioEvents(
      ShardRouter shards,
      EventDirectory events,
      DocumentStores stores,
      SeatsioConfigStore configs,
      ChartDetailsStore details) {
    this.shards = shards;
    this.events = events;
    this.configs = configs;
    this.details = details;
    this.documents = stores.of(KIND);
  }

  static String inner(String workspace, String outer) {
    if (PLAIN.matcher(outer).matches()) {
      return workspace + "." + outer;
    }
    String plain =
        outer.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    String hash =
        HexFormat.of().formatHex(WorkspaceKeys.sha256().digest(outer.getBytes(UTF_8)), 0, 6);
    return workspace
        + "."
        + (plain.isEmpty()
            ? ""
            : plain.substring(0, Math.min(plain.length(), KEPT_CHARACTERS)) + "-")
        + hash;
  }

  /** These clients send no causal token, and expect to read what they wrote at another node. */
  static void catchUp(Shard shard) {
    CommandDispatcher.catchUp(List.of(shard), CATCH_UP);
  }

  /**
   * Finds an event by its Seats.io key or its native key.
   *
   * @throws ProblemException if the workspace has none
   */
  EventMetadata find(Exchange exchange, String outer) {
    String workspace = exchange.credential().workspace();
    EventMetadata found = known(workspace, outer);
    if (found == null) {
      catchUpAll();
      found = known(workspace, outer);
    }
    if (found == null) {
      throw Problem.of(Rejection.EVENT_UNKNOWN, outer).thrown();
    }
    return found;
  }

  /** Finds the path's event, and catches up with its shard's leader. */
  EventMetadata latest(Exchange exchange) {
    EventMetadata metadata = find(exchange, exchange.param("event"));
    catchUp(metadata.shard());
    return metadata;
  }

  /** Like {@link #latest}, and also catches up with the event's configuration. */
  EventMetadata latestWithConfig(Exchange exchange) {
    EventMetadata event = latest(exchange);
    if (!event.shard().equals(shards.catalogue())) {
      catchUp(shards.catalogue());
    }
    return event;
  }

  void catchUpAll() {
    shards.shards().forEach(SeatsioEvents::catchUp);
  }

  SeatsioChartObjects.Details details(String workspace, String chart) {
    DocumentStore.Kept<ChartDetails> kept = details.of(workspace, chart);
    if (indexed.size() > MAX_INDEXED) {
      indexed.clear();
    }
    return indexed.compute(
            workspace + "/" + chart,
            (_, known) ->
                known != null && known.revision == kept.revision()
                    ? known
                    : new Indexed(kept.revision(), new SeatsioChartObjects.Details(kept.record())))
        .details;
  }

  SeatsioChartObjects objects(EventMetadata event) {
    return new SeatsioChartObjects(
        event.venue(), details(event.workspace(), event.chart()), configs.of(event));
  }

  /**
   * @param asking the token of the request; null for none
   */
  SeatsioObjectMapper mapper(Exchange exchange, EventMetadata event, @Nullable HoldToken asking) {
    return new SeatsioObjectMapper(objects(event), exchange.credential().tokens(), asking);
  }

  @Nullable EventMetadata known(String workspace, String outer) {
    EventMetadata found =
        first(
            workspace,
            Stream.of(inner(workspace, outer), outer, inner(workspace, decodedOnceMore(outer))));
    if (found != null) {
      return found;
    }
    // Events from the test workspace keep its name in their keys.
    return first(
        workspace,
        shards.catalogue().read(ShardView::workspaces).stream()
            .map(other -> inner(other.workspace(), outer))
            .filter(key -> documents.of(workspace, key).record().key.equals(outer)));
  }

  private @Nullable EventMetadata first(String workspace, Stream<String> keys) {
    WorkspaceScope scope = WorkspaceScope.of(workspace);
    return keys.filter(
            key ->
                shards.ofEvents().stream()
                    .anyMatch(shard -> shard.read(view -> scope.event(view, key) != null)))
        .map(key -> events.find(scope, key))
        .findFirst()
        .orElse(null);
  }

  /** The client for JavaScript encodes a key twice when it asks for the best available. */
  private static String decodedOnceMore(String outer) {
    try {
      return URLDecoder.decode(outer.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      return outer;
    }
  }

  /** An event in a list. Listing opens no archive. */
  record Listed(int number, String workspace, String key, String chart, boolean archived) {
    static Listed of(EventView event) {
      return new Listed(
          event.event(), event.workspace(), event.key(), event.chart(), event.archived());
    }
  }

  /** The events of a workspace, the newest first. */
  List<Listed> all(String workspace) {
    catchUpAll();
    // A moving event is on two shards for a moment.
    SortedMap<Integer, Listed> all = new TreeMap<>(Comparator.reverseOrder());
    for (Shard shard : shards.ofEvents()) {
      shard
          .read(view -> view.events(workspace).stream().map(Listed::of).toList())
          .forEach(event -> all.put(event.number, event));
    }
    return List.copyOf(all.values());
  }

  EventMetadata find(Listed event) {
    return events.find(WorkspaceScope.of(event.workspace), event.key);
  }

  Outer outer(EventMetadata metadata) {
    Outer kept = documents.of(metadata.workspace(), metadata.key()).record();
    return kept.key.isEmpty() ? new Outer(metadata.key(), "", false) : kept;
  }

  void keep(String workspace, String inner, Outer outer) throws InterruptedException {
    documents.store(workspace, inner, PaperCommand.ANY_REVISION, outer);
  }

  static <T> T read(EventMetadata metadata, BiFunction<ShardView, EventView, T> reader) {
    Optional<T> read =
        metadata
            .shard()
            .read(
                view ->
                    Optional.ofNullable(view.event(metadata.number()))
                        .map(seen -> reader.apply(view, seen)));
    return read.orElseThrow(() -> Problem.of(Rejection.GROUP_MOVED, metadata.group()).thrown());
  }

  /** An event in the Seats.io format, plus the native key that the seat map needs. */
  JsonObject document(EventMetadata metadata) {
    Outer outer = outer(metadata);
    JsonObject document =
        read(
            metadata,
            (_, seen) ->
                JsonObject.of(
                    "name",
                    seen.name(),
                    "createdOn",
                    Instant.ofEpochMilli(seen.createdWallMillis()).toString()));
    SeatsioRequest.put(document, "date", outer.date);
    if (outer.unnamed && outer.key.equals(document.getString("name"))) {
      document.remove("name");
    }
    SeatsioEventConfig config = configs.of(metadata);
    if (config.forSale() != null) {
      document.put("forSaleConfig", SeatsioForSale.document(config.forSale()));
    }
    if (!config.objectCategories().isEmpty()) {
      JsonObject byLabel = new JsonObject();
      config.objectCategories().forEach((label, key) -> byLabel.put(label, categoryKey(key)));
      document.put("objectCategories", byLabel);
    }
    for (String flag :
        List.of(
            "isSeason", "isTopLevelSeason", "isPartialSeason", "isEventInSeason", "isInThePast")) {
      document.put(flag, false);
    }
    return document
        .put("id", metadata.number())
        .put("key", outer.key)
        .put("seatkeeperEvent", metadata.key())
        .put("chartKey", metadata.chart())
        .put("supportsBestAvailable", true)
        .put("tableBookingConfig", JsonObject.of("mode", "INHERIT"))
        .put("categories", categories(config.allCategories(metadata.venue())))
        .put("channels", SeatsioChannels.documents(config, SeatsioInventory.of(metadata)));
  }

  /** A key that is a number was one in the drawing. */
  private static Object categoryKey(String key) {
    return key.matches("0|[1-9][0-9]{0,14}") ? Long.valueOf(key) : key;
  }

  static JsonArray categories(List<Category> categories) {
    JsonArray list = new JsonArray();
    for (Category category : categories) {
      list.add(
          JsonObject.of(
              "key",
              categoryKey(category.key()),
              "label",
              category.label(),
              "color",
              category.color(),
              "accessible",
              category.accessible()));
    }
    return list;
  }
}
