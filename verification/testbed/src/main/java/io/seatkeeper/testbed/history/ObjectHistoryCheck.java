package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.LinearizationSearch.Conflict;
import io.seatkeeper.testbed.history.LinearizationSearch.LimitExceeded;
import io.seatkeeper.testbed.history.LinearizationSearch.Result;
import io.seatkeeper.testbed.history.LinearizationSearch.Success;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Checks the history of one object and, if the check fails, finds the conflicting operations. */
final class ObjectHistoryCheck {
  /** The number of parts for a history that is too long to be decided as a whole. */
  private static final int PARTS = 8;

  private final ObjectHistory place;
  private final LinearizationSearch.Bounds bounds;
  private final ViolationFormatter violationFormatter;

  ObjectHistoryCheck(
      ObjectHistory place,
      LinearizationSearch.Bounds bounds,
      ViolationFormatter violationFormatter) {
    this.place = place;
    this.bounds = bounds;
    this.violationFormatter = violationFormatter;
  }

  /** The result for one object. The message is empty if it passed. */
  record Finding(Kind kind, String sentence) {
    static final Finding WELL = new Finding(Kind.WELL, "");
  }

  enum Kind {
    WELL,
    /** No order of events explains it. */
    NOT_LINEARIZABLE,
    /** Linearizable only without the reads that have a causal token. */
    SESSION_BROKEN,
    UNDECIDED
  }

  Finding findViolation() {
    if (place.capacity() > 1) {
      for (ObjectHistory share : TokenProjection.projectByToken(place)) {
        Finding finding = findViolation(share);
        if (finding.kind() != Kind.WELL) {
          return finding;
        }
      }
    }
    return findViolation(place);
  }

  private Finding findViolation(ObjectHistory place) {
    Result result = search(place);
    if (result instanceof Success) {
      return Finding.WELL;
    }
    if (result instanceof LimitExceeded) {
      Finding earlyFinding = checkPrefixes(place);
      if (earlyFinding.kind() != Kind.WELL) {
        return earlyFinding;
      }
    }
    ObjectHistory changes = withoutOperations(place, ObjectOperation::isSessionRead);
    Result linearizable = search(changes);
    if (linearizable instanceof Conflict stuck) {
      return new Finding(Kind.NOT_LINEARIZABLE, explain(changes, stuck));
    }
    if (linearizable instanceof LimitExceeded || !(result instanceof Conflict stuck)) {
      return new Finding(Kind.UNDECIDED, violationFormatter.formatUndecided(place));
    }
    return new Finding(Kind.SESSION_BROKEN, explainSession(place, stuck));
  }

  /** A violation in a prefix is final, even if the whole history cannot be decided. */
  private Finding checkPrefixes(ObjectHistory history) {
    ObjectHistory changes = withoutOperations(history, ObjectOperation::isSessionRead);
    long[] ends = endTimes(changes);
    for (int part = 1; part < PARTS; part++) {
      ObjectHistory prefix = truncateAt(changes, ends[ends.length * part / PARTS]);
      if (search(prefix) instanceof Conflict stuck) {
        return new Finding(Kind.NOT_LINEARIZABLE, explain(prefix, stuck));
      }
    }
    return Finding.WELL;
  }

  private static long[] endTimes(ObjectHistory history) {
    return history.steps().stream()
        .filter(ObjectOperation::mustHappen)
        .mapToLong(ObjectOperation::endMicros)
        .sorted()
        .distinct()
        .toArray();
  }

  private Result search(ObjectHistory history) {
    return new LinearizationSearch(history, bounds).run();
  }

  private static ObjectHistory withoutOperations(
      ObjectHistory place, Predicate<ObjectOperation> filter) {
    return place.withSteps(place.steps().stream().filter(filter.negate()).toList());
  }

  /** If each read is valid alone, the reads are not monotonic. */
  private String explainSession(ObjectHistory place, Conflict stuck) {
    List<ObjectOperation> unchainedSteps = new ArrayList<>();
    for (ObjectOperation operation : place.steps()) {
      unchainedSteps.add(
          operation.isSessionRead()
              ? operation.withPredecessors(
                  operation.predecessors().stream()
                      .filter(before -> before.observation() == null)
                      .toList())
              : operation);
    }
    HistoryEntry read = stuck.step().entry();
    if (search(place.withSteps(unchainedSteps)) instanceof Success && read != null) {
      HistoryEntry earlierEntry = null;
      for (ObjectOperation before : stuck.step().predecessors()) {
        if (before.observation() != null
            && !before.observation().equals(stuck.step().observation())) {
          earlierEntry = before.entry();
        }
      }
      if (earlierEntry != null) {
        return violationFormatter.formatStaleRead(place, read, earlierEntry);
      }
    }
    return explain(place, stuck);
  }

  /** Shortens a history to the earliest moment at which it is wrong, and says why. */
  private String explain(ObjectHistory wrong, Conflict conflict) {
    long[] ends = endTimes(wrong);
    int well = -1;
    int bad = ends.length - 1;
    Conflict stuck = conflict;
    while (bad - well > 1) {
      int middle = (well + bad) >>> 1;
      if (search(truncateAt(wrong, ends[middle])) instanceof Conflict earlierConflict) {
        bad = middle;
        stuck = earlierConflict;
      } else {
        well = middle;
      }
    }
    ObjectOperation last = operationEndingAt(wrong, ends[bad]);
    if (last == null || lineOf(last) == lineOf(stuck.step())) {
      return violationFormatter.formatConflict(wrong, stuck);
    }
    ObjectOperation blocker = stuck.step();
    return violationFormatter.formatConflict(wrong, new Conflict(last, blocker, stuck.owner()));
  }

  private static @Nullable ObjectOperation operationEndingAt(ObjectHistory wrong, long endMicros) {
    return wrong.steps().stream()
        .filter(operation -> operation.endMicros() == endMicros && operation.entry() != null)
        .findFirst()
        .orElse(null);
  }

  private static int lineOf(ObjectOperation operation) {
    return operation.entry() == null ? 0 : operation.entry().line();
  }

  /** Returns the history up to a moment. Unfinished operations become optional. */
  static ObjectHistory truncateAt(ObjectHistory place, long micros) {
    List<ObjectOperation> operations = new ArrayList<>();
    for (ObjectOperation operation : place.steps()) {
      if (operation.mustHappen() && operation.endMicros() <= micros) {
        operations.add(operation);
      } else if (!operation.kind().isObservation() && operation.startMicros() <= micros) {
        operations.add(
            new ObjectOperation(
                operation.kind(),
                operation.token(),
                operation.order(),
                operation.quantity(),
                operation.startMicros(),
                ObjectOperation.NEVER,
                operation.entry(),
                null,
                List.of()));
      }
    }
    return place.withSteps(operations);
  }
}
