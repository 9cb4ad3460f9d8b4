package io.seatkeeper.server.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;

/** Encodes log lines as text or JSON; referenced by {@code logback.xml}. */
public final class LogEncoder extends EncoderBase<ILoggingEvent> {
  private static final byte[] NOTHING = {};

  private final PatternLayout text = new PatternLayout();
  private volatile LogFormat format = LogFormat.TEXT;

  /** Sets the format by its name; {@code logback.xml} does. */
  public void setFormat(String name) {
    LogFormat logFormat = LogFormat.fromName(name);
    if (logFormat == null) {
      addError("The log format must be text or json, not '" + name + "'.");
    } else {
      switchFormat(logFormat);
    }
  }

  /** Sets what a line of text looks like; {@code logback.xml} does. */
  public void setPattern(String pattern) {
    text.setPattern(pattern);
  }

  void switchFormat(LogFormat other) {
    format = other;
  }

  @Override
  public void start() {
    text.setContext(getContext());
    text.start();
    super.start();
  }

  @Override
  public byte[] encode(ILoggingEvent event) {
    return format == LogFormat.JSON
        ? JsonLogLine.encode(event)
        : text.doLayout(event).getBytes(UTF_8);
  }

  @Override
  public byte[] headerBytes() {
    return NOTHING;
  }

  @Override
  public byte[] footerBytes() {
    return NOTHING;
  }
}
