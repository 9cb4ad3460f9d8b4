package io.seatkeeper.server.orders.search;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.Secret;
import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.cellcalls.MergedPage;
import io.seatkeeper.server.orders.OrderBodies.BuyerName;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderBodies.OrderPage;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import io.seatkeeper.server.state.readmodel.OrderIndex.LocatedOrder;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers with a page of the orders that a query of the read model selects. */
public final class OrderPages {
  private final OrderIndex orderIndex;
  private final PersonalDataStore personalData;
  private final OrderService orderService;

  /**
   * A selected order.
   *
   * @param position where it is in the list, and the cursor for what follows it
   */
  record Row(OrderKey key, String position) {
    static Row of(ResultSet row) throws SQLException {
      return new Row(OrderIndex.keyOfRow(row), row.getString("position"));
    }
  }

  public OrderPages(
      OrderIndex orderIndex, PersonalDataStore personalData, OrderService orderService) {
    this.orderIndex = orderIndex;
    this.personalData = personalData;
    this.orderService = orderService;
  }

  /**
   * Builds the page. An order may have changed since the query, so it is filtered and sorted again.
   *
   * @param rows sorted by position; one more than the limit if there is a next page
   * @param position of an order; null if it does not belong in the list
   */
  ApiResponse pageResponse(
      Exchange exchange,
      List<Row> rows,
      int limit,
      Function<OrderView, @Nullable String> position) {
    String next = rows.size() > limit ? rows.get(limit - 1).position : null;
    SortedMap<String, LocatedOrder> page = new TreeMap<>();
    for (LocatedOrder order : orderIndex.read(rows.stream().limit(limit).map(Row::key).toList())) {
      String cursor = position.apply(order.order());
      if (cursor != null && (next == null || cursor.compareTo(next) <= 0)) {
        page.put(cursor, order);
      }
    }
    OrderKeys keys = orderService.keysOf(exchange.credential().workspace());
    OrderMapper mapper = orderService.mapper(null);
    List<Order> items =
        page.values().stream()
            .map(locatedOrder ->
                mapper.toBody(
                    locatedOrder.order(),
                    keys,
                    locatedOrder.shard().logMillis(),
                    true,
                    exchange.buyersOrigin()))
            .toList();
    return toResponse(
        exchange,
        List.copyOf(page.keySet()),
        new OrderPage(
            items,
            next,
            buyerNames(personalData, page.values().stream().map(LocatedOrder::order).toList())));
  }

  /**
   * The names of the buyers of some orders; null if there are none, or the caller may not see them.
   */
  static @Nullable List<BuyerName> buyerNames(
      PersonalDataStore personalData, List<OrderView> orders) {
    if (!Secret.BUYER.isVisible() || !personalData.isOpen()) {
      return null;
    }
    List<BuyerName> names =
        orders.stream()
            .flatMap(order ->
                Stream.ofNullable(
                    personalData.buyer(order.workspace(), order.group(), order.reference())))
            .map(record -> new BuyerName(record.buyer().order(), record.buyer().name()))
            .filter(buyer -> !buyer.name().isEmpty())
            .toList();
    return names.isEmpty() ? null : names;
  }

  /** One cell's page, with the sort key of each order. */
  @Json
  record Part(List<String> positions, OrderPage page) {}

  static ApiResponse toResponse(Exchange exchange, List<String> positions, OrderPage page) {
    return exchange.header(CellResponses.PART_HEADER) == null
        ? ApiResponse.json(200, page)
        : ApiResponse.json(200, new Part(positions, page));
  }

  static CellRouting merging() {
    return new CellRouting.Merged(
        (exchange, responses) -> merge(responses, OrderLists.parseLimit(exchange)));
  }

  static ApiResponse merge(CellResponses responses, int limit) {
    Map<String, Order> orders = new HashMap<>();
    List<String> ends = new ArrayList<>();
    List<BuyerName> names = new ArrayList<>();
    for (Part part : responses.parse(Part.class)) {
      for (int i = 0; i < part.positions.size(); i++) {
        orders.put(part.positions.get(i), part.page.items().get(i));
      }
      Optional.ofNullable(part.page.next()).ifPresent(ends::add);
      Optional.ofNullable(part.page.names()).ifPresent(names::addAll);
    }
    MergedPage<String, Order> page = MergedPage.of(orders, ends, Comparator.naturalOrder(), limit);
    Set<String> references = page.items().stream().map(Order::order).collect(Collectors.toSet());
    names.removeIf(name -> !references.contains(name.order()));
    return ApiResponse.json(
        200, new OrderPage(page.items(), page.next(), names.isEmpty() ? null : names));
  }
}
