package io.seatkeeper.testbed.thinservice;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.comparison.PostgresServer;
import java.io.IOException;

/** The tables of a shop in a running PostgreSQL server. Seats are numbered through all events. */
public record ShopDatabase(PostgresServer server) {
  /** Has no index of free seats, so its updates touch no index. */
  public static final String SEATS = "seats";

  /** Has an index of each event's free seats, best first. */
  public static final String RANKED_SEATS = "ranked_seats";

  /** The tables start empty, and plans for empty tables would scan them. */
  private static final String SCHEMA =
      """
      ALTER DATABASE postgres SET enable_seqscan = off
      CREATE TABLE seats (seat bigint PRIMARY KEY, price int, holder bigint, \
      held_until timestamptz, sold boolean DEFAULT false) WITH (fillfactor = 50)
      CREATE TABLE ranked_seats (LIKE seats INCLUDING ALL, event bigint, rank int) \
      WITH (fillfactor = 50)
      CREATE INDEX free_seats ON ranked_seats (event, rank) WHERE holder IS NULL
      CREATE TABLE orders (id bigint PRIMARY KEY, state text, total int, payment text, \
      changed timestamptz) WITH (fillfactor = 50)
      CREATE TABLE order_lines (order_id bigint, seat bigint, price int, PRIMARY KEY (order_id, seat))
      CREATE TABLE buyers (order_id bigint PRIMARY KEY, name text, mail text, language text)
      CREATE TABLE outbox (order_id bigint PRIMARY KEY, queued timestamptz)
      """;

  /**
   * Starts PostgreSQL with the shop's tables.
   *
   * @param moreSchema one statement per line
   */
  public static ShopDatabase start(int standbys, String moreSchema, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    return new ShopDatabase(cleanup.add(PostgresServer.start(standbys, SCHEMA + moreSchema)));
  }

  public void addEvent(String table, long event) throws IOException {
    String ranking = table.equals(RANKED_SEATS) ? ", " + event + ", place" : "";
    server.query(
        "INSERT INTO %s SELECT %s + place, 12000, NULL, NULL, false%s FROM generate_series(0, %s) place"
            .formatted(table, event * BenchVenueLayout.SEATS, ranking, BenchVenueLayout.SEATS - 1));
    server.query("VACUUM ANALYZE " + table);
  }

  /** Leaves nothing for autovacuum, which would run during another system's turn. */
  public void vacuum() throws IOException {
    server.query("VACUUM ANALYZE");
  }

  /**
   * Checks that there are that many orders, all paid, and that each owns its two seats.
   *
   * @throws IOException if not
   */
  public void verify(long purchases) throws IOException {
    String counts =
        server.query(
            """
            SELECT concat_ws(' ', (SELECT count(*) FROM orders),
              (SELECT count(*) FROM orders WHERE state = 'captured'),
              count(*), count(DISTINCT seat) FILTER (WHERE sold AND holder = order_id))
            FROM order_lines LEFT JOIN (
              SELECT seat, holder, sold FROM seats
              UNION ALL SELECT seat, holder, sold FROM ranked_seats) every_seat USING (seat)
            """);
    String expected = "%1$s %1$s %2$s %2$s".formatted(purchases, 2 * purchases);
    if (!counts.equals(expected)) {
      throw new IOException(
          "PostgreSQL's orders, paid orders, tickets and sold seats are "
              + counts
              + " instead of "
              + expected
              + ".");
    }
  }
}
