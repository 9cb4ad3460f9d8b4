package io.seatkeeper.testbed.cluster;

import io.seatkeeper.server.cli.NodeReadiness;
import io.seatkeeper.server.cli.NodeReadiness.ShardHealth;
import io.seatkeeper.server.cli.ProcessSupervisor;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** The status of a local cluster at one moment: its processes and what its nodes report. */
public record LocalClusterStatus(List<Member> members) {
  public record Member(
      String name, URI url, ProcessSupervisor.Status process, NodeReadiness health) {
    public Optional<ShardHealth> replica(String shard) {
      return health.shards().stream().filter(entry -> entry.shard().equals(shard)).findFirst();
    }
  }

  public LocalClusterStatus {
    members = List.copyOf(members);
  }

  /** The names of the shards, in order. */
  public List<String> shards() {
    TreeSet<String> names = new TreeSet<>();
    members.forEach(
        member -> member.health().shards().forEach(replica -> names.add(replica.shard())));
    return List.copyOf(names);
  }

  public Optional<Member> member(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  /** If two nodes claim leadership, returns the one with the higher index. */
  public Optional<Member> leader(String shard) {
    Member leader = null;
    long furthest = -1;
    for (Member member : members) {
      Optional<ShardHealth> replica = member.replica(shard).filter(ShardHealth::leader);
      if (replica.isPresent() && replica.get().index() > furthest) {
        leader = member;
        furthest = replica.get().index();
      }
    }
    return Optional.ofNullable(leader);
  }

  public boolean ready() {
    return members.stream().allMatch(member -> member.health().ready());
  }

  /** Whether so many nodes are down on purpose that no majority runs. Crashes do not count. */
  public boolean isMajorityKilled() {
    long killedCount =
        members.stream()
            .map(Member::process)
            .filter(process -> process.pid() == 0 && process.failures() == 0)
            .count();
    return 2 * killedCount >= members.size();
  }
}
