package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.testsupport.Until;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Keys are replaced on three nodes during a sale. */
@Isolated
@Timeout(240)
@Tag("slow")
class RevokedKeyTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration ANSWER = Duration.ofSeconds(10);
  private static final GeneratedVenue VENUE = new GeneratedVenue(20, 100, 0, 0, 0);
  private static final int ENOUGH = 15;
  private static final String REPORT = "/v1/events/night/report";

  @TempDir private Path folder;

  @Test
  void shouldRejectARevokedKeyOnEveryNodeAndNothingElse() throws Exception {
    try (RunningCluster cluster = RunningCluster.stable(folder, "")) {
      cluster.putOnSale("night", VENUE);
      String leaked = key(cluster.admin("keys", "n2", "--add", "leaked"));
      try (ClusterClient shop = new ClusterClient(cluster.urls(), cluster.secretKey(), ANSWER);
          ClusterClient thief = new ClusterClient(cluster.urls(), leaked, ANSWER);
          SteadyBuyers buyers = SteadyBuyers.start(shop, "night", VENUE.seatLabels())) {
        for (URI node : cluster.urls()) {
          Until.holds("the new key opens", TIMEOUT, () -> status(thief, node) == 200);
        }
        buyers.awaitMore(ENOUGH, TIMEOUT);

        cluster.admin("keys", "n3", "--revoke", "leaked");
        for (URI node : cluster.urls()) {
          Until.holds("the key is revoked", TIMEOUT, () -> status(thief, node) == 401);
        }
        buyers.awaitMore(ENOUGH, TIMEOUT);

        buyers.whileTheyWait(() -> buyers.assertShownBy(shop, cluster.urls().getFirst()));
      }
    }
  }

  @Test
  void shouldRotateTheSigningKeyWithoutRejectingABuyer() throws Exception {
    try (RunningCluster cluster = RunningCluster.stable(folder, "")) {
      cluster.putOnSale("night", VENUE);
      try (ClusterClient shop = new ClusterClient(cluster.urls(), cluster.secretKey(), ANSWER);
          SteadyBuyers buyers = SteadyBuyers.start(shop, "night", VENUE.seatLabels())) {
        buyers.awaitMore(ENOUGH, TIMEOUT);

        assertThat(cluster.admin("keys", "n2", "--rotate")).contains("keep working");
        buyers.awaitMore(ENOUGH, TIMEOUT);

        assertThat(shop.get(cluster.urls().getFirst(), "/v1/signing-keys", "").body())
            .contains("current", "retired");
        buyers.whileTheyWait(() -> buyers.assertShownBy(shop, cluster.urls().getFirst()));
      }
    }
  }

  private static int status(ClusterClient client, URI node) {
    return client.get(node, REPORT, "").status();
  }

  private static String key(String said) {
    int start = said.indexOf("sk_");
    assertThat(start).as(said).isNotNegative();
    return said.substring(start).strip();
  }
}
