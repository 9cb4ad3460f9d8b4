package io.seatkeeper.server.model;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A dispute that was lost after the restore point, and a promotion before the decision. */
@Tag("integration")
class DisputeRestoreTest {
  private static final long PRICE = 6750;

  private final Queue<String> notifications = new ConcurrentLinkedQueue<>();
  @TempDir private Path directory;
  @AutoClose private PaymentCluster cluster;
  private Opened order;

  @BeforeEach
  void restoreAndPromote() throws Exception {
    cluster = new PaymentCluster(directory);
    TestShop.open(cluster.leader(), "gala");
    cluster.interceptNotifications((_, body) -> {
      notifications.add(new String(body, UTF_8));
      return 200;
    });
    order = shop().order("Stalls-A-1");
    String token = cluster.stripe.token("card", PaymentCluster.METHODS, FakeStripeCard.DISPUTED);
    JsonObject card = JsonObject.of("number", token, "methods", PaymentCluster.METHODS);
    succeeded(shop().step(order, "payment", JsonObject.of("card", card).encode()));
    long point = cluster.leader().restorePoint();
    cluster.stripe.closeDispute(order.order(), false);
    awaitChargeback();
    succeeded(shop().step(order, "cancellation", "{}"));

    cluster.restore(point);
    cluster.promote();
    for (int round = 0; round < 4; round++) {
      cluster.pass(Duration.ofSeconds(5));
    }
  }

  @Test
  void shouldApplyTheOrdersLaterSale() {
    cluster.decideLaterSales("apply");

    assertThat(shop().status("Stalls-A-1")).isEqualTo("free");
    assertThat(refunded()).isEqualTo(PRICE);
  }

  @Test
  void shouldRecordTheChargebackOnceTheLaterSaleIsDiscarded() {
    assertThat(refunded()).isZero();

    cluster.decideLaterSales("discard");

    awaitChargeback();
    Until.holds("the seat is free", () -> shop().status("Stalls-A-1").equals("free"));
  }

  private void awaitChargeback() {
    cluster
        .leader()
        .advanceUntil(
            "the order shows the chargeback",
            Duration.ofSeconds(1),
            () -> {
              String next = notifications.poll();
              if (next != null) {
                cluster.deliver(next, true);
              }
              return notifications.isEmpty() && refunded() == PRICE;
            });
  }

  private long refunded() {
    return shop().getAsShop(order).number("refunded");
  }

  private TestShop shop() {
    return new TestShop(cluster.leader(), "gala", 600_000);
  }
}
