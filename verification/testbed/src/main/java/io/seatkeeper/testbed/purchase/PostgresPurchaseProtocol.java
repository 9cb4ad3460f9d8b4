package io.seatkeeper.testbed.purchase;

import static io.seatkeeper.testbed.comparison.PostgresWire.BIGINT;

import io.seatkeeper.testbed.comparison.PostgresWire;
import io.seatkeeper.testbed.comparison.PostgresWire.Statement;
import io.seatkeeper.testbed.driver.ResponseParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;

/**
 * A purchase as PostgreSQL transactions, each a single prepared statement. As in Seatkeeper, a
 * payment is committed twice: before and after the capture. There is no hold token to fetch.
 */
final class PostgresPurchaseProtocol implements PurchaseProtocol {
  /** The tables start empty, and plans for empty tables would scan them. */
  static final String SCHEMA =
      """
      ALTER DATABASE postgres SET enable_seqscan = off
      CREATE TABLE seats (seat bigint PRIMARY KEY, price int, holder bigint, \
      held_until timestamptz, sold boolean DEFAULT false) WITH (fillfactor = 50)
      CREATE TABLE orders (id bigint PRIMARY KEY, state text, total int, payment text, \
      changed timestamptz) WITH (fillfactor = 50)
      CREATE TABLE order_lines (order_id bigint, seat bigint, price int, PRIMARY KEY (order_id, seat))
      CREATE TABLE buyers (order_id bigint PRIMARY KEY, name text, mail text, language text)
      CREATE TABLE outbox (order_id bigint PRIMARY KEY, queued timestamptz)
      """;

  private static final Statement ADD_SEATS =
      statement("seats", "INSERT INTO seats SELECT generate_series(2 * $1, 2 * $2 - 1), 12000");

  private static final Statement HOLD =
      statement(
          "hold",
          """
          WITH free AS MATERIALIZED (
            SELECT seat FROM seats WHERE seat IN (2 * $2, 2 * $2 + 1) AND NOT sold
            AND (holder IS NULL OR held_until < now()) ORDER BY seat FOR UPDATE)
          UPDATE seats SET holder = $1, held_until = now() + interval '15 minutes'
          WHERE seat IN (2 * $2, 2 * $2 + 1) AND (SELECT count(*) FROM free) = 2
          """);

  private static final Statement ORDER =
      statement(
          "order",
          """
          WITH lines AS (
            INSERT INTO order_lines SELECT $1, seat, price FROM seats
            WHERE seat IN (2 * $2, 2 * $2 + 1) AND holder = $1 AND held_until > now()
            RETURNING price)
          INSERT INTO orders SELECT $1, 'open', sum(price), NULL, now() FROM lines
          HAVING count(*) = 2
          """);

  private static final Statement BUYER =
      statement(
          "buyer",
          "INSERT INTO buyers VALUES ($1, 'Anna Keller', 'buyer.' || $1 || '@example.org', 'en')");

  private static final Statement CONFIRM =
      statement(
          "confirm",
          """
          WITH sold AS (
            UPDATE seats SET sold = true
            WHERE seat IN (2 * $2, 2 * $2 + 1) AND holder = $1 AND held_until > now() RETURNING seat)
          UPDATE orders SET state = 'confirmed', payment = 'pi_' || $1, changed = now()
          WHERE id = $1 AND state = 'open' AND (SELECT count(*) FROM sold) = 2
          """);

  private static final Statement CAPTURE =
      statement(
          "capture",
          """
          WITH paid AS (
            UPDATE orders SET state = 'captured', changed = now()
            WHERE id = $1 AND state = 'confirmed' RETURNING id)
          INSERT INTO outbox SELECT id, now() FROM paid
          """);

  private final PostgresWire wire = new PostgresWire();

  private static Statement statement(String name, String sql) {
    return new Statement(name, sql, BIGINT, BIGINT);
  }

  @Override
  public ResponseParser parser() {
    return wire;
  }

  @Override
  public void handshake(SocketChannel channel) throws IOException {
    wire.handshake(channel, List.of(ADD_SEATS, HOLD, ORDER, BUYER, CONFIRM, CAPTURE));
  }

  /** Inserts the seats of a range of pairs, on a blocking channel. */
  void addSeats(SocketChannel channel, long fromPair, long untilPair) throws IOException {
    wire.call(channel, wire.execute(ADD_SEATS, fromPair, untilPair));
  }

  @Override
  public ByteBuffer encodeRequest(PurchaseStep step, Purchase purchase) {
    Statement statement =
        switch (step) {
          case HOLD -> HOLD;
          case ORDER -> ORDER;
          case BUYER -> BUYER;
          case PAYMENT -> purchase.responses == 0 ? CONFIRM : CAPTURE;
          default -> throw new IllegalArgumentException("not a transaction: " + step);
        };
    return wire.execute(statement, purchase.number, purchase.pair);
  }

  @Override
  public boolean isDone(PurchaseStep step, Purchase purchase) throws IOException {
    if (!wire.affectedRows()) {
      throw new IOException("The step " + step + " changed no rows.");
    }
    return step != PurchaseStep.PAYMENT || purchase.responses > 0;
  }
}
