package io.seatkeeper.server.orders.search;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.orders.OrderBodies.OrderPage;
import io.seatkeeper.server.orders.OrderMetadataMapper;
import io.seatkeeper.server.orders.OrderMetadataStore;
import io.seatkeeper.server.orders.search.OrderPages.Row;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import io.seatkeeper.server.state.readmodel.OrderProjection;
import io.seatkeeper.server.state.readmodel.Sql;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches a workspace's orders by the time of their last change, by their own and the shop's
 * reference, and by metadata.
 */
public final class OrderSearch implements OrderProjection {
  private static final String SCHEMA =
      """
      CREATE TABLE order_changes (
        order_id INTEGER PRIMARY KEY REFERENCES orders ON DELETE CASCADE,
        workspace TEXT, position TEXT, changed_at INTEGER, state TEXT, shop_reference TEXT,
        refund_due INTEGER);
      CREATE INDEX by_change ON order_changes (workspace, position);
      CREATE INDEX by_state ON order_changes (workspace, state, position);
      CREATE INDEX by_refund_due ON order_changes (workspace, position) WHERE refund_due;
      CREATE INDEX by_shop_reference ON order_changes (workspace, shop_reference, position)
        WHERE shop_reference <> '';
      CREATE INDEX by_reference ON orders (reference);
      CREATE TABLE order_events (
        order_id INTEGER REFERENCES orders ON DELETE CASCADE, event INTEGER, position TEXT,
        PRIMARY KEY (order_id, event)) WITHOUT ROWID;
      CREATE INDEX by_event ON order_events (event, position);
      CREATE TABLE order_metadata (
        order_id INTEGER REFERENCES orders ON DELETE CASCADE, name TEXT, value TEXT, position TEXT,
        PRIMARY KEY (order_id, name)) WITHOUT ROWID;
      CREATE INDEX by_metadata ON order_metadata (name, value, position);
      """;

  /** Times sort as text while they have 13 digits: from 2001 to 2286. */
  private static final int TIME_DIGITS = 13;

  private final OrderIndex index;
  private final EventDirectory events;
  private final OrderPages pages;
  private final OrderMetadataStore metadataStore;

  public OrderSearch(
      OrderIndex index, EventDirectory events, OrderPages pages, OrderMetadataStore metadataStore) {
    this.metadataStore = metadataStore;
    this.index = index;
    this.events = events;
    this.pages = pages;
  }

  @Override
  public String schema() {
    return SCHEMA;
  }

  @Override
  public void insert(Sql sql, long id, OrderView order) throws SQLException {
    String position = sortKey(order);
    ShopNote note = order.annotations().note();
    sql.update(
        "INSERT INTO order_changes VALUES (?, ?, ?, ?, ?, ?, ?)",
        id,
        order.workspace(),
        position,
        order.changedWallMillis(),
        order.state().name(),
        note.reference(),
        OrderLists.matches(order, OrderState.REFUND_DUE) ? 1 : 0);
    for (int event : order.events()) {
      sql.update("INSERT INTO order_events VALUES (?, ?, ?)", id, event, position);
    }
    for (Map.Entry<String, String> pair : OrderMetadataMapper.parseMetadata(note).entrySet()) {
      sql.update(
          "REPLACE INTO order_metadata VALUES (?, ?, ?, ?)",
          id,
          pair.getKey(),
          pair.getValue(),
          position);
    }
  }

  private static String sortKey(OrderView order) {
    return order.changedWallMillis() + "/" + order.group() + "/" + order.reference();
  }

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/orders", WORKSPACE, SECRET)
            .routedTo(CellRouting.homeOfQueryOr(OrderPages.merging()))
            .allowing(READER, BOX_OFFICE)
            .query("event", "state", "reference", "metadata", "changedSince", "after")
            .integerQuery("limit")
            .returning(200, OrderPage.class)
            .handle(this::list),
        Route.read("/v1/orders/{order}", WORKSPACE, SECRET)
            .routedTo(
                new CellRouting.Merged((_, responses) ->
                    OrderPages.merge(
                        responses.ignoring(Rejection.ORDER_UNKNOWN), Integer.MAX_VALUE)))
            .allowing(READER, BOX_OFFICE)
            .returning(200, OrderPage.class)
            .handle(this::findByReference));
  }

  private ApiResponse findByReference(Exchange exchange) {
    String reference = OrderKeys.normaliseReference(exchange.param("order"));
    String workspace = exchange.credential().workspace();
    List<Row> rows =
        index.query(sql ->
            sql.list(
                "SELECT placement_group, reference, placement_group AS position FROM orders"
                    + " INDEXED BY by_reference WHERE reference = ? AND workspace = ?",
                Row::of,
                reference,
                workspace));
    if (rows.isEmpty()) {
      throw Problem.of(Rejection.ORDER_UNKNOWN, reference).toException();
    }
    return pages.pageResponse(exchange, rows, rows.size(), OrderView::group);
  }

  /** The keys of a workspace's orders that changed at a time or later. */
  public List<OrderKey> changedSince(String workspace, long wallMillis) {
    Filter filter = new Filter(workspace, wallMillis, null, null, null, List.of());
    return selectRows(filter, "", Integer.MAX_VALUE).stream().map(Row::key).toList();
  }

  /**
   * The criteria of a search; null matches every order.
   *
   * @param events their numbers; none for all
   */
  private record Filter(
      String workspace,
      long sinceMillis,
      @Nullable OrderState state,
      @Nullable String shopReference,
      Map.@Nullable Entry<String, String> metadata,
      List<Integer> events) {
    String mostSelectiveIndex() {
      if (shopReference != null && !shopReference.isEmpty()) {
        return "order_changes INDEXED BY by_shop_reference"
            + " WHERE workspace = ?1 AND shop_reference <> '' AND shop_reference = ?5";
      }
      if (metadata != null) {
        return "order_metadata INDEXED BY by_metadata WHERE name = ?6 AND value = ?7"
            + " UNION ALL SELECT order_id, position FROM order_changes WHERE order_id IN matching";
      }
      if (events.size() == 1) {
        return "order_events INDEXED BY by_event WHERE event = ?8 ->> 0";
      }
      if (!events.isEmpty()) {
        return "order_events INDEXED BY by_event WHERE event IN (SELECT value FROM json_each(?8))";
      }
      if (state == OrderState.REFUND_DUE) {
        return "order_changes INDEXED BY by_refund_due WHERE workspace = ?1 AND refund_due";
      }
      return state == null
          ? "order_changes INDEXED BY by_change WHERE workspace = ?1"
          : "order_changes INDEXED BY by_state WHERE workspace = ?1 AND state = ?4";
    }
  }

  private ApiResponse list(Exchange exchange) {
    int limit = OrderLists.parseLimit(exchange);
    OrderState state = OrderLists.parseState(exchange.query("state"));
    Filter filter =
        new Filter(
            exchange.credential().workspace(),
            parseChangedSince(exchange.query("changedSince")),
            state,
            exchange.query("reference"),
            parseMetadataFilter(exchange.query("metadata")),
            eventNumbers(WorkspaceScope.of(exchange), exchange.query("event")));
    String after = Objects.requireNonNullElse(exchange.query(Route.AFTER), "");
    return pages.pageResponse(
        exchange,
        selectRows(filter, after, limit + 1),
        limit,
        order -> OrderLists.matches(order, state) ? sortKey(order) : null);
  }

  /** The event with a key, and the deleted events that had it. */
  private List<Integer> eventNumbers(WorkspaceScope scope, @Nullable String name) {
    return name == null
        ? List.of()
        : Stream.concat(
                Stream.of(events.findIncludingDeleted(scope, name)),
                events.findDeleted(scope, name).stream())
            .map(EventMetadata::number)
            .distinct()
            .toList();
  }

  private List<Row> selectRows(Filter filter, String after, int limit) {
    String since = Long.toString(filter.sinceMillis);
    Map.Entry<String, String> metadata = filter.metadata;
    String matchesJson =
        metadata == null ? "[]" : metadataStore.findOrders(filter.workspace, metadata);
    return index.query(sql ->
        sql.list(
            buildSql(filter.mostSelectiveIndex()),
            Row::of,
            filter.workspace,
            since.length() == TIME_DIGITS && since.compareTo(after) > 0 ? since : after,
            filter.sinceMillis,
            filter.state == null ? null : filter.state.name(),
            filter.shopReference,
            metadata == null ? null : metadata.getKey(),
            metadata == null ? null : metadata.getValue(),
            filter.events.toString(),
            limit,
            matchesJson));
  }

  /**
   * Walks one index in the order of the list, and checks every criterion on its rows. Only older
   * orders have their metadata here; the others that match come from the index of personal data.
   */
  private static String buildSql(String index) {
    return """
    WITH matching AS (
      SELECT orders.id FROM json_each(?10) named CROSS JOIN orders INDEXED BY by_reference
      WHERE reference = substr(named.value, 1, instr(named.value, '/') - 1)
        AND named.value = reference || '/' || placement_group)
    SELECT placement_group, reference, walked.position
    FROM (SELECT order_id, position FROM %s) walked
    CROSS JOIN orders ON id = walked.order_id
    CROSS JOIN order_changes changes ON changes.order_id = id
    WHERE orders.workspace = ?1 AND walked.position > ?2 AND changed_at >= ?3
      AND (?4 IS NULL OR state = ?4 OR (?4 = 'REFUND_DUE' AND refund_due))
      AND (?5 IS NULL OR shop_reference = ?5)
      AND (?6 IS NULL OR orders.id IN matching OR EXISTS (
        SELECT 1 FROM order_metadata WHERE order_id = orders.id AND name = ?6 AND value = ?7))
      AND (?8 = '[]' OR EXISTS (
        SELECT 1 FROM order_events
        WHERE order_id = orders.id AND event IN (SELECT value FROM json_each(?8))))
    ORDER BY walked.position LIMIT ?9
    """
        .formatted(index);
  }

  private static Map.@Nullable Entry<String, String> parseMetadataFilter(@Nullable String pair) {
    if (pair == null) {
      return null;
    }
    int colon = pair.indexOf(':');
    if (colon < 1) {
      throw invalidParameter("metadata", "a name, a colon and a value, such as customer:4711");
    }
    return Map.entry(pair.substring(0, colon), pair.substring(colon + 1));
  }

  private static long parseChangedSince(@Nullable String time) {
    try {
      // A plus that was not encoded arrives as a blank.
      return time == null ? 0 : Instant.parse(time.replace(' ', '+')).toEpochMilli();
    } catch (DateTimeException | ArithmeticException _) {
      throw invalidParameter("changedSince", "an ISO 8601 time, such as 2027-03-05T19:30:00Z");
    }
  }

  private static RuntimeException invalidParameter(String parameter, String form) {
    return Problems.invalidQuery(
        parameter, "The parameter " + parameter + " must be " + form + ".");
  }
}
