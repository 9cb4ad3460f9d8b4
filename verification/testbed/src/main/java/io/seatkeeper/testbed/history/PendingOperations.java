package io.seatkeeper.testbed.history;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The operations not yet linearized, ordered by start time, and the mandatory ones among them,
 * ordered by end time. Removing them and restoring them in reverse order takes constant time.
 */
final class PendingOperations {
  private final List<ObjectOperation> steps;
  private final int end;
  private final int[] next;
  private final int[] previous;
  private final int[] nextByEnd;
  private final int[] previousByEnd;

  /** Each operation's number of pending predecessors; its successors are below. */
  private final int[] behind;

  private final int[][] followers;
  private final BitSet done;
  private int mustDone;

  /** The operations must be sorted by start time; the map has their indexes. */
  PendingOperations(
      List<ObjectOperation> steps, IdentityHashMap<ObjectOperation, Integer> numbers) {
    this.steps = steps;
    this.end = steps.size();
    this.next = new int[end + 1];
    this.previous = new int[end + 1];
    this.nextByEnd = new int[end + 1];
    this.previousByEnd = new int[end + 1];
    this.behind = new int[end];
    this.followers = new int[end][];
    this.done = new BitSet(end);
    link(IntStream.range(0, end).toArray(), next, previous);
    link(
        IntStream.range(0, end)
            .filter(step -> steps.get(step).mustHappen())
            .boxed()
            .sorted(Comparator.comparingLong(step -> steps.get(step).endMicros()))
            .mapToInt(Integer::intValue)
            .toArray(),
        nextByEnd,
        previousByEnd);
    Arrays.fill(followers, new int[0]);
    for (int step = 0; step < end; step++) {
      for (ObjectOperation before : steps.get(step).predecessors()) {
        Integer number = numbers.get(before);
        if (number != null) {
          behind[step]++;
          int[] known = followers[number];
          followers[number] = Arrays.copyOf(known, known.length + 1);
          followers[number][known.length] = step;
        }
      }
    }
  }

  private void link(int[] order, int[] nexts, int[] previouses) {
    int last = end;
    for (int step : order) {
      nexts[last] = step;
      previouses[step] = last;
      last = step;
    }
    nexts[last] = end;
    previouses[end] = last;
  }

  boolean hasMandatory() {
    return nextByEnd[end] != end;
  }

  int earliestEnding() {
    return nextByEnd[end];
  }

  long firstEndMicros() {
    return hasMandatory() ? steps.get(earliestEnding()).endMicros() : ObjectOperation.NEVER;
  }

  int earliestStarting() {
    return next[end];
  }

  /** The step that started next after one that was or is waiting. */
  int nextByStart(int step) {
    return next[step];
  }

  boolean exists(int step) {
    return step != end;
  }

  /** Whether there is such a step, and nothing that is left had to happen before it started. */
  boolean mayComeNext(int step) {
    return step != end && steps.get(step).startMicros() <= firstEndMicros();
  }

  boolean isUnblocked(int step) {
    return behind[step] == 0;
  }

  void remove(int step) {
    next[previous[step]] = next[step];
    previous[next[step]] = previous[step];
    if (steps.get(step).mustHappen()) {
      nextByEnd[previousByEnd[step]] = nextByEnd[step];
      previousByEnd[nextByEnd[step]] = previousByEnd[step];
      mustDone++;
    }
    for (int follower : followers[step]) {
      behind[follower]--;
    }
    done.set(step);
  }

  /** Undoes the last {@link #remove}. */
  void restore(int step) {
    done.clear(step);
    for (int follower : followers[step]) {
      behind[follower]++;
    }
    if (steps.get(step).mustHappen()) {
      mustDone--;
      nextByEnd[previousByEnd[step]] = step;
      previousByEnd[nextByEnd[step]] = step;
    }
    next[previous[step]] = step;
    previous[next[step]] = step;
  }

  /** A copy of which steps have been placed. */
  BitSet placedSet() {
    return (BitSet) done.clone();
  }

  int mandatoryPlacedCount() {
    return mustDone;
  }
}
