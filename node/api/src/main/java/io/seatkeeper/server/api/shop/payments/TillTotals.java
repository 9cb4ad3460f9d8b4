package io.seatkeeper.server.api.shop.payments;

import io.seatkeeper.core.order.OrderCorrectionHistory.FurtherPayment;
import io.seatkeeper.core.order.OrderLedger.Refund;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Kept;
import io.seatkeeper.server.api.inventory.index.DocumentProjection;
import io.seatkeeper.server.api.inventory.index.OrderIndex;
import io.seatkeeper.server.api.inventory.index.OrderProjection;
import io.seatkeeper.server.api.shop.payments.TillRequests.Collected;
import io.seatkeeper.server.api.shop.payments.TillRequests.TillSums;
import io.seatkeeper.server.payment.OfflinePayment;
import io.seatkeeper.server.payment.OfflinePayment.Way;
import io.seatkeeper.server.readmodel.Sql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

  /** The states in which the payment of a till's own sale counts as taken. */
  private static final Set<OrderState> TAKEN =
      Set.of(OrderState.CONFIRMED, OrderState.CAPTURED, OrderState.REFUND_DUE, OrderState.REFUNDED);

  private final OrderIndex index;
  private final DocumentStore<Collected> collected;

  TillTotals(OrderIndex index, DocumentStore<Collected> collected) {
    this.index = index;
    this.collected = collected;
    index.add(this);
    index.add(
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
                    key(name).group(),
                    key(name).reference())));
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
    count(order, null, sums);
    for (String till : sums.keySet()) {
      sql.update("INSERT INTO till_orders VALUES (?, ?)", id, till);
    }
  }

  TillSums of(String workspace, String till) {
    List<OrderKey> keys =
        index.query(sql -> sql.list(ORDERS_OF_TILL, OrderIndex::key, workspace, till));
    List<OrderView> orders =
        index.read(keys).stream()
            .map(OrderIndex.Located::order)
            .filter(order -> order.workspace().equals(workspace))
            .toList();
    return of(orders).getOrDefault(till, TillSums.NONE);
  }

  /** The sums of one event's orders, by till. */
  Map<String, TillSums> of(EventMetadata event) {
    return of(event.shard().<List<OrderView>>read(view -> view.orders(event.number())));
  }

  private Map<String, TillSums> of(List<OrderView> orders) {
    Map<String, TillSums> sums = new HashMap<>();
    orders.forEach(order -> count(order, collectionOf(order), sums));
    return sums;
  }

  /** Returns the claim on a pay-later order; null if no till collects it. */
  @Nullable Collected collectionOf(OrderView order) {
    Kept<Collected> kept =
        OfflinePayment.later(order) == null ? null : collected.of(order.workspace(), name(order));
    return kept == null || kept.revision() == 0 ? null : kept.record();
  }

  /** Returns the name of the document that records which till collects an order's payment. */
  static String name(OrderView order) {
    return order.group() + "." + order.reference();
  }

  /** The inverse of {@link #name}; a group has no dot. */
  static OrderKey key(String name) {
    int dot = name.indexOf('.');
    return new OrderKey(name.substring(0, dot), name.substring(dot + 1));
  }

  private static void count(
      OrderView order, @Nullable Collected claim, Map<String, TillSums> sums) {
    OfflinePayment payment = OfflinePayment.of(order);
    if (payment != null && !payment.way().isLater() && TAKEN.contains(order.state())) {
      add(sums, payment.about(), taken(payment.way(), order.charged()));
    } else if (claim != null && payment != null && isPaid(order.state())) {
      Way way = Objects.requireNonNull(Way.named(claim.way()));
      add(sums, claim.till(), taken(way, order.charged()));
    }
    for (FurtherPayment further : order.corrections().payments()) {
      TillTransaction at = TillTransaction.of(further.payment());
      if (at != null) {
        add(sums, at.till(), taken(at.way(), further.amount()));
      }
    }
    for (Refund refund : order.refunds()) {
      TillTransaction at = TillTransaction.of(refund.refund());
      if (at != null) {
        add(sums, at.till(), returned(at.way(), refund.amount()));
      }
    }
  }

  private static boolean isPaid(OrderState state) {
    return TAKEN.contains(state) && state != OrderState.CONFIRMED;
  }

  private static TillSums taken(Way way, long amount) {
    return way == Way.CASH ? new TillSums(1, amount, 0, 0, 0) : new TillSums(1, 0, amount, 0, 0);
  }

  private static TillSums returned(Way way, long amount) {
    return way == Way.CASH ? new TillSums(0, 0, 0, amount, 0) : new TillSums(0, 0, 0, 0, amount);
  }

  private static void add(Map<String, TillSums> sums, String till, TillSums more) {
    sums.merge(till, more, TillSums::plus);
  }
}
