package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.faults.PausedProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A leader that is killed or stands still is replaced before the Raft library's timer acts. */
@Isolated
@Timeout(300)
@Tag("slow")
class DeadLeaderTest {
  private static final String TIMEOUTS = "seatkeeper_raft_election_timeouts_total{shard=\"main\"}";

  /** On a busy machine the library's timer may be first now and then. */
  private static final int TRIES = 8;

  private static final long PATIENT_MILLIS = 3_000;

  /** The leader's last word comes before it is stopped: a heartbeat, or more on a busy machine. */
  private static final long LAST_WORD_MILLIS = 1_000;

  @TempDir private Path folder;

  @Test
  void shouldElectAnotherLeaderWithoutAnyTimeout() throws Exception {
    try (RunningCluster cluster = start("")) {
      double timeouts = timeoutsAfterAKill(cluster);
      for (int kill = 1; kill < TRIES && timeouts > 0; kill++) {
        timeouts = timeoutsAfterAKill(cluster);
      }

      assertThat(timeouts).isZero();
    }
  }

  @Test
  void shouldReplaceASilentLeaderWhenTheConfiguredTimeIsOver() throws Exception {
    try (RunningCluster cluster = start("  election-timeout-millis: " + PATIENT_MILLIS + "\n")) {
      Replacement replacement = freezeLeader(cluster);
      for (int freeze = 1; freeze < TRIES && replacement.timeouts() > 0; freeze++) {
        replacement = freezeLeader(cluster);
      }

      assertThat(replacement.timeouts()).isZero();
      assertThat(replacement.millis()).isGreaterThan(PATIENT_MILLIS - LAST_WORD_MILLIS);
    }
  }

  private RunningCluster start(String clusterSettings) throws Exception {
    return RunningCluster.start(folder, clusterSettings, RunningCluster.threePlaces());
  }

  private record Replacement(long millis, double timeouts) {}

  private static Replacement freezeLeader(RunningCluster cluster) throws Exception {
    String leader = cluster.leader();
    List<String> others = cluster.others(leader);
    double before = timeouts(cluster, others);
    long frozenNanos = System.nanoTime();
    Replacement replacement;
    try (var _ = PausedProcess.pause(cluster.process(leader).pid())) {
      cluster.leaderAmong(others);
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - frozenNanos);
      replacement = new Replacement(millis, timeouts(cluster, others) - before);
    }
    cluster.awaitReady();
    return replacement;
  }

  private static double timeoutsAfterAKill(RunningCluster cluster) throws Exception {
    String leader = cluster.leader();
    List<String> others = cluster.others(leader);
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
