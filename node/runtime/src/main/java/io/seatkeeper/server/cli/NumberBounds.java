package io.seatkeeper.server.cli;

/** Range checks for numeric command-line options. */
public final class NumberBounds {
  private NumberBounds() {}

  /**
   * Refuses a number outside its bounds.
   *
   * @throws CommandException naming option and bounds
   */
  public static void check(String option, long value, long least, long most) {
    if (value < least || value > most) {
      throw new CommandException(
          ExitCode.USAGE, option + " must be from " + least + " to " + most + ", not " + value);
    }
  }
}
