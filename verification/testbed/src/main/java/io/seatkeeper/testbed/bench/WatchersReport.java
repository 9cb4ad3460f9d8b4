package io.seatkeeper.testbed.bench;

import io.vertx.core.json.JsonObject;
import java.util.Locale;

/**
 * The gateway resources used by many watchers.
 *
 * @param logBytes what it wrote into its log when all left at once
 * @param alive whether it still ran afterwards
 */
record WatchersReport(Shown shown, long logBytes, boolean alive) {
  private static final long MAX_BYTES = 15 * 1024;

  /**
   * The state while the watchers were connected.
   *
   * @param told watchers that received the last change
   * @param heapBytes the growth of the live heap
   */
  record Shown(int people, int told, long heapBytes, long residentBytes) {
    long heapBytesEach() {
      return heapBytes / people;
    }
  }

  boolean ok() {
    return alive
        && shown.told() == shown.people()
        && shown.heapBytesEach() <= MAX_BYTES
        && logBytes == 0;
  }

  String text() {
    return String.format(
        Locale.ROOT,
        "%,d of %,d watchers were told of the last change; %.1f KB of heap each; the gateway had"
            + " %,d MB of memory. When all left it wrote %,d bytes into its log%s.",
        shown.told(),
        shown.people(),
        shown.heapBytesEach() / 1024.0,
        shown.residentBytes() / (1024 * 1024),
        logBytes,
        alive ? "" : ", and ended");
  }

  String json() {
    return new JsonObject()
        .put("watchers", shown.people())
        .put("told", shown.told())
        .put("heapBytesEach", shown.heapBytesEach())
        .put("residentBytes", shown.residentBytes())
        .put("logBytes", logBytes)
        .put("alive", alive)
        .put("ok", ok())
        .encode();
  }
}
