package io.seatkeeper.testbed.comparison;

/** The workloads that every system runs. */
public enum BenchWorkload {
  RANDOM2("random2", "two seats chosen by chance out of 50,000, held and released"),
  BEST_AVAILABLE2("bestAvailable2", "the best two seats of one event, held and released"),
  FIGHT20("fight20", "two of the same 20 seats; those who get them release them again"),
  SOLD_OUT("soldOut", "two seats of a house that is sold out"),
  ECHO("echo", "a request that changes nothing");

  private final String key;
  private final String description;

  BenchWorkload(String key, String description) {
    this.key = key;
    this.description = description;
  }

  /** Its name on the command line and in JSON. */
  @Override
  public String toString() {
    return key;
  }

  String description() {
    return description;
  }

  BenchVenueLayout venue() {
    return switch (this) {
      case BEST_AVAILABLE2 -> BenchVenueLayout.HOT;
      case SOLD_OUT -> BenchVenueLayout.GONE;
      default -> BenchVenueLayout.SHOW;
    };
  }

  /** Returns the number of seats to choose from, starting at the first. */
  int seats() {
    return this == FIGHT20 ? 20 : BenchVenueLayout.SEATS;
  }
}
