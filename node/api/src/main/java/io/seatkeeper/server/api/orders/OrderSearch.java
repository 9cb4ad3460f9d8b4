package io.seatkeeper.server.api.orders;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.EventArchive;
import io.seatkeeper.server.api.context.EventDirectory;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.orders.OrderBodies.Order;
import io.seatkeeper.server.api.orders.OrderBodies.OrderPage;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.exchange.RouteAccess;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches a workspace's orders by the time of their last change, and by the shop's reference and
 * metadata.
 */
final class OrderSearch {
  private final ShardRouter shards;
  private final EventArchive archive;
  private final OrderService orderService;

  OrderSearch(ApiContext context, OrderService orderService) {
    this.shards = context.shards();
    this.archive = context.archive();
    this.orderService = orderService;
  }

  private record Hit(Shard shard, OrderView order) {}

  Route route() {
    return Route.read("/v1/orders", RouteAccess.SECRET, Endpoint.blocking(this::list))
        .allowing(READER, BOX_OFFICE)
        .taking("event", "state", "reference", "metadata", "changedSince", "after", "limit");
  }

  private ApiResponse list(Exchange exchange) {
    int limit = OrderLists.limit(exchange);
    Predicate<OrderView> wanted = wanted(exchange);
    String after = Objects.requireNonNullElse(exchange.query(Route.AFTER), "");
    String workspace = exchange.credential().workspace();
    String only = exchange.query("event");
    if (only != null) {
      var _ = orderService.events().findKept(WorkspaceScope.of(exchange), only);
    }
    // An order of several events, and one that moves, is met more than once.
    TreeMap<String, Hit> found = new TreeMap<>();
    for (Shard shard : shards.ofEvents()) {
      for (int event : shard.read(view -> events(view, workspace, only))) {
        for (OrderView order : shard.read(view -> view.orders(event))) {
          String place = wanted.test(order) ? place(order) : "";
          if (place.compareTo(after) > 0
              && found.put(place, new Hit(shard, order)) == null
              && found.size() > limit + 1) {
            found.pollLastEntry();
          }
        }
      }
    }
    boolean more = found.size() > limit && found.pollLastEntry() != null;
    OrderKeys keys = orderService.keysOf(shards.catalogue(), workspace);
    OrderMapper mapper = new OrderMapper(archive, null);
    List<Order> items =
        found.values().stream()
            .map(
                hit ->
                    mapper.document(
                        hit.order, keys, hit.shard.logMillis(), true, exchange.buyersOrigin()))
            .toList();
    return ApiResponse.json(
        200, Json.type(OrderPage.class), new OrderPage(items, more ? found.lastKey() : null, null));
  }

  private static List<Integer> events(ShardView view, String workspace, @Nullable String only) {
    return Stream.concat(view.events(workspace).stream(), view.deletedEvents().stream())
        .filter(
            event ->
                event.workspace().equals(workspace)
                    && view.group(event.group()).state() != GroupState.MOVED)
        .filter(event -> only == null || EventDirectory.isNamed(only, event.key(), event.event()))
        .map(EventView::event)
        .toList();
  }

  /** Sorts by time: such numbers have 13 digits until the year 2286. */
  private static String place(OrderView order) {
    return order.changedWallMillis() + "/" + order.group() + "/" + order.reference();
  }

  private static Predicate<OrderView> wanted(Exchange exchange) {
    OrderState state = OrderLists.state(exchange.query("state"));
    String reference = exchange.query("reference");
    long since = since(exchange.query("changedSince"));
    Predicate<ShopNote> metadata = metadata(exchange.query("metadata"));
    return order ->
        order.changedWallMillis() >= since
            && (state == null || order.state() == state)
            && (reference == null || order.marks().note().reference().equals(reference))
            && metadata.test(order.marks().note());
  }

  private static Predicate<ShopNote> metadata(@Nullable String pair) {
    if (pair == null) {
      return _ -> true;
    }
    int colon = pair.indexOf(':');
    if (colon < 1) {
      throw invalid("metadata", "a name, a colon and a value, such as customer:4711");
    }
    return note ->
        pair.substring(colon + 1)
            .equals(OrderMetadataMapper.metadata(note).get(pair.substring(0, colon)));
  }

  private static long since(@Nullable String time) {
    try {
      // A plus that was not encoded arrives as a blank.
      return time == null ? 0 : Instant.parse(time.replace(' ', '+')).toEpochMilli();
    } catch (DateTimeException | ArithmeticException _) {
      throw invalid("changedSince", "an ISO 8601 time, such as 2027-03-05T19:30:00Z");
    }
  }

  private static RuntimeException invalid(String parameter, String form) {
    return Problem.of(
            ProblemCode.QUERY_INVALID, "The parameter " + parameter + " must be " + form + ".")
        .about(parameter)
        .thrown();
  }
}
