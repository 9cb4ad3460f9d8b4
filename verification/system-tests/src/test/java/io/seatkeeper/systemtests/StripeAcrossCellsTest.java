package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.systemtests.TwoCells.open;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Payments that are still open at Stripe when their event moves. Webhooks go to its old cell. */
@Timeout(120)
@Tag("integration")
class StripeAcrossCellsTest {
  private static final String SECRET = "whsec_standin";
  private static final StripeKeys KEYS =
      new StripeKeys("sk_test_standin", "pk_test_standin", List.of(SECRET));

  @AutoClose private static TwoCells cells;
  @AutoClose private static FakeStripeServer stripe;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    stripe = new FakeStripeServer(KEYS.secret());
    StripeSettings settings = StripeSettings.of(KEYS).withUrls(stripe.url(), stripe.url());
    cells =
        new TwoCells(
            folder, 1, null, time -> StripeProvider.settings(settings, new Scheduler(time)));
    stripe.setWebhook(
        URI.create("http://127.0.0.1:" + cells.eu.port() + "/v1/payments/webhook"), SECRET);
  }

  @Test
  void shouldCaptureAPaymentThatIsApprovedAfterTheMove() {
    TestShop shop = open(cells.eu, "approved", "europe");
    Opened order = shop.order("Stalls-A-1");
    String secret =
        pay(shop, order, FakeStripeCard.APPROVED)
            .body()
            .replaceAll("(?s).*\"(pi_\\w+_secret\\w*)\".*", "$1");
    cells.eu.moveToCell("approved", "us");

    assertThat(stripe.approve(secret, true)).as(secret).isTrue();

    Until.holds("it is paid", () -> shop.state(order).equals("captured"));
    assertThat(stripe.taken(order.order())).isEqualTo(shop.getAsShop(order).number("total"));
  }

  @Test
  void shouldRefundAPaymentFromBeforeTheMove() {
    TestShop shop = open(cells.eu, "refunded", "europe");
    Opened order = shop.order("Stalls-A-1");
    pay(shop, order, FakeStripeCard.GOOD);
    succeeded(shop.step(order, "cancellation", "{}"));
    cells.eu.moveToCell("refunded", "us");

    succeeded(shop.step(order, "refund", "{}"));

    assertThat(shop.state(order)).isEqualTo("refunded");
    assertThat(stripe.taken(order.order())).isZero();
  }

  @Test
  void shouldListADisputeOnceUntilItIsDecided() {
    TestShop shop = open(cells.eu, "disputed", "europe");
    Opened order = shop.order("Stalls-A-1");
    pay(shop, order, FakeStripeCard.DISPUTED);
    Until.holds("it is disputed", () -> !cells.eu.get("/v1/disputes").list("items").isEmpty());
    cells.eu.moveToCell("disputed", "us");

    stripe.closeDispute(order.order(), true);

    Until.holds("it is won", () -> cells.eu.get("/v1/disputes").body().contains("\"won\""));
    assertThat(TwoCells.column(cells.us.get("/v1/disputes"), "order"))
        .containsExactly(order.order());
  }

  private static Response pay(TestShop shop, Opened order, FakeStripeCard card) {
    return succeeded(
        shop.step(
            order,
            "payment",
            JsonObject.of("card", Map.of("number", stripe.token(card))).encode()));
  }
}
