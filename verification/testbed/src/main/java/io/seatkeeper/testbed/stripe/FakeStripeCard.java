package io.seatkeeper.testbed.stripe;

import org.jspecify.annotations.Nullable;

/** The Stripe test cards that the fake supports. */
public enum FakeStripeCard {
  GOOD("4242424242424242"),
  DECLINED("4000000000000002"),
  /** The buyer approves it by 3-D Secure. */
  APPROVED("4000000000003220"),
  /** A refund is pending at first, and succeeds when it is looked at again. */
  REFUNDED_LATER("4000000000007726"),
  /** The first refund succeeds, and comes back later. */
  REFUND_FAILS("4000000000005126"),
  /** The buyer's bank takes the money back. */
  DISPUTED("4000000000000259");

  private final String number;

  FakeStripeCard(String number) {
    this.number = number;
  }

  public String number() {
    return number;
  }

  /** The card with a number, spaces aside; null for any other. */
  static @Nullable FakeStripeCard of(String number) {
    for (FakeStripeCard card : values()) {
      if (card.number.equals(number.replace(" ", ""))) {
        return card;
      }
    }
    return null;
  }
}
