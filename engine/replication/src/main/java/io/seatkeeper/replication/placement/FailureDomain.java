package io.seatkeeper.replication.placement;

import io.seatkeeper.replication.placement.Topology.Machine;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A set of nodes that can fail together, from the smallest to the largest. */
public enum FailureDomain {
  NONE(0),
  NODE(1),
  ZONE(2),
  REGION(3);

  private final int level;

  FailureDomain(int level) {
    this.level = level;
  }

  /** Its value in metrics. */
  public int level() {
    return level;
  }

  /** Its name in the API. */
  public String apiName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The largest domain whose loss leaves a majority of all {@code voters}. */
  static FailureDomain largestSurvivedBy(List<Machine> machines, int voters) {
    int slack = machines.size() - majorityOf(voters);
    return Stream.of(REGION, ZONE, NODE)
        .filter(domain -> slack > 0 && domain.nodeCounts(machines).allMatch(size -> size <= slack))
        .findFirst()
        .orElse(NONE);
  }

  static int majorityOf(int voters) {
    return voters / 2 + 1;
  }

  /** The number of these nodes in each domain of this kind. */
  LongStream nodeCounts(List<Machine> nodes) {
    return nodes.stream()
        .collect(Collectors.groupingBy(this::keyOf, Collectors.counting()))
        .values()
        .stream()
        .mapToLong(Long::longValue);
  }

  private Object keyOf(Machine node) {
    return switch (this) {
      case NONE, NODE -> node.id();
      case ZONE -> node.locality();
      case REGION -> node.locality().region();
    };
  }
}
