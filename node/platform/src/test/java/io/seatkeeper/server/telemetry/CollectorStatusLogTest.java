package io.seatkeeper.server.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.net.ConnectException;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(CapturedLog.LOCK)
class CollectorStatusLogTest {
  private static final CompletableResultCode REFUSED =
      CompletableResultCode.ofExceptionalFailure(
          new IllegalStateException(new ConnectException("refused")));

  /** A collector that answers as it is told. */
  private static final class Answering implements SpanExporter {
    private CompletableResultCode answer = REFUSED;

    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
      return answer;
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return CompletableResultCode.ofSuccess();
    }
  }

  @Test
  void shouldLogOnceWhenTheCollectorIsDownAndOnceWhenItIsBack() {
    Answering collector = new Answering();
    try (CapturedLog log = new CapturedLog();
        CollectorStatusLog collectorStatusLog =
            new CollectorStatusLog(collector, "http://c:4318/v1/traces")) {
      for (int batch = 0; batch < 20; batch++) {
        collectorStatusLog.export(List.of());
      }
      collector.answer = CompletableResultCode.ofSuccess();
      for (int batch = 0; batch < 20; batch++) {
        collectorStatusLog.export(List.of());
      }
      collector.answer = REFUSED;
      collectorStatusLog.export(List.of());

      assertThat(log.lines("Cannot export traces to http://c:4318/v1/traces")).hasSize(2);
      assertThat(log.lines("Exporting traces to http://c:4318/v1/traces again")).hasSize(1);
      assertThat(log.text()).contains("ConnectException: refused");
    }
  }
}
