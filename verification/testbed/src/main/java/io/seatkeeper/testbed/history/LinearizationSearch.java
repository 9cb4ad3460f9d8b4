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
  private final Set<Seen> seen = new HashSet<>();
  private final List<Done> done = new ArrayList<>();
  private final List<Fork> forks = new ArrayList<>();
  private long tried;
  private long remembered;
  private int mostDone = -1;
  private @Nullable Stuck deepest;

  /**
   * The limits of one object's search.
   *
   * @param words memory for visited states, in units of eight bytes
   */
  record Bounds(long tries, long words) {
    static final Bounds USUAL = new Bounds(2_000_000, 16_000_000);
  }

  sealed interface Result permits Explained, Stuck, GivenUp {}

  /** A linearization exists. */
  record Explained() implements Result {}

  /**
   * No linearization exists.
   *
   * @param step the operation that could not be placed at the deepest point
   * @param owner the operation that gave the object its owner then; null for none
   * @param before the last change; null for none
   */
  record Stuck(
      ObjectOperation step, @Nullable ObjectOperation owner, @Nullable ObjectOperation before)
      implements Result {}

  /** The search reached its limits. */
  record GivenUp() implements Result {}

  private record Done(int step, long code) {}

  private record Seen(long hash, BitSet steps) {}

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
    phantomComes = phantom(ObjectOperation.Kind.HOLD, phantomMicros);
    phantomGoes = phantom(ObjectOperation.Kind.GIVE_BACK, phantomMicros);
  }

  private static ObjectOperation phantom(ObjectOperation.Kind kind, long startMicros) {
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
    settle();
    while (pendingOperations.isLeft()) {
      forks.add(new Fork(choices(), done.size()));
      while (!advance()) {
        forks.removeLast();
        if (forks.isEmpty()) {
          return deepest == null ? new GivenUp() : deepest;
        }
      }
      if (tried > bounds.tries() || remembered > bounds.words()) {
        return new GivenUp();
      }
      settle();
    }
    return new Explained();
  }

  /** Takes every observation that holds now. */
  private void settle() {
    boolean again = true;
    while (again) {
      again = false;
      for (int step = pendingOperations.first();
          pendingOperations.mayComeNext(step);
          step = pendingOperations.after(step)) {
        ObjectOperation candidate = steps.get(step);
        if (candidate.kind().isObservation()
            && pendingOperations.isFree(step)
            && state.allows(candidate)) {
          carryOut(step);
          again = true;
        }
      }
    }
  }

  /** Applies the last fork's next untried choice; false if there is none. */
  private boolean advance() {
    Fork fork = forks.getLast();
    while (done.size() > fork.doneBefore) {
      takeBack();
    }
    while (fork.next < fork.choices.length) {
      int choice = fork.choices[fork.next++];
      tried++;
      carryOut(choice);
      BitSet now = pendingOperations.done();
      if (seen.add(new Seen(state.hash(), now))) {
        remembered += now.size() / Long.SIZE + WORDS_EACH;
        return true;
      }
      takeBack();
    }
    return false;
  }

  private void carryOut(int number) {
    ObjectOperation step = step(number);
    long code = state.apply(step);
    done.add(new Done(number, code));
    if (number < steps.size()) {
      pendingOperations.remove(number);
      searchHeuristic.done(step, 1);
    }
  }

  private void takeBack() {
    Done last = done.removeLast();
    ObjectOperation step = step(last.step());
    if (last.step() < steps.size()) {
      searchHeuristic.done(step, -1);
      pendingOperations.restore(last.step());
    }
    state.undo(step, last.code());
  }

  private ObjectOperation step(int number) {
    if (number < steps.size()) {
      return steps.get(number);
    }
    return number == steps.size() ? phantomComes : phantomGoes;
  }

  /** All steps that change something and may come next, the most promising first. */
  private int[] choices() {
    ObjectOperation goal = steps.get(pendingOperations.endsFirst());
    boolean possible =
        state.allows(goal) && pendingOperations.isFree(pendingOperations.endsFirst());
    if (!possible || !searchHeuristic.isOfUse(goal)) {
      noteStuck(goal);
    }
    record Ranked(int step, int rank, long endMicros) {}
    List<Ranked> ranked = new ArrayList<>();
    for (int step = pendingOperations.first();
        pendingOperations.mayComeNext(step);
        step = pendingOperations.after(step)) {
      ObjectOperation candidate = steps.get(step);
      if (!candidate.kind().isObservation()
          && pendingOperations.isFree(step)
          && state.allows(candidate)
          && searchHeuristic.isOfUse(candidate)) {
        int rank =
            searchHeuristic.rank(candidate, goal, possible, step == pendingOperations.endsFirst());
        ranked.add(new Ranked(step, rank, candidate.endMicros()));
      }
    }
    if (phantomComes.startMicros() <= pendingOperations.firstEndMicros()) {
      if (state.allows(phantomGoes)) {
        ranked.add(new Ranked(steps.size() + 1, SearchHeuristic.LAST, ObjectOperation.NEVER));
      } else if (state.allows(phantomComes)) {
        ranked.add(new Ranked(steps.size(), SearchHeuristic.LAST, ObjectOperation.NEVER));
      }
    }
    ranked.sort(Comparator.comparingInt(Ranked::rank).thenComparingLong(Ranked::endMicros));
    return ranked.stream().mapToInt(Ranked::step).toArray();
  }

  private void noteStuck(ObjectOperation goal) {
    int mustDone = pendingOperations.mustDone();
    if (mustDone > mostDone) {
      mostDone = mustDone;
      ObjectOperation before =
          goal.kind() == ObjectOperation.Kind.END && goal.entry() != null ? goal : lastChange();
      deepest = new Stuck(whatIsLeftOf(goal), state.owner(), before);
    }
  }

  private @Nullable ObjectOperation lastChange() {
    for (int at = done.size() - 1; at >= 0; at--) {
      ObjectOperation step = step(done.get(at).step());
      if (!step.kind().isObservation() && step.entry() != null) {
        return step;
      }
    }
    return null;
  }

  /** For a token's end, returns the pending operation that blocks it; otherwise the goal. */
  private ObjectOperation whatIsLeftOf(ObjectOperation goal) {
    if (goal.kind() == ObjectOperation.Kind.END) {
      for (int step = pendingOperations.first();
          pendingOperations.exists(step);
          step = pendingOperations.after(step)) {
        if (steps.get(step).mustHappen() && SearchHeuristic.needs(steps.get(step), goal.token())) {
          return steps.get(step);
        }
      }
    }
    return goal;
  }
}
