package io.seatkeeper.server.telemetry;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.seatkeeper.replication.NodeHealth;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs once when the trace collector becomes unreachable, and once when it is back. */
final class CollectorStatusLog implements SpanExporter {
  private static final Logger LOG = LoggerFactory.getLogger(CollectorStatusLog.class);

  private final SpanExporter exporter;
  private final String endpoint;
  private final AtomicBoolean unreachable = new AtomicBoolean();

  CollectorStatusLog(SpanExporter exporter, String endpoint) {
    this.exporter = exporter;
    this.endpoint = endpoint;
  }

  @Override
  public CompletableResultCode export(Collection<SpanData> spans) {
    CompletableResultCode result = exporter.export(spans);
    return result.whenComplete(() -> logStatusChange(result));
  }

  private void logStatusChange(CompletableResultCode result) {
    if (!result.isSuccess() && unreachable.compareAndSet(false, true)) {
      LOG.warn(
          "Cannot export traces to {} ({}); dropping them until it is reachable. Nothing else is"
              + " delayed",
          endpoint,
          rootCause(result.getFailureThrowable()));
    } else if (result.isSuccess() && unreachable.compareAndSet(true, false)) {
      LOG.info("Exporting traces to {} again", endpoint);
    }
  }

  private static String rootCause(@Nullable Throwable failure) {
    return failure == null ? "no reason given" : NodeHealth.rootCause(failure).toString();
  }

  @Override
  public CompletableResultCode flush() {
    return exporter.flush();
  }

  @Override
  public CompletableResultCode shutdown() {
    return exporter.shutdown();
  }
}
