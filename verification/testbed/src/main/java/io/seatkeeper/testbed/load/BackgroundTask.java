package io.seatkeeper.testbed.load;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** A task that runs on its own daemon thread. */
public final class BackgroundTask {
  private BackgroundTask() {}

  /** Starts it; the result completes exceptionally with what the work throws. */
  public static <T> CompletableFuture<T> start(String name, Callable<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Thread.ofPlatform()
        .name(name)
        .daemon()
        .start(() -> {
          try {
            result.complete(work.call());
          } catch (Exception e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }
}
