package io.seatkeeper.testbed.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;

/** Orders reads with causal tokens after the operations that they must show. */
final class CausalOrdering {
  private CausalOrdering() {}

  /** Adds predecessors to causal reads. Linearizable reads need only their times. */
  static List<ObjectOperation> addPredecessors(
      List<ObjectOperation> steps, CausalDependencies causalDependencies) {
    IdentityHashMap<ObjectOperation, ObjectOperation> ordered = new IdentityHashMap<>();
    List<ObjectOperation> result = new ArrayList<>(steps.size());
    List<ObjectOperation> sources = new ArrayList<>();
    for (ObjectOperation operation : sortByLine(steps)) {
      HistoryEntry read = operation.entry();
      ObjectOperation placed = operation;
      if (read != null
          && operation.kind() == ObjectOperation.Kind.SEE
          && read.reading() != HistoryEntry.Consistency.LINEARIZABLE) {
        List<ObjectOperation> behind = new ArrayList<>();
        for (ObjectOperation source : sources) {
          HistoryEntry earlier = source.entry();
          if (earlier != null && causalDependencies.isCause(read, earlier)) {
            behind.add(source);
          }
        }
        placed = operation.withPredecessors(behind);
      }
      ordered.put(operation, placed);
      if (read != null && placed.mustHappen() && !read.receivedToken().isEmpty()) {
        sources.add(placed);
      }
    }
    for (ObjectOperation operation : steps) {
      result.add(ordered.getOrDefault(operation, operation));
    }
    return result;
  }

  private static List<ObjectOperation> sortByLine(List<ObjectOperation> steps) {
    return steps.stream()
        .sorted(
            Comparator.comparingInt(
                operation -> operation.entry() == null ? 0 : operation.entry().line()))
        .toList();
  }
}
