package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.ConnectionPool;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.http.LoadHttpResponse;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Polls the live map and shares one view of it among all buyers.
 *
 * <p>A poll that finds no changes costs the server only an empty response. Nodes are polled in
 * turn, and stale responses from a lagging node are ignored.
 */
final class SeatMapPoller implements AutoCloseable {
  private final ConnectionPool pool;
  private final ClientVenueModel venue;
  private final String path;
  private final long pollMillis;
  private final SeatMapHistory history;
  private final Thread poller;
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile SeatMapSnapshot snapshot;
  private String entityTag = "";

  /** Starts polling from a response that was just read, and records each map in the history. */
  SeatMapPoller(
      ConnectionPool pool,
      ClientVenueModel venue,
      String path,
      LoadHttpResponse first,
      long pollMillis,
      SeatMapHistory history)
      throws InterruptedException {
    this.pool = pool;
    this.venue = venue;
    this.path = path;
    this.pollMillis = pollMillis;
    this.history = history;
    this.snapshot = SeatMapSnapshot.parse(venue, first.body());
    this.entityTag = first.entityTag();
    long nowNanos = System.nanoTime();
    history.recordMap(snapshot, first, nowNanos, nowNanos);
    this.poller = Thread.ofVirtual().name("map poller").start(this::poll);
  }

  SeatMapSnapshot latestSnapshot() {
    return snapshot;
  }

  ClientVenueModel venue() {
    return venue;
  }

  private void poll() {
    try {
      while (!closing.await(pollMillis, TimeUnit.MILLISECONDS)) {
        try {
          LoadHttpRequest request =
              LoadHttpRequest.get(path)
                  .withHeader("if-none-match", entityTag)
                  .withCausalToken(history.causalToken());
          long startNanos = System.nanoTime();
          LoadHttpResponse response = pool.exchange(request).response();
          if (response.status() == 200) {
            applyResponse(response, startNanos);
          }
        } catch (IOException _) {
          // No node is there: fans go on with what they saw last, and the next poll tries again.
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void applyResponse(LoadHttpResponse response, long startNanos)
      throws InterruptedException {
    long endNanos = System.nanoTime();
    SeatMapSnapshot newSnapshot = SeatMapSnapshot.parse(venue, response.body());
    history.recordMap(newSnapshot, response, startNanos, endNanos);
    if (newSnapshot.version() >= snapshot.version()) {
      snapshot = newSnapshot;
      entityTag = response.entityTag();
    }
  }

  @Override
  public void close() {
    closing.countDown();
    poller.interrupt();
  }
}
