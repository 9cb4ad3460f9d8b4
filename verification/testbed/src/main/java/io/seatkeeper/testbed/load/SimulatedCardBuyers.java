package io.seatkeeper.testbed.load;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Simulated buyers who pay by card for a priced event, each placing one order after another until
 * stopped. Some cards are declined, some buyers never approve their payment, and some orders are
 * cancelled after payment.
 */
public final class SimulatedCardBuyers {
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
  private final AtomicLong requestCount = new AtomicLong();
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
  public SimulatedCardBuyers(List<URI> nodes, String key, String event, Cards cards, long seed) {
    this.pool = new ConnectionPool(nodes, key, 64);
    this.caller = new RetryingCaller(pool, BuyerRetryPolicy.PATIENT, new LoadStatistics());
    this.event = "/v1/events/" + event;
    this.cards = cards;
    this.seed = seed;
  }

  public void start(int count) {
    for (int number = 0; number < count; number++) {
      SplittableRandom random = new SplittableRandom(seed * 1_000_003 + number);
      threads.add(Thread.ofVirtual().name("card-buyer").start(() -> buyUntilStopped(random)));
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

  private void buyUntilStopped(SplittableRandom random) {
    try {
      while (!ending) {
        buy(random);
        Thread.sleep(REST_MILLIS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void buy(SplittableRandom random) throws InterruptedException {
    JsonObject wish = new JsonObject().put("holdMillis", HOLD_MILLIS);
    FinalReply token = post("/v1/hold-tokens", wish, random);
    if (!token.ok()) {
      return;
    }
    JsonObject held =
        new JsonObject().put("holdToken", new JsonObject(token.body()).getString("holdToken"));
    JsonObject best = new JsonObject().put("count", 1 + random.nextInt(MAX_PLACES));
    FinalReply hold = post(event + "/holds", held.copy().put("bestAvailable", best), random);
    FinalReply opened = hold.ok() ? post(event + "/orders", held, random) : hold;
    if (!opened.ok()) {
      return;
    }
    String order = new JsonObject(opened.body()).getString("order");
    orders.add(order);
    String state = pay(event + "/orders/" + order, random);
    if (state.equals("captured") && random.nextInt(CANCELLED_EVERY) == 0) {
      JsonObject nothing = new JsonObject();
      post(event + "/orders/" + order + "/cancellation", nothing, random);
      post(event + "/orders/" + order + "/refund", nothing, random);
    }
  }

  /** Repeats the payment request until the order's outcome is known. */
  private String pay(String order, SplittableRandom random) throws InterruptedException {
    JsonObject card = new JsonObject().put("number", cards.token(random.nextLong()));
    JsonObject body = new JsonObject().put("card", card);
    while (true) {
      FinalReply reply = post(order + "/payment", body, random);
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
        body.put("approval", approval);
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  private FinalReply post(String path, JsonObject body, SplittableRandom random)
      throws InterruptedException {
    String key = "card-%d-%d".formatted(seed, requestCount.incrementAndGet());
    return caller.call(LoadHttpRequest.post(path, key, body.encode()), random::nextDouble);
  }

  /** Reads a resource of the event; an empty object on failure. */
  JsonObject fetchEventResource(String path) throws InterruptedException {
    FinalReply reply = caller.call(LoadHttpRequest.get(event + path), () -> 0.5);
    return reply.ok() ? new JsonObject(reply.body()) : new JsonObject();
  }

  public void close() {
    pool.close();
  }
}
