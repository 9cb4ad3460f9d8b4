package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.SaleConsistencyCount;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Repeats the client-side verification while a sale is running. */
public final class ContinuousSaleVerifier {
  private static final long EVERY_NANOS = Duration.ofSeconds(3).toNanos();

  private final SaleCheck counting;
  private CompletableFuture<SaleConsistencyCount> running = new CompletableFuture<>();
  private @Nullable SaleConsistencyCount last;
  private long nextNanos = System.nanoTime() + EVERY_NANOS;

  @FunctionalInterface
  public interface SaleCheck {
    SaleConsistencyCount count() throws OnSaleException, InterruptedException;
  }

  public ContinuousSaleVerifier(SaleCheck counting) {
    this.counting = counting;
    running.cancel(false);
  }

  /** Formats the last result, and starts the next check if it is due. Does not block. */
  public String pollStatusLine() {
    if (running.isDone()) {
      if (!running.isCompletedExceptionally()) {
        last = running.join();
      }
      if (System.nanoTime() - nextNanos > 0) {
        nextNanos = System.nanoTime() + EVERY_NANOS;
        running = startCheck();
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

  /** A check that fails while the node is down is repeated in the next round. */
  private CompletableFuture<SaleConsistencyCount> startCheck() {
    CompletableFuture<SaleConsistencyCount> result = new CompletableFuture<>();
    Thread.startVirtualThread(
        () -> {
          try {
            result.complete(counting.count());
          } catch (OnSaleException | RuntimeException e) {
            result.completeExceptionally(e);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            result.completeExceptionally(e);
          }
        });
    return result;
  }
}
