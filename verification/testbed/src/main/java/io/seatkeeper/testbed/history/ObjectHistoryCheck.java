package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.LinearizationSearch.Explained;
import io.seatkeeper.testbed.history.LinearizationSearch.GivenUp;
import io.seatkeeper.testbed.history.LinearizationSearch.Result;
import io.seatkeeper.testbed.history.LinearizationSearch.Stuck;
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

  Finding find() {
    if (place.capacity() > 1) {
      for (ObjectHistory share : TokenProjection.of(place)) {
        Finding finding = find(share);
        if (finding.kind() != Kind.WELL) {
          return finding;
        }
      }
    }
    return find(place);
  }

  private Finding find(ObjectHistory place) {
    Result all = search(place);
    if (all instanceof Explained) {
      return Finding.WELL;
    }
    if (all instanceof GivenUp) {
      Finding early = findEarly(place);
      if (early.kind() != Kind.WELL) {
        return early;
      }
    }
    ObjectHistory changes = without(place, ObjectOperation::isOfSession);
    Result linearizable = search(changes);
    if (linearizable instanceof Stuck stuck) {
      return new Finding(Kind.NOT_LINEARIZABLE, explain(changes, stuck));
    }
    if (linearizable instanceof GivenUp || !(all instanceof Stuck stuck)) {
      return new Finding(Kind.UNDECIDED, violationFormatter.undecided(place));
    }
    return new Finding(Kind.SESSION_BROKEN, explainSession(place, stuck));
  }

  /** A violation in a prefix is final, even if the whole history cannot be decided. */
  private Finding findEarly(ObjectHistory whole) {
    ObjectHistory changes = without(whole, ObjectOperation::isOfSession);
    long[] ends = ends(changes);
    for (int part = 1; part < PARTS; part++) {
      ObjectHistory early = until(changes, ends[ends.length * part / PARTS]);
      if (search(early) instanceof Stuck stuck) {
        return new Finding(Kind.NOT_LINEARIZABLE, explain(early, stuck));
      }
    }
    return Finding.WELL;
  }

  private static long[] ends(ObjectHistory of) {
    return of.steps().stream()
        .filter(ObjectOperation::mustHappen)
        .mapToLong(ObjectOperation::endMicros)
        .sorted()
        .distinct()
        .toArray();
  }

  private Result search(ObjectHistory of) {
    return new LinearizationSearch(of, bounds).run();
  }

  private static ObjectHistory without(ObjectHistory place, Predicate<ObjectOperation> leaving) {
    return place.with(place.steps().stream().filter(leaving.negate()).toList());
  }

  /** If each read is valid alone, the reads are not monotonic. */
  private String explainSession(ObjectHistory place, Stuck stuck) {
    List<ObjectOperation> unchained = new ArrayList<>();
    for (ObjectOperation operation : place.steps()) {
      unchained.add(
          operation.isOfSession()
              ? operation.behind(
                  operation.behind().stream().filter(before -> before.sight() == null).toList())
              : operation);
    }
    HistoryEntry read = stuck.step().entry();
    if (search(place.with(unchained)) instanceof Explained && read != null) {
      HistoryEntry earlier = null;
      for (ObjectOperation before : stuck.step().behind()) {
        if (before.sight() != null && !before.sight().equals(stuck.step().sight())) {
          earlier = before.entry();
        }
      }
      if (earlier != null) {
        return violationFormatter.backwards(place, read, earlier);
      }
    }
    return explain(place, stuck);
  }

  /** Shortens a history to the earliest moment at which it is wrong, and says why. */
  private String explain(ObjectHistory wrong, Stuck whole) {
    long[] ends = ends(wrong);
    int well = -1;
    int bad = ends.length - 1;
    Stuck stuck = whole;
    while (bad - well > 1) {
      int middle = (well + bad) >>> 1;
      if (search(until(wrong, ends[middle])) instanceof Stuck earlier) {
        bad = middle;
        stuck = earlier;
      } else {
        well = middle;
      }
    }
    ObjectOperation last = lastOf(wrong, ends[bad]);
    if (last == null || lineOf(last) == lineOf(stuck.step())) {
      return violationFormatter.clash(wrong, stuck);
    }
    ObjectOperation between = stuck.step();
    return violationFormatter.clash(wrong, new Stuck(last, between, stuck.owner()));
  }

  private static @Nullable ObjectOperation lastOf(ObjectHistory wrong, long endMicros) {
    return wrong.steps().stream()
        .filter(operation -> operation.endMicros() == endMicros && operation.entry() != null)
        .findFirst()
        .orElse(null);
  }

  private static int lineOf(ObjectOperation operation) {
    return operation.entry() == null ? 0 : operation.entry().line();
  }

  /** Returns the history up to a moment. Unfinished operations become optional. */
  static ObjectHistory until(ObjectHistory place, long micros) {
    List<ObjectOperation> known = new ArrayList<>();
    for (ObjectOperation operation : place.steps()) {
      if (operation.mustHappen() && operation.endMicros() <= micros) {
        known.add(operation);
      } else if (!operation.kind().isObservation() && operation.startMicros() <= micros) {
        known.add(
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
    return place.with(known);
  }
}
