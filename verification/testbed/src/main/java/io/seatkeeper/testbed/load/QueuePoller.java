package io.seatkeeper.testbed.load;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.testbed.http.ConnectionPool;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.http.LoadHttpResponse;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.HexFormat;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Polls the queue of an event's waiting room on one thread, on behalf of all buyers. */
final class QueuePoller implements AutoCloseable {
  private static final long POLL_MILLIS = 500;
  private static final int OK = 200;
  private static final int UNKNOWN = 404;

  private final ConnectionPool pool;
  private final String path;
  private final long insideMillis;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread looking;
  private volatile QueueStatus status;

  /**
   * The queue at one moment.
   *
   * @param called positions below this may enter
   * @param opensInMillis the time until the sale opens; 0 once it has
   * @param seed of the draw; empty until there is one
   */
  record QueueStatus(
      String state,
      long queueLength,
      long called,
      long opensInMillis,
      long drawnPeople,
      Bytes seed) {
    static QueueStatus of(JsonObject line) {
      JsonObject draw = line.getJsonObject("draw", new JsonObject());
      return new QueueStatus(
          line.getString("state", ""),
          line.getLong("people", 0L),
          line.getLong("called", 0L),
          line.getLong("doorsInMillis", 0L),
          draw.getLong("people", 0L),
          Bytes.copyOf(HexFormat.of().parseHex(draw.getString("seed", ""))));
    }

    boolean isAdmitting() {
      return state.equals("moving");
    }
  }

  private QueuePoller(ConnectionPool pool, String path, long insideMillis, QueueStatus first) {
    this.pool = pool;
    this.path = path;
    this.insideMillis = insideMillis;
    this.status = first;
    this.looking = Thread.ofVirtual().name("line watch").start(this::pollLoop);
  }

  /** Returns null if the event has no enabled waiting room. */
  static @Nullable QueuePoller startIfEnabled(ConnectionPool pool, String event)
      throws IOException, InterruptedException {
    LoadHttpResponse response =
        pool.exchange(LoadHttpRequest.get(event + "/waiting-room")).response();
    if (response.status() == UNKNOWN) {
      // A build from before waiting rooms.
      return null;
    }
    if (response.status() != OK) {
      throw new IOException("The waiting room was answered " + response.status() + ".");
    }
    JsonObject room = new JsonObject(response.body());
    if (!room.getBoolean("on", false)) {
      return null;
    }
    LoadHttpResponse line = pool.exchange(LoadHttpRequest.get(event + "/line")).response();
    return new QueuePoller(
        pool,
        event + "/line",
        room.getLong("insideMillis"),
        QueueStatus.of(new JsonObject(line.status() == OK ? line.body() : "{}")));
  }

  QueueStatus latestStatus() {
    return status;
  }

  long sessionMillis() {
    return insideMillis;
  }

  private void pollLoop() {
    try {
      while (!closing.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        try {
          LoadHttpResponse response = pool.exchange(LoadHttpRequest.get(path)).response();
          if (response.status() == OK) {
            status = QueueStatus.of(new JsonObject(response.body()));
          }
        } catch (IOException | DecodeException _) {
          // No node is there: fans know what they saw last, and the next look tries again.
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closing.countDown();
    looking.interrupt();
  }
}
