package io.seatkeeper.server.events.seatingcharts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeapGuardTest {
  private static final long MIB = 1 << 20;

  private final KnownHeap heap = new KnownHeap();
  private final AdjustableTime time = new AdjustableTime();
  private final HeapGuard guard = new HeapGuard(heap, time);

  /** A heap of 256 MiB. */
  private static final class KnownHeap implements HeapGuard.Heap {
    private long used;
    private long needed;
    private long lastNeeded;
    private int cleared;

    @Override
    public long maxBytes() {
      return 256 * MIB;
    }

    @Override
    public long usedBytes() {
      return used;
    }

    @Override
    public long liveBytes() {
      return lastNeeded;
    }

    @Override
    public void collectGarbage() {
      cleared++;
      used = needed;
      lastNeeded = needed;
    }
  }

  @Test
  void shouldAcceptAnImportThatFits() {
    heap.used = 100 * MIB;

    assertThatCode(() -> guard.requireFreeBytes(100 * MIB)).doesNotThrowAnyException();
    assertThat(heap.cleared).isZero();
  }

  @Test
  void shouldNotClearAHeapOfWhichLittleWasNeeded() {
    heap.used = 250 * MIB;
    heap.lastNeeded = 50 * MIB;

    assertThatCode(() -> guard.requireFreeBytes(100 * MIB)).doesNotThrowAnyException();
    assertThat(heap.cleared).isZero();
  }

  @Test
  void shouldClearTheHeapBeforeRejectingRequests() {
    heap.used = 250 * MIB;
    heap.lastNeeded = 250 * MIB;
    heap.needed = 60 * MIB;

    assertThatCode(() -> guard.requireFreeBytes(100 * MIB)).doesNotThrowAnyException();
  }

  @Test
  void shouldRejectAnImportThatDoesNotFit() {
    heap.used = 250 * MIB;
    heap.lastNeeded = 250 * MIB;
    heap.needed = 200 * MIB;

    assertThatThrownBy(() -> guard.requireFreeBytes(100 * MIB))
        .isInstanceOf(ProblemException.class)
        .hasMessageContaining("100 MiB")
        .hasMessageContaining("56 MiB");
  }

  @Test
  void shouldRejectTheSmallestImportWhenNearlyFull() {
    fillTo(230 * MIB);

    assertThatThrownBy(() -> guard.requireFreeBytes(1))
        .hasMessageContaining("needs 89 % of its memory");
  }

  @Test
  void shouldCollectOnceAMinuteWhileNearlyFull() {
    fillTo(230 * MIB);

    assertThatThrownBy(() -> guard.requireFreeBytes(1)).isInstanceOf(ProblemException.class);
    heap.needed = 100 * MIB;
    assertThatThrownBy(() -> guard.requireFreeBytes(1)).isInstanceOf(ProblemException.class);
    time.advance(Duration.ofMinutes(1));
    guard.requireFreeBytes(1);

    assertThat(heap.cleared).isEqualTo(2);
  }

  @Test
  void shouldRejectOrdersThatWouldFillTheHeapAndReportHowManyFit() {
    fillTo(117 * MIB);

    assertThatThrownBy(() -> guard.newReservation().resize(120 * MIB, MIB, "orders"))
        .hasMessageContainingAll("MEMORY_LOW", "Nothing was imported", "at most 100 orders");
  }

  @Test
  void shouldCountDataStoredSinceTheLastCollection() {
    fillTo(200 * MIB);
    HeapGuard.Reservation reservation = guard.newReservation();
    heap.lastNeeded = 30 * MIB;

    assertThatThrownBy(() -> reservation.resize(100 * MIB, MIB, "orders"))
        .isInstanceOf(ProblemException.class);
  }

  @Test
  void shouldCountConcurrentImportsTogether() throws Exception {
    fillTo(30 * MIB);
    ImportLimiter limiter = new ImportLimiter(256 * MIB, guard);
    try (ImportLimiter.Permit booking = limiter.acquire(0, 0)) {
      booking.reserve(150 * MIB, MIB, "orders");
      assertThat(booking.parse(() -> "parsed")).isEqualTo("parsed");

      assertThatThrownBy(() -> limiter.acquire(0, 90 * MIB))
          .hasMessageContaining("while other imports run");
    }

    assertThatCode(() -> limiter.acquire(0, 90 * MIB).close()).doesNotThrowAnyException();
  }

  @Test
  void shouldRejectAShortSeatListThatNamesTooLargeAVenue() throws Exception {
    fillTo(200 * MIB);
    try (ImportLimiter.Permit permit = new ImportLimiter(256 * MIB, guard).acquire(0, MIB)) {
      permit.growToPlaces(20_000);

      assertThatThrownBy(() -> permit.growToPlaces(200_000)).hasMessageContaining("MEMORY_LOW");
    }
  }

  private void fillTo(long bytes) {
    heap.used = bytes;
    heap.needed = bytes;
    heap.lastNeeded = bytes;
  }
}
