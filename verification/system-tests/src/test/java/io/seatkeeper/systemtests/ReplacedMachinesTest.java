package io.seatkeeper.systemtests;

import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.http.GeneratedVenue;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Machines are replaced in mid-sale by whoever knows of the cluster only that all its nodes are
 * ready: a platform, or an operator by the manual.
 */
@Isolated
@Timeout(300)
class ReplacedMachinesTest {
  private static final GeneratedVenue VENUE = new GeneratedVenue(60, 100, 0, 0, 0);
  private static final Duration ANSWER = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int SOME = 10;

  @TempDir private Path folder;

  @Test
  void shouldKeepSellingWhileTwoMachinesAreReplacedInTurn() throws Exception {
    try (RunningCluster cluster = RunningCluster.stable(folder, "")) {
      cluster.putOnSale("night", VENUE);
      try (ClusterClient shop = new ClusterClient(cluster.urls(), cluster.secretKey(), ANSWER);
          SteadyBuyers buyers = SteadyBuyers.start(shop, "night", VENUE.seatLabels())) {
        buyers.awaitMore(SOME, TIMEOUT);

        for (String node : List.of("n3", "n2")) {
          cluster.kill(node);
          DurableFiles.deleteTree(folder.resolve(node).resolve("data"));
          cluster.admin("enter", node);
          cluster.startAgain(node);
          cluster.awaitReady();
        }

        buyers.awaitMore(SOME, TIMEOUT);
        buyers.whileTheyWait(() -> {
          cluster.settled();
          for (URI node : cluster.urls()) {
            buyers.assertShownBy(shop, node);
          }
        });
      }
    }
  }
}
