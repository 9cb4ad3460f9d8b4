package io.seatkeeper.testbed.payments;

import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.SeatChoice;
import io.seatkeeper.testbed.load.SimulatedBuyer;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAccumulator;
import org.jspecify.annotations.Nullable;

/**
 * Buyers who keep the payment queue filled: whenever one has paid or left for the bank, the next
 * one buys a seat on the same connection.
 */
final class StripeRushLoad {
  static final int ORDERS_PER_EVENT = 5_000;
  static final List<String> OFFERED = List.of("ideal");

  /** The length of the queue that the buyers keep up. */
  private static final Duration QUEUE = Duration.ofSeconds(2);

  private static final int CALLS_PER_PAYMENT = 3;
  private static final int READERS = 64;
  private static final Duration POLL = Duration.ofSeconds(1);

  /** A buyer gives up after this many requests, and the order counts as wrong. */
  private static final int MAX_POLLS = 180;

  private final FakeStripeServer stripe;
  private final StripeBench.Nodes nodes;
  private final StripeBench.Options options;
  private final StripeBench.Method method;
  private final List<String> events;
  private final Map<String, Long> totals = new ConcurrentHashMap<>();
  private final AtomicInteger paymentCount = new AtomicInteger();
  private final AtomicInteger paid = new AtomicInteger();
  private final AtomicInteger redirected = new AtomicInteger();
  private final LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);
  private final AtomicReference<@Nullable OnSaleException> failure = new AtomicReference<>();
  private final List<EventSetup> connections = new ArrayList<>();
  private final BlockingQueue<EventSetup> readers = new LinkedBlockingQueue<>();
  private final ExecutorService payers = Executors.newVirtualThreadPerTaskExecutor();
  private final ExecutorService waiters = Executors.newVirtualThreadPerTaskExecutor();
  private volatile boolean ending;

  @FunctionalInterface
  private interface Errand {
    void run() throws OnSaleException, InterruptedException;
  }

  StripeRushLoad(
      FakeStripeServer stripe,
      StripeBench.Nodes nodes,
      StripeBench.Options options,
      StripeBench.Method method,
      List<String> events) {
    this.stripe = stripe;
    this.nodes = nodes;
    this.options = options;
    this.method = method;
    this.events = events;
  }

  /** The number of buyers who are paying at any moment. */
  static int count(StripeBench.Options options) {
    Duration timePerPayment = StripeBench.LATENCY.multipliedBy(CALLS_PER_PAYMENT).plus(QUEUE);
    return (int) (options.limit() * timePerPayment.toMillis() / 1_000);
  }

  void start() throws InterruptedException {
    for (int number = 0; number < READERS; number++) {
      readers.add(connect(number));
    }
    int count = count(options);
    for (int number = 0; number < count; number++) {
      EventSetup connection = connect(number);
      spawn(
          payers,
          () -> {
            while (!ending) {
              buy(connection);
            }
          });
      // Nodes that are still cold would reject all buyers arriving in the same moment.
      Thread.sleep(QUEUE.dividedBy(count));
    }
  }

  private EventSetup connect(int number) {
    EventSetup connection =
        new EventSetup(nodes.urls().get(number % options.entrances()), nodes.secretKey());
    connections.add(connection);
    return connection;
  }

  private void spawn(ExecutorService threads, Errand errand) {
    threads.execute(() -> {
      try {
        errand.run();
      } catch (OnSaleException e) {
        failure.compareAndSet(null, e);
        ending = true;
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private void buy(EventSetup node) throws OnSaleException, InterruptedException {
    String event = events.get(paymentCount.getAndIncrement() % events.size());
    SimulatedBuyer buyer = SimulatedBuyer.withSecretKey(event, UUID.randomUUID().toString());
    JsonObject order = purchase(node, buyer);
    if (order == null) {
      return;
    }
    totals.put(order.getString("order"), order.getLong("total"));
    JsonObject card = card();
    for (int polls = 0; mayAsk(polls); polls++) {
      JsonObject answer = new JsonObject(node.send(buyer.pay(card, null)));
      String approval = answer.getString("approval");
      if (approval != null) {
        if (abandonsNext()) {
          totals.remove(order.getString("order"));
        } else {
          spawn(waiters, () -> payAtBank(buyer, approval));
        }
        return;
      }
      if (isOver(answer)) {
        return;
      }
      Thread.sleep(POLL);
    }
  }

  /** Returns null if an overloaded node keeps turning the buyer away, which lowers the figure. */
  private @Nullable JsonObject purchase(EventSetup node, SimulatedBuyer buyer)
      throws OnSaleException, InterruptedException {
    try {
      String body = node.send(buyer.startPurchase(SeatChoice.bestAvailable(1)));
      buyer.readOrder(body);
      return new JsonObject(body).getJsonObject("order");
    } catch (OnSaleException e) {
      if (totals.isEmpty()) {
        throw e;
      }
      Thread.sleep(POLL);
      return null;
    }
  }

  private boolean mayAsk(int polls) {
    return polls < MAX_POLLS && failure.get() == null;
  }

  private JsonObject card() {
    return switch (method) {
      case CARD -> JsonObject.of("number", stripe.token(FakeStripeCard.GOOD));
      case REDIRECT ->
          JsonObject.of(
              "number", stripe.token("ideal", OFFERED, FakeStripeCard.GOOD), "methods", OFFERED);
    };
  }

  private void payAtBank(SimulatedBuyer buyer, String approval)
      throws OnSaleException, InterruptedException {
    Thread.sleep(StripeBench.AT_BANK);
    stripe.approve(approval, true);
    long approvedNanos = System.nanoTime();
    for (int polls = 0; mayAsk(polls) && !isOver(read(buyer)); polls++) {
      Thread.sleep(POLL);
    }
    longestNanos.accumulate(System.nanoTime() - approvedNanos);
  }

  /** Spreads those who abandon their payment evenly among the others. */
  private boolean abandonsNext() {
    return redirected.incrementAndGet() * options.abandonPercent() % 100 < options.abandonPercent();
  }

  /** The longest time from a payment at the bank until its order showed it. */
  Duration longestConfirmation() {
    return Duration.ofNanos(longestNanos.get());
  }

  private JsonObject read(SimulatedBuyer buyer) throws OnSaleException, InterruptedException {
    EventSetup node = readers.take();
    try {
      return new JsonObject(node.send(buyer.fetchOrder()));
    } finally {
      readers.add(node);
    }
  }

  /** Whether the buyer stops asking. Counts the order if it is paid. */
  private boolean isOver(JsonObject order) {
    String state = order.getString("state");
    if (state.equals("captured")) {
      paid.incrementAndGet();
    }
    return !state.equals("open") && !state.equals("confirmed");
  }

  /** The number of buyers who have seen their order paid. */
  int paidCount() {
    return paid.get();
  }

  /**
   * Lets everybody finish, and returns each order's total.
   *
   * @throws OnSaleException if a node has rejected a request
   */
  Map<String, Long> finish() throws OnSaleException {
    ending = true;
    payers.close();
    waiters.close();
    connections.forEach(EventSetup::close);
    OnSaleException first = failure.get();
    if (first != null) {
      throw first;
    }
    return Map.copyOf(totals);
  }
}
