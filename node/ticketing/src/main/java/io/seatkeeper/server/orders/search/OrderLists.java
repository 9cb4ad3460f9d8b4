package io.seatkeeper.server.orders.search;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.Secret;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.files.tables.CsvTable;
import io.seatkeeper.server.files.tables.DownloadSlots;
import io.seatkeeper.server.files.tables.TableExport;
import io.seatkeeper.server.files.tables.XlsxTable;
import io.seatkeeper.server.json.ApiNames;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderBodies.OrderPage;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists an event's orders, paginated or as a table, and a workspace's refunds due. */
public final class OrderLists {
  private static final int PAGE = 100;
  private static final int MAX_PAGE_SIZE = 1000;

  private static final Comparator<OrderView> NEWEST_FIRST =
      Comparator.comparingLong(OrderView::openedWallMillis)
          .reversed()
          .thenComparing(OrderView::reference);

  private final OrderService orderService;
  private final EventArchive archive;
  private final ShardRouter shards;
  private final PersonalDataStore personalData;
  private final EventDetailsStore eventDetails;
  private final DownloadSlots downloads = new DownloadSlots();

  public OrderLists(
      OrderService orderService,
      ShardRouter shards,
      PersonalDataStore personalData,
      EventArchive archive,
      EventDetailsStore eventDetails) {
    this.orderService = orderService;
    this.shards = shards;
    this.personalData = personalData;
    this.archive = archive;
    this.eventDetails = eventDetails;
  }

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/orders", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query("state", "direction", "after")
            .integerQuery("limit")
            .returning(200, OrderPage.class)
            .handle(this::list),
        Route.read("/v1/refunds-due", WORKSPACE, SECRET)
            .routedTo(OrderPages.merging())
            .allowing(READER, BOX_OFFICE)
            .query("after")
            .integerQuery("limit")
            .returning(200, OrderPage.class)
            .handle(this::listRefundsDue),
        Route.read("/v1/events/{event}/orders.csv", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Content.CSV)
            .handleOnLoop(exchange -> exportTable(exchange, _ -> new CsvTable())),
        Route.read("/v1/events/{event}/orders.xlsx", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Content.XLSX)
            .handleOnLoop(
                exchange -> exportTable(exchange, zone -> new XlsxTable("Orders", zone))));
  }

  private ApiResponse list(Exchange exchange) {
    int limit = parseLimit(exchange);
    String after = exchange.query(Route.AFTER);
    OrderState state = parseState(exchange.query("state"));
    boolean newest = isNewestFirst(exchange.query("direction"));
    Function<OrderView, String> place =
        newest ? OrderLists::newestFirstCursor : OrderView::reference;
    Predicate<OrderView> filter =
        order ->
            matches(order, state) && (after == null || place.apply(order).compareTo(after) > 0);
    Stream<OrderView> candidates =
        archive.read(exchange.param("event"), exchange.credential(), (_, orders) -> orders.get());
    Stream<OrderView> left = candidates.filter(filter);
    List<OrderView> page = (newest ? left.sorted(NEWEST_FIRST) : left).limit(limit + 1L).toList();
    OrderKeys keys = orderService.keysOf(exchange.credential().workspace());
    // A deleted event has no order with a running deadline.
    Shard home = findEventShard(exchange);
    OrderMapper mapper = orderService.mapper(home);
    long now = home == null ? 0 : home.logMillis();
    List<Order> items =
        page.stream()
            .limit(limit)
            .map(order -> mapper.toBody(order, keys, now, true, exchange.buyersOrigin()))
            .toList();
    String next = page.size() > limit ? place.apply(page.get(limit - 1)) : null;
    return ApiResponse.json(
        200,
        new OrderPage(
            items, next, OrderPages.buyerNames(personalData, page.subList(0, items.size()))));
  }

  /** Orders are exported without their buyers while personal data is unavailable. */
  private @Nullable Buyer buyerOf(OrderView order) {
    PersonalDataStore.StoredBuyer record =
        personalData.isOpen()
            ? personalData.buyer(order.workspace(), order.group(), order.reference())
            : null;
    return record == null ? null : record.buyer();
  }

  private static boolean isNewestFirst(@Nullable String direction) {
    if (direction != null && !direction.equals("newest")) {
      throw Problems.invalidQuery(
          "direction", "The parameter direction must be newest, or omitted.");
    }
    return direction != null;
  }

  /** Sorts as {@link #NEWEST_FIRST} does. */
  private static String newestFirstCursor(OrderView order) {
    return (Long.MAX_VALUE - order.openedWallMillis()) + "/" + order.reference();
  }

  private ApiResponse listRefundsDue(Exchange exchange) {
    int limit = parseLimit(exchange);
    String after = exchange.query(Route.AFTER);
    String workspace = exchange.credential().workspace();
    OrderKeys keys = orderService.keysOf(workspace);
    // An order that moves is on two shards for a moment.
    SortedMap<String, Order> bodies = new TreeMap<>();
    Map<String, OrderView> views = new HashMap<>();
    for (Shard shard : shards.eventShards()) {
      Set<String> left = shards.groupsThatLeft(shard);
      List<OrderView> dueOrders =
          shard.read(view ->
              view.refundsDue(workspace).stream()
                  .filter(order -> after == null || cursorOf(order).compareTo(after) > 0)
                  .filter(order -> !left.contains(order.group()))
                  .sorted((first, other) -> cursorOf(first).compareTo(cursorOf(other)))
                  .limit(limit + 1L)
                  .toList());
      OrderMapper mapper = orderService.mapper(shard);
      long now = shard.logMillis();
      for (OrderView order : dueOrders) {
        views.put(cursorOf(order), order);
        bodies.put(cursorOf(order), mapper.toBody(order, keys, now, true, exchange.buyersOrigin()));
      }
    }
    List<String> places = bodies.keySet().stream().limit(limit).toList();
    List<Order> items = bodies.values().stream().limit(limit).toList();
    String next = bodies.size() > limit ? places.getLast() : null;
    return OrderPages.toResponse(
        exchange,
        places,
        new OrderPage(
            items,
            next,
            OrderPages.buyerNames(personalData, places.stream().map(views::get).toList())));
  }

  /** Returns the shard of the requested event; null if it was deleted. */
  private @Nullable Shard findEventShard(Exchange exchange) {
    EventMetadata metadata =
        orderService.events().findOrNull(WorkspaceScope.of(exchange), exchange.param("event"));
    return metadata == null ? null : metadata.shard();
  }

  /** Returns an order's sort key and cursor in the workspace's list. */
  private static String cursorOf(OrderView order) {
    return order.group() + "/" + order.reference();
  }

  /**
   * Whether an order passes the filter by state. A refund can be due in any state, such as after a
   * partial return, and whoever asks for refunds due needs them all.
   */
  static boolean matches(OrderView order, @Nullable OrderState state) {
    return state == null
        || order.state() == state
        || (state == OrderState.REFUND_DUE && order.refundDue() > 0);
  }

  static int parseLimit(Exchange exchange) {
    return (int) exchange.query("limit", 1, MAX_PAGE_SIZE, PAGE);
  }

  static @Nullable OrderState parseState(@Nullable String word) {
    if (word == null) {
      return null;
    }
    for (OrderState state : OrderState.values()) {
      if (ApiNames.of(state).equals(word)) {
        return state;
      }
    }
    throw Problems.invalidQuery(
        "state",
        "The parameter state must be one of "
            + Stream.of(OrderState.values()).map(ApiNames::of).collect(Collectors.joining(", "))
            + ".");
  }

  /**
   * Sends an event's orders as a table.
   *
   * @param format creates an empty table for a time zone
   */
  private void exportTable(Exchange exchange, Function<ZoneId, TableExport> format) {
    Shard home = findEventShard(exchange);
    downloads.send(
        exchange,
        "orders-" + exchange.param("event"),
        () -> {
          ExportSource source =
              archive.read(
                  exchange.param("event"),
                  exchange.credential(),
                  (metadata, orders) ->
                      new ExportSource(
                          metadata.key(),
                          ApiTimes.timeZoneOf(metadata.sale().schedule()),
                          orders.get()));
          String timeZone =
              eventDetails.get(exchange.credential().workspace(), source.key).record().timeZone();
          boolean named = Secret.BUYER.isVisible();
          return new OrderRows(
                  orderService.mapper(home),
                  order -> named ? buyerOf(order) : null,
                  format.apply(
                      ZoneId.of(
                          timeZone == null || timeZone.isEmpty() || home == null
                              ? source.zoneOfSale
                              : timeZone)))
              .streamRows(source.orders.iterator());
        });
  }

  private record ExportSource(String key, String zoneOfSale, Stream<OrderView> orders) {}
}
