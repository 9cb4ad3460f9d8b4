package io.seatkeeper.simulation.rule;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.OrderCommand;
import java.util.List;
import java.util.function.Predicate;

/**
 * Model rules for a full idempotency cache: it evicts responses about hold tokens and orders,
 * oldest first.
 */
public final class CacheEvictionRules {
  /** The first feature version that evicts responses early. */
  public static final int FEATURE_VERSION = 6;

  /** The maximum number of responses that one new response evicts. */
  public static final int MAX_EVICTIONS = 16;

  private CacheEvictionRules() {}

  public static boolean isEvictable(Command command) {
    return command instanceof HoldObjects
        || command instanceof HoldBestAvailable
        || (command instanceof ReleaseObjects release && release.token() != 0)
        || command instanceof EndToken
        || command instanceof Command.SetTokenDeadline
        || command instanceof ExtendToken
        || command instanceof OrderCommand;
  }

  /** Evicts responses so that one more fits. */
  public static <T> void evictIfFull(List<T> requestLog, Predicate<T> evictable, int capacity) {
    for (int time = 0; time < MAX_EVICTIONS && requestLog.size() >= capacity; time++) {
      requestLog.stream().filter(evictable).findFirst().ifPresent(requestLog::remove);
    }
  }
}
