package io.seatkeeper.server.payment.tills;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Movement.Kind;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.server.payment.method.MovementMethod;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OfflinePayment.Way;
import io.seatkeeper.server.payment.method.PaymentMethodName;
import io.seatkeeper.server.payment.tills.TillRequests.Collected;
import io.seatkeeper.server.payment.tills.TillRequests.TillSums;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.readmodel.DocumentProjection;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import io.seatkeeper.server.state.readmodel.OrderProjection;
import io.seatkeeper.server.state.readmodel.Sql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sums the payments and refunds of tills from the orders themselves, which are the single source of
 * truth.
 */
final class TillTotals implements OrderProjection {
  private static final String ORDERS_OF_TILL =
      """
      SELECT placement_group, reference FROM till_orders CROSS JOIN orders ON id = order_id
      WHERE till = ?2 AND workspace = ?1
      UNION SELECT placement_group, reference FROM till_collections
      WHERE workspace = ?1 AND till = ?2
      """;

  private final OrderIndex index;
  private final DocumentStore<Collected> collected;

  TillTotals(OrderIndex index, DocumentStore<Collected> collected) {
    this.index = index;
    this.collected = collected;
    index.register(this);
    index.register(
        new DocumentProjection(
            collected.kind().prefix(),
            """
            CREATE TABLE till_collections (
              document_id INTEGER PRIMARY KEY REFERENCES documents ON DELETE CASCADE,
              workspace TEXT, till TEXT, placement_group TEXT, reference TEXT);
            CREATE INDEX collections_by_till ON till_collections (workspace, till);
            """,
            (sql, id, name, document) ->
                sql.update(
                    "INSERT INTO till_collections VALUES (?, ?, ?, ?, ?)",
                    id,
                    document.workspace(),
                    collected.parse(document).till(),
                    parseClaimName(name).group(),
                    parseClaimName(name).reference())));
  }

  @Override
  public String schema() {
    return """
    CREATE TABLE till_orders (
      order_id INTEGER REFERENCES orders ON DELETE CASCADE, till TEXT,
      PRIMARY KEY (order_id, till)) WITHOUT ROWID;
    CREATE INDEX orders_by_till ON till_orders (till);
    """;
  }

  @Override
  public void insert(Sql sql, long id, OrderView order) throws SQLException {
    Map<String, TillSums> sums = new HashMap<>();
    addOrder(order, null, sums);
    for (String till : sums.keySet()) {
      sql.update("INSERT INTO till_orders VALUES (?, ?)", id, till);
    }
  }

  TillSums sumForTill(String workspace, String till) {
    List<OrderKey> keys =
        index.query(sql -> sql.list(ORDERS_OF_TILL, OrderIndex::keyOfRow, workspace, till));
    List<OrderView> orders =
        index.read(keys).stream()
            .map(OrderIndex.LocatedOrder::order)
            .filter(order -> order.workspace().equals(workspace))
            .toList();
    return sumByTill(orders).getOrDefault(till, TillSums.NONE);
  }

  /** The sums of one event's orders, by till. */
  Map<String, TillSums> sumByTill(EventMetadata event) {
    return sumByTill(event.shard().<List<OrderView>>read(view -> view.orders(event.number())));
  }

  private Map<String, TillSums> sumByTill(List<OrderView> orders) {
    Map<String, TillSums> sums = new HashMap<>();
    orders.forEach(order -> addOrder(order, claimOf(order), sums));
    return sums;
  }

  /** The till that collected a reservation before feature version 34; null for none. */
  @Nullable Collected claimOf(OrderView order) {
    Versioned<Collected> claim =
        OfflinePayment.deferredOf(order) == null
            ? null
            : collected.get(order.workspace(), claimName(order));
    return claim == null || claim.revision() == 0 ? null : claim.record();
  }

  /** Returns the name of the document that records which till collects an order's payment. */
  static String claimName(OrderView order) {
    return order.group() + "." + order.reference();
  }

  /** The inverse of {@link #claimName}; a group has no dot. */
  static OrderKey parseClaimName(String name) {
    int dot = name.indexOf('.');
    return new OrderKey(name.substring(0, dot), name.substring(dot + 1));
  }

  /** The method of a movement, given the order's {@link #claimOf claim}. */
  static MovementMethod methodOf(OrderView order, Movement movement, @Nullable Collected claim) {
    MovementMethod method = MovementMethod.of(order, movement);
    if (claim == null || method.till() != null || !movement.payment().equals(order.payment())) {
      return method;
    }
    return movement.isPayment()
        ? new MovementMethod(claim.way(), claim.till())
        : new MovementMethod(PaymentMethodName.SHOP, null);
  }

  private static void addOrder(
      OrderView order, @Nullable Collected claim, Map<String, TillSums> sums) {
    // A till has the money of its own sale from the moment that it confirms it.
    List<Movement> movements =
        order.awaitsPayment() && MovementMethod.atTill(order.payment()) != null
            ? List.of(Movement.payment(Kind.PAYMENT, order.payment(), order.charged(), null))
            : order.movements();
    for (Movement movement : movements) {
      MovementMethod method = methodOf(order, movement, claim);
      if (method.till() != null) {
        add(sums, method.till(), sumsOf(movement, method.name().equals(Way.CASH.apiName())));
      }
    }
  }

  private static TillSums sumsOf(Movement movement, boolean cash) {
    int orders = movement.kind() == Kind.PAYMENT ? 1 : 0;
    long in = movement.isPayment() ? movement.net() : 0;
    long out = in - movement.net();
    return cash ? new TillSums(orders, in, 0, out, 0) : new TillSums(orders, 0, in, 0, out);
  }

  private static void add(Map<String, TillSums> sums, String till, TillSums delta) {
    sums.merge(till, delta, TillSums::plus);
  }
}
