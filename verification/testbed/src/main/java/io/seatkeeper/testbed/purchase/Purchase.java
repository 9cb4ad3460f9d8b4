package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.comparison.BenchVenueLayout;

/** One buyer's purchase of two seats that nobody else wants. */
final class Purchase {
  static final int PER_EVENT = BenchVenueLayout.SEATS / 2;

  /** Unique within a deployment. */
  final long number;

  /** The pair of seats, counted through all events. */
  final long pair;

  /** The index of the current step in the steps that are being run. */
  int step;

  long stepBeganNanos;

  /** The number of responses to the current step. */
  int responses;

  String holdToken = "";
  String order = "";
  String orderKey = "";
  String causalToken = "";

  Purchase(long number, long pair) {
    this.number = number;
    this.pair = pair;
  }
}
