package io.seatkeeper.testbed.rehearsal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The endless sequence of faults for one seed. Every kind occurs once per round, and every variant
 * of a kind occurs before any repeats, so even a short rehearsal covers most of them.
 */
final class FaultPlan {
  private static final long MIN_CALM_MILLIS = 300;
  private static final long MAX_CALM_MILLIS = 1_500;

  private final SplittableRandom random;
  private final Map<FaultKind, List<RehearsedFault.Variant>> ways = new EnumMap<>(FaultKind.class);
  private final Map<FaultKind, Deque<RehearsedFault.Variant>> left = new EnumMap<>(FaultKind.class);
  private final Deque<FaultKind> round = new ArrayDeque<>();

  FaultPlan(long seed, Collection<RehearsedFault.Variant> possibleVariants) {
    this.random = new SplittableRandom(seed);
    for (FaultKind kind : FaultKind.values()) {
      List<RehearsedFault.Variant> variants =
          kind.variants().stream().filter(possibleVariants::contains).toList();
      if (!variants.isEmpty()) {
        ways.put(kind, variants);
        left.put(kind, new ArrayDeque<>());
      }
    }
  }

  boolean isEmpty() {
    return ways.isEmpty();
  }

  /** Leaves a kind out of all later rounds. */
  void excludeKind(FaultKind kind) {
    ways.remove(kind);
  }

  RehearsedFault nextFault() {
    if (round.isEmpty()) {
      round.addAll(shuffled(List.copyOf(ways.keySet())));
    }
    FaultKind kind = round.remove();
    Deque<RehearsedFault.Variant> queue = left.getOrDefault(kind, new ArrayDeque<>());
    if (queue.isEmpty()) {
      queue.addAll(shuffled(ways.getOrDefault(kind, List.of())));
    }
    RehearsedFault.Variant way = queue.remove();
    return new RehearsedFault(
        way,
        random.nextBoolean(),
        random.nextLong(),
        random.nextLong(way.minMillis(), way.maxMillis() + 1),
        // Whoever replaces machines goes on as soon as all nodes say that they are ready.
        kind == FaultKind.REPLACE ? 0 : random.nextLong(MIN_CALM_MILLIS, MAX_CALM_MILLIS + 1));
  }

  private <T> List<T> shuffled(List<T> items) {
    List<T> result = new ArrayList<>(items);
    Collections.shuffle(result, random);
    return result;
  }
}
