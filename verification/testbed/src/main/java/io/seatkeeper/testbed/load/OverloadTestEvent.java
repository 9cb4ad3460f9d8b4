package io.seatkeeper.testbed.load;

import java.util.List;

/** An event on sale in an overload test, whose seats are sold in adjacent pairs. */
final class OverloadTestEvent {
  private final String event;
  private final String path;
  private final List<String> pairs;

  /** Each pair is the JSON array of its two items, in order of sale. */
  OverloadTestEvent(String event, List<String> pairs) {
    this.event = event;
    this.path = "/v1/events/" + event;
    this.pairs = pairs;
  }

  String key() {
    return event;
  }

  Pair seatPair(int number) {
    return new Pair(this, number);
  }

  /**
   * Two seats next to each other.
   *
   * @param number in the order in which they go
   */
  record Pair(OverloadTestEvent show, int number) {
    String path() {
      return show.path;
    }

    String items() {
      return show.pairs.get(number);
    }
  }
}
