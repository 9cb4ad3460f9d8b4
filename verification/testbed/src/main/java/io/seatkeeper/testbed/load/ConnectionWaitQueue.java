package io.seatkeeper.testbed.load;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The queue of buyers waiting for a connection. Those already admitted by the node go first,
 * because a browser would have kept its connection.
 */
final class ConnectionWaitQueue {
  private final Deque<OpenLoopBuyer> letIn = new ArrayDeque<>();
  private final Deque<OpenLoopBuyer> others = new ArrayDeque<>();

  void add(OpenLoopBuyer openLoopBuyer) {
    (openLoopBuyer.step == OpenLoopBuyer.Step.TOKEN ? others : letIn).add(openLoopBuyer);
  }

  boolean isEmpty() {
    return letIn.isEmpty() && others.isEmpty();
  }

  int size() {
    return letIn.size() + others.size();
  }

  OpenLoopBuyer remove() {
    return letIn.isEmpty() ? others.remove() : letIn.remove();
  }

  void sendHome() {
    others.clear();
    letIn.removeIf(openLoopBuyer -> openLoopBuyer.step != OpenLoopBuyer.Step.BOOKING);
  }
}
