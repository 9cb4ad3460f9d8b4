package io.seatkeeper.testbed.stripe;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kinds of dispute, on a node that polls the fake Stripe's events. */
class StripeDisputeTest {
  private static final StripeKeys KEYS = new StripeKeys("sk_test_disputes", "pk_test_disputes");
  private static final long TOTAL = 6750;

  @TempDir private static Path directory;
  @AutoClose private static FakeStripeServer stripe;
  @AutoClose private static TestServer server;
  private static int events;

  private TestShop shop;

  @BeforeAll
  static void start() throws IOException {
    stripe = new FakeStripeServer(KEYS.secret());
    StripeSettings settings =
        StripeSettings.of(KEYS)
            .withFake(stripe.url())
            .withRateLimit(100_000, Duration.ofDays(1))
            .withEventPollInterval(Duration.ofMillis(20));
    server =
        TestServer.start(
            TestServer.adjustableConfig(directory),
            StripeProvider.settings(settings, new Scheduler(TimeSource.SYSTEM)));
  }

  @BeforeEach
  void openEvent() {
    shop = TestShop.open(server, "gala-" + ++events);
  }

  private Opened buy() {
    Opened order = shop.order("Stalls-A-1");
    JsonObject card = JsonObject.of("number", stripe.token(FakeStripeCard.GOOD));
    succeeded(shop.step(order, "payment", JsonObject.of("card", card).encode()));
    Until.holds("it is paid", () -> shop.state(order).equals("captured"));
    return order;
  }

  /** The kind and the state in the list of disputes. */
  private static Optional<String> listed(Opened order) {
    return new JsonObject(server.get("/v1/disputes").body())
        .getJsonArray("items").stream()
            .map(JsonObject.class::cast)
            .filter(dispute -> dispute.getString("order").equals(order.order()))
            .map(dispute -> dispute.getString("kind") + " " + dispute.getString("state"))
            .findAny();
  }

  private static String dispute(Opened order, FakeStripeDispute stage) {
    Optional<String> before = listed(order);
    stripe.dispute(order.order(), stage);
    Until.holds("the list has changed", () -> !listed(order).equals(before));
    return listed(order).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "INQUIRY, inquiry open, true",
    "INQUIRY_CLOSED, inquiry won, true",
    "CHARGEBACK, chargeback open, true",
    "BLOCKED, prevented won, true",
    "RESOLVED, prevented lost, false",
    "RESOLVED_WITHOUT_WITHDRAWAL, prevented lost, false"
  })
  void shouldOweARefundUnlessTheDisputeHasRepaidTheBuyer(
      FakeStripeDispute stage, String shown, boolean owed) {
    Opened order = buy();
    succeeded(shop.step(order, "cancellation", "{}"));

    assertThat(dispute(order, stage)).isEqualTo(shown);
    assertThat(shop.getAsShop(order).number("refundDue")).isEqualTo(owed ? TOTAL : 0);
  }

  @Test
  void shouldRefundDuringAnInquiry() {
    Opened order = buy();
    dispute(order, FakeStripeDispute.INQUIRY);
    succeeded(shop.step(order, "cancellation", "{}"));

    succeeded(shop.step(order, "refund", "{}"));

    assertThat(stripe.taken(order.order())).isZero();
  }

  @Test
  void shouldNotCountAResolutionThatWasMadeAsARefund() {
    Opened order = buy();
    stripe.refund(order.order(), TOTAL);

    assertThat(dispute(order, FakeStripeDispute.RESOLVED_WITHOUT_WITHDRAWAL))
        .isEqualTo("prevented won");
  }

  @Test
  void shouldShowThatAnInquiryHasBecomeAChargeback() {
    Opened order = buy();
    dispute(order, FakeStripeDispute.INQUIRY_CLOSED);

    assertThat(dispute(order, FakeStripeDispute.CHARGEBACK)).isEqualTo("chargeback open");
  }
}
