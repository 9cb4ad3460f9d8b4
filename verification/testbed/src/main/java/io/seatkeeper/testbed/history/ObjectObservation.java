package io.seatkeeper.testbed.history;

import java.util.List;

/**
 * The state of one object as seen by a read.
 *
 * @param heldTotal places held by whomever; below 0 when it does not say
 * @param bookedTotal places booked by whomever; below 0 when it does not say
 * @param shares what it says single owners have
 */
record ObjectObservation(int heldTotal, int bookedTotal, List<Share> shares) {
  ObjectObservation {
    shares = List.copyOf(shares);
  }

  /** A token's or an order's part, by its number among those of the object. */
  record Share(boolean booked, int owner, int quantity) {}

  /** Returns a negative value if the read does not show it. */
  int heldBy(int token) {
    return quantityOf(false, token, heldTotal >= 0 && heldTotal == listedQuantity(false));
  }

  /** Returns a negative value if the read does not show it. */
  int bookedBy(int order) {
    return quantityOf(true, order, bookedTotal >= 0 && bookedTotal == listedQuantity(true));
  }

  private int quantityOf(boolean booked, int owner, boolean complete) {
    for (Share share : shares) {
      if (share.booked() == booked && share.owner() == owner) {
        return share.quantity();
      }
    }
    return complete ? 0 : -1;
  }

  private int listedQuantity(boolean booked) {
    int total = 0;
    for (Share share : shares) {
      total += share.booked() == booked ? share.quantity() : 0;
    }
    return total;
  }
}
