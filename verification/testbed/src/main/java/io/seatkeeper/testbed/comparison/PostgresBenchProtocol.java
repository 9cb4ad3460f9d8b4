package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.PostgresTransport.Transaction;
import io.seatkeeper.testbed.driver.Transport;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Holds and releases in PostgreSQL, with one table of seats per venue. */
final class PostgresBenchProtocol implements BenchProtocol<Transaction> {
  private static final Transaction PING = new Transaction("SELECT 1", Tuple.tuple());

  private final PostgresTransport transport = new PostgresTransport();

  private final Map<BenchVenueLayout, String> holds = new EnumMap<>(BenchVenueLayout.class);
  private final Map<BenchVenueLayout, String> bestHolds = new EnumMap<>(BenchVenueLayout.class);
  private final Map<BenchVenueLayout, String> releases = new EnumMap<>(BenchVenueLayout.class);

  PostgresBenchProtocol() {
    for (BenchVenueLayout layout : BenchVenueLayout.values()) {
      holds.put(layout, holdSql(layout));
      bestHolds.put(layout, holdBestSql(layout));
      releases.put(layout, releaseSql(layout));
    }
  }

  /**
   * Starts PostgreSQL with the venues' tables.
   *
   * @throws IOException when it is not installed or does not start
   */
  static BenchmarkedSystem startServer(
      BenchmarkedSystemKind kind, int standbys, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    PostgresServer server = cleanup.add(PostgresServer.start(standbys, schemaSql()));
    return new BenchmarkedServer(
        kind, server.servers(), server.address(), PostgresBenchProtocol::new, PostgresServer.POOL);
  }

  /**
   * A line for each statement. Half of each page stays free: a changed row then finds room beside
   * its old version.
   */
  private static String schemaSql() {
    StringBuilder script = new StringBuilder();
    for (BenchVenueLayout layout : BenchVenueLayout.values()) {
      script.append(
          """
          CREATE TABLE %1$s (seat int PRIMARY KEY, holder bigint, held_until timestamptz) \
          WITH (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.02)
          INSERT INTO %1$s SELECT seat, %2$s FROM generate_series(0, %3$d) seat
          VACUUM ANALYZE %1$s
          """
              .formatted(
                  layout.key(),
                  layout == BenchVenueLayout.GONE ? "0, 'infinity'" : "NULL, NULL",
                  BenchVenueLayout.SEATS - 1));
    }
    return script.toString();
  }

  /** Both seats or none: they are locked in their order, so that no two wait for each other. */
  private static String holdSql(BenchVenueLayout layout) {
    return """
    WITH free AS MATERIALIZED (
      SELECT seat FROM %1$s WHERE seat IN ($1, $2) AND (holder IS NULL OR held_until < now())
      ORDER BY seat FOR UPDATE)
    UPDATE %1$s SET holder = $3, held_until = now() + interval '15 minutes'
    WHERE seat IN ($1, $2) AND (SELECT count(*) FROM free) = 2\
    """
        .formatted(layout.key());
  }

  private static String releaseSql(BenchVenueLayout layout) {
    return "UPDATE %s SET holder = NULL, held_until = NULL WHERE seat IN ($1, $2) AND holder = $3"
        .formatted(layout.key());
  }

  /** Nobody waits for seats that somebody else is about to get. */
  private static String holdBestSql(BenchVenueLayout layout) {
    return """
    WITH best AS MATERIALIZED (
      SELECT seat FROM %1$s WHERE holder IS NULL ORDER BY seat LIMIT 2 FOR UPDATE SKIP LOCKED)
    UPDATE %1$s SET holder = $1, held_until = now() + interval '15 minutes'
    WHERE seat = ANY (ARRAY(SELECT seat FROM best)) RETURNING seat\
    """
        .formatted(layout.key());
  }

  @Override
  public Transport<Transaction> transport() {
    return transport;
  }

  @Override
  public Transaction encodeHold(BenchVenueLayout layout, BenchClient benchClient) {
    return encodeForSeats(Objects.requireNonNull(holds.get(layout)), benchClient);
  }

  @Override
  public Transaction encodeRelease(BenchVenueLayout layout, BenchClient benchClient) {
    return encodeForSeats(Objects.requireNonNull(releases.get(layout)), benchClient);
  }

  @Override
  public Transaction encodeHoldBest(BenchVenueLayout layout, BenchClient benchClient) {
    return new Transaction(
        Objects.requireNonNull(bestHolds.get(layout)), Tuple.of(benchClient.number()));
  }

  @Override
  public Transaction encodePing() {
    return PING;
  }

  private Transaction encodeForSeats(String sql, BenchClient client) {
    return new Transaction(sql, Tuple.of(client.firstSeat(), client.secondSeat(), client.number()));
  }

  @Override
  public boolean isGranted() throws IOException {
    return transport.affectedRows();
  }

  @Override
  public void readBestSeats(BenchClient benchClient) throws IOException {
    int[] seats = transport.twoSeats();
    benchClient.assignSeats(seats[0], seats[1]);
  }
}
