package io.seatkeeper.replication.placement;

import io.seatkeeper.replication.placement.Topology.Log;
import io.seatkeeper.replication.placement.Topology.Machine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The cost of one log's placement. Lower is better, and a term outweighs all later ones.
 *
 * <p>A node's load is counted as the other logs that it has the same role in. So a change lowers a
 * sum over the whole cluster by as much as it lowers this cost, and changes cannot form a cycle.
 */
record PlacementCost(List<Long> terms) implements Comparable<PlacementCost> {
  /**
   * @param preferredRegion of the log's leader; empty for none
   */
  static PlacementCost of(Topology topology, Log log, String preferredRegion) {
    List<Machine> voters = topology.reachableVoters(log);
    String region =
        voters.stream()
            .filter(voter -> voter.id().equals(log.leader()))
            .map(leader -> leader.locality().region())
            .findFirst()
            .orElse("");
    long nearLeader =
        voters.stream().filter(voter -> voter.locality().region().equals(region)).count();
    boolean commitsInRegion = nearLeader >= FailureDomain.majorityOf(log.voters().size());

    // A purchase writes to both logs of such a cluster, which costs least on one node.
    boolean hasOneShard = topology.logs().stream().filter(Log::hasEvents).count() == 1;
    long shardsLed = 0;
    long logsLed = 0;
    long votes = 0;
    for (Log other : topology.logs()) {
      if (!other.name().equals(log.name())) {
        boolean sameLeader = other.leader().equals(log.leader());
        shardsLed += oneIf(sameLeader && other.hasEvents() && log.hasEvents());
        logsLed += oneIf(sameLeader != hasOneShard);
        for (String voter : log.voters()) {
          votes += oneIf(other.voters().contains(voter));
        }
      }
    }

    List<Long> terms = new ArrayList<>(ofConcentration(voters, log.voters().size()).terms);
    terms.add(voters.stream().filter(voter -> !voter.mayVote()).count());
    terms.add(oneIf(!preferredRegion.isEmpty() && !preferredRegion.equals(region)));
    terms.addAll(List.of(oneIf(!commitsInRegion), shardsLed, logsLed, votes));
    return new PlacementCost(terms);
  }

  /** First the voters that a zone or region has too many to be lost, then any that share one. */
  static PlacementCost ofConcentration(List<Machine> selection, int voters) {
    int slack = voters - FailureDomain.majorityOf(voters);
    return new PlacementCost(
        List.of(
            FailureDomain.ZONE.nodeCounts(selection).map(size -> Math.max(0, size - slack)).sum(),
            FailureDomain.REGION.nodeCounts(selection).map(size -> Math.max(0, size - slack)).sum(),
            FailureDomain.REGION.nodeCounts(selection).map(size -> size * size).sum(),
            FailureDomain.ZONE.nodeCounts(selection).map(size -> size * size).sum()));
  }

  private static long oneIf(boolean counts) {
    return counts ? 1 : 0;
  }

  PlacementCost minus(PlacementCost other) {
    return new PlacementCost(
        IntStream.range(0, terms.size())
            .mapToObj(term -> terms.get(term) - other.terms.get(term))
            .toList());
  }

  @Override
  public int compareTo(PlacementCost other) {
    return Arrays.compare(terms.toArray(Long[]::new), other.terms.toArray(Long[]::new));
  }
}
