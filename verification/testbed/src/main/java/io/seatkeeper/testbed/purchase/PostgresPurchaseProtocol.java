package io.seatkeeper.testbed.purchase;

import static io.seatkeeper.testbed.comparison.PostgresWire.BIGINT;

import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.comparison.PostgresWire;
import io.seatkeeper.testbed.comparison.PostgresWire.Statement;
import io.seatkeeper.testbed.driver.ResponseParser;
import io.seatkeeper.testbed.thinservice.ShopDatabase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;

/**
 * A purchase as PostgreSQL transactions, each a single prepared statement. As in Seatkeeper, a
 * payment is committed twice: before and after the capture. There is no hold token to fetch.
 */
final class PostgresPurchaseProtocol implements PurchaseProtocol {

  private static final Statement HOLD =
      statement(
          "hold",
          """
          WITH free AS MATERIALIZED (
            SELECT seat FROM seats WHERE seat IN ($2, $3) AND NOT sold
            AND (holder IS NULL OR held_until < now()) ORDER BY seat FOR UPDATE)
          UPDATE seats SET holder = $1, held_until = now() + interval '15 minutes'
          WHERE seat IN ($2, $3) AND (SELECT count(*) FROM free) = 2
          """);

  /** Nobody waits for seats that somebody else is about to get. */
  private static final Statement HOLD_BEST =
      statement(
          "hold_best",
          """
          UPDATE ranked_seats SET holder = $1, held_until = now() + interval '15 minutes'
          WHERE seat = ANY (ARRAY(
            SELECT seat FROM ranked_seats WHERE event = $2 / %s AND holder IS NULL
            ORDER BY rank LIMIT 2 FOR UPDATE SKIP LOCKED))
          RETURNING seat::int
          """
              .formatted(BenchVenueLayout.SEATS));

  private static final Statement ORDER = order(ShopDatabase.SEATS);
  private static final Statement ORDER_BEST = order(ShopDatabase.RANKED_SEATS);

  private static final Statement BUYER =
      statement(
          "buyer",
          "INSERT INTO buyers VALUES ($1, 'Anna Keller', 'buyer.' || $1 || '@example.org', 'en')");

  private static final Statement CONFIRM = confirm(ShopDatabase.SEATS);
  private static final Statement CONFIRM_BEST = confirm(ShopDatabase.RANKED_SEATS);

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

  private static Statement order(String table) {
    return statement(
        "order_" + table,
        """
        WITH lines AS (
          INSERT INTO order_lines SELECT $1, seat, price FROM %s
          WHERE seat IN ($2, $3) AND holder = $1 AND held_until > now()
          RETURNING price)
        INSERT INTO orders SELECT $1, 'open', sum(price), NULL, now() FROM lines
        HAVING count(*) = 2
        """
            .formatted(table));
  }

  private static Statement confirm(String table) {
    return statement(
        "confirm_" + table,
        """
        WITH sold AS (
          UPDATE %s SET sold = true
          WHERE seat IN ($2, $3) AND holder = $1 AND held_until > now() RETURNING seat)
        UPDATE orders SET state = 'confirmed', payment = 'pi_' || $1, changed = now()
        WHERE id = $1 AND state = 'open' AND (SELECT count(*) FROM sold) = 2
        """
            .formatted(table));
  }

  private static Statement statement(String name, String sql) {
    return new Statement(name, sql, BIGINT, BIGINT, BIGINT);
  }

  @Override
  public ResponseParser parser() {
    return wire;
  }

  @Override
  public void handshake(SocketChannel channel) throws IOException {
    wire.handshake(
        channel,
        List.of(HOLD, HOLD_BEST, ORDER, ORDER_BEST, BUYER, CONFIRM, CONFIRM_BEST, CAPTURE));
  }

  @Override
  public ByteBuffer encodeRequest(PurchaseStep step, Purchase purchase) {
    boolean best = purchase.workload == PurchaseWorkload.BEST;
    Statement confirm = best ? CONFIRM_BEST : CONFIRM;
    Statement statement =
        switch (step) {
          case HOLD -> best ? HOLD_BEST : HOLD;
          case ORDER -> best ? ORDER_BEST : ORDER;
          case BUYER -> BUYER;
          case PAYMENT -> purchase.responses == 0 ? confirm : CAPTURE;
          default -> throw new IllegalArgumentException("not a transaction: " + step);
        };
    return wire.execute(statement, purchase.number, purchase.firstSeat, purchase.secondSeat);
  }

  @Override
  public boolean isDone(PurchaseStep step, Purchase purchase) throws IOException {
    if (!wire.affectedRows()) {
      throw new IOException("The step " + step + " changed no rows.");
    }
    if (step == PurchaseStep.HOLD && purchase.workload == PurchaseWorkload.BEST) {
      purchase.firstSeat = wire.intAtRow(0);
      purchase.secondSeat = wire.intAtRow(1);
    }
    return step != PurchaseStep.PAYMENT || purchase.responses > 0;
  }
}
