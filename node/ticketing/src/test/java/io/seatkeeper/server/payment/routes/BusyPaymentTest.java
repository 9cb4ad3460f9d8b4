package io.seatkeeper.server.payment.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.WatchedProvider;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.pipeline.HttpBounds;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What buyers hear of their payment when the node has too much to do. */
@Timeout(180)
class BusyPaymentTest {
  private final CountDownLatch paying = new CountDownLatch(1);
  private final CountDownLatch full = new CountDownLatch(1);
  private final CountDownLatch answered = new CountDownLatch(1);

  @TempDir private Path directory;

  @Test
  void shouldRespondToAPayingBuyerUnderOverload() throws Exception {
    ServerConfig config = TestServer.adjustableConfig(directory).withBounds(onePlace());
    WatchedProvider watched = new WatchedProvider(1, config.node().time());
    PaymentSettings settings =
        new PaymentSettings(
            new Providers(blocking(watched), null),
            10,
            Duration.ofSeconds(20),
            Duration.ofMinutes(1));
    try (TestServer server = TestServer.start(config, settings)) {
      TestShop late = TestShop.open(server, "late", 60_000);
      Opened due = late.order("Stalls-A-1");
      assertThat(watched.payLate(late, due).json("state")).isEqualTo("refund-due");
      TestShop shop = TestShop.open(server, "show");
      Opened order = shop.order("Stalls-A-1");

      CompletableFuture<Response> paid =
          CompletableFuture.supplyAsync(() -> shop.pay(order, TestCard.SUCCEEDS));
      assertThat(paying.await(60, TimeUnit.SECONDS)).isTrue();
      CompletableFuture<Response> refunded =
          CompletableFuture.supplyAsync(() -> late.step(due, "refund", "{}"));

      assertThat(paid.get(60, TimeUnit.SECONDS).status()).isIn(200, 202);
      answered.countDown();
      assertThat(refunded.get(60, TimeUnit.SECONDS).status()).isEqualTo(200);
    }
  }

  /** Takes money only while a refund, which waits for that, has the node's one place. */
  private PaymentProvider blocking(WatchedProvider provider) {
    Card sound = new Card(TestCard.SUCCEEDS.number());
    return (PaymentProvider)
        Proxy.newProxyInstance(
            PaymentProvider.class.getClassLoader(),
            new Class<?>[] {PaymentProvider.class},
            (_, method, arguments) -> {
              if (method.getName().equals("refund")) {
                full.countDown();
                assertThat(answered.await(60, TimeUnit.SECONDS)).isTrue();
              } else if (method.getName().equals("authorise") && arguments[1].equals(sound)) {
                paying.countDown();
                assertThat(full.await(60, TimeUnit.SECONDS)).isTrue();
              }
              return method.invoke(provider, arguments);
            });
  }

  private static HttpBounds onePlace() {
    HttpBounds usual = HttpBounds.DEFAULT;
    return new HttpBounds(
        usual.requestsInProgress(),
        usual.bodyBytes(),
        1,
        usual.bodyMillis(),
        usual.causalMillis(),
        usual.watchers(),
        usual.drainMillis(),
        HttpBounds.DEFAULT.idleMillis(),
        HttpBounds.DEFAULT.proxyIdleMillis());
  }
}
