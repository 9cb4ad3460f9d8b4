package io.seatkeeper.server.state.readmodel;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The read model's database of orders. Queries yield keys, and {@link #read} takes the orders from
 * the state, so a response never shows an outdated order. Not for event loops.
 */
public final class OrderIndex {
  private final ShardRouter shards;
  private final Database database;
  private final OrderMirror orders;
  private final DocumentMirror documents;

  /** An order and the shard that has it. */
  public record LocatedOrder(Shard shard, OrderView order) {}

  public OrderIndex(ReadModel readModel, ShardRouter router) {
    this.shards = router;
    this.database = readModel.addDatabase("orders");
    this.orders = new OrderMirror(shards);
    this.documents = new DocumentMirror(router.catalogue());
    database.addMirror(orders);
    database.addMirror(documents);
  }

  public void register(OrderProjection projection) {
    orders.addProjection(projection);
  }

  public void register(DocumentProjection projection) {
    documents.addProjection(projection);
  }

  public void register(Mirror mirror) {
    database.addMirror(mirror);
  }

  /** See {@link Database#query}. */
  public <T> T query(Database.Query<T> query) {
    return database.query(query);
  }

  /**
   * Runs a query that needs every order of a period, such as a total.
   *
   * @throws ArchiveDamagedException when orders of that time could not be indexed
   */
  public <T> T queryComplete(long fromMillis, long untilMillis, Database.Query<T> query) {
    return database.query(sql -> {
      orders.requireComplete(fromMillis, untilMillis);
      return query.run(sql);
    });
  }

  /** The key in a row that has the columns {@code placement_group} and {@code reference}. */
  public static OrderKey keyOfRow(ResultSet row) throws SQLException {
    return new OrderKey(row.getString("placement_group"), row.getString("reference"));
  }

  /** The orders as they are now, each once, without those that are gone. */
  public List<LocatedOrder> read(List<OrderKey> keys) {
    return keys.stream().distinct().flatMap(key -> locate(key).stream()).toList();
  }

  /** A moving order is on two shards for a moment; only the later copy changes. */
  private Optional<LocatedOrder> locate(OrderKey key) {
    return shards.eventShards().stream()
        .flatMap(shard ->
            Stream.ofNullable(shard.read(view -> view.indexes().order(key)))
                .map(order -> new LocatedOrder(shard, order)))
        .max(Comparator.comparingLong(candidate -> candidate.order.changedWallMillis()));
  }
}
