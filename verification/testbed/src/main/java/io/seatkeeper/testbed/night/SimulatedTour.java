package io.seatkeeper.testbed.night;

/**
 * Equal dates that go on sale at once, spread evenly over cells. One date of the fullest cell is
 * simulated, and stands for all.
 */
record SimulatedTour(int dates, int cells) {

  int datesPerCell() {
    return Math.ceilDiv(dates, cells);
  }

  /** The traffic of a cell, from that of one date. All cells share the payment provider. */
  QueueTrafficModel.Second scale(QueueTrafficModel.Second one) {
    return new QueueTrafficModel.Second(
        one.pages() * datesPerCell(),
        one.polls() * datesPerCell(),
        one.joins() * datesPerCell(),
        one.payments() * dates);
  }
}
