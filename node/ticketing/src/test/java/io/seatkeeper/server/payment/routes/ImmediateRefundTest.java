package io.seatkeeper.server.payment.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.WatchedProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Corrections and cancellations that refund in the same request. */
class ImmediateRefundTest {
  private static final String CANCEL = "cancellation-with-refund";
  private static final String RETURN =
      "{\"returned\":[{\"label\":\"Stalls-A-1\"}],\"refund\":true}";

  @TempDir private static Path directory;
  private static WatchedProvider provider;
  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    provider = new WatchedProvider(0);
    server =
        TestServer.start(
            TestServer.config(directory), PaymentSettings.with(new Providers(provider, null)));
  }

  @Test
  void shouldRefundARepeatedCorrectionOnce() {
    TestShop shop = TestShop.open(server, "repeated");
    Opened order = shop.buy("Stalls-A-1", "Stalls-A-2");
    String path = shop.path("/orders/" + order.order() + "/corrections");
    int before = provider.calls(WatchedProvider.Call.REFUND);

    for (int attempt = 0; attempt < 2; attempt++) {
      Response changed =
          succeeded(
              server.send(
                  "POST",
                  path,
                  server.secretKey(),
                  RETURN,
                  Map.of("Idempotency-Key", "the-same-correction")));
      assertThat(changed.number("refunded")).isEqualTo(6650);
      assertThat(changed.number("refundDue")).isZero();
    }

    assertThat(provider.calls(WatchedProvider.Call.REFUND)).isEqualTo(before + 1);
  }

  @Test
  void shouldLeaveARefundDueUnlessItIsRequested() {
    TestShop shop = TestShop.open(server, "unasked");

    Response changed = shop.step(shop.buy("Stalls-A-1"), "corrections", "{\"allowance\":300}");

    assertThat(changed.number("refundDue")).isEqualTo(300);
  }

  @Test
  void shouldCancelAndRefund() {
    TestShop shop = TestShop.open(server, "cancelled");

    Response cancelled = shop.step(shop.buy("Stalls-A-1"), CANCEL, "{}");

    assertThat(cancelled.json("state")).isEqualTo("refunded");
    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
  }

  @Test
  void shouldLeaveAPaymentMadeElsewhereDue() {
    TestShop shop = TestShop.open(server, "elsewhere");
    Opened order = shop.order("Stalls-A-1");
    succeeded(shop.step(order, "payments", "{\"payment\":\"own-1\"}"));

    assertThat(succeeded(shop.step(order, CANCEL, "{}")).json("state")).isEqualTo("refund-due");
  }

  @Test
  void shouldKeepTheChangeWhenTheProviderDoesNotRespond() {
    TestShop shop = TestShop.open(server, "silent");
    Opened order = shop.buy("Stalls-A-1", "Stalls-A-2");
    provider.silentAfter(WatchedProvider.Call.REFUND);

    Response changed = shop.step(order, "corrections", RETURN);
    provider.revive();

    assertThat(succeeded(changed).number("refundDue")).isEqualTo(6650);
    assertThat(shop.step(order, "refund", "{}").number("refunded")).isEqualTo(6650);
  }
}
