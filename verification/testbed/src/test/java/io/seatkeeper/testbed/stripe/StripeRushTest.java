package io.seatkeeper.testbed.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More buyers pay at once than the account may make calls, on two nodes that share it. */
@Tag("integration")
class StripeRushTest {
  private static final int BUYERS = 1_000;
  private static final int EARLY_BUYERS = 20;
  private static final int CALLS_PER_SECOND = 250;
  private static final StripeKeys KEYS = new StripeKeys("sk_live_a", "pk_live_b");

  /**
   * The first payments of a JVM take seconds to load their classes. All whose turn came meanwhile
   * would arrive in the same moment, whatever their pace was.
   */
  @BeforeAll
  static void warmUp() throws Exception {
    try (FakeStripeServer fakeStripeServer = new FakeStripeServer(KEYS.secret())) {
      StripeProvider node = node(fakeStripeServer);
      for (int buyer = 0; buyer < EARLY_BUYERS; buyer++) {
        buy(fakeStripeServer, node, "early-" + buyer);
      }
    }
  }

  @Test
  void shouldServeEverybodyInARush() throws Exception {
    try (FakeStripeServer fakeStripeServer = new FakeStripeServer(KEYS.secret());
        ExecutorService buyers = Executors.newVirtualThreadPerTaskExecutor()) {
      fakeStripeServer.limit(CALLS_PER_SECOND);
      List<StripeProvider> nodes = List.of(node(fakeStripeServer), node(fakeStripeServer));
      List<Future<Standing>> payments = new ArrayList<>();
      for (int buyer = 0; buyer < BUYERS; buyer++) {
        StripeProvider node = nodes.get(buyer % nodes.size());
        String order = "order-" + buyer;
        payments.add(buyers.submit(() -> buy(fakeStripeServer, node, order)));
      }

      for (Future<Standing> payment : payments) {
        assertThat(payment.get()).isInstanceOf(Taken.class);
      }
      long needed = 3L * BUYERS;
      assertThat(fakeStripeServer.calls().size() - needed)
          .as("refused calls")
          .isLessThan(needed / 2);
    }
  }

  private static StripeProvider node(FakeStripeServer fakeStripeServer) {
    return new StripeProvider(
        StripeSettings.of(KEYS)
            .withUrls(fakeStripeServer.url(), fakeStripeServer.url())
            .withRateLimit(CALLS_PER_SECOND, Duration.ofMinutes(1)),
        new Scheduler(TimeSource.SYSTEM));
  }

  /** As the order's page does: it asks again in a moment while nothing is decided. */
  private static Standing buy(FakeStripeServer fakeStripeServer, StripeProvider node, String order)
      throws InterruptedException {
    Card card = new Card(fakeStripeServer.token(FakeStripeCard.GOOD));
    Standing standing = node.authorise(charge(order, ""), card);
    while (standing instanceof Pending) {
      TimeUnit.MILLISECONDS.sleep(100);
      standing = node.authorise(charge(order, ""), card);
    }
    return node.capture(charge(order, ((Standing.Authorised) standing).payment()));
  }

  private static Charge charge(String order, String payment) {
    return new Charge(
        new OrderName("gala", order), Mode.LIVE, "id-" + order, "EUR", 4500, payment, 600_000);
  }
}
