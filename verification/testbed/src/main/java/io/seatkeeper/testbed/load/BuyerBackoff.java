package io.seatkeeper.testbed.load;

import java.util.concurrent.TimeUnit;

/**
 * A simulated buyer's wait before a retry. The buyer waits as long as the server asked and gives up
 * their slot meanwhile, so that others can shop. If the hold token would expire during the wait,
 * the buyer stays away for that long and then starts again, like someone reloading the page.
 */
final class BuyerBackoff implements RetryingCaller.Pause {
  private final BuyerPacer buyerPacer;
  private final BuyerRetryPolicy retries;
  private boolean hasToken;
  private long tokenEndNanos;
  private boolean away;
  private long backNanos;

  BuyerBackoff(BuyerPacer buyerPacer, BuyerRetryPolicy retries) {
    this.buyerPacer = buyerPacer;
    this.retries = retries;
  }

  void setTokenExpiry(long nanos) {
    hasToken = true;
    tokenEndNanos = nanos;
  }

  @Override
  public boolean awaitRetry(int sends, long askedMillis, boolean uncertain, double random)
      throws InterruptedException {
    boolean hasRetryAfter = askedMillis > 0;
    long ownMillis = retries.pauseMillis(sends, 0, random);
    long millis =
        hasRetryAfter ? retries.retryAfterPauseMillis(sends, askedMillis, random) : ownMillis;
    if (uncertain) {
      // Only an answer says whether something was bought, also when the sale is over meanwhile.
      if (!wait(hasRetryAfter, millis)) {
        Thread.sleep(ownMillis);
      }
      return true;
    }
    long nextNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    boolean tooLate = hasToken ? nextNanos - tokenEndNanos >= 0 : hasRetryAfter;
    if (tooLate) {
      away = true;
      backNanos = nextNanos;
      return false;
    }
    return wait(hasRetryAfter, millis);
  }

  private boolean wait(boolean hasRetryAfter, long millis) throws InterruptedException {
    return hasRetryAfter
        ? buyerPacer.sleepWithoutSlot(millis)
        : buyerPacer.sleepUnlessClosed(millis);
  }

  /** Whether the buyer has abandoned this visit. */
  boolean hasAbandonedVisit() {
    return away;
  }

  /** Waits out an abandoned visit's backoff. The next visit begins without a token. */
  void awaitNextVisit() throws InterruptedException {
    if (away) {
      buyerPacer.sleepUnlessClosed(
          TimeUnit.NANOSECONDS.toMillis(Math.max(0, backNanos - System.nanoTime())));
    }
    away = false;
    hasToken = false;
  }
}
