package io.seatkeeper.replication.placement;

import io.seatkeeper.replication.placement.Topology.Machine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The largest failure that every log of a cluster survives.
 *
 * @param current with the present voters
 * @param attainable with the best choice of voters among the reachable nodes
 */
public record FaultTolerance(FailureDomain current, FailureDomain attainable) {
  public static final FaultTolerance NONE =
      new FaultTolerance(FailureDomain.NONE, FailureDomain.NONE);

  /** Assesses a cluster whose logs should each have a number of voters. */
  public static FaultTolerance of(Topology topology, int wantedVoters) {
    List<Machine> candidates = topology.nodes().stream().filter(Machine::mayVote).toList();
    FailureDomain current =
        topology.logs().stream()
            .map(log ->
                FailureDomain.largestSurvivedBy(topology.reachableVoters(log), log.voters().size()))
            .min(Comparator.naturalOrder())
            .orElse(FailureDomain.NONE);
    int voters =
        topology.logs().stream()
            .mapToInt(log -> log.voters().size())
            .reduce(Math.min(wantedVoters, candidates.size()), Math::max);
    FailureDomain best = FailureDomain.largestSurvivedBy(mostDiverse(candidates, voters), voters);
    return new FaultTolerance(current, Collections.max(List.of(current, best)));
  }

  private static List<Machine> mostDiverse(List<Machine> candidates, int voters) {
    List<Machine> selection = new ArrayList<>();
    List<Machine> left = new ArrayList<>(candidates);
    Comparator<Machine> byDiversity =
        Comparator.comparing(node ->
            PlacementCost.ofConcentration(
                Stream.concat(selection.stream(), Stream.of(node)).toList(), voters));
    while (selection.size() < voters && !left.isEmpty()) {
      selection.add(Collections.min(left, byDiversity));
      left.remove(selection.getLast());
    }
    return selection;
  }

  /** Whether the cluster survives less than its nodes would allow. */
  public boolean isReduced() {
    return current != attainable;
  }
}
