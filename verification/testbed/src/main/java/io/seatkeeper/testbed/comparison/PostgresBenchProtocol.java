package io.seatkeeper.testbed.comparison;

import static io.seatkeeper.testbed.comparison.PostgresWire.BIGINT;
import static io.seatkeeper.testbed.comparison.PostgresWire.INT;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.PostgresWire.Statement;
import io.seatkeeper.testbed.driver.ResponseParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Holds and releases in PostgreSQL, with one table of seats per venue. */
final class PostgresBenchProtocol implements BenchProtocol {
  private static final Statement PING = new Statement("look", "SELECT 1");

  private final PostgresWire wire = new PostgresWire();

  private final Map<BenchVenueLayout, Statement> holds = new EnumMap<>(BenchVenueLayout.class);
  private final Map<BenchVenueLayout, Statement> bestHolds = new EnumMap<>(BenchVenueLayout.class);
  private final Map<BenchVenueLayout, Statement> releases = new EnumMap<>(BenchVenueLayout.class);

  PostgresBenchProtocol() {
    for (BenchVenueLayout layout : BenchVenueLayout.values()) {
      holds.put(layout, new Statement("hold_" + layout.key(), holdSql(layout), INT, INT, BIGINT));
      bestHolds.put(layout, new Statement("best_" + layout.key(), holdBestSql(layout), BIGINT));
      releases.put(
          layout, new Statement("release_" + layout.key(), releaseSql(layout), INT, INT, BIGINT));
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
  public void handshake(SocketChannel channel) throws IOException {
    wire.handshake(
        channel,
        Stream.of(holds.values(), bestHolds.values(), releases.values(), List.of(PING))
            .flatMap(Collection::stream)
            .toList());
  }

  @Override
  public ByteBuffer encodeHold(BenchVenueLayout layout, BenchClient benchClient) {
    return encodeForSeats(Objects.requireNonNull(holds.get(layout)), benchClient);
  }

  @Override
  public ByteBuffer encodeRelease(BenchVenueLayout layout, BenchClient benchClient) {
    return encodeForSeats(Objects.requireNonNull(releases.get(layout)), benchClient);
  }

  @Override
  public ByteBuffer encodeHoldBest(BenchVenueLayout layout, BenchClient benchClient) {
    return wire.execute(Objects.requireNonNull(bestHolds.get(layout)), benchClient.number());
  }

  @Override
  public ByteBuffer encodePing() {
    return wire.execute(PING);
  }

  private ByteBuffer encodeForSeats(Statement statement, BenchClient client) {
    return wire.execute(statement, client.firstSeat(), client.secondSeat(), client.number());
  }

  @Override
  public ResponseParser parser() {
    return wire;
  }

  @Override
  public boolean isGranted() throws IOException {
    return wire.affectedRows();
  }

  @Override
  public void readBestSeats(BenchClient benchClient) throws IOException {
    benchClient.assignSeats(wire.intAtRow(0), wire.intAtRow(1));
  }
}
