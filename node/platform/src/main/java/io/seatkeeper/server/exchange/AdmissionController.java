package io.seatkeeper.server.exchange;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.AdaptiveAdmission.Ended;
import io.seatkeeper.server.exchange.Route.Step;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.problem.ProblemException;
import org.jspecify.annotations.Nullable;

/**
 * Admits new purchases, at a configured rate or else as many as can be served quickly. Rejections
 * are counted against the event in the path.
 */
final class AdmissionController {
  private static final int UNAVAILABLE = 503;

  private final FixedRateAdmission limited;
  private final @Nullable AdaptiveAdmission measured;
  private final MetricRegistry metricRegistry;

  AdmissionController(Rate limit, MetricRegistry metricRegistry) {
    this.limited = new FixedRateAdmission(limit);
    this.measured = AdaptiveAdmission.unlessLimited(limit);
    this.metricRegistry = metricRegistry;
    AdaptiveAdmission.watch(metricRegistry, limited, measured);
  }

  /**
   * Checks a request before its body is read.
   *
   * @throws ProblemException if there is no capacity
   */
  void approach(Exchange exchange, Step step) {
    if (step == Step.NONE || step == Step.REPORTS) {
      return;
    }
    long nowNanos = EventLoopMailbox.nanos();
    try {
      if (measured == null) {
        if (step == Step.BEGINS) {
          limited.pass(nowNanos);
        }
      } else if (step == Step.PREPARES) {
        measured.prepare(nowNanos, exchange.loop().behindNanos(nowNanos));
      } else {
        measured.requirePlace(nowNanos);
      }
    } catch (ProblemException e) {
      throw asked(exchange, e);
    }
  }

  /**
   * Admits a request once it has fully arrived, so that slow senders occupy no slots.
   *
   * @throws ProblemException if there is no capacity
   */
  void enter(Exchange exchange) {
    exchange.request().response().closeHandler(_ -> exchange.progress().left());
    if (measured != null) {
      long nowNanos = EventLoopMailbox.nanos();
      try {
        measured.enter(nowNanos);
      } catch (ProblemException e) {
        throw asked(exchange, e);
      }
      exchange.progress().entered(nowNanos);
    }
  }

  /** Reports the age of an admitted hold's token, by the catalogue's elapsed time. */
  void sawToken(Exchange exchange, HoldToken token, ShardRouter shards) {
    RequestProgress.Entry entry = exchange.progress().entryOrNull();
    if (measured != null && entry != null) {
      long leftMillis = token.lease().deadlineLogMillis() - shards.catalogue().logMillis();
      measured.sawToken(entry.nanos(), token.holdMillis() - leftMillis, token.holdMillis());
    }
  }

  private ProblemException asked(Exchange exchange, ProblemException toWait) {
    exchange.progress().askedToWait();
    metricRegistry.askedToWait(exchange.paramOr("event", ""));
    return toWait;
  }

  /** Returns null if a fixed rate is configured. */
  @Nullable AdmissionQueue doorway(EventLoopMailbox loop, ResponseWriter writer) {
    return AdmissionQueue.unlessLimited(
        loop,
        measured,
        writer,
        nanos -> {
          metricRegistry.answered(AdmissionQueue.HOLD_TOKENS, "POST", UNAVAILABLE, nanos);
          metricRegistry.askedToWait("");
        });
  }

  void leave(Exchange exchange) {
    RequestProgress.Entry entry = exchange.progress().entryOrNull();
    if (measured != null && entry != null) {
      Ended how = exchange.progress().shardOrNull() == null ? Ended.WITHOUT_WORK : Ended.ANSWERED;
      measured.leave(entry.nanos(), EventLoopMailbox.nanos(), entry.waitedNanos(), how);
    }
  }
}
