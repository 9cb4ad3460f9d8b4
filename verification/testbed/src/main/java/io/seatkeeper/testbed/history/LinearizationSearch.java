package io.seatkeeper.testbed.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of an object's operations that explains all of them. Uses Wing and Gong's
 * algorithm with Lowe's refinement, which never revisits the same set of operations with the same
 * state.
 *
 * <p>Each operation takes effect between its start and its end. An operation that must have
 * happened by a given moment precedes everything that started after it. Reads with a causal token
 * follow what their token stands for, and precede whatever started after they ended. Observations
 * that match the state are applied immediately, which is safe because they change nothing.
 * Everything else is tried in turn, starting with whatever enables the operation that ends first.
 */
final class LinearizationSearch {
  /** The approximate overhead per visited state, besides one bit per operation. */
  private static final long WORDS_EACH = 12;

  private final Bounds bounds;
  private final List<ObjectOperation> steps;
  private final ObjectOwnershipState state;
  private final PendingOperations pendingOperations;
  private final SearchHeuristic searchHeuristic;
  private final ObjectOperation phantomComes;
  private final ObjectOperation phantomGoes;
  private final Set<VisitedState> visited = new HashSet<>();
  private final List<AppliedStep> done = new ArrayList<>();
  private final List<Fork> forks = new ArrayList<>();
  private long tried;
  private long remembered;
  private int mostDone = -1;
  private @Nullable Conflict deepest;

  /**
   * The limits of one object's search.
   *
   * @param words memory for visited states, in units of eight bytes
   */
  record Bounds(long tries, long words) {
    static final Bounds DEFAULT = new Bounds(2_000_000, 16_000_000);
  }

  sealed interface Result permits Success, Conflict, LimitExceeded {}

  /** A linearization exists. */
  record Success() implements Result {}

  /**
   * No linearization exists.
   *
   * @param step the operation that could not be placed at the deepest point
   * @param owner the operation that gave the object its owner then; null for none
   * @param before the last change; null for none
   */
  record Conflict(
      ObjectOperation step, @Nullable ObjectOperation owner, @Nullable ObjectOperation before)
      implements Result {}

  /** The search reached its limits. */
  record LimitExceeded() implements Result {}

  private record AppliedStep(int step, long code) {}

  private record VisitedState(long hash, BitSet steps) {}

  /** A place where several steps may come next. */
  private static final class Fork {
    final int[] choices;
    final int doneBefore;
    int next;

    Fork(int[] choices, int doneBefore) {
      this.choices = choices;
      this.doneBefore = doneBefore;
    }
  }

  LinearizationSearch(ObjectHistory place, Bounds bounds) {
    this.bounds = bounds;
    this.steps =
        place.steps().stream()
            .sorted(Comparator.comparingLong(ObjectOperation::startMicros))
            .toList();
    this.state = new ObjectOwnershipState(place);
    IdentityHashMap<ObjectOperation, Integer> numbers = new IdentityHashMap<>();
    for (int number = 0; number < steps.size(); number++) {
      numbers.put(steps.get(number), number);
    }
    this.pendingOperations = new PendingOperations(steps, numbers);
    this.searchHeuristic = new SearchHeuristic(place, state);
    long phantomMicros = place.phantomMicros();
    phantomComes = phantomOperation(ObjectOperation.Kind.HOLD, phantomMicros);
    phantomGoes = phantomOperation(ObjectOperation.Kind.GIVE_BACK, phantomMicros);
  }

  private static ObjectOperation phantomOperation(ObjectOperation.Kind kind, long startMicros) {
    return new ObjectOperation(
        kind,
        ObjectHistory.PHANTOM,
        -1,
        1,
        startMicros,
        ObjectOperation.NEVER,
        null,
        null,
        List.of());
  }

  Result run() {
    applyObservations();
    while (pendingOperations.hasMandatory()) {
      forks.add(new Fork(rankedChoices(), done.size()));
      while (!tryNextChoice()) {
        forks.removeLast();
        if (forks.isEmpty()) {
          return deepest == null ? new LimitExceeded() : deepest;
        }
      }
      if (tried > bounds.tries() || remembered > bounds.words()) {
        return new LimitExceeded();
      }
      applyObservations();
    }
    return new Success();
  }

  /** Takes every observation that holds now. */
  private void applyObservations() {
    boolean again = true;
    while (again) {
      again = false;
      for (int step = pendingOperations.earliestStarting();
          pendingOperations.mayComeNext(step);
          step = pendingOperations.nextByStart(step)) {
        ObjectOperation candidate = steps.get(step);
        if (candidate.kind().isObservation()
            && pendingOperations.isUnblocked(step)
            && state.allows(candidate)) {
          applyStep(step);
          again = true;
        }
      }
    }
  }

  /** Applies the last fork's next untried choice; false if there is none. */
  private boolean tryNextChoice() {
    Fork fork = forks.getLast();
    while (done.size() > fork.doneBefore) {
      undoLastStep();
    }
    while (fork.next < fork.choices.length) {
      int choice = fork.choices[fork.next++];
      tried++;
      applyStep(choice);
      BitSet now = pendingOperations.placedSet();
      if (visited.add(new VisitedState(state.hash(), now))) {
        remembered += now.size() / Long.SIZE + WORDS_EACH;
        return true;
      }
      undoLastStep();
    }
    return false;
  }

  private void applyStep(int number) {
    ObjectOperation step = operationAt(number);
    long code = state.apply(step);
    done.add(new AppliedStep(number, code));
    if (number < steps.size()) {
      pendingOperations.remove(number);
      searchHeuristic.updateTokenNeeds(step, 1);
    }
  }

  private void undoLastStep() {
    AppliedStep last = done.removeLast();
    ObjectOperation step = operationAt(last.step());
    if (last.step() < steps.size()) {
      searchHeuristic.updateTokenNeeds(step, -1);
      pendingOperations.restore(last.step());
    }
    state.undo(step, last.code());
  }

  private ObjectOperation operationAt(int number) {
    if (number < steps.size()) {
      return steps.get(number);
    }
    return number == steps.size() ? phantomComes : phantomGoes;
  }

  /** All steps that change something and may come next, the most promising first. */
  private int[] rankedChoices() {
    ObjectOperation goal = steps.get(pendingOperations.earliestEnding());
    boolean possible =
        state.allows(goal) && pendingOperations.isUnblocked(pendingOperations.earliestEnding());
    if (!possible || !searchHeuristic.isWorthTrying(goal)) {
      recordConflict(goal);
    }
    record Ranked(int step, int rank, long endMicros) {}
    List<Ranked> choices = new ArrayList<>();
    for (int step = pendingOperations.earliestStarting();
        pendingOperations.mayComeNext(step);
        step = pendingOperations.nextByStart(step)) {
      ObjectOperation candidate = steps.get(step);
      if (!candidate.kind().isObservation()
          && pendingOperations.isUnblocked(step)
          && state.allows(candidate)
          && searchHeuristic.isWorthTrying(candidate)) {
        int rank =
            searchHeuristic.rank(
                candidate, goal, possible, step == pendingOperations.earliestEnding());
        choices.add(new Ranked(step, rank, candidate.endMicros()));
      }
    }
    if (phantomComes.startMicros() <= pendingOperations.firstEndMicros()) {
      if (state.allows(phantomGoes)) {
        choices.add(new Ranked(steps.size() + 1, SearchHeuristic.LAST, ObjectOperation.NEVER));
      } else if (state.allows(phantomComes)) {
        choices.add(new Ranked(steps.size(), SearchHeuristic.LAST, ObjectOperation.NEVER));
      }
    }
    choices.sort(Comparator.comparingInt(Ranked::rank).thenComparingLong(Ranked::endMicros));
    return choices.stream().mapToInt(Ranked::step).toArray();
  }

  private void recordConflict(ObjectOperation goal) {
    int mustDone = pendingOperations.mandatoryPlacedCount();
    if (mustDone > mostDone) {
      mostDone = mustDone;
      ObjectOperation before =
          goal.kind() == ObjectOperation.Kind.END && goal.entry() != null ? goal : lastChange();
      deepest = new Conflict(blockingOperation(goal), state.owningOperation(), before);
    }
  }

  private @Nullable ObjectOperation lastChange() {
    for (int i = done.size() - 1; i >= 0; i--) {
      ObjectOperation step = operationAt(done.get(i).step());
      if (!step.kind().isObservation() && step.entry() != null) {
        return step;
      }
    }
    return null;
  }

  /** For a token's end, returns the pending operation that blocks it; otherwise the goal. */
  private ObjectOperation blockingOperation(ObjectOperation goal) {
    if (goal.kind() == ObjectOperation.Kind.END) {
      for (int step = pendingOperations.earliestStarting();
          pendingOperations.exists(step);
          step = pendingOperations.nextByStart(step)) {
        if (steps.get(step).mustHappen()
            && SearchHeuristic.needsLiveToken(steps.get(step), goal.token())) {
          return steps.get(step);
        }
      }
    }
    return goal;
  }
}
