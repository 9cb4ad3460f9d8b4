package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * 200 buyers a second want to pay where Stripe's stand-in takes 25 calls of a kind a second. Time
 * runs faster here: for nodes, buyers, orders and the stand-in alike.
 *
 * <p>{@code -Dseatkeeper.seconds=60} has them come for a minute, {@code -Dseatkeeper.speed=1} in
 * real time.
 */
@Tag("integration")
class PaymentRushTest {
  private static final int CALLS_PER_SECOND = 25;
  private static final PaymentClock CLOCK =
      new PaymentClock(TimeSource.SYSTEM, Integer.getInteger("seatkeeper.speed", 5));
  private static final int BUYERS_PER_SECOND = 200;
  private static final int SECONDS = Integer.getInteger("seatkeeper.seconds", 10);
  private static final int NODES = Integer.getInteger("seatkeeper.nodes", 3);
  private static final int TOTAL = 5000;
  private static final int WARM = 60;
  private static final long PAY_MILLIS = 600_000;
  private static final long TIMEOUT_MILLIS = 5_000;
  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final StripeKeys KEYS = new StripeKeys("sk_test_a", "pk_test_b");

  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  private final List<PaymentProcessor> nodes = new ArrayList<>();
  private final AtomicInteger told = new AtomicInteger();
  private FakeStripeServer fakeStripeServer;
  private Thread time;

  /** A buyer's end. */
  private record Bought(OrderName order, OrderState state, long waitedMillis) {}

  @BeforeEach
  void start() throws IOException {
    fakeStripeServer = new FakeStripeServer(KEYS.secret());
    fakeStripeServer.limit(CALLS_PER_SECOND, CLOCK::nanos);
    StripeSettings settings =
        StripeSettings.of(KEYS)
            .withUrls(fakeStripeServer.url(), fakeStripeServer.url())
            .withRateLimit(CALLS_PER_SECOND, Duration.ofMinutes(1));
    for (int node = 0; node < NODES; node++) {
      Providers providers =
          new Providers(
              new StripeProvider(settings, new Scheduler(TimeSource.SYSTEM), CLOCK), null);
      nodes.add(
          new PaymentProcessor(fixture, PaymentSettings.with(providers), TimeSource.SYSTEM, CLOCK));
    }
    warmUp();
    time = Thread.ofPlatform().daemon().start(this::passTime);
  }

  @AfterEach
  void stop() throws InterruptedException {
    time.interrupt();
    time.join();
    nodes.forEach(PaymentProcessor::close);
    fakeStripeServer.close();
  }

  /** The first payments of a process take long: time runs too fast for them. */
  private void warmUp() {
    for (int payment = 0; payment < WARM; payment++) {
      OrderName order = fixture.openFor(PAY_MILLIS, 1_000_000 + payment, fixture.firstEvent());
      nodes
          .get(payment % NODES)
          .pay(order, new Card(fakeStripeServer.token(FakeStripeCard.GOOD)))
          .join();
    }
  }

  private void passTime() {
    long last = millis();
    try {
      while (true) {
        CLOCK.pause(TimeUnit.MILLISECONDS.toNanos(200));
        long now = millis();
        fixture.pass(now - last);
        last = now;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static long millis() {
    return TimeUnit.NANOSECONDS.toMillis(CLOCK.nanos());
  }

  @Test
  void shouldServeEverybodyInTheirOrdersTime() throws Exception {
    List<Bought> all = rush();

    assertThat(all).allMatch(bought -> bought.state == OrderState.CAPTURED);
    Map<String, Long> taken = fakeStripeServer.taken();
    assertThat(taken).hasSize(all.size() + WARM).doesNotContainValue(0L);
    assertThat(taken.values()).allMatch(amount -> amount == TOTAL);
    long longest = all.stream().mapToLong(Bought::waitedMillis).max().orElseThrow();
    long min = TimeUnit.SECONDS.toMillis(all.size() / CALLS_PER_SECOND - SECONDS);
    assertThat(longest).as("there was a line").isGreaterThan(min / 2);
  }

  private List<Bought> rush() throws Exception {
    List<Future<Bought>> buyers = new ArrayList<>();
    long startMillis = millis();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int buyer = 0; buyer < BUYERS_PER_SECOND * SECONDS; buyer++) {
        int number = buyer;
        long atMillis = startMillis + number * 1000L / BUYERS_PER_SECOND;
        buyers.add(threads.submit(() -> buy(number, atMillis)));
      }
    }
    List<Bought> all = new ArrayList<>();
    for (Future<Bought> buyer : buyers) {
      all.add(buyer.get());
    }
    System.out.printf(
        "%,d buyers in %d s: %s, the last after %d s; %,d calls, %,d of them refused;"
            + " %,d times somebody heard that it would be too late%n",
        all.size(),
        SECONDS,
        all.stream().collect(Collectors.groupingBy(Bought::state, Collectors.counting())),
        all.stream().mapToLong(Bought::waitedMillis).max().orElseThrow() / 1000,
        fakeStripeServer.calls().size(),
        fakeStripeServer.rateLimitedCount(),
        told.get());
    return all;
  }

  /** As the order's page does behind a load balancer: each time, another node may be asked. */
  private Bought buy(int number, long atMillis) throws Exception {
    SplittableRandom random = new SplittableRandom(number);
    CLOCK.pause(TimeUnit.MILLISECONDS.toNanos(atMillis - millis()));
    OrderName order = fixture.openFor(PAY_MILLIS, number + 1, fixture.firstEvent());
    Card card = new Card(fakeStripeServer.token(FakeStripeCard.GOOD));
    long startMillis = millis();
    OrderState state = fixture.order(order).state();
    while (state == OrderState.OPEN) {
      PaymentProcessor node = nodes.get(random.nextInt(nodes.size()));
      try {
        Future<Standing> flight = node.pay(order, card);
        if (!node.isQueued(order)) {
          flight.get(CLOCK.realNanos(TIMEOUT_MILLIS * 1_000_000), TimeUnit.NANOSECONDS);
        }
      } catch (TimeoutException | ExecutionException _) {
        // The page asks again, too.
      } catch (ProblemException _) {
        told.incrementAndGet();
      }
      state = fixture.order(order).state();
      PaymentQueuePosition line = node.queuePosition(order);
      long pauseMillis = line == null ? 1_000 : Math.clamp(line.waitMillis() / 3, 1_000, 10_000);
      CLOCK.pause(state == OrderState.OPEN ? TimeUnit.MILLISECONDS.toNanos(pauseMillis) : 0);
    }
    long waitedMillis = millis() - startMillis;
    while (state == OrderState.CONFIRMED) {
      // The money is taken by who has begun with that, or by the settler.
      CLOCK.pause(SETTLE_NANOS);
      nodes.getFirst().reconcile(order);
      state = fixture.order(order).state();
    }
    return new Bought(order, state, waitedMillis);
  }
}
