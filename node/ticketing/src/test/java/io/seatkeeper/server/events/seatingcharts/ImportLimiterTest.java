package io.seatkeeper.server.events.seatingcharts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.metrics.HeapUsage;
import io.seatkeeper.server.problem.ProblemException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImportLimiterTest {
  @Test
  void shouldReadOutsideTheSharedRequestThreads() throws Exception {
    assertThat(ImportLimiter.<Boolean>runOnOwnThread(() -> Thread.currentThread().isVirtual()))
        .isFalse();
  }

  @Test
  void shouldHaveOnlySmallBodiesWaitForTheirTurn() {
    assertThat(ImportLimiter.timeoutMillis(30_000)).isPositive();
    assertThat(ImportLimiter.timeoutMillis(60 << 20)).isZero();
  }

  @Test
  void shouldReadOneAtATimeInASmallHeap() throws InterruptedException {
    ImportLimiter importLimiter =
        new ImportLimiter(
            256L << 20,
            new HeapGuard(new HeapUsage(new ShardRouter(List.of())), TimeSource.SYSTEM));
    try (var _ = importLimiter.acquire(0, 0)) {
      assertThatThrownBy(() -> importLimiter.acquire(0, 0)).isInstanceOf(ProblemException.class);
    }

    assertThatCode(() -> importLimiter.acquire(0, 0).close()).doesNotThrowAnyException();
  }
}
