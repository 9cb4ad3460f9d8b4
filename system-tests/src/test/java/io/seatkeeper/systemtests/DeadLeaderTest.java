package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.systemtests.RunningCluster.Place;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A leader whose process is killed is replaced before anybody has waited for it. */
@Isolated
@Timeout(300)
@Tag("slow")
class DeadLeaderTest {
  private static final String TIMEOUTS = "seatkeeper_raft_election_timeouts_total{shard=\"main\"}";

  /** On a busy machine the timeout may be first now and then. */
  private static final int KILLS = 6;

  @TempDir private Path folder;

  @Test
  void shouldElectAnotherLeaderWithoutAnyTimeout() throws Exception {
    List<Place> places =
        Stream.of("n1", "n2", "n3")
            .map(name -> new Place(name, "127.0.0.1", Surroundings.NONE))
            .toList();
    try (RunningCluster cluster = RunningCluster.start(folder, "", places)) {
      double timeouts = timeoutsUntilAnotherLeads(cluster);
      for (int kill = 1; kill < KILLS && timeouts > 0; kill++) {
        timeouts = timeoutsUntilAnotherLeads(cluster);
      }

      assertThat(timeouts).isZero();
    }
  }

  private static double timeoutsUntilAnotherLeads(RunningCluster cluster) throws Exception {
    String leader = cluster.leader();
    List<String> others = cluster.names().stream().filter(name -> !name.equals(leader)).toList();
    double before = timeouts(cluster, others);
    cluster.kill(leader);
    cluster.leaderAmong(others);
    double timeouts = timeouts(cluster, others) - before;
    cluster.startAgain(leader);
    cluster.awaitReady();
    return timeouts;
  }

  private static double timeouts(RunningCluster cluster, List<String> nodes) {
    return nodes.stream().mapToDouble(node -> cluster.meter(node, TIMEOUTS)).sum();
  }
}
