package io.seatkeeper.testbed.load;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.vertx.core.json.JsonObject;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A simulated buyer's path through a waiting room: joins the queue, waits, and enters when
 * admitted.
 */
final class SimulatedQueueVisitor {
  private static final long LOOK_MILLIS = 250;
  private static final int GONE_PERCENT = 10;

  private final String event;
  private final QueuePoller queue;
  private final BuyerPacer buyerPacer;
  private final BuyerBackoff buyerBackoff;
  private final RetryingCaller caller;
  private final SplittableRandom random;
  private final QueueDrawHasher hashes = new QueueDrawHasher();

  private record QueuePlace(Bytes slip, JsonObject entry, long before, boolean late) {}

  SimulatedQueueVisitor(
      String event,
      BuyerPacer buyerPacer,
      QueuePoller queue,
      RetryingCaller caller,
      BuyerBackoff buyerBackoff,
      long seed) {
    this.event = event;
    this.queue = queue;
    this.buyerPacer = buyerPacer;
    this.buyerBackoff = buyerBackoff;
    this.caller = caller;
    this.random = new SplittableRandom(seed);
  }

  /** Returns null if the buyer was not admitted. */
  @Nullable FinalReply joinAndEnter() throws InterruptedException {
    // People who join before the doors come one after the other, most of them early.
    if (!buyerPacer.sleepUnlessClosed(
        random.nextLong(1 + queue.latestStatus().opensInMillis() / 3))) {
      return null;
    }
    QueuePlace place = join();
    if (place == null || !awaitTurn(place) || random.nextInt(100) < GONE_PERCENT) {
      return null;
    }
    FinalReply reply = postToEvent("/line/entries", place.entry());
    while (buyerBackoff.hasAbandonedVisit() && !buyerPacer.isClosed()) {
      // Others are to choose first.
      buyerBackoff.awaitNextVisit();
      reply = postToEvent("/line/entries", place.entry());
    }
    return reply;
  }

  private @Nullable QueuePlace join() throws InterruptedException {
    byte[] secret = new byte[QueueDrawHasher.SECRET_BYTES];
    random.nextBytes(secret);
    byte[] slip = hashes.entryHash(event, secret);
    FinalReply reply = postToEvent("/line", new JsonObject().put("slip", Base64Url.of(slip)));
    if (!reply.ok()) {
      // The draw closes, or the sale is over.
      buyerPacer.sleepUnlessClosed(LOOK_MILLIS);
      return null;
    }
    JsonObject place = new JsonObject(reply.body());
    JsonObject entry =
        new JsonObject()
            .put("secret", Base64Url.of(secret))
            .put("batch", place.getInteger("batch"))
            .put("leaf", place.getInteger("leaf"))
            .put("path", place.getString("path"));
    return new QueuePlace(
        Bytes.copyOf(slip), entry, place.getLong("before"), place.getBoolean("late"));
  }

  /** Waits for the buyer's turn; false when the sale is over before. */
  private boolean awaitTurn(QueuePlace place) throws InterruptedException {
    while (position(place) >= queue.latestStatus().called()) {
      if (!buyerPacer.sleepUnlessClosed(random.nextLong(LOOK_MILLIS, 2 * LOOK_MILLIS))) {
        return false;
      }
    }
    return true;
  }

  private long position(QueuePlace place) {
    if (place.late()) {
      return place.before() + place.entry().getInteger("leaf");
    }
    QueuePoller.QueueStatus status = queue.latestStatus();
    byte[] seed = status.seed().toArray();
    return seed.length == 0
        ? Long.MAX_VALUE
        : hashes.drawPosition(seed, place.slip().toArray(), status.drawnPeople());
  }

  private FinalReply postToEvent(String path, JsonObject body) throws InterruptedException {
    return caller.call(
        LoadHttpRequest.post("/v1/events/" + event + path, "", body.encode()), random::nextDouble);
  }
}
