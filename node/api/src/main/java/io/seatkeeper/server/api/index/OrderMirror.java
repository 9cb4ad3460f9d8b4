package io.seatkeeper.server.api.index;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.readmodel.Mirror;
import io.seatkeeper.server.readmodel.Sql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the table of orders up to date, shard by shard. It follows each shard's change journal.
 * After a start or a gap, it compares the hashes of placement groups and rewrites those that
 * differ.
 */
final class OrderMirror implements Mirror {
  private static final String SCHEMA =
      """
      CREATE TABLE orders (
        id INTEGER PRIMARY KEY, shard TEXT, placement_group TEXT, reference TEXT, workspace TEXT,
        UNIQUE (shard, placement_group, reference));
      CREATE TABLE order_hashes (
        shard TEXT, placement_group TEXT, hash INTEGER,
        PRIMARY KEY (shard, placement_group)) WITHOUT ROWID;
      """;

  /** Orders read under one lock. */
  private static final int BATCH = 500;

  private final List<Shard> shards;
  private final List<OrderProjection> projections = new CopyOnWriteArrayList<>();
  private final Map<Shard, Cursor> cursors = new HashMap<>();

  /** The hashes of the changed groups are read with the keys, so the rows are at least as new. */
  private record Seen(Changes<OrderKey> changes, Map<String, Long> hashes) {
    static Seen of(ShardView.Indexes state, @Nullable Cursor after) {
      Changes<OrderKey> changes = state.changedOrders(after);
      List<OrderKey> keys = changes.keys();
      Map<String, Long> hashes = new HashMap<>();
      (keys == null ? state.groupsWithOrders().stream() : keys.stream().map(OrderKey::group))
          .forEach(group -> hashes.computeIfAbsent(group, state::hashOfOrders));
      return new Seen(changes, hashes);
    }
  }

  private record Group(long hash, List<OrderView> orders) {}

  OrderMirror(List<Shard> shards) {
    this.shards = shards;
  }

  void add(OrderProjection projection) {
    projections.add(projection);
  }

  @Override
  public String schema() {
    return SCHEMA + projections.stream().map(OrderProjection::schema).collect(Collectors.joining());
  }

  @Override
  public void reset() {
    cursors.clear();
  }

  @Override
  public void catchUp(Sql sql) throws SQLException {
    for (Shard shard : shards) {
      Seen seen = shard.read(view -> Seen.of(view.indexes(), cursors.get(shard)));
      List<OrderKey> keys = seen.changes.keys();
      if (keys == null) {
        reconcile(sql, shard, seen.hashes);
      } else {
        update(sql, shard, keys);
        for (Map.Entry<String, Long> group : seen.hashes.entrySet()) {
          storeHash(sql, shard, group.getKey(), group.getValue());
        }
      }
      cursors.put(shard, seen.changes.next());
    }
  }

  private void update(Sql sql, Shard shard, List<OrderKey> keys) throws SQLException {
    for (List<OrderKey> batch :
        keys.stream().distinct().gather(Gatherers.windowFixed(BATCH)).toList()) {
      List<OrderView> orders =
          shard.read(
              view -> batch.stream().map(view.indexes()::order).filter(Objects::nonNull).toList());
      for (OrderKey key : batch) {
        sql.update(
            "DELETE FROM orders WHERE shard = ? AND placement_group = ? AND reference = ?",
            shard.name(),
            key.group(),
            key.reference());
      }
      insert(sql, shard, orders);
    }
  }

  private void reconcile(Sql sql, Shard shard, Map<String, Long> hashes) throws SQLException {
    Set<String> stale = new TreeSet<>();
    sql.scan(
        "SELECT placement_group, hash FROM order_hashes WHERE shard = ?",
        row -> {
          if (!hashes.remove(row.getString(1), row.getLong(2))) {
            stale.add(row.getString(1));
          }
          return true;
        },
        shard.name());
    stale.addAll(hashes.keySet());
    for (String name : stale) {
      Group group =
          shard.read(
              view ->
                  new Group(view.indexes().hashOfOrders(name), view.indexes().ordersOfGroup(name)));
      sql.update("DELETE FROM orders WHERE shard = ? AND placement_group = ?", shard.name(), name);
      insert(sql, shard, group.orders);
      storeHash(sql, shard, name, group.hash);
    }
  }

  private void insert(Sql sql, Shard shard, List<OrderView> orders) throws SQLException {
    for (OrderView order : orders) {
      long id =
          sql.insert(
              "INSERT INTO orders VALUES (NULL, ?, ?, ?, ?)",
              shard.name(),
              order.group(),
              order.reference(),
              order.workspace());
      for (OrderProjection projection : projections) {
        projection.insert(sql, id, order);
      }
    }
  }

  private static void storeHash(Sql sql, Shard shard, String group, long hash) throws SQLException {
    if (hash == 0) {
      sql.update(
          "DELETE FROM order_hashes WHERE shard = ? AND placement_group = ?", shard.name(), group);
    } else {
      sql.update("REPLACE INTO order_hashes VALUES (?, ?, ?)", shard.name(), group, hash);
    }
  }
}
