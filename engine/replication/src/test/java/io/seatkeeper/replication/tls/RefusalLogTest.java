package io.seatkeeper.replication.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RefusalLogTest {
  private final AtomicLong nanos = new AtomicLong();
  private final LogLines lines = new LogLines();
  private final RefusalLog log = new RefusalLog(nanos::get, lines.logger(RefusalLog.class));

  @Test
  void shouldWriteAFewLinesAMinuteAndCountTheRest() {
    for (int refusal = 0; refusal < RefusalLog.MAX_LINES + 3; refusal++) {
      log.logRejection("n" + refusal, "it has expired");
    }
    assertThat(lines.texts()).hasSize(RefusalLog.MAX_LINES);

    nanos.addAndGet(RefusalLog.WINDOW_NANOS);
    log.logRejection("n4", "it has expired");

    assertThat(lines.texts())
        .hasSize(RefusalLog.MAX_LINES + 2)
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
