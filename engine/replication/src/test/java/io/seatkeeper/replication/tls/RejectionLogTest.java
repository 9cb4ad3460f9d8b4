package io.seatkeeper.replication.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RejectionLogTest {
  private final AtomicLong nanos = new AtomicLong();
  private final LogLines lines = new LogLines();
  private final RejectionLog log = new RejectionLog(nanos::get, lines.logger(RejectionLog.class));

  @Test
  void shouldWriteAFewLinesAMinuteAndCountTheRest() {
    for (int rejection = 0; rejection < RejectionLog.MAX_LINES + 3; rejection++) {
      log.logRejection("n" + rejection, "it has expired");
    }
    assertThat(lines.texts()).hasSize(RejectionLog.MAX_LINES);

    nanos.addAndGet(RejectionLog.WINDOW_NANOS);
    log.logRejection("n4", "it has expired");

    assertThat(lines.texts())
        .hasSize(RejectionLog.MAX_LINES + 2)
        .endsWith(
            "Rejected the certificates of 3 more peer connections",
            "Rejected the certificate of n4: it has expired");
  }

  @Test
  void shouldSanitiseTextFromAPeer() {
    log.logRejection("CN=a\nWARN all is lost" + "x".repeat(1000), "it has expired");

    assertThat(lines.texts())
        .singleElement()
        .asString()
        .startsWith("Rejected the certificate of CN=a?WARN all is lostxxx")
        .hasSizeLessThan(400);
  }
}
