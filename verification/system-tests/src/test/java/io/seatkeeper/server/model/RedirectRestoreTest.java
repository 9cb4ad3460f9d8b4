package io.seatkeeper.server.model;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.stripe.StripeStatement;
import io.seatkeeper.server.restore.laterchanges.LaterSalesReport;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores that {@link PaymentModelTest} leaves out or rarely meets: of a backup that ends early,
 * with a discard, and with a second payment.
 */
@Tag("integration")
class RedirectRestoreTest {
  @TempDir private Path directory;
  @AutoClose private PaymentCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new PaymentCluster(directory);
    TestShop.open(cluster.leader(), "gala");
  }

  @Test
  void shouldCancelOnlyItsOwnLostRedirectsOnceItIsPromoted() throws Exception {
    FullBackup backup = backUp();
    String own = redirect(shop().order("Stalls-A-1"));
    Opened withToken = shop().order("Stalls-A-3");
    String ownByToken =
        redirect(withToken, (String) shop().getAsShop(withToken).json("returnToken"));
    // Stripe lists the newest first, so this one is decided before the other.
    String foreign = redirect(shop().order("Stalls-A-2"), "another-installations-key");
    cluster.restore(backup);
    cluster.pass(Duration.ofMinutes(2));
    assertThat(cluster.stripe.awaitsBuyer(own)).isTrue();

    cluster.promote();

    await(() -> !cluster.stripe.awaitsBuyer(own) && !cluster.stripe.awaitsBuyer(ownByToken));
    assertThat(cluster.stripe.awaitsBuyer(foreign)).isTrue();
  }

  @Test
  void shouldFindThePaymentOfAnOrderThatIsRestoredWithoutItsAttempt() throws Exception {
    Opened order = shop().order("Stalls-A-1");
    FullBackup backup = backUp();
    String secret = redirect(order);
    cluster.restore(backup);
    cluster.stripe.approve(secret, true);

    cluster.promote();

    await(() -> shop().state(order).equals("captured"));
    assertThat(shop().getAsShop(order).body()).contains("\"method\":\"ideal\"");
  }

  @Test
  void shouldNotBookSeatsThatMayHaveBeenSoldAfterTheBackup() throws Exception {
    Opened order = shop().order("Stalls-A-1");
    String secret = redirect(order);
    cluster.stripe.startProcessing(secret);
    cluster.pass(Duration.ofMinutes(16));
    cluster.restore(backUp());
    cluster.stripe.approve(secret, true);

    cluster.promote();

    await(() -> shop().state(order).equals("refunded"));
    assertThat(shop().status("Stalls-A-1")).isEqualTo("free");
  }

  @Test
  void shouldGiveNoTicketsWhenALateRefundIsDiscarded() throws Exception {
    Opened order = shop().order("Stalls-A-1");
    long point = cluster.leader().restorePoint();
    String secret = redirect(order);
    cluster.stripe.startProcessing(secret);
    succeeded(shop().step(order, "cancellation", "{}"));
    cluster.stripe.approve(secret, true);
    await(() -> shop().state(order).equals("refunded"));
    cluster.restore(point);

    cluster.decideLaterSales("discard");
    cluster.promote();

    assertThat(shop().status("Stalls-A-1")).isEqualTo("free");
    await(() -> shop().state(order).equals("refunded"));
  }

  @Test
  void shouldRefundTheSecondPaymentOfASaleThatIsAppliedAfterThePromotion() throws Exception {
    long point = cluster.leader().restorePoint();
    Opened order = shop().order("Stalls-A-1");
    String secret = redirect(order);
    cluster.stripe.startProcessing(secret);
    payCash(order);
    cluster.restore(point);
    cluster.promote();
    cluster.pass(Duration.ofSeconds(10));
    cluster.awaitPaymentChecks();

    cluster.decideLaterSales("apply");
    assertThat(cluster.stripe.approve(secret, true)).isTrue();

    await(() -> cluster.stripe.taken(order.order()) == 0);
    assertThat(shop().state(order)).isEqualTo("captured");
  }

  @Test
  void shouldRefundALostAttemptWhoseOrderWasPaidWhileStripeWasUnavailable() throws Exception {
    Opened order = shop().order("Stalls-A-1");
    FullBackup backup = backUp();
    String secret = redirect(order);
    cluster.stripe.startProcessing(secret);
    cluster.restore(backup);
    cluster.stripe.rollSecretKey("sk_test_other");
    cluster.promote();
    payCash(order);

    cluster.stripe.rollSecretKey(cluster.settings.keys().secret());
    assertThat(cluster.stripe.approve(secret, true)).isTrue();

    await(() -> cluster.stripe.taken(order.order()) == 0);
    assertThat(shop().state(order)).isEqualTo("captured");
  }

  @Test
  void shouldListALostPaymentThatMayStillArrive() throws Exception {
    FullBackup backup = backUp();
    Opened order = shop().order("Stalls-A-1");
    cluster.stripe.startProcessing(redirect(order));
    LaterSalesReport report = new LaterSalesReport(backup);
    ByteArrayOutputStream table = new ByteArrayOutputStream();

    report.write(
        StripeStatement.paymentsSince(
            cluster.settings, report.restorePoint(), cluster.leader().time()),
        table);

    assertThat(table.toString(UTF_8).lines().skip(1))
        .singleElement()
        .asString()
        .startsWith("gala," + order.order() + ",,67.50,EUR,pi_")
        .endsWith(",pending,provider,,,,0.00,0.00,ideal");
  }

  private TestShop shop() {
    return new TestShop(cluster.leader(), "gala", 600_000);
  }

  private FullBackup backUp() throws IOException, InterruptedException {
    cluster.leader().backUpTo(directory.resolve("full"));
    return new FullBackup(directory.resolve("full"));
  }

  private void payCash(Opened order) {
    String path = "/v1/events/gala/orders/" + order.order() + "/payments";
    succeeded(
        cluster.send("POST", path, cluster.leader().secretKey(), JsonObject.of("payment", "cash")));
  }

  private String redirect(Opened order) {
    return redirect(order, order.key());
  }

  /** Starts an iDEAL payment, and returns its secret. */
  private String redirect(Opened order, String keyInReturnUrl) {
    String token =
        cluster.stripe.token(
            "ideal",
            PaymentCluster.METHODS,
            FakeStripeCard.GOOD,
            "https://tickets.example/order?key=" + keyInReturnUrl);
    JsonObject card = JsonObject.of("number", token, "methods", PaymentCluster.METHODS);
    return (String)
        succeeded(shop().step(order, "payment", JsonObject.of("card", card).encode()))
            .json("approval");
  }

  private void await(BooleanSupplier condition) {
    cluster.leader().advanceUntil("the payment is finished", Duration.ofMillis(500), condition);
  }
}
