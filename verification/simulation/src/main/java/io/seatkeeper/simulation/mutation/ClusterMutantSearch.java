package io.seatkeeper.simulation.mutation;

import io.seatkeeper.simulation.cluster.FailureReport;
import io.seatkeeper.simulation.cluster.SimulatedCluster;
import io.seatkeeper.simulation.cluster.SimulatedCluster.Options;
import io.seatkeeper.simulation.cluster.SimulatedCluster.Result;
import org.jspecify.annotations.Nullable;

/** A mutant search that runs cluster simulations of the default size. */
public final class ClusterMutantSearch implements MutantSearch {
  /** Called by the service loader. */
  public ClusterMutantSearch() {}

  @Override
  public @Nullable Detection run(long first, int seeds) {
    for (long seed = first; seed < first + seeds; seed++) {
      Result result = SimulatedCluster.runOnce(Options.USUAL, seed);
      if (!result.passed()) {
        return new Detection(seed, result.steps(), result.faults().getFirst());
      }
    }
    return null;
  }

  @Override
  public String explain(long seed, String replay) {
    return FailureReport.of(SimulatedCluster.run(Options.USUAL, seed), replay);
  }
}
