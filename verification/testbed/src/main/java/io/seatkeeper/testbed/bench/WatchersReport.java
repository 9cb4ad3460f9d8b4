package io.seatkeeper.testbed.bench;

import java.util.Locale;

/**
 * The gateway resources used by many watchers.
 *
 * @param logBytes what it wrote into its log when all left at once
 * @param alive whether it still ran afterwards
 */
record WatchersReport(Usage usage, long logBytes, boolean alive) {
  private static final long MAX_BYTES = 15 * 1024;

  /**
   * The state while the watchers were connected.
   *
   * @param upToDate watchers that received the last change
   * @param heapBytes the growth of the live heap
   */
  record Usage(int watchers, int upToDate, long heapBytes, long residentBytes) {
    long heapBytesEach() {
      return heapBytes / watchers;
    }
  }

  boolean ok() {
    return alive
        && usage.upToDate() == usage.watchers()
        && usage.heapBytesEach() <= MAX_BYTES
        && logBytes == 0;
  }

  String text() {
    return String.format(
        Locale.ROOT,
        "%,d of %,d watchers were told of the last change; %.1f KB of heap each; the gateway had"
            + " %,d MB of memory. When all left it wrote %,d bytes into its log%s.",
        usage.upToDate(),
        usage.watchers(),
        usage.heapBytesEach() / 1024.0,
        usage.residentBytes() / (1024 * 1024),
        logBytes,
        alive ? "" : ", and ended");
  }
}
