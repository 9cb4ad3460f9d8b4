package io.seatkeeper.simulation.mutation;

import org.jspecify.annotations.Nullable;

/**
 * A simulation that runs on the engine provided by its class loader. It is loaded as a service, so
 * a loader with a mutant ahead of core gets its own instance.
 */
public interface MutantSearch {
  /**
   * Runs seeds one after the other until one fails.
   *
   * @param first the first seed
   * @param seeds how many at most
   * @return what was found, or null when every seed passes
   */
  @Nullable Detection run(long first, int seeds);

  /**
   * Returns the report of a failing seed, with minimised steps.
   *
   * @param replay the command that shows it again
   */
  String explain(long seed, String replay);

  /** A failing seed, with its failing step and first violation. */
  record Detection(long seed, int step, String fault) {}
}
