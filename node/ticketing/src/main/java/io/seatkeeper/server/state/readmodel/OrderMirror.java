package io.seatkeeper.server.state.readmodel;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ArchivedGroup;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.replication.ArchiveDamagedException;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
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

  private final ShardRouter shards;
  private final List<OrderProjection> projections = new CopyOnWriteArrayList<>();
  private final Map<Shard, Cursor> cursors = new HashMap<>();

  /** Groups whose archive is damaged. They are tried again at each call, and stop no others. */
  private final Set<ShardGroup> unreadable = new HashSet<>();

  private record ShardGroup(Shard shard, String group) {}

  /** The hashes of the changed groups are read with the keys, so the rows are at least as new. */
  private record ChangeSet(Changes<OrderKey> changes, Map<String, Long> hashes) {
    static ChangeSet of(ShardView.Indexes state, @Nullable Cursor after) {
      Changes<OrderKey> changes = state.changedOrders(after);
      List<OrderKey> keys = changes.keys();
      Map<String, Long> hashes = new HashMap<>();
      (keys == null ? state.groupsWithOrders().stream() : keys.stream().map(OrderKey::group))
          .forEach(group -> hashes.computeIfAbsent(group, state::hashOfOrders));
      return new ChangeSet(changes, hashes);
    }
  }

  private record Group(long hash, List<OrderView> orders) {}

  OrderMirror(ShardRouter shards) {
    this.shards = shards;
  }

  void addProjection(OrderProjection projection) {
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
    for (Shard shard : shards.eventShards()) {
      ChangeSet changes = shard.read(view -> ChangeSet.of(view.indexes(), cursors.get(shard)));
      List<OrderKey> keys = changes.changes.keys();
      if (keys == null) {
        reconcile(sql, shard, changes.hashes);
      } else {
        Map<String, List<OrderKey>> groups =
            keys.stream().distinct().collect(Collectors.groupingBy(OrderKey::group));
        for (Map.Entry<String, Long> group : changes.hashes.entrySet()) {
          try {
            update(sql, shard, Objects.requireNonNull(groups.get(group.getKey())));
            storeHash(sql, shard, group.getKey(), group.getValue());
          } catch (ArchiveDamagedException _) {
            unreadable.add(new ShardGroup(shard, group.getKey()));
          }
        }
      }
      cursors.put(shard, changes.changes.next());
    }
    for (ShardGroup group : List.copyOf(unreadable)) {
      rewriteGroup(sql, group.shard, group.group);
    }
  }

  /** See {@link OrderIndex#queryComplete}. */
  void requireComplete(long fromMillis, long untilMillis) {
    for (ShardGroup group : unreadable) {
      String name = ArchiveCommand.nameOfGroup(group.group);
      if (group.shard.read(view -> view.indexes().archive(name)) instanceof ArchivedGroup archive
          && archive.firstOrderWallMillis() <= untilMillis
          && archive.lastOrderWallMillis() >= fromMillis) {
        throw new ArchiveDamagedException(name);
      }
    }
  }

  private void update(Sql sql, Shard shard, List<OrderKey> keys) throws SQLException {
    for (List<OrderKey> batch : keys.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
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
    Set<String> staleKeys = new TreeSet<>();
    sql.scan(
        "SELECT placement_group, hash FROM order_hashes WHERE shard = ?",
        row -> {
          if (!hashes.remove(row.getString(1), row.getLong(2))) {
            staleKeys.add(row.getString(1));
          }
          return true;
        },
        shard.name());
    staleKeys.addAll(hashes.keySet());
    for (String name : staleKeys) {
      rewriteGroup(sql, shard, name);
    }
  }

  private void rewriteGroup(Sql sql, Shard shard, String name) throws SQLException {
    try {
      Group group =
          shard.read(view ->
              new Group(view.indexes().hashOfOrders(name), view.indexes().ordersOfGroup(name)));
      sql.update("DELETE FROM orders WHERE shard = ? AND placement_group = ?", shard.name(), name);
      // Most indexes are by the time of the last change, and grow fastest at their end.
      insert(
          sql,
          shard,
          group.orders.stream()
              .sorted(Comparator.comparingLong(OrderView::changedWallMillis))
              .toList());
      storeHash(sql, shard, name, group.hash);
      unreadable.remove(new ShardGroup(shard, name));
    } catch (ArchiveDamagedException _) {
      unreadable.add(new ShardGroup(shard, name));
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
