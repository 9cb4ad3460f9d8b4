package io.seatkeeper.testbed.cli;

import io.seatkeeper.testbed.load.BackgroundTask;
import io.seatkeeper.testbed.load.SaleConsistencyCount;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Repeats the client-side verification while a sale is running. */
final class ContinuousSaleVerifier {
  private static final long EVERY_NANOS = Duration.ofSeconds(3).toNanos();

  private final Callable<SaleConsistencyCount> counting;
  private CompletableFuture<SaleConsistencyCount> running = new CompletableFuture<>();
  private @Nullable SaleConsistencyCount last;
  private long nextNanos = System.nanoTime() + EVERY_NANOS;

  ContinuousSaleVerifier(Callable<SaleConsistencyCount> counting) {
    this.counting = counting;
    running.cancel(false);
  }

  /** Formats the last result, and starts the next check if it is due. Does not block. */
  String pollStatusLine() {
    if (running.isDone()) {
      if (!running.isCompletedExceptionally()) {
        last = running.join();
      }
      if (System.nanoTime() - nextNanos > 0) {
        nextNanos = System.nanoTime() + EVERY_NANOS;
        // A check that fails while the node is down is repeated in the next round.
        running = BackgroundTask.start("sale check", counting);
      }
    }
    SaleConsistencyCount count = last;
    return count == null
        ? "  counting from the outside ..."
        : String.format(
            Locale.ROOT,
            "  sold twice %,d   acknowledged and lost %,d   (counted from the outside: %,d orders)",
            count.doubleSold(),
            count.lostAcks(),
            count.acknowledged());
  }
}
