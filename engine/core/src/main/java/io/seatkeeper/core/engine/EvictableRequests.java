package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.OrderCommand;

/**
 * Tells which requests sell nothing twice when they come again after their answer was forgotten.
 *
 * <p>What a hold token did ends with the token at the latest. An order goes from state to state and
 * never back, and lives as long as its events: each of its steps, opening included, finds that it
 * was taken. A booking is no such request: its seats may have been given back since.
 */
final class EvictableRequests {
  private EvictableRequests() {}

  static boolean isLight(Command command) {
    return switch (command) {
      case HoldObjects _, HoldBestAvailable _, ExtendToken _, EndToken _ -> true;
      case ReleaseObjects release -> release.token() != 0;
      case OrderCommand _ -> true;
      default -> false;
    };
  }
}
