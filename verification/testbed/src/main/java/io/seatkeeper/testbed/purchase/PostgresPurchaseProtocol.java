package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.comparison.PostgresTransport;
import io.seatkeeper.testbed.comparison.PostgresTransport.Transaction;
import io.seatkeeper.testbed.driver.Transport;
import io.seatkeeper.testbed.thinservice.ShopDatabase;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A purchase as PostgreSQL transactions, each a single prepared statement. As in Seatkeeper, a
 * payment is committed twice: before and after the capture. There is no hold token to fetch.
 */
final class PostgresPurchaseProtocol implements PurchaseProtocol<Transaction> {
  static final List<PurchaseStep> STEPS =
      List.of(PurchaseStep.HOLD, PurchaseStep.ORDER, PurchaseStep.BUYER, PurchaseStep.PAYMENT);

  private static final Statement HOLD =
      Statement.of(
          """
          WITH free AS MATERIALIZED (
            SELECT seat FROM seats WHERE seat IN ($2, $3) AND NOT sold
            AND (holder IS NULL OR held_until < now()) ORDER BY seat FOR UPDATE)
          UPDATE seats SET holder = $1, held_until = now() + interval '15 minutes'
          WHERE seat IN ($2, $3) AND (SELECT count(*) FROM free) = 2
          """);

  /** Nobody waits for seats that somebody else is about to get. */
  private static final Statement HOLD_BEST =
      Statement.of(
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
      Statement.of(
          "INSERT INTO buyers VALUES ($1, 'Anna Keller', 'buyer.' || $1 || '@example.org', 'en')");

  private static final Statement CONFIRM = confirm(ShopDatabase.SEATS);
  private static final Statement CONFIRM_BEST = confirm(ShopDatabase.RANKED_SEATS);

  private static final Statement CAPTURE =
      Statement.of(
          """
          WITH paid AS (
            UPDATE orders SET state = 'captured', changed = now()
            WHERE id = $1 AND state = 'confirmed' RETURNING id)
          INSERT INTO outbox SELECT id, now() FROM paid
          """);

  private final PostgresTransport transport = new PostgresTransport();

  private static Statement order(String table) {
    return Statement.of(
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
    return Statement.of(
        """
        WITH sold AS (
          UPDATE %s SET sold = true
          WHERE seat IN ($2, $3) AND holder = $1 AND held_until > now() RETURNING seat)
        UPDATE orders SET state = 'confirmed', payment = 'pi_' || $1, changed = now()
        WHERE id = $1 AND state = 'open' AND (SELECT count(*) FROM sold) = 2
        """
            .formatted(table));
  }

  /** Takes the first of the purchase's number, its first seat and its second seat. */
  private record Statement(String sql, int parameters) {
    /** The driver leaves the parameters' types to the server, which cannot infer all of them. */
    static Statement of(String sql) {
      int parameters = sql.contains("$3") ? 3 : sql.contains("$2") ? 2 : 1;
      return new Statement(sql.replaceAll("\\$\\d", "$0::bigint"), parameters);
    }
  }

  /** The transactions of a purchase of chosen seats, in their order. */
  static List<String> chosenSeatsSql() {
    return Stream.of(HOLD, ORDER, BUYER, CONFIRM, CAPTURE).map(Statement::sql).toList();
  }

  @Override
  public Transport<Transaction> transport() {
    return transport;
  }

  @Override
  public Transaction encodeRequest(PurchaseStep step, Purchase purchase) {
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
    List<Long> values = List.of(purchase.number, purchase.firstSeat, purchase.secondSeat);
    // The driver changes its tuple. Around an immutable list, each call would cost an exception.
    return new Transaction(statement.sql(), Tuple.from(values.subList(0, statement.parameters())));
  }

  @Override
  public boolean isDone(PurchaseStep step, Purchase purchase) throws IOException {
    if (!transport.affectedRows()) {
      throw new IOException("The step " + step + " changed no rows.");
    }
    if (step == PurchaseStep.HOLD && purchase.workload == PurchaseWorkload.BEST) {
      int[] seats = transport.twoSeats();
      purchase.firstSeat = seats[0];
      purchase.secondSeat = seats[1];
    }
    return step != PurchaseStep.PAYMENT || purchase.responses > 0;
  }
}
