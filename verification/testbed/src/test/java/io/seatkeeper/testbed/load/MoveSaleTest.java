package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.testbed.cli.LoadReportFormatter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A venue sells out on three nodes while it moves to and fro between two shards. */
@Isolated
@Tag("slow")
class MoveSaleTest {
  private static final String EVENT = "moving";
  private static final int PACE_SECONDS = 3;
  private static final int MOVES = 6;

  @TempDir Path directory;

  @Test
  void shouldSellEverySeatOnceWhileTheEventMoves() throws Exception {
    try (ThreeNodes nodes = ThreeNodes.start(directory, 2);
        ClusterSetup operator = nodes.operator()) {
      nodes.putOnSale(EVENT, BenchmarkVenue.small());
      OnSaleOptions options =
          new OnSaleOptions(
              nodes.urls(), EVENT, nodes.secretKey(), 60, 60, PACE_SECONDS, 16, 1, null);
      int moves = 0;
      LoadReport report;
      try (MultiEventLoadRun multiEventLoadRun = MultiEventLoadRun.open(options, List.of(EVENT))) {
        CompletableFuture<MultiEventLoadRun.Result> selling = multiEventLoadRun.start();
        while (moves < MOVES && !selling.isDone()) {
          String from = operator.placements().getFirst().shard();
          operator.move(EVENT, from.equals("s1") ? "s2" : "s1");
          moves++;
        }
        report = selling.join().total();
      }

      System.out.println(moves + " moves; " + LoadReportFormatter.of(report));
      assertThat(moves).isGreaterThan(1);
      assertThat(report.faults()).isEmpty();
      assertThat(report.doubleSold()).isZero();
      assertThat(report.lostAcks()).isZero();
      assertThat(report.ok()).isTrue();
    }
  }
}
