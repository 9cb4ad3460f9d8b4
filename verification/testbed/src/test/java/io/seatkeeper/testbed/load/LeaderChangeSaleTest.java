package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The one cluster of {@code mvn test}: a sale over HTTP on three nodes. */
@Order(1)
class LeaderChangeSaleTest {
  private static final String EVENT = "night";
  private static final String SHARD = "main";
  private static final GeneratedVenue VENUE = new GeneratedVenue(60, 50, 4, 2, 20);
  private static final int FANS = 8;
  private static final int BOOKINGS_PER_LEADER = 30;

  @TempDir private Path directory;

  @Test
  void shouldKeepSellingAndLoseNoBookingWhenTheLeaderChanges() throws Exception {
    try (ThreeNodes nodes = ThreeNodes.start(directory, 1);
        ClusterSetup operator = nodes.operator()) {
      nodes.putOnSale(EVENT, VENUE.drawing());
      OnSaleOptions options =
          new OnSaleOptions(nodes.urls(), EVENT, nodes.secretKey(), FANS, 240, 0, FANS, 1, null);

      try (OnSaleLoadRun run = OnSaleLoadRun.open(options)) {
        CompletableFuture<LoadReport> selling = run.start();
        awaitBookings(run);
        String successor = leads(operator, "n2") ? "n3" : "n2";
        operator.transferLeadership(SHARD, successor);
        Until.holds(successor + " leads", () -> leads(operator, successor));
        awaitBookings(run);
        run.stop();
        LoadReport report = selling.get();

        assertThat(report.faults()).isEmpty();
        assertThat(report.sold()).isGreaterThanOrEqualTo(2 * BOOKINGS_PER_LEADER);
        assertThat(report.doubleSold()).isZero();
        assertThat(report.lostAcks()).isZero();
      }
    }
  }

  private static void awaitBookings(OnSaleLoadRun run) {
    long enough = run.progress().bookings() + BOOKINGS_PER_LEADER;
    Until.holds(enough + " bookings", () -> run.progress().bookings() >= enough);
  }

  private static boolean leads(ClusterSetup operator, String node) {
    return operator.hellos().stream()
        .filter(hello -> hello.name().equals(node))
        .map(PeerStatus::groups)
        .flatMap(List::stream)
        .anyMatch(log -> log.group().equals(SHARD) && log.leads());
  }
}
