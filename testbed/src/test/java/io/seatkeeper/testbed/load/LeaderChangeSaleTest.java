package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.Hello;
import io.seatkeeper.server.http.TestHouse;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The one cluster of {@code mvn test}: a whole sale over HTTP on three nodes. */
@Order(1)
class LeaderChangeSaleTest {
  private static final String EVENT = "night";
  private static final String SHARD = "main";
  private static final TestHouse HOUSE = new TestHouse(10, 30, 4, 2, 20);
  private static final int PACE_SECONDS = 4;

  @TempDir private Path directory;

  @Test
  void shouldSellEverySeatOnceWhileTheLeaderChanges() throws Exception {
    try (ThreeNodes nodes = ThreeNodes.start(directory, 1);
        ClusterSetup operator = nodes.operator()) {
      nodes.putOnSale(EVENT, HOUSE.drawing());
      OnSaleOptions options =
          new OnSaleOptions(
              nodes.urls(), EVENT, nodes.secretKey(), 20, 120, PACE_SECONDS, 16, 1, null);

      try (OnSale sale = OnSale.open(options)) {
        CompletableFuture<LoadReport> selling = sale.start();
        Until.holds("the first seat is sold", () -> sale.progress().booked() > 0);
        String successor = leads(operator, "n2") ? "n3" : "n2";
        operator.transfer(SHARD, successor);
        Until.holds(successor + " leads", () -> leads(operator, successor));
        long soldAtTheChange = sale.progress().booked();
        LoadReport report = selling.get();

        assertThat(soldAtTheChange).isLessThan(HOUSE.places());
        assertThat(report.faults()).isEmpty();
        assertThat(report.sold()).isEqualTo(HOUSE.places());
        assertThat(report.doubleSold()).isZero();
        assertThat(report.lostAcks()).isZero();
      }
    }
  }

  private static boolean leads(ClusterSetup operator, String node) {
    return operator.hellos().stream()
        .filter(hello -> hello.name().equals(node))
        .map(Hello::groups)
        .flatMap(List::stream)
        .anyMatch(log -> log.group().equals(SHARD) && log.role().equals("leader"));
  }
}
