package io.seatkeeper.server.telemetry;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.TimeSource;
import java.util.concurrent.TimeUnit;

/**
 * The stages of a command as child spans of one parent span.
 *
 * @param moment ties the monotonic clock, by which the way is measured, to the wall clock
 */
record CommandSpans(Tracer tracer, Context parent, Moment moment) implements CommandTrace {
  private static final AttributeKey<String> SHARD = AttributeKey.stringKey("seatkeeper.shard");
  private static final AttributeKey<Long> INDEX = AttributeKey.longKey("seatkeeper.log.index");
  private static final AttributeKey<Long> COMMANDS =
      AttributeKey.longKey("seatkeeper.log.entry.commands");
  private static final AttributeKey<String> LEADER = AttributeKey.stringKey("seatkeeper.leader");
  private static final AttributeKey<Long> ATTEMPTS =
      AttributeKey.longKey("seatkeeper.forward.attempts");
  private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");

  /** A moment on both clocks. */
  record Moment(TimeSource time, long nanos, long epochNanos) {
    static Moment now(TimeSource time) {
      return new Moment(time, time.nanos(), TimeUnit.MILLISECONDS.toNanos(time.millis()));
    }

    long epochNanosNow() {
      return epochNanosAt(time.nanos());
    }

    long epochNanosAt(long atNanos) {
      return epochNanos + (atNanos - nanos);
    }
  }

  @Override
  public void onDequeued(String shard, Interval waitTime) {
    endSpan(spanBuilder("queue", shard, waitTime.fromNanos()).startSpan(), waitTime);
  }

  @Override
  public void onCommitted(String shard, Interval interval, long index, int commands) {
    recordEntrySpan("commit", shard, interval, index, commands);
  }

  @Override
  public void onApplied(String shard, Interval interval, long index, int commands) {
    recordEntrySpan("apply", shard, interval, index, commands);
  }

  private void recordEntrySpan(
      String name, String shard, Interval interval, long index, int commands) {
    SpanBuilder span =
        spanBuilder(name, shard, interval.fromNanos())
            .setAttribute(INDEX, index)
            .setAttribute(COMMANDS, (long) commands);
    endSpan(span.startSpan(), interval);
  }

  @Override
  public void onCommitFailed(String shard, Interval interval, ShardException cause) {
    Span span = spanBuilder("commit", shard, interval.fromNanos()).startSpan();
    span.setStatus(StatusCode.ERROR);
    span.setAttribute(ERROR, cause.getClass().getSimpleName());
    endSpan(span, interval);
  }

  @Override
  public Hop startForwarding(String shard) {
    return new ForwardSpan(
        spanBuilder("forward", shard, moment.time().nanos())
            .setSpanKind(SpanKind.CLIENT)
            .startSpan());
  }

  private SpanBuilder spanBuilder(String name, String shard, long fromNanos) {
    return tracer
        .spanBuilder(name)
        .setParent(parent)
        .setStartTimestamp(moment.epochNanosAt(fromNanos), TimeUnit.NANOSECONDS)
        .setAttribute(SHARD, shard);
  }

  private void endSpan(Span span, Interval interval) {
    span.end(moment.epochNanosAt(interval.toNanos()), TimeUnit.NANOSECONDS);
  }

  /** The span of a command that is forwarded to another node. */
  private final class ForwardSpan implements Hop {
    private final Span span;
    private long attempts;

    ForwardSpan(Span span) {
      this.span = span;
    }

    @Override
    public String context() {
      SpanContext spanContext = span.getSpanContext();
      return "00-" + spanContext.getTraceId() + "-" + spanContext.getSpanId() + "-01";
    }

    @Override
    public void onSent(String leader) {
      attempts++;
      span.setAttribute(LEADER, leader);
    }

    @Override
    public void onEnded(boolean replied) {
      if (attempts != 1) {
        span.setAttribute(ATTEMPTS, attempts);
      }
      if (!replied) {
        span.setStatus(StatusCode.ERROR);
      }
      span.end(moment.epochNanosNow(), TimeUnit.NANOSECONDS);
    }
  }
}
