package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.ClusterTransport;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends a buyer back until the sale is over. The buyer gets a token, holds chosen or best available
 * places, thinks, and then pays, changes their mind, abandons the hold or pays too late.
 */
final class ShoppingLoop implements Runnable {
  private static final int HOLD_ATTEMPTS = 4;
  private static final int GONE = 410;

  /** Longer than the history check lets an engine delay a hold's expiry. */
  private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(4);

  private static final long LOOK_MILLIS = 100;

  /** Outlasts a node's restart, but soon frees the seats of an order that was left open. */
  private static final long PAY_MILLIS = 30_000;

  private final int number;
  private final String run;
  private final SimulatedBuyer buyer;
  private final Sale sale;
  private final SplittableRandom random;
  private final BuyerBackoff buyerBackoff;
  private final RetryingCaller caller;
  private final ConsistencyReadProbe readProbe;
  private final @Nullable SimulatedQueueVisitor queueVisitor;
  private int orders;
  private boolean tokenEnded;

  /**
   * The state shared by all buyers of a run.
   *
   * @param queue null without a waiting room
   */
  record Sale(
      SeatMapPoller map,
      SeatChooser chooser,
      BuyerPacer pacer,
      BuyerProfile profile,
      BookingLedger ledger,
      NewestCausalToken newest,
      LoadStatistics statistics,
      HistoryRecorder history,
      String holdTokensPath,
      @Nullable QueuePoller queue,
      boolean withOrders) {}

  /** A hold, with its deadline on this machine's clock. */
  private record ActiveHold(String token, List<ObjectQuantity> places, long deadlineNanos) {}

  ShoppingLoop(int number, String run, String event, Sale sale, ClusterTransport line, long seed) {
    this.number = number;
    this.run = run;
    this.buyer = SimulatedBuyer.withSecretKey(event, run + "-" + number);
    this.sale = sale;
    this.random = new SplittableRandom(seed);
    this.buyerBackoff = new BuyerBackoff(sale.pacer(), BuyerRetryPolicy.PATIENT);
    this.caller =
        new RetryingCaller(line, BuyerRetryPolicy.PATIENT, sale.statistics(), buyerBackoff);
    this.readProbe = new ConsistencyReadProbe(number, event, caller, sale.history(), ~seed);
    QueuePoller watched = sale.queue();
    this.queueVisitor =
        watched == null
            ? null
            : new SimulatedQueueVisitor(
                event, sale.pacer(), watched, caller, buyerBackoff, random.nextLong());
  }

  @Override
  public void run() {
    try {
      while (sale.pacer().awaitAdmission()) {
        try {
          shop();
        } finally {
          sale.pacer().releaseSlot();
        }
        buyerBackoff.awaitNextVisit();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void shop() throws InterruptedException {
    LoadHttpRequest request = buyer.requestHoldToken(sale.profile().holdMillis());
    FinalReply reply = queueVisitor == null ? call(request) : enterThroughQueue(queueVisitor);
    if (reply == null) {
      return;
    }
    sale.statistics().recordOutcome(reply);
    boolean admitted = buyer.readHoldToken(reply.ok() ? reply.body() : "");
    String token = buyer.holdToken();
    recordWrite("token", request, token, "", List.of(), List.of(), reply);
    if (!admitted) {
      return;
    }
    long leaseMillis = parseBody(reply).getLong("remainingMillis", sale.profile().holdMillis());
    long deadlineNanos = reply.endNanos() + TimeUnit.MILLISECONDS.toNanos(leaseMillis);
    buyerBackoff.setTokenExpiry(deadlineNanos);
    List<ObjectQuantity> places = hold(token);
    if (!places.isEmpty()) {
      bookOrAbandon(new ActiveHold(token, places, deadlineNanos));
    } else if (queueVisitor != null) {
      // Others wait for a place inside.
      endToken(new ActiveHold(token, places, deadlineNanos));
    }
  }

  private @Nullable FinalReply enterThroughQueue(SimulatedQueueVisitor line)
      throws InterruptedException {
    FinalReply reply = line.joinAndEnter();
    if (reply != null) {
      sale.history().beginRequest();
    }
    return reply;
  }

  /** Tries to hold until something is held, or the buyer has had enough. */
  private List<ObjectQuantity> hold(String token) throws InterruptedException {
    int party = BuyerProfile.randomPartySize(random);
    int taste = random.nextInt(100);
    tokenEnded = false;
    for (int attempt = 0;
        attempt < HOLD_ATTEMPTS
            && !tokenEnded
            && !buyerBackoff.hasAbandonedVisit()
            && !sale.pacer().isClosed();
        attempt++) {
      SeatMapSnapshot snapshot = sale.map().latestSnapshot();
      boolean ending = isNearlySoldOut(snapshot);
      boolean best = attempt == 0 && taste < sale.profile().bestPercent() && !ending;
      boolean stand =
          attempt < 2
              && taste >= 100 - sale.profile().areaPercent()
              && snapshot.openAreaCount() > 0;
      List<ObjectQuantity> wanted =
          best
              ? List.of()
              : stand
                  ? sale.chooser().chooseArea(snapshot, random, party)
                  : sale.chooser().choose(snapshot, random, party, !ending);
      if (!best && wanted.isEmpty()) {
        return List.of();
      }
      List<ObjectQuantity> held =
          best ? holdBest(token, party) : hold("hold", token, wanted, SeatChoice.objects(wanted));
      if (!held.isEmpty()) {
        return held;
      }
    }
    return List.of();
  }

  private List<ObjectQuantity> holdBest(String token, int party) throws InterruptedException {
    JsonObject best = new JsonObject().put("count", party);
    if (random.nextBoolean()) {
      best.put("fallbacks", new JsonArray().add("scattered").add("acrossSections").add("area"));
    }
    return hold("best", token, List.of(), SeatChoice.of(JsonObject.of("bestAvailable", best)));
  }

  private List<ObjectQuantity> hold(
      String operation, String token, List<ObjectQuantity> requestedPlaces, SeatChoice seats)
      throws InterruptedException {
    LoadHttpRequest request = buyer.hold(seats);
    FinalReply reply = callEvent(request);
    sale.statistics().recordHold(reply);
    tokenEnded = reply.status() == GONE;
    List<ObjectQuantity> held =
        reply.ok()
            ? ObjectQuantity.parse(parseBody(reply).getJsonArray("objects", new JsonArray()))
            : List.of();
    recordWrite(operation, request, token, "", requestedPlaces, held, reply);
    readProbe.maybeReadObject(held.isEmpty() ? requestedPlaces : held, token, "");
    return held;
  }

  private void bookOrAbandon(ActiveHold held) throws InterruptedException {
    int mood = random.nextInt(100);
    boolean ending = isNearlySoldOut(sale.map().latestSnapshot());
    if (!ending && mood < sale.profile().abandonPercent()) {
      think(sale.profile().thinkMillis());
      switch (random.nextInt(3)) {
        case 0 -> release(held);
        case 1 -> endToken(held);
        default -> {
          // Walks away: the hold ends by itself.
        }
      }
      return;
    }
    int late = 100 - sale.profile().latePercent();
    if (ending || mood < late - sale.profile().ditherPercent()) {
      think(ending ? Math.min(50, sale.profile().thinkMillis()) : sale.profile().thinkMillis());
    } else if (mood < late) {
      long leftNanos = held.deadlineNanos() - System.nanoTime();
      Thread.sleep(
          TimeUnit.NANOSECONDS.toMillis(Math.max(0, (long) (leftNanos * randomAround(1.0, 0.05)))));
    } else if (!isStillOpenAfter(held.deadlineNanos() + LATE_NANOS)) {
      return;
    }
    if (sale.withOrders()) {
      orderAndPay(held);
    } else {
      book(held);
    }
  }

  /** Waits until a moment; false when the sale is over before. */
  private boolean isStillOpenAfter(long nanos) throws InterruptedException {
    while (System.nanoTime() - nanos < 0 && !sale.pacer().isClosed()) {
      Thread.sleep(LOOK_MILLIS);
    }
    return !sale.pacer().isClosed();
  }

  private void book(ActiveHold held) throws InterruptedException {
    String order = run + "-" + number + "-o" + ++orders;
    LoadHttpRequest request = buyer.book(SeatChoice.objects(held.places()), order);
    sale.ledger().recordRequest(order, held.places());
    FinalReply reply = callEvent(request);
    sale.ledger().recordOutcome(order, reply.verdict());
    sale.statistics().recordBooking(reply);
    List<ObjectQuantity> saw = reply.ok() ? held.places() : List.of();
    recordWrite("book", request, order, held.token(), held.places(), saw, reply);
    readProbe.maybeReadObject(held.places(), held.token(), order);
  }

  private void orderAndPay(ActiveHold held) throws InterruptedException {
    FinalReply reply = callEvent(buyer.openOrder(PAY_MILLIS));
    sale.statistics().recordOutcome(reply);
    if (!reply.ok() || !buyer.readOrder(reply.body())) {
      return;
    }
    String order = buyer.order();
    sale.ledger().recordRequest(order, held.places());
    String state;
    do {
      // The node answers a slow payment after some seconds, with the order still open.
      reply = callEvent(buyer.payWithTestCard(BuyerProfile.sampleContact(number)));
      state = parseBody(reply).getString("state", "");
    } while (state.equals("open") && sale.pacer().sleepUnlessClosed(LOOK_MILLIS));
    if (state.equals("confirmed") || state.equals("captured")) {
      sale.ledger().recordOutcome(order, FinalReply.Verdict.OK);
      sale.statistics().recordBooking(reply);
    } else {
      sale.statistics().recordOutcome(reply);
      if (state.equals("failed") || state.equals("expired")) {
        sale.ledger().recordOutcome(order, FinalReply.Verdict.FAILED);
      }
    }
  }

  private void release(ActiveHold held) throws InterruptedException {
    LoadHttpRequest request = buyer.release(SeatChoice.objects(held.places()));
    FinalReply reply = callEvent(request);
    sale.statistics().recordOutcome(reply);
    recordWrite("release", request, held.token(), "", held.places(), List.of(), reply);
    readProbe.maybeReadObject(held.places(), held.token(), "");
  }

  private void endToken(ActiveHold held) throws InterruptedException {
    LoadHttpRequest request = LoadHttpRequest.delete(sale.holdTokensPath() + held.token());
    FinalReply reply = call(request);
    sale.statistics().recordOutcome(reply);
    recordWrite("end", request, held.token(), "", held.places(), List.of(), reply);
  }

  private FinalReply callEvent(LoadHttpRequest request) throws InterruptedException {
    FinalReply reply = call(request);
    sale.newest().update(reply.causalToken());
    readProbe.updateCausalToken(reply.causalToken());
    return reply;
  }

  private void recordWrite(
      String operation,
      LoadHttpRequest request,
      String subject,
      String holdToken,
      List<ObjectQuantity> requestedPlaces,
      List<ObjectQuantity> saw,
      FinalReply reply)
      throws InterruptedException {
    var entry =
        new HistoryRecorder.WriteRequest(
            number, operation, request.idempotencyKey(), subject, holdToken, requestedPlaces);
    sale.history().endRequest(entry, saw, reply);
  }

  private FinalReply call(LoadHttpRequest request) throws InterruptedException {
    sale.history().beginRequest();
    return caller.call(request, random::nextDouble);
  }

  /** Returns an empty object for a failed or malformed response, which counts as a rejection. */
  private static JsonObject parseBody(FinalReply reply) {
    try {
      return reply.ok() ? new JsonObject(reply.body()) : new JsonObject();
    } catch (DecodeException _) {
      return new JsonObject();
    }
  }

  /** Whether so little is left that buyers take what they get, and pay at once. */
  private static boolean isNearlySoldOut(SeatMapSnapshot snapshot) {
    return snapshot.free() * 50 < snapshot.free() + snapshot.held() + snapshot.booked();
  }

  private void think(long maxMillis) throws InterruptedException {
    Thread.sleep(random.nextLong(maxMillis / 4, maxMillis + 1));
  }

  private double randomAround(double middle, double reach) {
    return middle - reach + 2 * reach * random.nextDouble();
  }
}
