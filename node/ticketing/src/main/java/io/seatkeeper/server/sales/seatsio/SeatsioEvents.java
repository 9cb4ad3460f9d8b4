package io.seatkeeper.server.sales.seatsio;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.cache.BoundedCache;
import io.seatkeeper.server.charts.details.ChartDetails;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.seatingcharts.ChartDetailsStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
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
          new Outer("", "", false, null),
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.KEEP),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private static final Pattern PLAIN = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");
  private static final int KEPT_CHARACTERS = 48;
  private static final int MAX_INDEXED = 100;
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private final ShardRouter shards;
  private final SeatsioHomes homes;
  private final EventDirectory events;
  private final DocumentStore<Outer> documents;
  private final SeatsioConfigStore configs;
  private final ChartDetailsStore details;
  private final Map<String, CachedDetails> detailsCache = BoundedCache.of(MAX_INDEXED);

  /**
   * The event attributes that only Seats.io's clients use.
   *
   * @param date yyyy-MM-dd; empty for none
   * @param unnamed whether its key only stands in for a name
   * @param updatedOn the time of the last update through this API; null before the first
   */
  @Json
  record Outer(String key, String date, boolean unnamed, @Nullable String updatedOn) {
    /** When its date has ended in every time zone; {@link Instant#MAX} if it has none. */
    Instant end() {
      return date.isEmpty()
          ? Instant.MAX
          : LocalDate.parse(date).atTime(LocalTime.MAX).toInstant(ZoneOffset.ofHours(-12));
    }
  }

  private record CachedDetails(long revision, SeatsioChartObjects.Details details) {}

  SeatsioEvents(
      ShardRouter shards,
      EventDirectory events,
      DocumentStores stores,
      SeatsioConfigStore configs,
      ChartDetailsStore details,
      SeatsioHomes homes) {
    this.homes = homes;
    this.shards = shards;
    this.events = events;
    this.configs = configs;
    this.details = details;
    this.documents = stores.of(KIND);
  }

  static String nativeKey(String workspace, String outer) {
    if (PLAIN.matcher(outer).matches()) {
      return workspace + "." + outer;
    }
    String slug =
        outer.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    String hash =
        HexFormat.of().formatHex(WorkspaceKeys.sha256().digest(outer.getBytes(UTF_8)), 0, 6);
    return workspace
        + "."
        + (slug.isEmpty() ? "" : slug.substring(0, Math.min(slug.length(), KEPT_CHARACTERS)) + "-")
        + hash;
  }

  /** These clients send no causal token, and expect to read what they wrote at another node. */
  static void catchUp(Shard shard) {
    ShardReads.catchUp(List.of(shard), CATCH_UP);
  }

  /**
   * Finds an event by its Seats.io key or its native key.
   *
   * @throws ProblemException if the workspace has none
   */
  EventMetadata find(Exchange exchange, String outer) {
    String workspace = exchange.credential().workspace();
    EventMetadata event = findOrNull(workspace, outer);
    if (event == null) {
      catchUpAll();
      event = findOrNull(workspace, outer);
    }
    if (event == null) {
      throw homes.notFound(workspace, outer);
    }
    return event;
  }

  /** Finds the path's event, and catches up with its shard's leader. */
  EventMetadata findFresh(Exchange exchange) {
    EventMetadata metadata = find(exchange, exchange.param("event"));
    catchUp(metadata.shard());
    return metadata;
  }

  /** Like {@link #findFresh}, and also catches up with the event's configuration. */
  EventMetadata findFreshWithConfig(Exchange exchange) {
    EventMetadata event = findFresh(exchange);
    if (!event.shard().equals(shards.catalogue())) {
      catchUp(shards.catalogue());
    }
    return event;
  }

  void catchUpAll() {
    shards.shards().forEach(SeatsioEvents::catchUp);
  }

  SeatsioChartObjects.Details chartDetails(String workspace, String chart) {
    DocumentStore.Versioned<ChartDetails> document = details.get(workspace, chart);
    return detailsCache.compute(
            workspace + "/" + chart,
            (_, cacheEntry) ->
                cacheEntry != null && cacheEntry.revision == document.revision()
                    ? cacheEntry
                    : new CachedDetails(
                        document.revision(), new SeatsioChartObjects.Details(document.record())))
        .details;
  }

  SeatsioChartObjects chartObjects(EventMetadata event) {
    return new SeatsioChartObjects(
        event.venue(), chartDetails(event.workspace(), event.chart()), configs.get(event));
  }

  /**
   * @param requestToken the token of the request; null for none
   */
  SeatsioObjectMapper objectMapper(
      Exchange exchange, EventMetadata event, @Nullable HoldToken requestToken) {
    return new SeatsioObjectMapper(
        chartObjects(event), exchange.credential().tokens(), requestToken);
  }

  /** Looks only in this cell. */
  @Nullable EventMetadata findOrNull(String workspace, String outer) {
    SeatsioHomes.Match match = homes.findLocal(workspace, outer);
    if (match == null) {
      return null;
    }
    homes.requireNotPaused(match);
    return events.find(WorkspaceScope.of(workspace), match.key());
  }

  EventMetadata findByNativeKey(String workspace, String key) {
    return events.find(WorkspaceScope.of(workspace), key);
  }

  Outer attributesOf(EventMetadata metadata) {
    return orDefault(documents.get(metadata.workspace(), metadata.key()).record(), metadata);
  }

  /** An event from the native API has no stored attributes. */
  private static Outer orDefault(Outer attributes, EventMetadata metadata) {
    return attributes.key.isEmpty() ? new Outer(metadata.key(), "", false, null) : attributes;
  }

  void updateAttributes(EventMetadata metadata, UnaryOperator<Outer> change)
      throws InterruptedException {
    var _ =
        documents.update(
            metadata.workspace(),
            metadata.key(),
            current -> change.apply(orDefault(current, metadata)));
  }

  void storeAttributes(String workspace, String inner, Outer outer) throws InterruptedException {
    documents.store(workspace, inner, DocumentCommand.ANY_REVISION, outer);
  }

  static <T> T readState(EventMetadata metadata, BiFunction<ShardView, EventView, T> reader) {
    return metadata
        .readOr(Optional.<T>empty(), reader.andThen(Optional::of))
        .orElseThrow(() -> Problem.of(Rejection.GROUP_MOVED, metadata.group()).toException());
  }

  /** An event in the Seats.io format, plus the native key that the seat map needs. */
  JsonObject toJson(EventMetadata metadata) {
    Outer outer = attributesOf(metadata);
    JsonObject document =
        readState(
            metadata,
            (_, event) ->
                JsonObject.of(
                    "name",
                    event.name(),
                    "createdOn",
                    Instant.ofEpochMilli(event.createdWallMillis()).toString()));
    SeatsioRequest.putIfPresent(document, "date", outer.date);
    SeatsioRequest.putIfPresent(document, "updatedOn", outer.updatedOn);
    if (outer.unnamed && outer.key.equals(document.getString("name"))) {
      document.remove("name");
    }
    SeatsioEventConfig config = configs.get(metadata);
    if (config.forSale() != null) {
      document.put("forSaleConfig", SeatsioForSale.toJson(config.forSale()));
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
        .put("categories", categoriesToJson(config.allCategories(metadata.venue())))
        .put("channels", SeatsioChannels.toJson(config, SeatsioInventory.of(metadata)));
  }

  /** A key that is a number was one in the drawing. */
  private static Object categoryKey(String key) {
    return key.matches("0|[1-9][0-9]{0,14}") ? Long.valueOf(key) : key;
  }

  static JsonArray categoriesToJson(List<Category> categories) {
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
