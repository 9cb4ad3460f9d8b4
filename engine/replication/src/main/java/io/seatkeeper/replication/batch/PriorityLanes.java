package io.seatkeeper.replication.batch;

import io.seatkeeper.core.codec.CommandCodec;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Two priority lanes: requests that start a purchase wait in one, and all others in the other,
 * which goes first. Otherwise buyers who hold seats would wait behind new buyers until their holds
 * expire, and nothing would be sold. Safe for concurrent use.
 */
final class PriorityLanes<T> {
  private final Queue<T> finishing = new ConcurrentLinkedQueue<>();
  private final Queue<T> beginning = new ConcurrentLinkedQueue<>();
  private final List<Queue<T>> inOrder = List.of(finishing, beginning);

  static boolean startsPurchase(byte[] command) {
    return CommandCodec.isHoldRequest(command);
  }

  void add(T member, boolean begins) {
    (begins ? beginning : finishing).add(member);
  }

  /** Removes the first head of a lane that passes a test; null if neither does. */
  @Nullable T takeIf(Predicate<T> test) {
    for (Queue<T> lane : inOrder) {
      T head = lane.peek();
      while (head != null && test.test(head)) {
        if (lane.remove(head)) {
          return head;
        }
        head = lane.peek();
      }
    }
    return null;
  }

  boolean isEmpty() {
    return finishing.isEmpty() && beginning.isEmpty();
  }
}
