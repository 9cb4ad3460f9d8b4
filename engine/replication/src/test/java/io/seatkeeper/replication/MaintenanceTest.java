package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * What operators do to machines, in random order and as fast as the nodes allow, while the cluster
 * sells. {@code -Dseatkeeper.seed} repeats a run, {@code -Drounds} makes it longer.
 */
@Timeout(600)
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class MaintenanceTest {
  private static final int NODES = 3;
  private static final String SHARD = "s1";
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final long seed = TestSeed.first();
  private final Random random = new Random(seed);
  private final Set<String> sold = new ConcurrentSkipListSet<>();
  private final Map<Integer, Path> oldDisks = new HashMap<>();

  @TempDir private Path root;

  /** What happens to a machine. */
  private enum Work {
    RESTARTED,
    EMPTIED,
    /** Or is emptied where it has none. */
    GETS_ITS_OLD_DISK_BACK,
    KILLED_WHILE_IT_LEADS
  }

  @Test
  void shouldKeepSellingDuringMaintenanceOfOneMachineAtATime() throws Exception {
    StringBuilder done =
        new StringBuilder("again with -Dtest=MaintenanceTest -Dseatkeeper.seed=" + seed);
    AtomicBoolean ends = new AtomicBoolean();
    try (Cluster cluster = Cluster.of(root, NODES, 2)) {
      Thread seller = Thread.startVirtualThread(() -> sell(cluster, ends));
      try {
        for (int round = 0; round < Integer.getInteger("rounds", 5); round++) {
          Work work = Work.values()[random.nextInt(Work.values().length)];
          int machine =
              work == Work.KILLED_WHILE_IT_LEADS ? cluster.leader(SHARD) : random.nextInt(NODES);
          done.append("; n").append(machine + 1).append(' ').append(work);
          carryOut(cluster, work, machine);
          for (int node = 0; node < NODES; node++) {
            Nodes.awaitVotes(cluster.node(node), done.toString());
          }
        }
      } finally {
        ends.set(true);
        seller.join();
      }
      assertThat(sold).as(done.toString()).isNotEmpty();
      assertThat(cluster.settled(SHARD)).as(done.toString()).containsKeys(keys());
      assertThat(cluster.broken()).as(done.toString()).isEmpty();
    }
  }

  private String[] keys() {
    return sold.toArray(String[]::new);
  }

  private void carryOut(Cluster cluster, Work work, int machine) throws IOException {
    switch (work) {
      case RESTARTED -> {
        cluster.stop(machine);
        cluster.start(machine);
      }
      case KILLED_WHILE_IT_LEADS -> {
        cluster.kill(machine);
        cluster.start(machine);
      }
      case EMPTIED -> empty(cluster, machine);
      case GETS_ITS_OLD_DISK_BACK -> {
        Path old = oldDisks.remove(machine);
        if (old == null) {
          empty(cluster, machine);
        } else {
          cluster.kill(machine);
          oldDisks.put(machine, takeDisk(cluster, machine));
          Files.move(old, cluster.config(machine).dataDirectory());
          cluster.start(machine);
        }
      }
    }
  }

  private void empty(Cluster cluster, int machine) throws IOException {
    cluster.kill(machine);
    oldDisks.put(machine, takeDisk(cluster, machine));
    cluster.join(machine);
  }

  private Path takeDisk(Cluster cluster, int machine) throws IOException {
    return Files.move(
        cluster.config(machine).dataDirectory(), root.resolve("old-" + random.nextLong()));
  }

  /** Sells without a break, at whichever node runs, and notes what was acknowledged. */
  private void sell(Cluster cluster, AtomicBoolean ends) {
    Random buyers = new Random(seed);
    for (int number = 0; !ends.get(); number++) {
      String order = "o" + number;
      try {
        Nodes.get(cluster.node(buyers.nextInt(NODES)).shard(SHARD).submit(Cluster.book(order)));
        sold.add(order);
      } catch (AssertionError | RuntimeException _) {
        // The node does not run, or nobody knows whether it was sold.
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }
}
