package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.ConnectionPool;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Simulated buyers who pay by card for a priced event, each placing one order after another until
 * stopped. Some cards are declined, some buyers never approve their payment, and some orders are
 * cancelled after payment.
 */
public final class CardPaymentLoad {
  private static final long HOLD_MILLIS = 20_000;
  private static final int MAX_PLACES = 3;
  private static final long LOOK_MILLIS = 250;
  private static final long REST_MILLIS = 100;

  /** Of so many who have paid, one order is cancelled. */
  private static final int CANCELLED_EVERY = 12;

  private static final String OPEN = "open";

  private final ConnectionPool pool;
  private final RetryingCaller caller;
  private final String event;
  private final Cards cards;
  private final long seed;
  private final Queue<String> orders = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean ending;

  /** The payment provider's browser API. */
  public interface Cards {
    /** A card, drawn with a number. */
    String token(long drawn);

    /** The buyer approves the payment with this secret, or leaves it. */
    void respondToChallenge(String approval);
  }

  /** The key must be the secret key of the event's workspace. */
  public CardPaymentLoad(List<URI> nodes, String key, String event, Cards cards, long seed) {
    this.pool = new ConnectionPool(nodes, key, 64);
    this.caller = new RetryingCaller(pool, BuyerRetryPolicy.PATIENT, new LoadStatistics());
    this.event = event;
    this.cards = cards;
    this.seed = seed;
  }

  public void start(int count) {
    for (int number = 0; number < count; number++) {
      SplittableRandom random = new SplittableRandom(seed * 1_000_003 + number);
      SimulatedBuyer buyer = SimulatedBuyer.withSecretKey(event, "card-" + seed + "-" + number);
      threads.add(
          Thread.ofVirtual().name("card-buyer").start(() -> buyUntilStopped(buyer, random)));
    }
  }

  /**
   * Waits until everybody has finished what they had begun.
   *
   * @return all orders that they opened, by their references
   */
  public List<String> stopAndListOrders() throws InterruptedException {
    ending = true;
    for (Thread person : threads) {
      person.join();
    }
    return List.copyOf(orders);
  }

  private void buyUntilStopped(SimulatedBuyer buyer, SplittableRandom random) {
    try {
      while (!ending) {
        buy(buyer, random);
        Thread.sleep(REST_MILLIS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void buy(SimulatedBuyer buyer, SplittableRandom random) throws InterruptedException {
    FinalReply token = caller.call(buyer.requestHoldToken(HOLD_MILLIS), random::nextDouble);
    if (!token.ok() || !buyer.readHoldToken(token.body())) {
      return;
    }
    SeatChoice seats = SeatChoice.bestAvailable(1 + random.nextInt(MAX_PLACES));
    FinalReply hold = caller.call(buyer.hold(seats), random::nextDouble);
    FinalReply opened = hold.ok() ? caller.call(buyer.openOrder(), random::nextDouble) : hold;
    if (!opened.ok() || !buyer.readOrder(opened.body())) {
      return;
    }
    orders.add(buyer.order());
    if (pay(buyer, random).equals("captured") && random.nextInt(CANCELLED_EVERY) == 0) {
      caller.call(buyer.cancelOrder(), random::nextDouble);
      caller.call(buyer.refundOrder(), random::nextDouble);
    }
  }

  /** Repeats the payment request until the order's outcome is known. */
  private String pay(SimulatedBuyer buyer, SplittableRandom random) throws InterruptedException {
    JsonObject card = new JsonObject().put("number", cards.token(random.nextLong()));
    String answered = null;
    while (true) {
      FinalReply reply = caller.call(buyer.pay(card, answered), random::nextDouble);
      if (!reply.ok()) {
        return reply.code();
      }
      JsonObject known = new JsonObject(reply.body());
      if (!known.getString("state", "").equals(OPEN)) {
        return known.getString("state", "");
      }
      String approval = known.getString("approval");
      if (approval != null) {
        cards.respondToChallenge(approval);
        answered = approval;
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  /** Reads a resource of the event; an empty object on failure. */
  JsonObject fetchEventResource(String path) throws InterruptedException {
    FinalReply reply = caller.call(LoadHttpRequest.get("/v1/events/" + event + path));
    return reply.ok() ? new JsonObject(reply.body()) : new JsonObject();
  }

  public void close() {
    pool.close();
  }
}
