package io.seatkeeper.systemtests.releases;

/**
 * The newest feature version of each release. A step of the scenario names the first that has it.
 */
final class Since {
  /** {@code d66dcf37}: buyers, tickets, receipts, Stripe, tills and waiting rooms. */
  static final int TICKETS = 10;

  /** {@code c1721f29}: continuous backup, going live, webhooks, baskets and deleted events. */
  static final int CONTINUOUS_BACKUP = 14;

  /** {@code 566d684f}: the archive, staff, resale, encrypted backups and reconciliation. */
  static final int ARCHIVE = 22;

  /** {@code 19c300ae}: cells, appearance and bank redirects. */
  static final int CELLS = 30;

  private Since() {}
}
