package io.seatkeeper.server.payment.processing;

import io.seatkeeper.replication.time.CoarseTimeouts;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.UnansweredException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Runs provider calls with a timeout. A call that times out or fails counts as unanswered. */
record ProviderCalls(PaymentSettings settings, CoarseTimeouts timeouts) {
  ProviderCalls(PaymentSettings settings) {
    this(settings, new CoarseTimeouts());
  }

  <T extends @Nullable Object> T call(Callable<T> call) throws InterruptedException {
    Duration bound = settings.providers().callTimeout(settings.answer());
    FutureTask<T> task = new FutureTask<>(call);
    CompletableFuture<Boolean> timeout =
        timeouts.orTimeout(new CompletableFuture<>(), bound.toMillis());
    var _ = timeout.whenComplete((_, _) -> task.cancel(true));
    Thread.ofVirtual().name("payment-provider").start(task);
    try {
      return task.get();
    } catch (CancellationException e) {
      throw new UnansweredException("The provider took longer than " + bound + ".", e);
    } catch (ExecutionException e) {
      throw switch (e.getCause()) {
        case UnansweredException unanswered -> unanswered;
        case NotDoneException rejection -> rejection;
        case null, default ->
            new UnansweredException("The provider call failed: " + e.getCause(), e);
      };
    } finally {
      timeout.complete(true);
    }
  }
}
