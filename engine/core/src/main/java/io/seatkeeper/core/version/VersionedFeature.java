package io.seatkeeper.core.version;

import java.util.stream.Stream;

/**
 * A feature that a shard has from a given feature version on, so that old logs replay unchanged.
 */
public enum VersionedFeature {
  /** The request log knows the placement groups of what it remembers, so that groups can move. */
  MOVING(2),

  /**
   * Prices, sale states, orders and tokens that can be extended, at which wall time never falls.
   */
  SELLING(3),

  /** Workspaces get further keys, and lose some. */
  KEYS(4),

  /** Charts have labels for buyers besides their own, and companions' seats. */
  DISPLAYING(5),

  /** A ticket that costs nothing has no fee. */
  FREE_TICKETS(5),

  /**
   * An event with paid orders in it is deleted only when the organiser says that it is over, and
   * orders know second payments and refunds of parts.
   */
  MONEY(5),

  /** Nobody orders what was blocked or taken off sale while it was held. */
  WITHDRAWING(5),

  /** A sale can be stopped for the organiser, too. */
  STOPPING(5),

  /** A full request log forgets what may be forgotten early, instead of refusing what is new. */
  FORGETTING(6),

  /** Waiting rooms. */
  WAITING(7),

  /** The catalogue keeps what organisers write: drawings, shows, pictures. */
  PAPERS(8),

  /** Charts have places with a restricted view, and decorations of any shape. */
  RESTRICTED_VIEW(8),

  /** An event takes another version of its chart. */
  RECHARTING(8),

  /** A part of a paid order can be changed. */
  CORRECTING(9),

  /** Keys have roles. */
  ROLES(9),

  /** A cluster keeps personal data, in a log of its own. */
  PEOPLE(9),

  /**
   * Orders have codes that make them cheaper, more time for a payment, numbered receipts, and
   * refunds that came back.
   */
  MARKING(10),

  /** Changes name the key that asked for them. */
  NAMING(10),

  /** Deleted events can be brought back, and none is deleted while it sells. */
  KEEPING(11),

  /**
   * The first full payment pays an order, also under another reference than that of its
   * authorisation, and a code saves less once places are given back.
   */
  CAPTURING(12),

  /** An order can be without booking fees, as at a counter. */
  WAIVING(13),

  /** Orders have a shop's reference and metadata, and those of one basket are open at once. */
  NOTING(13),

  /** Several places get different statuses in one command. */
  STEPPING(13),

  /** A phone's scans say when each of them was stored. */
  DATING_SCANS(13),

  /**
   * People inside get more time, a postponed sale has a further draw, a beacon is mixed into seeds,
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
  TICKET_HOLDERS(24);

  private final int since;

  VersionedFeature(int since) {
    this.since = since;
  }

  /** The newest version there is. */
  public static int newest() {
    return Stream.of(values()).mapToInt(VersionedFeature::since).max().orElseThrow();
  }

  /** The first version that has it. */
  public int since() {
    return since;
  }

  /** Whether a shard of a version has it. */
  public boolean isIn(int version) {
    return version >= since;
  }
}
