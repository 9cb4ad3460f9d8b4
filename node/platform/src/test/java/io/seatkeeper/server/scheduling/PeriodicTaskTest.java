package io.seatkeeper.server.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class PeriodicTaskTest {
  private static final String NAME = "work without a pause";

  @Test
  void shouldStopATaskWithoutAPauseOnClose() throws Exception {
    CountDownLatch firstRun = new CountDownLatch(1);
    ScheduledTask maintenance =
        PeriodicTask.every(new Scheduler(TimeSource.SYSTEM), 0, NAME, firstRun::countDown);
    firstRun.await();

    maintenance.close();

    assertThat(Thread.getAllStackTraces().keySet())
        .extracting(Thread::getName)
        .doesNotContain(NAME);
  }
}
