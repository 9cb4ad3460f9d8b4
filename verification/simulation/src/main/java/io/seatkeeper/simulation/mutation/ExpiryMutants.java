package io.seatkeeper.simulation.mutation;

import io.seatkeeper.simulation.mutation.EngineMutant.Edit;
import java.util.List;

/** Mutants with bugs in deadlines and expiry. */
final class ExpiryMutants {
  private ExpiryMutants() {}

  static List<EngineMutant> all() {
    return List.of(
        new EngineMutant(
            "no-expiry",
            "Holds and open orders never end by themselves.",
            2,
            List.of(
                new Edit(
                    "engine/DeadlineExpiry.java",
                    "long now = state.logMillis();",
                    "long now = Long.MIN_VALUE;"))),
        new EngineMutant(
            "wall-clock",
            "Deadlines are measured by the wall clock instead of the log's elapsed time.",
            4,
            List.of(
                new Edit(
                    "engine/SeatEngine.java",
                    "state.advance(index, logMillis, wallMillis);",
                    """
                    long before = state.wallMillis();
                    state.advance(
                        index,
                        before == 0 ? logMillis : state.logMillis() + wallMillis - before,
                        wallMillis);\
                    """))),
        new EngineMutant(
            "own-clock",
            "Each replica reads its machine's clock instead of the entry's time.",
            2,
            List.of(
                new Edit(
                    "engine/SeatEngine.java",
                    "state.advance(index, logMillis, wallMillis);",
                    "state.advance(index, logMillis, wallMillis + System.nanoTime() % 2);"))),
        new EngineMutant(
            "falling-time",
            "Log time follows whoever leads, also back.",
            6,
            List.of(
                new Edit(
                    "state/ShardState.java",
                    "logMillis = Math.max(logMillis, newLogMillis);",
                    "logMillis = newLogMillis;"))),
        new EngineMutant(
            "late-confirmation",
            "An order can still be confirmed half a second after it was to be paid.",
            2,
            List.of(
                new Edit(
                    "state/OrderTable.java",
                    "Long.MAX_VALUE : deadlines.first().payByLogMillis();",
                    "Long.MAX_VALUE : deadlines.first().payByLogMillis() + 500;"))),
        new EngineMutant(
            "hash-order",
            "Holds that end at the same time end in the order of hash codes, another on each"
                + " replica.",
            12,
            List.of(
                new Edit(
                    "state/DeadlineHeap.java",
                    "Long.compareUnsigned(tokens.token(slot), tokens.token(other)) < 0",
                    "(System.identityHashCode(tokens) ^ tokens.token(slot))"
                        + " < (System.identityHashCode(tokens) ^ tokens.token(other))"))));
  }
}
