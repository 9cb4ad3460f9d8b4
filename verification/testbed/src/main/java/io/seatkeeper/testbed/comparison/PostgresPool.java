package io.seatkeeper.testbed.comparison;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.stream.Stream;

/**
 * One event loop's connections to a {@link PostgresServer}, so that a request never changes
 * threads. Each connection prepares a statement once; after that, a transaction is one round trip.
 */
public final class PostgresPool {
  private final Pool pool;
  private final int size;

  public PostgresPool(Vertx vertx, int port, int size) {
    this.size = size;
    this.pool =
        PgBuilder.pool()
            .connectingTo(
                new PgConnectOptions()
                    .setHost("127.0.0.1")
                    .setPort(port)
                    .setUser(PostgresServer.USER)
                    .setDatabase(PostgresServer.DATABASE)
                    .setCachePreparedStatements(true)
                    // By default, a long statement would be parsed and planned for each call.
                    .setPreparedStatementCacheSqlFilter(_ -> true))
            .with(new PoolOptions().setMaxSize(size))
            .using(vertx)
            .build();
  }

  /** Opens all connections now, so that no measured request waits for one. */
  public Future<?> connect() {
    List<Future<SqlConnection>> futures = Stream.generate(pool::getConnection).limit(size).toList();
    return Future.all(futures)
        .compose(_ -> Future.all(futures.stream().map(future -> future.result().close()).toList()));
  }

  /** Runs a statement as one transaction. */
  public Future<RowSet<Row>> execute(String sql, Tuple parameters) {
    return pool.preparedQuery(sql).execute(parameters);
  }

  /** The first value of a result; empty if there is none. */
  public static String firstText(RowSet<Row> rows) {
    return rows.size() == 0 ? "" : String.valueOf(rows.iterator().next().getValue(0));
  }
}
