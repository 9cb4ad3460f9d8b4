package io.seatkeeper.server.payment;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Runs provider calls with a timeout. A call that times out or fails counts as unanswered. */
record ProviderCalls(PaymentSettings settings) {
  <T extends @Nullable Object> T call(Callable<T> call) throws InterruptedException {
    Duration bound = settings.providers().callTimeout(settings.answer());
    FutureTask<T> task = new FutureTask<>(call);
    Thread.ofVirtual().name("payment-provider").start(task);
    try {
      return task.get(bound.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new UnansweredException("The provider took longer than " + bound + ".", e);
    } catch (ExecutionException e) {
      throw switch (e.getCause()) {
        case UnansweredException unanswered -> unanswered;
        case NotDoneException refused -> refused;
        case null, default ->
            new UnansweredException("The provider call failed: " + e.getCause(), e);
      };
    } finally {
      task.cancel(true);
    }
  }
}
