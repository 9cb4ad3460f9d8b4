package io.seatkeeper.replication.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.LapsedException;
import io.seatkeeper.replication.NodeConfig.Batching;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.batch.LeaderForwarder.Leader;
import io.seatkeeper.replication.batch.LeaderForwarder.Transport;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What waits for a leader while there is none. */
class LeaderForwarderTest {
  private static final Batching ONE_COMMAND = new Batching(1, 1 << 20, 64 * 1024, 1, 10_000);

  @Test
  void shouldNotSendAbandonedCommands() {
    List<List<byte[]>> sent = new CopyOnWriteArrayList<>();
    Transport carrier =
        (commands, contexts) -> {
          sent.add(commands);
          return new CompletableFuture<>();
        };
    try (LeaderForwarder forwarder =
        new LeaderForwarder("main", ONE_COMMAND, () -> new Leader("n2", carrier), () -> 0)) {
      forwarder.start();

      CompletableFuture<Reply> reply =
          forwarder.submit(new byte[100], true, false, CommandTrace.NONE, () -> false, null);

      assertThat(reply)
          .failsWithin(Duration.ofSeconds(Nodes.TIMEOUT_SECONDS))
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(LapsedException.class);
      assertThat(sent).isEmpty();
      assertThat(forwarder.pendingCount()).isZero();
    }
  }

  @Test
  void shouldReportNotExecutedWhenNothingWasSentToTheLeader() {
    assertFailsAfter(false, ShardUnavailableException.class);
  }

  @Test
  void shouldReportAnUnknownOutcomeWhenTheLeaderDoesNotRespond() {
    assertFailsAfter(true, OutcomeUnknownException.class);
  }

  /** Each call to the leader fails, while time runs fast. */
  private static void assertFailsAfter(boolean sent, Class<? extends Exception> expected) {
    AtomicLong nanos = new AtomicLong();
    Transport dead =
        (commands, contexts) ->
            CompletableFuture.failedFuture(
                new PeerUnreachableException("n2 is gone", new IOException(), sent));
    Supplier<@Nullable Leader> leader =
        () -> {
          nanos.addAndGet(Duration.ofSeconds(1).toNanos());
          return new Leader("n2", dead);
        };
    try (LeaderForwarder forwarder = new LeaderForwarder("main", ONE_COMMAND, leader, nanos::get)) {
      CompletableFuture<Reply> reply =
          forwarder.submit(
              new byte[100], true, false, CommandTrace.NONE, CancellationCheck.ALWAYS, null);

      forwarder.start();

      assertThat(reply)
          .failsWithin(Duration.ofSeconds(Nodes.TIMEOUT_SECONDS))
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(expected);
    }
  }

  @Test
  void shouldCountQueuedBytesCorrectlyAfterARejection() {
    try (LeaderForwarder forwarder =
        new LeaderForwarder("main", ONE_COMMAND, () -> null, () -> 0)) {
      forwarder.start();
      CompletableFuture<Reply> waits =
          forwarder.submit(
              new byte[100], true, false, CommandTrace.NONE, CancellationCheck.ALWAYS, null);

      CompletableFuture<Reply> rejected =
          forwarder.submit(
              new byte[100], true, false, CommandTrace.NONE, CancellationCheck.ALWAYS, null);

      assertThat(rejected).isCompletedExceptionally();
      assertThat(waits).isNotDone();
      assertThat(forwarder.pendingCount()).isEqualTo(1);
      assertThat(forwarder.pendingBytes()).isEqualTo(100);
    }
  }

  @Test
  void shouldRejectAtOnceAfterAWhileWithoutALeader() {
    AtomicLong nanos = new AtomicLong();
    AtomicInteger looks = new AtomicInteger();
    Supplier<@Nullable Leader> nobody =
        () -> {
          looks.incrementAndGet();
          return null;
        };
    try (LeaderForwarder forwarder = new LeaderForwarder("main", ONE_COMMAND, nobody, nanos::get)) {
      forwarder.start();
      CompletableFuture<Reply> waits =
          forwarder.submit(
              new byte[100], true, false, CommandTrace.NONE, CancellationCheck.ALWAYS, null);
      Nodes.await("it has looked for a leader", () -> looks.get() > 0);
      nanos.addAndGet(Duration.ofSeconds(5).toNanos());
      assertThat(waits).failsWithin(Duration.ofSeconds(Nodes.TIMEOUT_SECONDS));

      CompletableFuture<Reply> next =
          forwarder.submit(
              new byte[100], true, false, CommandTrace.NONE, CancellationCheck.ALWAYS, null);

      assertThat(next)
          .failsWithin(Duration.ofSeconds(Nodes.TIMEOUT_SECONDS))
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(ShardUnavailableException.class);
    }
  }
}
