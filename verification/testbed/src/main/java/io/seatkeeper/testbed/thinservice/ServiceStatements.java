package io.seatkeeper.testbed.thinservice;

/**
 * The thin service's transactions, each one prepared statement. The first three parameters are the
 * idempotency key, the request's fingerprint and the order's key. A response is stored by the
 * transaction that it reports, so a duplicate changes no rows or is rolled back.
 */
final class ServiceStatements {
  static final String SCHEMA =
      """
      ALTER DATABASE postgres SET plan_cache_mode = force_generic_plan
      ALTER DATABASE postgres SET enable_bitmapscan = off
      ALTER TABLE orders ADD secret text, ADD seats bigint[]
      CREATE SEQUENCE order_ids CACHE 100
      CREATE TABLE idempotency (key text PRIMARY KEY, fingerprint text, response text, \
      created timestamptz DEFAULT now())
      """;

  /** Also takes the number of seats and the seats. Locking them in order prevents deadlocks. */
  static final String START =
      start(
          """
          seat = ANY ($5::bigint[]) AND NOT sold AND (holder IS NULL OR held_until < now())
          ORDER BY seat FOR UPDATE
          """);

  /** Also takes the number of seats and the event. */
  static final String START_BEST =
      start("event = $5 AND holder IS NULL ORDER BY rank LIMIT $4::int FOR UPDATE SKIP LOCKED");

  /**
   * Books the seats and stores the buyer. It has no fingerprint, and also takes the order and the
   * buyer's name, address and language.
   */
  static final String CONFIRM =
      """
      WITH confirmed AS (
        UPDATE orders SET state = 'confirmed', payment = 'pi_' || id, changed = now()
        WHERE id = $3 AND secret = $2 AND state = 'open'
        AND NOT EXISTS (SELECT FROM idempotency WHERE key = $1)
        AND cardinality(seats) = cardinality(ARRAY(
          SELECT seat FROM ranked_seats WHERE seat = ANY (seats) AND holder = id
          AND held_until > now() ORDER BY seat FOR UPDATE))
        RETURNING id, seats),
      booked AS (
        UPDATE ranked_seats SET sold = true
        WHERE seat = ANY ((SELECT seats FROM confirmed)::bigint[]))
      INSERT INTO buyers SELECT id, $4, $5, $6 FROM confirmed
      """;

  /** Records the capture and queues the email. Also takes the order. */
  static final String CAPTURE =
      """
      WITH paid AS (
        UPDATE orders SET state = 'captured', changed = now()
        WHERE id = $4 AND secret = $3 AND state = 'confirmed' RETURNING id, total),
      queued AS (INSERT INTO outbox SELECT id, now() FROM paid)
      INSERT INTO idempotency
      SELECT $1, $2, concat('{"order":"', id, '","state":"captured","total":', total, '}') FROM paid
      RETURNING response
      """;

  /** The stored response to the same request. It has no order key. */
  static final String REPLAY =
      "SELECT response FROM idempotency WHERE key = $1 AND fingerprint = $2";

  private ServiceStatements() {}

  /** Holds all of the seats or none, and opens their order. */
  private static String start(String selection) {
    return """
    WITH opened AS (
      INSERT INTO orders
      SELECT nextval('order_ids'), 'open', sum(price), NULL, now(), $3, array_agg(seat)
      FROM (SELECT seat, price FROM ranked_seats WHERE %s) free HAVING count(*) = $4::int
      RETURNING id, total, secret, seats),
    held AS (
      UPDATE ranked_seats
      SET holder = (SELECT id FROM opened), held_until = now() + interval '15 minutes'
      WHERE seat = ANY ((SELECT seats FROM opened)::bigint[]) RETURNING holder, seat, price),
    lines AS (INSERT INTO order_lines SELECT * FROM held)
    INSERT INTO idempotency
    SELECT $1, $2, concat('{"order":{"order":"', id, '","key":"', secret,
      '","state":"open","total":', total, ',"seats":', to_json(seats), '}}') FROM opened
    RETURNING response
    """
        .formatted(selection);
  }
}
