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
import io.seatkeeper.server.api.ask.PastEvents;
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
import io.seatkeeper.server.api.orders.OrderDocuments.OrderPage;
import io.seatkeeper.server.api.terms.PriceDocuments;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.payment.HousePayment;
import io.seatkeeper.server.text.TypedAmount;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The orders of a workspace that are paid by bank transfer or at the counter: those that wait for
 * their money, and whatever somebody looks for who has money in front of them.
 */
public final class AwaitedOrders {
  private static final int PAGE = 100;
  private static final int LARGEST_PAGE = 1000;

  private final OrderBook book;
  private final PastEvents past;
  private final ShardRouter shards;

  public AwaitedOrders(OrderBook book, PastEvents past, ShardRouter shards) {
    this.book = book;
    this.past = past;
    this.shards = shards;
  }

  public Route route() {
    return Route.read("/v1/payments-due", Access.SECRET, Endpoint.blocking(this::list))
        .allowing(READER, BOX_OFFICE)
        .taking("search", "after", "limit");
  }

  private Answer list(Exchange exchange) {
    int limit = (int) exchange.query("limit", 1, LARGEST_PAGE, PAGE);
    String after = exchange.query(Route.AFTER);
    Predicate<OrderView> wanted = wanted(exchange.query("search"));
    String workspace = exchange.credential().workspace();
    OrderKeys keys = book.keysOf(shards.catalogue(), workspace);
    // An order that moves is on two shards for a moment.
    SortedMap<String, Order> found = new TreeMap<>();
    for (Shard shard : shards.ofEvents()) {
      OrderWords words = new OrderWords(past, shard);
      long now = shard.logMillis();
      for (int event : events(shard, workspace)) {
        for (OrderView order : shard.read(view -> view.orders(event))) {
          HousePayment payment = HousePayment.later(order);
          if (payment != null && wanted.test(order)) {
            String place = payment.about() + "/" + order.group() + "/" + order.reference();
            if (after == null || place.compareTo(after) > 0) {
              found.computeIfAbsent(
                  place, _ -> words.document(order, keys, now, true, exchange.buyersOrigin()));
            }
          }
        }
      }
    }
    List<String> places = found.keySet().stream().limit(limit).toList();
    List<Order> items = found.values().stream().limit(limit).toList();
    String next = found.size() > limit ? places.getLast() : null;
    return Answer.json(200, Json.type(OrderPage.class), new OrderPage(items, next, null));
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
            || TypedAmount.is(search, order.total(), PriceDocuments.digits(order.currency()));
  }

  /** People leave the dash out, and banks turn it into a space. */
  private static String letters(String text) {
    return text.replaceAll("[^A-Za-z0-9]", "").toUpperCase(Locale.ROOT);
  }
}
