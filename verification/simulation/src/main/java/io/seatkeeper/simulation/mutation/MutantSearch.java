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
  @Nullable Catch run(long first, int seeds);

  /**
   * Says all there is to know about a seed that fails, with as few steps as possible.
   *
   * @param replay the command that shows it again
   */
  String explain(long seed, String replay);

  /**
   * A seed that failed.
   *
   * @param seed the seed
   * @param step the step that failed
   * @param fault the first thing that does not hold
   */
  record Catch(long seed, int step, String fault) {}
}
