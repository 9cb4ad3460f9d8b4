package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.OnSaleLoadRun;
import io.seatkeeper.testbed.load.SaleConsistencyCount;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A node that dies in the middle of a sale, again and again, under fans who do not give up. */
@Isolated
@Timeout(240)
@Tag("slow")
class KillRestartTest {
  private static final GeneratedVenue VENUE = new GeneratedVenue(60, 50, 20, 10, 400);
  private static final int KILLS = 4;
  private static final int FANS = 300;
  private static final long PACE_SECONDS = 20;

  @TempDir private Path folder;

  @Test
  void shouldSellTheWholeVenueOnceThoughItIsKilledInMidSale() throws Exception {
    try (RunningNode node = RunningNode.start(folder)) {
      node.createEvent("night", VENUE);
      try (OnSaleLoadRun run = OnSaleLoadRun.open(node.sale("night", FANS, PACE_SECONDS))) {
        CompletableFuture<LoadReport> selling = run.start();
        for (int kill = 1; kill <= KILLS; kill++) {
          long enough = VENUE.places() * kill / (KILLS + 2);
          Until.holds(
              enough + " are sold",
              Duration.ofSeconds(60),
              () -> run.progress().booked() >= enough || selling.isDone());
          assertThat(run.progress().free()).as("left in mid-sale").isPositive();

          node.killAndRestart();

          SaleConsistencyCount count = run.check();
          assertThat(count.faults()).as("after kill %d", kill).isEmpty();
          assertThat(count.acknowledged()).isPositive();
          assertThat(count.sold()).isGreaterThanOrEqualTo(enough);
        }

        LoadReport report = selling.get(180, TimeUnit.SECONDS);

        assertThat(report.faults()).isEmpty();
        assertThat(report.soldOut()).isTrue();
        assertThat(report.sold()).isEqualTo(report.seats()).isEqualTo(VENUE.places());
        assertThat(report.doubleSold()).isZero();
        assertThat(report.lostAcks()).isZero();
        assertThat(report.lostConnections()).as("the kills were felt").isPositive();
        assertThat(report.ok()).isTrue();
      }
    }
  }
}
