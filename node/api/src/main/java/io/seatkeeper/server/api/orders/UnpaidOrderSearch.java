package io.seatkeeper.server.api.orders;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.context.EventArchive;
import io.seatkeeper.server.api.orders.OrderBodies.Order;
import io.seatkeeper.server.api.orders.OrderBodies.OrderPage;
import io.seatkeeper.server.api.salesrules.PriceBodies;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.exchange.RouteAccess;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.payment.OfflinePayment;
import io.seatkeeper.server.text.AmountInput;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches a workspace's orders that are paid by bank transfer or at the counter: those awaiting
 * payment, and those that staff look up to match a payment they have received.
 */
public final class UnpaidOrderSearch {
  private static final int PAGE = 100;
  private static final int LARGEST_PAGE = 1000;

  private final OrderService orderService;
  private final EventArchive archive;
  private final ShardRouter shards;

  public UnpaidOrderSearch(OrderService orderService, EventArchive archive, ShardRouter shards) {
    this.orderService = orderService;
    this.archive = archive;
    this.shards = shards;
  }

  public Route route() {
    return Route.read("/v1/payments-due", RouteAccess.SECRET, Endpoint.blocking(this::list))
        .allowing(READER, BOX_OFFICE)
        .taking("search", "after", "limit");
  }

  private ApiResponse list(Exchange exchange) {
    int limit = (int) exchange.query("limit", 1, LARGEST_PAGE, PAGE);
    String after = exchange.query(Route.AFTER);
    Predicate<OrderView> wanted = wanted(exchange.query("search"));
    String workspace = exchange.credential().workspace();
    OrderKeys keys = orderService.keysOf(shards.catalogue(), workspace);
    // An order that moves is on two shards for a moment.
    SortedMap<String, Order> found = new TreeMap<>();
    for (Shard shard : shards.ofEvents()) {
      OrderMapper mapper = new OrderMapper(archive, shard);
      long now = shard.logMillis();
      for (int event : events(shard, workspace)) {
        for (OrderView order : shard.read(view -> view.orders(event))) {
          OfflinePayment payment = OfflinePayment.later(order);
          if (payment != null && wanted.test(order)) {
            String place = payment.about() + "/" + order.group() + "/" + order.reference();
            if (after == null || place.compareTo(after) > 0) {
              found.computeIfAbsent(
                  place, _ -> mapper.document(order, keys, now, true, exchange.buyersOrigin()));
            }
          }
        }
      }
    }
    List<String> places = found.keySet().stream().limit(limit).toList();
    List<Order> items = found.values().stream().limit(limit).toList();
    String next = found.size() > limit ? places.getLast() : null;
    return ApiResponse.json(200, Json.type(OrderPage.class), new OrderPage(items, next, null));
  }

  /**
   * The events of a workspace that are on a shard, deleted ones too, and not on their way from it.
   */
  public static List<Integer> events(Shard shard, String workspace) {
    return shard.read(view -> events(view, workspace));
  }

  private static List<Integer> events(ShardView view, String workspace) {
    Stream<EventView> deleted =
        view.deletedEvents().stream().filter(event -> event.workspace().equals(workspace));
    return Stream.concat(view.events(workspace).stream(), deleted)
        .filter(event -> view.group(event.group()).state() != GroupState.MOVED)
        .map(EventView::event)
        .toList();
  }

  /** Who looks for an order has money for it, whatever became of it. */
  private static Predicate<OrderView> wanted(@Nullable String search) {
    if (search == null || search.isBlank()) {
      return order -> order.state() == OrderState.CONFIRMED;
    }
    String letters = letters(search);
    return order ->
        (letters.length() > 2 && letters(order.reference()).contains(letters))
            || AmountInput.is(search, order.total(), PriceBodies.digits(order.currency()));
  }

  /** People leave the dash out, and banks turn it into a space. */
  private static String letters(String text) {
    return text.replaceAll("[^A-Za-z0-9]", "").toUpperCase(Locale.ROOT);
  }
}
