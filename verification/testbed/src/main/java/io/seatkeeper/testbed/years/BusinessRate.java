package io.seatkeeper.testbed.years;

import java.time.Duration;

/**
 * What a venue sells in one round. A history is a sequence of equal rounds.
 *
 * @param round how long a round lasts
 * @param roundsAhead how many rounds pass between the sale of a round's events and the first one
 * @param groups placement groups in a round
 * @param dates events in a group
 * @param orders paid orders of an event
 * @param tickets tickets of an event, all of which are scanned
 * @param places the capacity of the venue, of which nine tenths are seats
 * @param pictures uploads in a round
 */
record BusinessRate(
    Duration round,
    int roundsAhead,
    int groups,
    int dates,
    int orders,
    int tickets,
    int places,
    int pictures) {
  /** The venues, each with its rate for a history of 100 rounds. */
  enum Scenario {
    /** Ten years: 3,000 events and 600,000 orders. */
    THEATRE(new BusinessRate(Duration.ofHours(877), 1, 3, 10, 200, 500, 800, 6)),
    /** Two years: 20,000 events and 400,000 orders. */
    CINEMA(new BusinessRate(Duration.ofHours(175), 2, 5, 40, 20, 40, 150, 6)),
    /** Two years: 300 events and 1,260,000 orders. */
    ARENA(new BusinessRate(Duration.ofHours(175), 3, 3, 1, 4_200, 12_000, 15_000, 2));

    // Immutable, although Error Prone cannot tell.
    @SuppressWarnings("ImmutableEnumChecker")
    private final BusinessRate rate;

    Scenario(BusinessRate rate) {
      this.rate = rate;
    }

    BusinessRate rate() {
      return rate;
    }
  }

  /** Events in a round. */
  int events() {
    return groups * dates;
  }

  /** The same with a share of the dates, orders and tickets. */
  BusinessRate scaledTo(int percent) {
    return new BusinessRate(
        round,
        roundsAhead,
        groups,
        Math.ceilDiv(dates * percent, 100),
        Math.ceilDiv(orders * percent, 100),
        Math.ceilDiv(tickets * percent, 100),
        places,
        pictures);
  }

  /** The first of an order's consecutive seats, which end where the next order's begin. */
  int firstSeat(int order) {
    return (int) ((long) order * tickets / orders);
  }
}
