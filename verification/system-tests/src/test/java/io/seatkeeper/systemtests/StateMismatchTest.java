package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.simulation.mutation.EngineMutant;
import io.seatkeeper.systemtests.Buyers.Heard;
import io.seatkeeper.systemtests.RunningCluster.Place;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node whose engine sells a seat twice ends itself, and comes back with a leader's state. */
@Timeout(240)
@Tag("long")
class StateMismatchTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String LOG = "log:\n  checkpoint-commands: 4\n  checkpoint-millis: 500\n";
  private static final String BOOKINGS = "/v1/events/night/bookings";

  @TempDir private Path folder;

  @Test
  void shouldEndItselfAndTakeTheLeadersState() throws Exception {
    Path broken =
        EngineMutant.named("double-sale")
            .compile(
                EngineMutant.coreSources(),
                EngineMutant.ownClassPath(),
                folder.resolve("double-sale"));
    List<Place> places =
        List.of(
            new Place("n1", "127.0.0.1", Surroundings.NONE),
            new Place("n2", "127.0.0.1", Surroundings.NONE),
            new Place("n3", "127.0.0.1", new Surroundings(List.of(), Map.of(), List.of(broken))));
    try (RunningCluster cluster = RunningCluster.start(folder, LOG, places);
        Buyers shop = new Buyers(cluster.secretKey())) {
      cluster.putOnSale("night", new GeneratedVenue(4, 10, 0, 0, 0));
      if (cluster.leader().equals("n3")) {
        cluster.transfer("n1");
      }
      assertThat(book(shop, cluster, "n1", "R1-1", "first").ok()).isTrue();
      assertThat(book(shop, cluster, "n3", "R1-1", "second").status()).isEqualTo(409);

      int[] next = {1};
      Until.holds(
          "n3 is not live",
          TIMEOUT,
          () -> {
            int seat = next[0]++;
            book(
                shop, cluster, "n1", "R" + (2 + seat / 10 % 3) + "-" + (seat % 10 + 1), "s" + seat);
            return shop.get(cluster.url("n3"), "/health/live").status() == 503;
          });
      assertThat(shop.get(cluster.url("n3"), "/health/live").body())
          .contains("\"live\":false", "hash-mismatch");
      assertThat(shop.get(cluster.url("n3"), "/health/ready").status()).isEqualTo(503);
      assertThat(cluster.meter("n3", "seatkeeper_live")).isZero();
      assertThat(cluster.meter("n3", "seatkeeper_state_hash_mismatch")).isEqualTo(1);
      Until.holds("n3 ends", TIMEOUT, () -> !cluster.process("n3").alive());
      assertThat(cluster.process("n3").lastOutput()).startsWith("Exit code 6. ");
      assertThat(book(shop, cluster, "n2", "R1-2", "after").ok()).isTrue();

      cluster.startMended("n3");

      assertThat(cluster.meter("n3", "seatkeeper_last_stop{reason=\"hash-mismatch\"}"))
          .isEqualTo(1);
      assertThat(cluster.settled().stream().map(RunningCluster.Log::stateHash).distinct())
          .hasSize(1);
      assertThat(book(shop, cluster, "n3", "R1-3", "last").ok()).isTrue();
    }
  }

  private static Heard book(
      Buyers shop, RunningCluster cluster, String node, String label, String key) {
    return shop.post(cluster.url(node), BOOKINGS, key, "{'objects':['%s']}".formatted(label));
  }
}
