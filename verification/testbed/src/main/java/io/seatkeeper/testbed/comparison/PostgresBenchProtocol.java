package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.PostgresTransport.Transaction;
import io.seatkeeper.testbed.driver.Transport;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;

/** Holds and releases in a PostgreSQL table of seats. */
final class PostgresBenchProtocol implements BenchProtocol<Transaction> {
  /**
   * A line for each statement. Half of each page stays free: a changed row then finds room beside
   * its old version.
   */
  private static final String SCHEMA =
      """
      CREATE TABLE show (seat int PRIMARY KEY, holder bigint, held_until timestamptz) \
      WITH (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.02)
      INSERT INTO show SELECT seat, NULL, NULL FROM generate_series(0, %s) seat
      VACUUM ANALYZE show
      """
          .formatted(BenchVenueLayout.SEATS - 1);

  /** Both seats or none: they are locked in their order, so that no two wait for each other. */
  private static final String HOLD =
      """
      WITH free AS MATERIALIZED (
        SELECT seat FROM show WHERE seat IN ($1, $2) AND (holder IS NULL OR held_until < now())
        ORDER BY seat FOR UPDATE)
      UPDATE show SET holder = $3, held_until = now() + interval '15 minutes'
      WHERE seat IN ($1, $2) AND (SELECT count(*) FROM free) = 2\
      """;

  private static final String RELEASE =
      "UPDATE show SET holder = NULL, held_until = NULL WHERE seat IN ($1, $2) AND holder = $3";

  private final PostgresTransport transport = new PostgresTransport();

  /**
   * Starts PostgreSQL with the table.
   *
   * @throws IOException when it is not installed or does not start
   */
  static BenchmarkedSystem startServer(
      BenchmarkedSystemKind kind, int standbys, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    PostgresServer server = cleanup.add(PostgresServer.start(standbys, SCHEMA));
    return BenchmarkedSystem.ofServer(
        kind, server.servers(), server.address(), PostgresBenchProtocol::new, PostgresServer.POOL);
  }

  @Override
  public Transport<Transaction> transport() {
    return transport;
  }

  @Override
  public Transaction encodeHold(BenchClient client) {
    return encodeForSeats(HOLD, client);
  }

  @Override
  public Transaction encodeRelease(BenchClient client) {
    return encodeForSeats(RELEASE, client);
  }

  private static Transaction encodeForSeats(String sql, BenchClient client) {
    return new Transaction(sql, Tuple.of(client.firstSeat(), client.secondSeat(), client.number()));
  }

  @Override
  public boolean isGranted() throws IOException {
    return transport.affectedRows();
  }
}
