package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;

/** An event on sale in an overload test, whose seats are sold in adjacent pairs. */
final class OverloadTestEvent {
  private final String event;
  private final byte[] path;
  private final List<byte[]> pairs;

  /** Each pair is two labels as JSON strings with a comma between them, in order of sale. */
  OverloadTestEvent(String event, List<byte[]> pairs) {
    this.event = event;
    this.path = ("/v1/events/" + event).getBytes(UTF_8);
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
    byte[] path() {
      return show.path;
    }

    byte[] labels() {
      return show.pairs.get(number);
    }
  }
}
