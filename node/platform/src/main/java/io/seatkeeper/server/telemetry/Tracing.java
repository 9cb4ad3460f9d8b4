package io.seatkeeper.server.telemetry;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.telemetry.CommandSpans.Moment;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Starts traces for HTTP requests, and for commands that another node is already tracing.
 *
 * <p>A caller that sends a {@code traceparent} decides whether its request is traced; other
 * requests are sampled at random. The limit of traces per second always applies, because anyone can
 * send the header. An untraced request costs one header lookup.
 */
public final class Tracing implements CommandTrace.Source, AutoCloseable {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int CONTEXT_CHARACTERS = 55;
  private static final String TRACEPARENT = "traceparent";
  private static final W3CTraceContextPropagator W3C = W3CTraceContextPropagator.getInstance();

  private final @Nullable TraceSettings settings;
  private final @Nullable TraceExport export;
  private final Tracer tracer;
  private final TimeSource time;
  private final AtomicLong pacedNanos;

  private enum Headers implements TextMapGetter<UnaryOperator<@Nullable String>> {
    INSTANCE;

    @Override
    public @Nullable String get(@Nullable UnaryOperator<@Nullable String> headers, String name) {
      return headers == null ? null : headers.apply(name);
    }
  }

  private Tracing(
      @Nullable TraceSettings settings,
      @Nullable TraceExport export,
      Tracer tracer,
      TimeSource time) {
    this.time = time;
    this.pacedNanos = new AtomicLong(time.nanos());
    this.settings = settings;
    this.export = export;
    this.tracer = tracer;
  }

  /** Starts tracing, or returns a no-op if it is not configured. */
  public static Tracing open(Telemetry telemetry, TimeSource time) {
    TraceSettings settings = telemetry.traces();
    if (settings == null) {
      return new Tracing(null, null, TracerProvider.noop().get(""), time);
    }
    TraceExport export = TraceExport.open(telemetry.node(), settings);
    return new Tracing(settings, export, export.tracer(), time);
  }

  /**
   * Begins the trace of a request; null when it is not traced.
   *
   * @param headers the caller's, by name
   * @param route the path's template, without what the caller put into it
   * @param beganNanos when the request came
   */
  public @Nullable RequestTrace startIfSampled(
      UnaryOperator<@Nullable String> headers,
      String method,
      String route,
      Supplier<String> requestId,
      long beganNanos) {
    if (settings == null) {
      return null;
    }
    Context caller =
        headers.apply(TRACEPARENT) == null
            ? Context.root()
            : W3C.extract(Context.root(), headers, Headers.INSTANCE);
    SpanContext span = Span.fromContext(caller).getSpanContext();
    boolean wanted =
        span.isValid()
            ? span.isSampled()
            : ThreadLocalRandom.current().nextDouble() < settings.ratio();
    return wanted && tryAcquirePermit(settings.requestsPerSecond())
        ? startTrace(caller, method, route, requestId.get(), beganNanos)
        : null;
  }

  private RequestTrace startTrace(
      Context caller, String method, String route, String requestId, long beganNanos) {
    Moment moment = Moment.now(time);
    // The event loop stamps a request in real time.
    long elapsedNanos = TimeSource.SYSTEM.nanos() - beganNanos;
    Span span =
        tracer
            .spanBuilder(method + " " + route)
            .setParent(caller)
            .setSpanKind(SpanKind.SERVER)
            .setStartTimestamp(moment.epochNanos() - elapsedNanos, TimeUnit.NANOSECONDS)
            .setAllAttributes(
                Attributes.builder()
                    .put("http.request.method", method)
                    .put("http.route", route)
                    .put("seatkeeper.request.id", requestId)
                    .build())
            .startSpan();
    return new RequestTrace(span, new CommandSpans(tracer, caller.with(span), moment));
  }

  @Override
  public CommandTrace continueTrace(String context) {
    if (settings == null || context.length() != CONTEXT_CHARACTERS) {
      return CommandTrace.NONE;
    }
    UnaryOperator<@Nullable String> carrier = name -> name.equals(TRACEPARENT) ? context : null;
    Context caller = W3C.extract(Context.root(), carrier, Headers.INSTANCE);
    return Span.fromContext(caller).getSpanContext().isSampled()
        ? new CommandSpans(tracer, caller, Moment.now(time))
        : CommandTrace.NONE;
  }

  /** Limits the rate of traces, with a burst of one second's worth. */
  private boolean tryAcquirePermit(int perSecond) {
    long now = time.nanos();
    while (true) {
      long paceNanos = pacedNanos.get();
      long from = paceNanos - now < 0 ? now : paceNanos;
      long next = from + SECOND_NANOS / perSecond;
      if (next - now > SECOND_NANOS) {
        return false;
      }
      if (pacedNanos.compareAndSet(paceNanos, next)) {
        return true;
      }
    }
  }

  /** Flushes pending spans, within the export timeout. */
  @Override
  public void close() {
    if (export != null) {
      export.close();
    }
  }
}
