package io.seatkeeper.testbed.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.driver.ClosedLoopDriver.Measurement;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class QueueBenchReportTest {
  @Test
  void shouldCompareMedians() {
    QueueBenchReport report = report(pair(100, 40, 41, 2), pair(100, 90, 80, 81));

    assertThat(report.ok()).isTrue();
    assertThat(report.text()).contains("joins: 40 a second").contains("0.40 of it");
  }

  @Test
  void shouldRequireBothRatesToReachTheirTargets() {
    assertThat(report(pair(100, 39), pair(100, 80)).ok()).isFalse();
    assertThat(report(pair(100, 40), pair(100, 79)).ok()).isFalse();
  }

  @Test
  void shouldReadARecordedResponse() {
    String answer = "HTTP/1.1 201 Created\r\nx-one: 1\r\ncontent-length: 2\r\n\r\n{}";

    RecordedResponse recorded = RecordedResponse.parse(answer.getBytes(ISO_8859_1));

    assertThat(recorded.status()).isEqualTo(201);
    assertThat(recorded.headers().stream().map(CharSequence::toString))
        .containsExactly("x-one", "1", "content-length", "2");
    assertThat(recorded.body().toString()).isEqualTo("{}");
  }

  private static QueueBenchReport report(QueueBenchReport.Pair joins, QueueBenchReport.Pair looks) {
    return new QueueBenchReport(joins, looks, new QueueBenchReport.Growth(1, 1, 1));
  }

  private static QueueBenchReport.Pair pair(double bare, double... node) {
    return new QueueBenchReport.Pair(
        DoubleStream.of(node).mapToObj(QueueBenchReportTest::window).toList(),
        List.of(window(bare)));
  }

  private static Measurement window(double perSecond) {
    return new Measurement(perSecond, 1, 2, 3, 4);
  }
}
