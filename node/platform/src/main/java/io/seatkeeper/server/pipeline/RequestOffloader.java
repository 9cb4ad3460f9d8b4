package io.seatkeeper.server.pipeline;

import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.budget.ConcurrencyBudget;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.RequestId;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.telemetry.CurrentTrace;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.slf4j.MDC;

/**
 * Runs requests' blocking work on a limited number of virtual threads, and continues with each
 * result on the request's event loop.
 */
final class RequestOffloader {
  private static final int MAX_MONITORING = 16;

  private final int maxBlocking;
  private final ConcurrencyBudget blocking;
  private final ConcurrencyBudget monitoring = new ConcurrencyBudget(MAX_MONITORING);

  RequestOffloader(int maxBlocking, MetricRegistry metricRegistry) {
    this.maxBlocking = maxBlocking;
    this.blocking = new ConcurrencyBudget(maxBlocking);
    metricRegistry.gauge("http.blocking", "Requests on virtual threads", blocking::used);
    metricRegistry.rejectionCounter("blocking-requests", blocking::rejections);
  }

  boolean isLessThanHalfFull() {
    return 2 * blocking.used() < maxBlocking;
  }

  /** Rejects the request at the limit. Monitoring has its own, so that it works under any load. */
  <T> void offload(Exchange exchange, Callable<T> work, Consumer<T> callback) {
    boolean isMonitoring = RequestPipeline.isMonitoringPath(exchange.request().path());
    ConcurrencyBudget budget = isMonitoring ? monitoring : blocking;
    Route route = exchange.routeOrNull();
    if (budget.tryAcquire(1, isMonitoring || (route != null && route.hasPriority()))) {
      start(exchange, budget, work, callback);
    } else {
      exchange.reject(Problems.overloaded(1));
    }
  }

  /** The work counts towards the limit, but is never rejected. */
  <T> void offloadUnlimited(Exchange exchange, Callable<T> work, Consumer<T> callback) {
    blocking.forceAcquire(1);
    start(exchange, blocking, work, callback);
  }

  private static <T> void start(
      Exchange exchange, ConcurrencyBudget budget, Callable<T> work, Consumer<T> callback) {
    String requestId = exchange.requestId();
    CommandTrace trace = exchange.trace();
    Credential credential = exchange.credentialOrNull();
    Thread.ofVirtual()
        .start(() -> {
          MDC.put(RequestId.FIELD, requestId);
          Runnable next;
          try {
            T result = CurrentApiKey.callAs(credential, () -> CurrentTrace.callWith(trace, work));
            next = () -> RequestPipeline.runOrReject(exchange, () -> callback.accept(result));
          } catch (Exception e) {
            next = () -> exchange.reject(e);
          } catch (Error e) {
            next = () -> exchange.reject(e);
          } finally {
            budget.release(1);
          }
          Runnable responder = next;
          exchange.loop().post(() -> respondOrReset(exchange, responder));
        });
  }

  /** Resets the response on an error such as lack of memory, so that the caller does not wait. */
  private static void respondOrReset(Exchange exchange, Runnable responder) {
    try {
      responder.run();
    } catch (Error e) {
      exchange.request().response().reset();
      throw e;
    }
  }
}
