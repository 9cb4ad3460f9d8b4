package io.seatkeeper.server.orders.search;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.orders.OrderBodies.OrderPage;
import io.seatkeeper.server.orders.search.OrderPages.Row;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import io.seatkeeper.server.state.readmodel.OrderProjection;
import io.seatkeeper.server.state.readmodel.Sql;
import io.seatkeeper.server.text.AmountInput;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Searches a workspace's orders that are paid by bank transfer or at the counter: those awaiting
 * payment, and those that staff look up to match a payment they have received.
 */
public final class UnpaidOrderSearch implements OrderProjection {
  private static final String SCHEMA =
      """
      CREATE TABLE pay_later_orders (
        order_id INTEGER PRIMARY KEY REFERENCES orders ON DELETE CASCADE,
        workspace TEXT, position TEXT, awaited INTEGER, letters TEXT, total TEXT);
      CREATE INDEX by_deadline ON pay_later_orders (workspace, position, letters, total);
      CREATE INDEX awaited ON pay_later_orders (workspace, position) WHERE awaited;
      """;

  private static final String SELECT =
      """
      SELECT placement_group, reference, position FROM pay_later_orders p INDEXED BY %s
      CROSS JOIN orders ON id = order_id
      WHERE p.workspace = ?1 AND position > ?2 AND (%s) ORDER BY position LIMIT ?3
      """;

  private static final String AWAITED = SELECT.formatted("awaited", "awaited");

  private static final String DUE = SELECT.formatted("awaited", "awaited AND position < ?4");

  /** Matches any state, because staff who search have already received the money. */
  private static final String MATCHING =
      SELECT.formatted("by_deadline", "instr(letters, ?4) OR total IN (?5, ?6)");

  private static final int MIN_LETTERS = 3;

  private final OrderIndex index;
  private final OrderPages pages;

  public UnpaidOrderSearch(OrderIndex index, OrderPages pages) {
    this.index = index;
    this.pages = pages;
  }

  @Override
  public String schema() {
    return SCHEMA;
  }

  @Override
  public void insert(Sql sql, long id, OrderView order) throws SQLException {
    String position = sortKey(order);
    if (position != null) {
      sql.update(
          "INSERT INTO pay_later_orders VALUES (?, ?, ?, ?, ?, ?)",
          id,
          order.workspace(),
          position,
          awaitsPayment(order),
          normaliseReference(order.reference()),
          canonicalAmount(
              BigDecimal.valueOf(
                  order.awaitsPayment() ? order.outstanding() : order.total(),
                  Currencies.decimals(order.currency()))));
    }
  }

  /** Sorts by deadline; null for an order that is not paid later. */
  private static @Nullable String sortKey(OrderView order) {
    OfflinePayment payment = OfflinePayment.deferredOf(order);
    return payment == null
        ? null
        : payment.deadlineMillis(order) / 1000 + "/" + order.group() + "/" + order.reference();
  }

  private static boolean awaitsPayment(OrderView order) {
    return order.state() == OrderState.CONFIRMED;
  }

  private static String canonicalAmount(BigDecimal amount) {
    return amount.stripTrailingZeros().toString();
  }

  /** The orders awaiting payment whose deadline is between two times. */
  public List<OrderKey> dueBetween(String workspace, long fromMillis, long untilMillis) {
    return index
        .query(sql ->
            sql.list(
                DUE,
                Row::of,
                workspace,
                Long.toString(fromMillis / 1000),
                Integer.MAX_VALUE,
                Long.toString(untilMillis / 1000)))
        .stream()
        .map(Row::key)
        .toList();
  }

  public Route route() {
    return Route.read("/v1/payments-due", WORKSPACE, SECRET)
        .routedTo(OrderPages.merging())
        .allowing(READER, BOX_OFFICE)
        .query("search", "after")
        .integerQuery("limit")
        .returning(200, OrderPage.class)
        .handle(this::list);
  }

  private ApiResponse list(Exchange exchange) {
    int limit = OrderLists.parseLimit(exchange);
    String after = Objects.requireNonNullElse(exchange.query(Route.AFTER), "");
    String search = Objects.requireNonNullElse(exchange.query("search"), "");
    String workspace = exchange.credential().workspace();
    if (search.isBlank()) {
      List<Row> rows = index.query(sql -> sql.list(AWAITED, Row::of, workspace, after, limit + 1));
      return pages.pageResponse(
          exchange, rows, limit, order -> awaitsPayment(order) ? sortKey(order) : null);
    }
    String letters = normaliseReference(search);
    List<BigDecimal> amounts = AmountInput.parseCandidates(search);
    List<Row> rows =
        index.query(sql ->
            sql.list(
                MATCHING,
                Row::of,
                workspace,
                after,
                limit + 1,
                letters.length() < MIN_LETTERS ? null : letters,
                amounts.isEmpty() ? null : canonicalAmount(amounts.getFirst()),
                amounts.isEmpty() ? null : canonicalAmount(amounts.getLast())));
    return pages.pageResponse(exchange, rows, limit, UnpaidOrderSearch::sortKey);
  }

  /** People leave the dash out, and banks turn it into a space. */
  private static String normaliseReference(String text) {
    return text.replaceAll("[^A-Za-z0-9]", "").toUpperCase(Locale.ROOT);
  }
}
