package io.seatkeeper.server.sales.seats;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.budget.ConcurrencyBudget;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import org.jspecify.annotations.Nullable;

/**
 * Reserves the last tenth of a shard's idempotency cache for purchases in progress, so buyers with
 * holds can still pay when new holds are rejected.
 */
public final class IdempotencyCacheHeadroom {
  private static final double OPEN_TO_ALL = 0.9;

  /** Low enough that a storm of rejected holds leaves blocking-work slots for payments. */
  private static final int MAX_LOOKUPS = 16;

  private final ConcurrencyBudget lookups = new ConcurrencyBudget(MAX_LOOKUPS);

  /** A {@link SaleRequest.Stage} that admits only retries once just the reserve is left. */
  public @Nullable Runnable requireHeadroom(SaleRequest request) {
    Shard shard = request.events().getFirst().shard();
    return shard.status().retryMemoryUse() < OPEN_TO_ALL
        ? null
        : () -> requireCachedOutcome(shard, request.key());
  }

  private void requireCachedOutcome(Shard shard, RequestKey key) {
    if (!lookups.tryAcquire(1)) {
      throw Problems.overloaded(1).toException();
    }
    try {
      if (shard.read(view -> view.outcomeOf(key) == null)) {
        throw Problem.of(Rejection.REQUEST_LOG_FULL, "").toException();
      }
    } finally {
      lookups.release(1);
    }
  }
}
