package io.seatkeeper.testbed.draw;

import io.seatkeeper.server.sales.waitingroom.draw.DrandBeacon;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * Verifies that nobody could have chosen a draw's seed, based on its randomness beacon or, without
 * one, on the work needed to compute it.
 *
 * @param minSteps what the checker asks of a draw without a beacon
 * @param beaconKeys those that the checker trusts besides quicknet's, hexadecimal
 */
record SeedFairnessCheck(long minSteps, List<String> beaconKeys) {

  /** Several seconds on the quickest processors. */
  static final long MIN_STEPS = 100_000_000;

  void check(PublicQueueDraw publicDraw, PublicQueueDraw.Draw draw, QueueDrawVerdict verdict) {
    if (draw.participants() < 2 || draw.awaitsSeed()) {
      return;
    }
    PublicQueueDraw.BeaconRound round = draw.beaconRound();
    if (round != null) {
      check(round, draw, verdict);
    } else if (publicDraw.chainSteps() < minSteps) {
      verdict.addWeakness(
          "work",
          String.format(
              Locale.ROOT,
              "The seed takes only %,d steps, not %,d: whoever joined last could try out many draws"
                  + " and choose one.",
              publicDraw.chainSteps(),
              minSteps));
    } else {
      verdict.addNote(
          "work",
          "No beacon is mixed in: an organiser with much quicker machines could have tried out"
              + " draws in the last seconds.");
    }
  }

  private void check(
      PublicQueueDraw.BeaconRound mixed, PublicQueueDraw.Draw draw, QueueDrawVerdict verdict) {
    DrandBeacon beacon = mixed.beacon();
    long round = beacon.roundAfter(draw.closedAtMillis());
    if (mixed.value().length() == 0) {
      verdict.addWeakness(
          "beacon",
          "A beacon was named and then given up: the organiser could choose between two draws.");
    } else if (mixed.round() != round) {
      verdict.addFailure(
          "beacon",
          "Round " + mixed.round() + " of the beacon is mixed in, not round " + round + ".");
    } else if (!beacon.isValidSignature(round, mixed.value().toArray())) {
      verdict.addFailure(
          "beacon", "The beacon has not said what is mixed in as its round " + round + ".");
    } else if (isTrustedBeacon(beacon)) {
      verdict.addPass(
          "beacon",
          "Round "
              + round
              + " of the beacon is mixed in; it was made at "
              + Instant.ofEpochMilli(beacon.wallMillisOf(round))
              + ".");
    } else {
      verdict.addWeakness(
          "beacon",
          "This beacon is not known here, and may be the organiser's own. If you trust its key and"
              + " its times, give --beacon-key "
              + beacon.publicKey());
    }
  }

  /** With other times than its own, a known beacon's round could be an old one. */
  private boolean isTrustedBeacon(DrandBeacon beacon) {
    DrandBeacon defaultBeacon = DrandBeacon.QUICKNET;
    return beacon.publicKey().equalsIgnoreCase(defaultBeacon.publicKey())
        ? beacon.genesisSeconds() == defaultBeacon.genesisSeconds()
            && beacon.periodSeconds() == defaultBeacon.periodSeconds()
        : beaconKeys.stream().anyMatch(beacon.publicKey()::equalsIgnoreCase);
  }
}
