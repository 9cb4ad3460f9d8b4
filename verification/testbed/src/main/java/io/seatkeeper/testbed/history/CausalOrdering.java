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
    IdentityHashMap<ObjectOperation, ObjectOperation> copies = new IdentityHashMap<>();
    List<ObjectOperation> result = new ArrayList<>(steps.size());
    List<ObjectOperation> sources = new ArrayList<>();
    for (ObjectOperation operation : sortByLine(steps)) {
      HistoryEntry read = operation.entry();
      ObjectOperation copy = operation;
      if (read != null
          && operation.kind() == ObjectOperation.Kind.SEE
          && read.reading() != HistoryEntry.Consistency.LINEARIZABLE) {
        List<ObjectOperation> predecessors = new ArrayList<>();
        for (ObjectOperation source : sources) {
          HistoryEntry earlierEntry = source.entry();
          if (earlierEntry != null && causalDependencies.isCause(read, earlierEntry)) {
            predecessors.add(source);
          }
        }
        copy = operation.withPredecessors(predecessors);
      }
      copies.put(operation, copy);
      if (read != null && copy.mustHappen() && !read.receivedToken().isEmpty()) {
        sources.add(copy);
      }
    }
    for (ObjectOperation operation : steps) {
      result.add(copies.getOrDefault(operation, operation));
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
