package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.ShardUnavailableException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

class IndexWaitersTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Queue<Runnable> queued = new ConcurrentLinkedQueue<>();
  private final IndexWaiters waiters = new IndexWaiters(2, queued::add);

  @Test
  void shouldNotTimeOutAReaderThatOnlyWaitsForAThread() {
    CompletableFuture<Void> inTime = waiters.await(5, TIMEOUT);
    waiters.releaseUpTo(5);
    CompletableFuture<Void> later = new IndexWaiters(1, Runnable::run).await(6, TIMEOUT);
    assertThatThrownBy(later::join).hasCauseInstanceOf(ShardUnavailableException.class);
    assertThat(inTime).isNotDone();

    queued.forEach(Runnable::run);

    assertThat(inTime).isCompleted();
  }
}
