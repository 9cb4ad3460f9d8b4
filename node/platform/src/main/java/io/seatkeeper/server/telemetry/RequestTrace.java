package io.seatkeeper.server.telemetry;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.seatkeeper.replication.CommandTrace;
import java.util.concurrent.TimeUnit;

/** The trace of one HTTP request, from its first byte to its response. */
public final class RequestTrace {
  private static final AttributeKey<Long> STATUS =
      AttributeKey.longKey("http.response.status_code");
  private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");
  private static final AttributeKey<String> CODE = AttributeKey.stringKey("seatkeeper.problem");

  private final Span span;
  private final CommandSpans commands;

  RequestTrace(Span span, CommandSpans commands) {
    this.span = span;
    this.commands = commands;
  }

  /** The name of the trace, 32 hexadecimal digits. */
  public String id() {
    return span.getSpanContext().getTraceId();
  }

  public CommandTrace commandTrace() {
    return commands;
  }

  /**
   * Ends the trace.
   *
   * @param code the problem's code; empty for none
   */
  public void end(int status, String code) {
    span.setAttribute(STATUS, (long) status);
    if (!code.isEmpty()) {
      span.setAttribute(CODE, code);
    }
    if (status >= 500) {
      span.setStatus(StatusCode.ERROR);
      span.setAttribute(ERROR, Integer.toString(status));
    }
    span.end(commands.moment().epochNanosNow(), TimeUnit.NANOSECONDS);
  }
}
