package io.seatkeeper.replication.placement;

import java.util.List;
import java.util.stream.Stream;

/**
 * The nodes of a cluster and the roles that they have in each log.
 *
 * @param nodes the reachable nodes
 * @param logs the catalogue first
 */
public record Topology(List<Machine> nodes, List<Log> logs) {
  public Topology {
    nodes = List.copyOf(nodes);
    logs = List.copyOf(logs);
  }

  /**
   * A reachable node.
   *
   * @param available whether it can take more work now
   */
  public record Machine(String id, Locality locality, boolean mayVote, boolean available) {
    boolean isEligible() {
      return mayVote && available;
    }
  }

  /**
   * A replicated log.
   *
   * @param voters their ids, including those of unreachable nodes
   * @param leader empty if there is none
   */
  public record Log(String name, boolean hasEvents, List<String> voters, String leader) {
    public Log {
      voters = voters.stream().sorted().toList();
    }

    Log after(PlacementStep step) {
      return switch (step) {
        case PlacementStep.TransferLeader transfer ->
            new Log(name, hasEvents, voters, transfer.to());
        case PlacementStep.MoveVoter move -> withVoteMoved(move.from(), move.to());
      };
    }

    Log withVoteMoved(String from, String to) {
      Stream<String> otherVoters = voters.stream().filter(voter -> !voter.equals(from));
      return new Log(name, hasEvents, Stream.concat(otherVoters, Stream.of(to)).toList(), leader);
    }
  }

  /** The topology that results from a step. */
  public Topology after(PlacementStep step) {
    return new Topology(
        nodes,
        logs.stream().map(log -> log.name.equals(step.log()) ? log.after(step) : log).toList());
  }

  List<Machine> reachableVoters(Log log) {
    return nodes.stream().filter(node -> log.voters.contains(node.id)).toList();
  }
}
