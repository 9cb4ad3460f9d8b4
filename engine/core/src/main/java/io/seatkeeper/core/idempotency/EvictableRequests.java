package io.seatkeeper.core.idempotency;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.OrderCommand;

/**
 * Identifies requests that cannot sell anything twice if they are retried after their cached
 * outcome was evicted.
 *
 * <p>A hold token's effects end with the token at the latest. An order only moves forward through
 * its states and lives as long as its events, so each step, including opening, detects that it was
 * already taken. Bookings do not qualify: their seats may have been released since.
 */
public final class EvictableRequests {
  private EvictableRequests() {}

  public static boolean isEvictable(Command command) {
    return switch (command) {
      case Command.HoldCommand _, ExtendToken _, Command.SetTokenDeadline _, EndToken _ -> true;
      case ReleaseObjects release -> release.token() != 0;
      case OrderCommand _ -> true;
      default -> false;
    };
  }
}
