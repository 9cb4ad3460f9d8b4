package io.seatkeeper.core.version;

import java.util.stream.Stream;

/**
 * A feature that a shard has from a given feature version on, so that old logs replay unchanged.
 */
public enum VersionedFeature {
  /** Cached outcomes record their placement group, so that groups can move. */
  MOVING(2),

  /** Prices, sale states, orders and token extensions. Wall time never falls. */
  SELLING(3),

  /** API keys can be added and revoked. */
  KEYS(4),

  /** Charts have displayed labels and companion seats. */
  DISPLAYED_LABELS(5),

  /** A ticket that costs nothing has no fee. */
  FREE_TICKETS(5),

  /**
   * An event with paid orders can be deleted only if it is declared finished. Orders record
   * duplicate payments and partial refunds.
   */
  ORDER_LEDGERS(5),

  /** A held object that was blocked or taken off sale cannot be ordered. */
  WITHDRAWING(5),

  /** An event can reject selections that leave a lone seat. */
  LONE_SEATS(5),

  /** A sale can be stopped for the organiser, too. */
  STOPPING(5),

  /** A full idempotency cache evicts what it safely can, instead of rejecting new requests. */
  CACHE_EVICTION(6),

  /** Waiting rooms. */
  WAITING_ROOMS(7),

  /** The catalogue stores documents: draft charts, event details and images. */
  DOCUMENTS(8),

  /** Charts have places with a restricted view, and decorations of any shape. */
  RESTRICTED_VIEW(8),

  /** An event takes another version of its chart. */
  CHART_CHANGES(8),

  /** A part of a paid order can be changed. */
  CORRECTING(9),

  /** Keys have roles. */
  ROLES(9),

  /** A cluster keeps personal data, in a log of its own. */
  PERSONAL_DATA(9),

  /** Orders have promo codes, payment extensions, numbered receipts and failed refunds. */
  ORDER_ANNOTATIONS(10),

  /** Changes record the calling API key. */
  CALLER_NAMES(10),

  /** Deleted events can be restored, and none is deleted while it is selling. */
  SOFT_DELETION(11),

  /**
   * The first full payment pays an order, even under another reference than its authorisation's.
   * Returning places reduces a promo code's discount.
   */
  CAPTURING(12),

  /** An order can be without booking fees, as at a counter. */
  FEE_WAIVERS(13),

  /** Orders have a shop's reference and metadata, and those of one basket are open at once. */
  SHOP_NOTES(13),

  /** Several places get different statuses in one command. */
  STATUS_BATCHES(13),

  /** A scanner's scans record when each was stored. */
  SCAN_TIMESTAMPS(13),

  /**
   * Admissions can be extended, a postponed sale has another draw, a beacon is mixed into seeds,
   * and a named buyer has one turn.
   */
  FAIR_WAITING(14),

  /** A move neither replaces nor drops the cached outcome of ending or extending a token. */
  TOKEN_RETRIES(15),

  /** A frozen group is unfrozen only under the epoch that it is frozen for. */
  UNFREEZE_FENCING(15),

  /**
   * A confirmed order can be corrected before it is paid. Its payment may then be of any amount.
   */
  UNPAID_CORRECTIONS(16),

  /** Orders and bookings can be re-applied after a restore, and receipts have series. */
  RESTORING(17),

  /** A document can be renamed, which needs no free space, and the store has higher limits. */
  DOCUMENT_RESERVE(18),

  /** Placement groups and documents can be archived, and unused chart versions removed. */
  ARCHIVE(19),

  /** Ticket types have quantities and dates, and orders keep the names of their types. */
  PRICE_TIERS(20),

  /** Checkout settings, messages to buyers and staff accounts, which older nodes would ignore. */
  CHECKOUT_AND_STAFF(20),

  /** The payment deadline of a reservation can be extended. */
  RESERVATION_EXTENSIONS(21),

  /** A hold token can be registered and shortened, and a sale restricted to its channels. */
  TOKEN_DEADLINES(21),

  /**
   * Check-in accepts the barcodes of imported tickets, which older nodes would not send to
   * scanners.
   */
  IMPORTED_BARCODES(21),

  /** Waiting lists, returns at face value and ticket transfers. */
  RESALE(22),
  /** Shards can be added, so one that has events can give up its unused event numbers. */
  ADDING_SHARDS(23),

  /**
   * Offered tickets count towards tiers and limits, and orders claim them. Waiting list offers
   * respect tiers and outlast a checkout.
   */
  RETURN_CLAIMS(24),

  /** An exchanged ticket keeps its type and price by default. */
  EXCHANGE_TERMS(24),

  /** Tickets keep their numbers, and their holders get emails that older nodes cannot compose. */
  TICKET_HOLDERS(24),

  /** Cells can be added. Older nodes would present their own cell's events as all there are. */
  CELLS(25),
  /** Placement groups move between cells, and every node honours their fences. */
  CELL_MOVES(26),
  /** The limits on personal data are set by log entries. */
  PERSONAL_DATA_LIMITS(26),

  /** Purged events move with their group. Older nodes would omit their receipts. */
  PURGED_EVENT_MOVES(27),

  /** One command holds places and opens their order. */
  PURCHASES(28),
  /** Orders record a payment that completes elsewhere, and can be booked after their expiry. */
  PAYMENT_ATTEMPTS(29),
  /** Orders record the campaign or website that brought their buyer. */
  ORDER_SOURCES(29),

  /** A restore books standing places in the channels that sold them. */
  RESTORED_ALLOCATIONS(30),

  /** Secrets are sealed, and signing keys have versions. Older nodes could use neither. */
  SEALED_SECRETS(31),

  /** An order's link and ticket codes can be withdrawn and reissued. */
  ORDER_REISSUES(31),

  /** Keys travel in links' fragments and in a header, neither of which older nodes read. */
  FRAGMENT_KEYS(31),

  /** An order's personal data is reviewed before it expires, and includes the order's metadata. */
  RETENTION_REVIEW(31),

  /** A sale that its end time has closed can reopen, and a payment deadline can move forward. */
  SAFE_CHANGES(32),

  /** Changed orders store their tickets and receipts, and a correction can name its tickets. */
  ISSUED_FACTS(33),

  /**
   * An order's money movements have a time and an actor. It can be paid in parts, and a provider's
   * refund is recorded in one step.
   */
  LEDGER(34),

  /** A waiting list ignores the categories in which nothing can be bought without a promo code. */
  PUBLIC_CATEGORIES(34),

  /** An open order can be extended more than once, so that it outlasts a provider's outage. */
  REPEATED_EXTENSIONS(34),

  /** A provider's refund or chargeback is recorded in full, even beyond the order's money. */
  OVERDRAFTS(35),

  /** Goodwill that exceeds what is left in its date moves to the order's other dates. */
  MOVED_GOODWILL(35);

  private final int since;

  VersionedFeature(int since) {
    this.since = since;
  }

  public static int newestVersion() {
    return Stream.of(values()).mapToInt(VersionedFeature::sinceVersion).max().orElseThrow();
  }

  /** The first version that has it. */
  public int sinceVersion() {
    return since;
  }

  public boolean isEnabledAt(int version) {
    return version >= since;
  }
}
