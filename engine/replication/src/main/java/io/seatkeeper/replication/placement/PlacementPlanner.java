package io.seatkeeper.replication.placement;

import io.seatkeeper.replication.placement.PlacementStep.MoveVoter;
import io.seatkeeper.replication.placement.PlacementStep.TransferLeader;
import io.seatkeeper.replication.placement.Topology.Log;
import io.seatkeeper.replication.placement.Topology.Machine;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the next change of voters or leaders. It keeps no state: after each step it is asked
 * again, and either continues the same plan or finds a better one.
 *
 * @param preferredRegions the region in which a log should be led, by the log's name
 */
public record PlacementPlanner(Topology topology, Map<String, String> preferredRegions) {
  /** With fewer voters, those that stay during a move are no majority. */
  private static final int MIN_VOTERS_TO_MOVE = 3;

  /** The steps that lead to another placement of a log. */
  private record Plan(Log result, List<PlacementStep> steps) {
    Plan withLeader(String to) {
      return to.equals(result.leader()) ? this : withStep(new TransferLeader(result.name(), to));
    }

    Plan withVoterMove(String from, String to) {
      return withStep(new MoveVoter(result.name(), from, to));
    }

    private Plan withStep(PlacementStep step) {
      return new Plan(result.after(step), Stream.concat(steps.stream(), Stream.of(step)).toList());
    }
  }

  private record Improvement(PlacementCost change, List<PlacementStep> steps) {}

  /** The first step of the plan that improves the placement most; empty if none improves it. */
  public Optional<PlacementStep> next() {
    // In a tie, the catalogue stays: its leader runs the planner.
    return topology.logs().reversed().stream()
        .filter(this::isHealthy)
        .flatMap(this::improvements)
        .min(Comparator.comparing(Improvement::change).thenComparingInt(plan -> plan.steps.size()))
        .map(best -> best.steps.getFirst());
  }

  /**
   * Orders the ids of non-voters by how well they fill a vacant vote, the best first.
   *
   * @param leavingNode the voter to replace; empty if the log has too few
   */
  public Comparator<String> replacementOrder(String log, String leavingNode) {
    Log vacant =
        topology.logs().stream()
            .filter(other -> other.name().equals(log))
            .findFirst()
            .orElseThrow();
    return Comparator.comparing(node -> cost(vacant.withVoteMoved(leavingNode, node)));
  }

  private boolean isHealthy(Log log) {
    return log.voters().contains(log.leader())
        && topology.reachableVoters(log).size() == log.voters().size();
  }

  private Stream<Improvement> improvements(Log log) {
    PlacementCost current = cost(log);
    Plan emptyPlan = new Plan(log, List.of());
    Stream<Plan> moves =
        withAnyLeader(emptyPlan).flatMap(plan -> withVoteMoved(plan, log.leader()));
    return Stream.concat(Stream.of(emptyPlan), moves)
        .flatMap(this::withAnyLeader)
        .mapMulti((plan, improvements) -> {
          PlacementCost cost = cost(plan.result);
          if (cost.compareTo(current) < 0) {
            improvements.accept(new Improvement(cost.minus(current), plan.steps));
          }
        });
  }

  private Stream<Plan> withAnyLeader(Plan plan) {
    return topology.reachableVoters(plan.result).stream()
        .filter(voter -> voter.isEligible() || voter.id().equals(plan.result.leader()))
        .map(voter -> plan.withLeader(voter.id()));
  }

  /** A leader cannot give up its vote. That is the only reason for a transfer before a move. */
  private Stream<Plan> withVoteMoved(Plan plan, String firstLeader) {
    List<String> voters = plan.result.voters();
    List<String> leavingVoters =
        plan.steps.isEmpty()
            ? voters.stream().filter(voter -> !voter.equals(firstLeader)).toList()
            : List.of(firstLeader);
    return topology.nodes().stream()
        .filter(Machine::isEligible)
        .filter(node -> voters.size() >= MIN_VOTERS_TO_MOVE && !voters.contains(node.id()))
        .flatMap(node -> leavingVoters.stream().map(from -> plan.withVoterMove(from, node.id())));
  }

  private PlacementCost cost(Log log) {
    return PlacementCost.of(topology, log, preferredRegions.getOrDefault(log.name(), ""));
  }
}
