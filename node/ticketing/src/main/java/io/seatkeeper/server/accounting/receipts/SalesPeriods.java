package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.state.purged.ImportedPurgedEvents;
import io.seatkeeper.server.state.purged.PurgedEvents;
import io.seatkeeper.server.state.readmodel.Mirror;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import io.seatkeeper.server.state.readmodel.OrderProjection;
import io.seatkeeper.server.state.readmodel.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the events that can have receipts in a period. An order's receipts lie between its opening
 * and its last change, so its first event is listed for each week in between. Rows are never
 * removed: purged events keep their receipts, and a surplus event only costs time.
 */
final class SalesPeriods implements OrderProjection {
  private static final Logger LOG = LoggerFactory.getLogger(SalesPeriods.class);
  private static final String INSERT_WEEK = "INSERT OR IGNORE INTO sales_weeks VALUES (?, ?, ?)";

  /**
   * Lists an event with a damaged file in every period, so that no settlement silently lacks it.
   */
  private static final long EVERY_WEEK = Long.MIN_VALUE;

  private static final long WEEK_MILLIS = Duration.ofDays(7).toMillis();

  /** Before feature version 3, the log's wall time could go back. */
  private static final long CLOCK_SLACK_MILLIS = Duration.ofDays(1).toMillis();

  private final OrderIndex index;

  SalesPeriods(ShardRouter shardRouter, OrderIndex index) {
    this.index = index;
    index.register(this);
    index.register(new PurgedEventMirror(shardRouter));
  }

  @Override
  public String schema() {
    return """
    CREATE TABLE sales_weeks (
      workspace TEXT, week INTEGER, event INTEGER,
      PRIMARY KEY (workspace, week, event)) WITHOUT ROWID;
    """;
  }

  @Override
  public void insert(Sql sql, long id, OrderView order) throws SQLException {
    insertWeeks(sql, order);
  }

  private static void insertWeeks(Sql sql, OrderView order) throws SQLException {
    if (PaidOrders.mayCountAsSale(order)) {
      for (long week = weekOf(earliestReceiptMillis(order));
          week <= weekOf(order.changedWallMillis());
          week++) {
        sql.update(INSERT_WEEK, order.workspace(), week, order.event());
      }
    }
  }

  private static long earliestReceiptMillis(OrderView order) {
    return Math.min(order.openedWallMillis(), order.changedWallMillis()) - CLOCK_SLACK_MILLIS;
  }

  private static long weekOf(long wallMillis) {
    return Math.floorDiv(wallMillis, WEEK_MILLIS);
  }

  /** A range of wall time, both ends included. */
  record Period(long fromMillis, long untilMillis) {
    /** Contains the days in every time zone. */
    static Period coveringDays(LocalDate from, LocalDate until) {
      return new Period(
          startOfDayMillis(from.toEpochDay() - 1), startOfDayMillis(until.toEpochDay() + 2));
    }

    private static long startOfDayMillis(long epochDay) {
      return TimeUnit.DAYS.toMillis(epochDay);
    }

    boolean overlaps(OrderView order) {
      return earliestReceiptMillis(order) <= untilMillis && order.changedWallMillis() >= fromMillis;
    }
  }

  /** The numbers of the events, ascending. */
  List<Integer> eventsInPeriod(String workspace, Period period) {
    return index.queryComplete(
        period.fromMillis,
        period.untilMillis,
        sql ->
            sql.list(
                """
                SELECT event FROM sales_weeks WHERE workspace = ?1 AND week BETWEEN ?2 AND ?3
                UNION SELECT event FROM sales_weeks WHERE workspace = ?1 AND week = ?4
                ORDER BY event
                """,
                row -> row.getInt(1),
                workspace,
                weekOf(period.fromMillis),
                weekOf(period.untilMillis),
                EVERY_WEEK));
  }

  /** Adds the orders of purged events from their files, once per event. */
  private static final class PurgedEventMirror implements Mirror {
    private final ShardRouter shards;
    private final Map<Shard, Cursor> cursors = new HashMap<>();
    private @Nullable Cursor importCursor;

    PurgedEventMirror(ShardRouter shards) {
      this.shards = shards;
    }

    @Override
    public String schema() {
      return "CREATE TABLE purged_events (event INTEGER PRIMARY KEY);";
    }

    @Override
    public void reset() {
      cursors.clear();
      importCursor = null;
    }

    @Override
    public void catchUp(Sql sql) throws SQLException {
      for (Shard shard : shards.eventShards()) {
        Changes<Integer> changes =
            shard.read(view -> view.indexes().changedEvents(cursors.get(shard)));
        for (DeletedEvents.Name name : findPurged(shard, changes.keys())) {
          indexEvent(sql, shard.deletedEvents(), name);
        }
        cursors.put(shard, changes.next());
      }
      DeletedEvents importedEvents = new ImportedPurgedEvents(shards.catalogue());
      Changes<DocumentKey> changes =
          shards.catalogue().read(view -> view.indexes().changedDocuments(importCursor));
      List<DocumentKey> keys = changes.keys();
      if (keys == null
          || keys.stream().anyMatch(key -> ImportedPurgedEvents.HEADERS.matches(key.name()))) {
        for (DeletedEvents.Name name : listAll(importedEvents)) {
          indexEvent(sql, importedEvents, name);
        }
      }
      importCursor = changes.next();
    }

    private List<DeletedEvents.Name> listAll(DeletedEvents store) {
      return shards.catalogue().read(ShardView::workspaces).stream()
          .flatMap(workspace -> store.inWorkspace(workspace.workspace()).stream())
          .toList();
    }

    private List<DeletedEvents.Name> findPurged(
        Shard shard, @Nullable List<Integer> changedEvents) {
      if (changedEvents == null) {
        return listAll(shard.deletedEvents());
      }
      return changedEvents.stream()
          .distinct()
          .filter(event -> shard.read(view -> view.event(event) == null))
          .flatMap(event -> Stream.ofNullable(shard.deletedEvents().findByNumber(event)))
          .toList();
    }

    private static void indexEvent(Sql sql, DeletedEvents store, DeletedEvents.Name name)
        throws SQLException {
      if (sql.queryLong("SELECT count(*) FROM purged_events WHERE event = ?", name.number()) > 0) {
        return;
      }
      try {
        Iterator<OrderView> orders = new PurgedEvents.Stored(store, name).orders().iterator();
        while (orders.hasNext()) {
          insertWeeks(sql, orders.next());
        }
        sql.update("INSERT INTO purged_events VALUES (?)", name.number());
      } catch (CancellationException stopping) {
        throw stopping;
      } catch (RuntimeException e) {
        LOG.warn("Could not index the purged event {}", name.key(), e);
        sql.update(INSERT_WEEK, name.workspace(), EVERY_WEEK, name.number());
      }
    }
  }
}
