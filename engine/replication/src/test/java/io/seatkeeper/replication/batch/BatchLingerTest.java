package io.seatkeeper.replication.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BatchLingerTest {
  private static final int CALLERS = 8;
  private static final long ENTRY_NANOS = 100_000;
  private static final long HOUR_NANOS = 3_600_000_000_000L;

  private final AtomicInteger queued = new AtomicInteger();
  private final BatchLinger linger = new BatchLinger(queued::get, TimeSource.SYSTEM);

  @Test
  void shouldNotWaitForASingleCaller() {
    assertThat(linger.tryOpen(1, ENTRY_NANOS)).isFalse();
  }

  @Test
  void shouldLingerAfterEveryEntryWhileCallersReturn() {
    assertThat(openedAfter(5, CALLERS)).containsExactly(0, 1, 2, 3, 4);
  }

  @Test
  void shouldLingerEverMoreRarelyWhileNoCallerReturns() {
    assertThat(openedAfter(1_100, 0))
        .containsExactly(0, 2, 5, 10, 19, 36, 69, 134, 263, 520, 777, 1_034);
  }

  @Test
  void shouldNotCountAlreadyQueuedRequestsAsReturningCallers() {
    queued.set(10 * CALLERS);
    linger.tryOpen(CALLERS, ENTRY_NANOS);
    linger.await();

    assertThat(linger.tryOpen(CALLERS, ENTRY_NANOS)).isFalse();
  }

  @Test
  void shouldLingerAfterEveryEntryAgainOnceCallersReturn() {
    openedAfter(3, 0);

    assertThat(openedAfter(5, CALLERS)).containsExactly(2, 3, 4);
  }

  @Test
  void shouldEndTheLingerSoonHoweverLongTheEntryTook() {
    linger.tryOpen(CALLERS, HOUR_NANOS);
    assertThat(linger.signalArrival()).isTrue();

    linger.await();

    assertThat(linger.signalArrival()).isFalse();
  }

  @Test
  void shouldKeepOpeningOnABusyLogWithSlowEntries() {
    openedAfter(3, 0);

    assertThat(linger.tryOpen(CALLERS, HOUR_NANOS)).isTrue();
  }

  /** Answers so many entries; after which of them the window was open. */
  private List<Integer> openedAfter(int entries, int comingBack) {
    List<Integer> opened = new ArrayList<>();
    for (int entry = 0; entry < entries; entry++) {
      queued.set(0);
      if (linger.tryOpen(CALLERS, ENTRY_NANOS)) {
        opened.add(entry);
        queued.set(comingBack);
        linger.await();
      }
    }
    return opened;
  }
}
