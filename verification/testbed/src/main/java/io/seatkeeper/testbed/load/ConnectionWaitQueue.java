package io.seatkeeper.testbed.load;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;

/**
 * The queue of buyers waiting for a connection. Those already admitted by the node go first,
 * because a browser would have kept its connection.
 */
final class ConnectionWaitQueue {
  private final Deque<Arrival> admitted = new ArrayDeque<>();
  private final Deque<Arrival> others = new ArrayDeque<>();

  void add(Arrival arrival) {
    (arrival.step == Arrival.Step.HOLD ? others : admitted).add(arrival);
  }

  boolean isEmpty() {
    return admitted.isEmpty() && others.isEmpty();
  }

  int size() {
    return admitted.size() + others.size();
  }

  Arrival remove() {
    return admitted.isEmpty() ? others.remove() : admitted.remove();
  }

  void dropBuyersWithoutHolds() {
    others.clear();
  }

  Stream<Arrival> stream() {
    return Stream.concat(admitted.stream(), others.stream());
  }
}
