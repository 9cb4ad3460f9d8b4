package io.seatkeeper.server.overload;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.overload.AdaptiveAdmission.Completion;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.RequestProgress;
import io.seatkeeper.server.requests.ResponseWriter;
import io.seatkeeper.server.requests.Route.Step;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits new purchases, at a configured rate or else as many as can be served quickly. Rejections
 * are counted against the event in the path.
 */
public final class AdmissionController {
  private static final int UNAVAILABLE = 503;

  private final FixedRateAdmission fixedRate;
  private final Runnable onOverload;
  private final @Nullable AdaptiveAdmission adaptive;
  private final MetricRegistry metricRegistry;

  public AdmissionController(Rate limit, MetricRegistry metricRegistry, Runnable onOverload) {
    this.onOverload = onOverload;
    this.fixedRate = new FixedRateAdmission(limit);
    this.adaptive = AdaptiveAdmission.createUnlessFixedRate(limit);
    this.metricRegistry = metricRegistry;
    AdaptiveAdmission.registerMetrics(metricRegistry, fixedRate, adaptive);
  }

  /**
   * Checks a request before its body is read.
   *
   * @throws ProblemException if there is no capacity
   */
  public void checkCapacity(Exchange exchange, Step step) {
    if (step == Step.NONE || step == Step.REPORTS) {
      return;
    }
    long nowNanos = EventLoopMailbox.nanos();
    try {
      if (adaptive == null) {
        if (step == Step.BEGINS) {
          fixedRate.admit(nowNanos);
        }
      } else if (step == Step.PREPARES) {
        adaptive.reserveSlot(nowNanos, exchange.loop().lagNanos(nowNanos));
      } else {
        adaptive.requireFreeSlot(nowNanos);
      }
    } catch (ProblemException e) {
      throw recordRejection(exchange, e);
    }
  }

  /**
   * Admits a request once it has fully arrived, so that slow senders occupy no slots.
   *
   * @throws ProblemException if there is no capacity
   */
  public void admit(Exchange exchange) {
    exchange.request().response().closeHandler(_ -> exchange.progress().markDisconnected());
    if (adaptive != null) {
      long nowNanos = EventLoopMailbox.nanos();
      try {
        adaptive.acquire(nowNanos);
      } catch (ProblemException e) {
        throw recordRejection(exchange, e);
      }
      exchange.progress().markAdmitted(nowNanos);
    }
  }

  /** Reports the age of an admitted hold's token, by the catalogue's elapsed time. */
  public void recordTokenAge(Exchange exchange, HoldToken token, ShardRouter shards) {
    RequestProgress.Admission entry = exchange.progress().admissionOrNull();
    if (adaptive != null && entry != null) {
      long leftMillis = token.lease().deadlineLogMillis() - shards.catalogue().logMillis();
      adaptive.recordTokenAge(entry.nanos(), token.holdMillis() - leftMillis, token.holdMillis());
    }
  }

  private ProblemException recordRejection(Exchange exchange, ProblemException toWait) {
    exchange.progress().markAdmissionDenied();
    metricRegistry.recordThrottled(exchange.paramOr("event", ""));
    if (adaptive != null) {
      onOverload.run();
    }
    return toWait;
  }

  /** Returns null if a fixed rate is configured. */
  public @Nullable AdmissionQueue newQueue(
      EventLoopMailbox loop, ResponseWriter writer, BooleanSupplier hasThreads) {
    return AdmissionQueue.createUnlessFixedRate(
        loop,
        adaptive,
        writer,
        (route, nanos) -> {
          metricRegistry.recordResponse(route, "POST", UNAVAILABLE, nanos);
          metricRegistry.recordThrottled("");
          onOverload.run();
        },
        hasThreads);
  }

  public void release(Exchange exchange) {
    RequestProgress.Admission entry = exchange.progress().admissionOrNull();
    if (adaptive != null && entry != null) {
      Completion completion =
          exchange.progress().shardOrNull() == null ? Completion.WITHOUT_WORK : Completion.SERVED;
      adaptive.release(entry.nanos(), EventLoopMailbox.nanos(), entry.waitedNanos(), completion);
    }
  }
}
