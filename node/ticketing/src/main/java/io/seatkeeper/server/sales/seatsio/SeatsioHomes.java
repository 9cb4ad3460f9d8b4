package io.seatkeeper.server.sales.seatsio;

import static io.seatkeeper.server.sales.seatsio.SeatsioEvents.nativeKey;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Endpoint;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteScope;
import io.seatkeeper.server.route.SeatsioWire;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.placement.EventHomes;
import io.seatkeeper.server.state.placement.HomeAssignment;
import io.seatkeeper.server.state.placement.LookedUpHome;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves Seats.io keys to events, and routes requests to their cells. A key can stand for several
 * native keys in different placement groups, so it does not name its cell.
 */
final class SeatsioHomes {

  /** The rank of an event in the workspace's own group, which no other event can hide. */
  private static final int OWN_GROUP = 0;

  /** The rank of an event that has come from the test workspace. */
  private static final int GONE_LIVE = 3;

  /** Longer than any key that exists, even if it is encoded, and short enough to send. */
  private static final int MAX_KEY_CHARACTERS = 4096;

  private final ShardRouter shards;
  private final Cells cells;
  private final EventHomes homes;
  private final HomeAssignment assigner;
  private final DocumentStore<SeatsioEvents.Outer> attributes;
  private final CellCall<Lookup, Matches> lookup;

  /**
   * @param key the native key
   * @param rank the lowest wins if several events match
   */
  @Json
  record Match(String outer, String key, int rank, int cell) {}

  @Json
  record Lookup(String workspace, List<String> keys) {}

  @Json
  record Matches(List<Match> all) {}

  /** Reads the Seats.io keys of a request's events. */
  @FunctionalInterface
  interface Keys {
    List<String> parse(Exchange exchange) throws IOException;
  }

  SeatsioHomes(
      ShardRouter shards,
      Cells cells,
      EventHomes homes,
      HomeAssignment assigner,
      DocumentStores stores) {
    this.shards = shards;
    this.cells = cells;
    this.homes = homes;
    this.assigner = assigner;
    this.attributes = stores.of(SeatsioEvents.KIND);
    this.lookup =
        cells.define(
            "seatsio-find",
            Lookup.class,
            Matches.class,
            request -> {
              shards.shards().forEach(SeatsioEvents::catchUp);
              return new Matches(findAllLocal(request));
            });
  }

  /** A route that the home of its path's event serves; any cell if the path names none. */
  Route route(HttpMethod method, String path, Endpoint.Blocking endpoint) {
    return SeatsioRequest.route(
        method,
        path,
        RouteScope.EVENT.fits(SeatsioWire.PREFIX + path)
            ? homeOf(exchange -> List.of(exchange.param("event")))
            : CellRouting.anyCell(),
        endpoint);
  }

  /** The one cell of a request's events. The endpoint reports those that are unknown. */
  CellRouting.Chosen homeOf(Keys keys) {
    return new LookedUpHome(
        homes,
        exchange -> {
          String workspace = exchange.credential().workspace();
          List<String> eventKeys = parse(exchange, keys);
          List<Match> matches = List.copyOf(find(workspace, eventKeys).values());
          if (matches.isEmpty()) {
            // The event may have been deleted. Its group has the response for a retry.
            return !eventKeys.isEmpty() && homes.hasHome(eventKeys.getFirst())
                ? eventKeys.getFirst()
                : workspace;
          }
          for (Match match : matches) {
            if (match.cell != matches.getFirst().cell) {
              throw Problem.of(Rejection.EVENTS_IN_DIFFERENT_GROUPS, match.key).toException();
            }
          }
          return matches.getFirst().key;
        });
  }

  /** The home of the workspace's own group, which its first event chooses. */
  CellRouting.Chosen homeOfNewEvents() {
    return exchange -> {
      String workspace = exchange.credential().workspace();
      String chart =
          parse(exchange, item -> List.of(SeatsioRequest.of(item).text("chartKey"))).getFirst();
      if (chart.length() > MAX_KEY_CHARACTERS) {
        throw Problem.of(Rejection.CHART_UNKNOWN, chart).toException();
      }
      return assigner.assign(new HomeAssignment.NewGroup(workspace, workspace, chart, 0, null));
    };
  }

  private static List<String> parse(Exchange exchange, Keys keys) {
    SeatsioRequest.requireOwnWorkspace(exchange);
    try {
      return keys.parse(exchange);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Those of the events that are in other cells, by Seats.io key. */
  Map<String, Match> findRemote(String workspace, List<String> keys) throws InterruptedException {
    if (!cells.hasEventsElsewhere()) {
      return Map.of();
    }
    Map<String, Match> matches = find(workspace, keys);
    matches.values().removeIf(match -> match.cell == cells.here());
    return matches;
  }

  /** The error for an event that this cell lacks. It may have left since the request was routed. */
  ProblemException notFound(String workspace, String outer) {
    try {
      Match match = findRemote(workspace, List.of(outer)).get(outer);
      return match == null
          ? Problem.of(Rejection.EVENT_UNKNOWN, outer).toException()
          : Problem.of(Rejection.GROUP_MOVED, EventDirectory.groupOf(match.key)).toException();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Problems.of(e).toException();
    }
  }

  private Map<String, Match> find(String workspace, List<String> keys) throws InterruptedException {
    Lookup request =
        new Lookup(
            workspace,
            keys.stream().filter(key -> key.length() <= MAX_KEY_CHARACTERS).distinct().toList());
    Map<String, Match> best = new LinkedHashMap<>();
    for (Match match : search(request)) {
      best.merge(match.outer, match, (first, second) -> second.rank < first.rank ? second : first);
    }
    return best;
  }

  private List<Match> search(Lookup request) throws InterruptedException {
    List<Match> matches = findAllLocal(request);
    if (allMatch(request, matches, Set.of(OWN_GROUP))) {
      return matches;
    }
    try {
      Predicate<Matches> isAnswer = atHome -> allMatch(request, atHome.all, Set.of(OWN_GROUP));
      return homes.askHomeFirst(request.workspace, lookup, request, isAnswer).stream()
          .flatMap(part -> part.all.stream())
          .toList();
    } catch (ProblemException e) {
      // An isolated cell keeps selling the events that were created with these keys.
      if (e.problem().status() == 503 && allMatch(request, matches, Set.of(OWN_GROUP, GONE_LIVE))) {
        return matches;
      }
      throw e;
    }
  }

  private static boolean allMatch(Lookup request, List<Match> matches, Set<Integer> ranks) {
    return matches.size() == request.keys.size()
        && matches.stream().allMatch(match -> ranks.contains(match.rank));
  }

  private List<Match> findAllLocal(Lookup request) {
    return request.keys.stream()
        .flatMap(key -> Stream.ofNullable(findLocal(request.workspace, key)))
        .toList();
  }

  @Nullable Match findLocal(String workspace, String outer) {
    int self = cells.here();
    List<String> keys =
        List.of(nativeKey(workspace, outer), outer, nativeKey(workspace, decodedOnceMore(outer)));
    for (int rank = OWN_GROUP; rank < GONE_LIVE; rank++) {
      if (isLocal(workspace, keys.get(rank))) {
        return new Match(outer, keys.get(rank), rank, self);
      }
    }
    // Events from the test workspace keep its name in their keys.
    return shards.catalogue().read(ShardView::workspaces).stream()
        .map(other -> nativeKey(other.workspace(), outer))
        .filter(key ->
            attributes.get(workspace, key).record().key().equals(outer) && isLocal(workspace, key))
        .map(key -> new Match(outer, key, GONE_LIVE, self))
        .findFirst()
        .orElse(null);
  }

  /** Whether this cell has the event with a native key, and is still its home. */
  boolean isLocal(String workspace, String key) {
    WorkspaceScope scope = WorkspaceScope.of(workspace);
    return shards.eventShards().stream()
            .anyMatch(shard -> shard.read(view -> scope.findEvent(view, key) != null))
        && !homes.isInAnotherCell(key);
  }

  /** The client for JavaScript encodes a key twice when it asks for the best available. */
  private static String decodedOnceMore(String outer) {
    try {
      return URLDecoder.decode(outer.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      return outer;
    }
  }

  void requireNotPaused(Match match) {
    homes.requireNotPaused(match.key);
  }
}
