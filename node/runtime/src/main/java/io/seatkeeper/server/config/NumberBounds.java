package io.seatkeeper.server.config;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;

/** Range checks for numeric command-line options. */
public final class NumberBounds {
  private NumberBounds() {}

  /** Throws a {@link CommandException} if the value is outside the inclusive range. */
  public static void check(String option, long value, long min, long max) {
    if (value < min || value > max) {
      throw new CommandException(
          ExitCode.USAGE, option + " must be from " + min + " to " + max + ", not " + value);
    }
  }
}
