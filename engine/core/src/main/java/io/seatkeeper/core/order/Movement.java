package io.seatkeeper.core.order;

import org.jspecify.annotations.Nullable;

/**
 * An entry in an order's ledger. Amounts are in minor units.
 *
 * @param reference the name of the payment, refund or chargeback; a reversal has that of the
 *     movement it undoes, and a retained fee has none
 * @param payment the payment that it is, or whose money it returns
 * @param stamp null if it was recorded before feature version 34
 */
public record Movement(
    Kind kind,
    String reference,
    String payment,
    long amount,
    Waiver waiver,
    @Nullable Stamp stamp) {
  private static final String CHARGEBACK_PREFIX = "dispute/";

  /** The type of a ledger entry. */
  public enum Kind {
    /** A payment that counts towards the order's total. */
    PAYMENT,
    /** A payment that left a part of a reservation's price unpaid. */
    DEPOSIT,
    /** A second payment of the whole price, which is due for refund. */
    DUPLICATE_PAYMENT,
    REFUND,
    /** The buyer's bank took the money back. */
    CHARGEBACK,
    /** The money of a failed refund, or of a chargeback that was won late, has come back. */
    REVERSAL,
    /** A part of returned tickets' price stays with the organiser. No money changes hands. */
    RETAINED_FEE
  }

  /**
   * What the organiser gave up because more went back to the buyer than was due. It is negative in
   * the reversal of a chargeback, which the organiser never meant to give, and where goodwill is
   * set against returned tickets.
   *
   * @param price the reduction of the total of an order with tickets
   * @param fee the reduction of the fees that an ended order retains
   */
  public record Waiver(long price, long fee) {
    public static final Waiver NONE = new Waiver(0, 0);
  }

  public static Movement payment(Kind kind, String payment, long amount, @Nullable Stamp stamp) {
    return new Movement(kind, payment, payment, amount, Waiver.NONE, stamp);
  }

  /** A refund or a chargeback, as its reference says. */
  public static Movement refund(
      String reference, String payment, long amount, @Nullable Stamp stamp) {
    Kind kind = isChargeback(reference) ? Kind.CHARGEBACK : Kind.REFUND;
    return new Movement(kind, reference, payment, amount, Waiver.NONE, stamp);
  }

  /** The reversal of a refund that the ledger does not list, so that it is never recorded. */
  public static Movement reversalOfUnlisted(String reference, @Nullable Stamp stamp) {
    return new Movement(Kind.REVERSAL, reference, "", 0, Waiver.NONE, stamp);
  }

  public static Movement retainedFee(long amount, Stamp stamp) {
    return new Movement(Kind.RETAINED_FEE, "", "", amount, Waiver.NONE, stamp);
  }

  /** The reference of the chargeback that a lost dispute causes. */
  public static String chargebackReference(String dispute) {
    return CHARGEBACK_PREFIX + dispute;
  }

  public static boolean isChargeback(String reference) {
    return reference.startsWith(CHARGEBACK_PREFIX);
  }

  /** Whether it is a payment of any kind. */
  public boolean isPayment() {
    return countsTowardsTotal() || kind == Kind.DUPLICATE_PAYMENT;
  }

  public boolean countsTowardsTotal() {
    return kind == Kind.PAYMENT || kind == Kind.DEPOSIT;
  }

  /** Whether it is a refund or a chargeback. */
  public boolean returnsMoney() {
    return kind == Kind.REFUND || kind == Kind.CHARGEBACK;
  }

  /** The change of the money that the organiser has. */
  public long net() {
    return switch (kind) {
      case PAYMENT, DEPOSIT, DUPLICATE_PAYMENT, REVERSAL -> amount;
      case REFUND, CHARGEBACK -> -amount;
      case RETAINED_FEE -> 0;
    };
  }

  public Movement withWaiver(Waiver newWaiver) {
    return new Movement(kind, reference, payment, amount, newWaiver, stamp);
  }
}
