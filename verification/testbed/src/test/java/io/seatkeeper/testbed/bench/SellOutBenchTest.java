package io.seatkeeper.testbed.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testbed.cluster.FakeCluster;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.load.LoadReport;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("integration")
class SellOutBenchTest {
  private static final byte[] DRAWING = "{}".getBytes(UTF_8);

  @TempDir private Path folder;

  @Test
  void shouldSellOutOnEachClusterInEachTurn() throws Exception {
    try (FakeCluster one = new FakeCluster(100, 20);
        FakeCluster three = new FakeCluster(100, 20);
        LocalCluster alone = start(one, 1);
        LocalCluster together = start(three, 3)) {
      List<List<LoadReport>> sales =
          new SellOutBench(DRAWING, 20, _ -> {}).measure(List.of(alone, together), 1, 0);

      assertThat(sales)
          .hasSize(2)
          .allSatisfy(turns -> assertThat(turns).extracting(LoadReport::sold).containsExactly(40L));
    }
  }

  private LocalCluster start(FakeCluster program, int nodes) throws Exception {
    LocalCluster cluster =
        LocalCluster.prepare(
            new LocalCluster.Options(
                nodes, 1, false, FreePort.any(), folder.resolve("of-" + nodes)),
            program,
            _ -> {});
    cluster.start();
    return cluster;
  }
}
