package io.seatkeeper.replication;

import static io.seatkeeper.replication.Nodes.book;
import static io.seatkeeper.replication.Nodes.open;
import static io.seatkeeper.replication.Nodes.orders;
import static io.seatkeeper.replication.Nodes.submit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.seatkeeper.replication.NodeConfig.Batching;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.thread.Threads;
import io.seatkeeper.replication.time.AdjustableTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.assertj.core.api.ObjectAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens when more comes than the log takes. */
class BackpressureTest {
  private static final int QUEUE = 10;

  @TempDir Path directory;

  @BeforeEach
  void closeGate() {
    LedgerState.gate = new CountDownLatch(1);
  }

  @AfterEach
  void openGate() {
    LedgerState.gate.countDown();
    Nodes.assertNoFatalErrors();
  }

  @Test
  void shouldRejectOverflowAndCompleteQueuedRequests() {
    try (Node node = open(bounded(QUEUE, 1 << 20, 10_000))) {
      List<CompletableFuture<Reply>> taken = new ArrayList<>();
      taken.add(node.shard().submit(book("wait")));
      for (int order = 1; order < QUEUE; order++) {
        taken.add(node.shard().submit(book("o" + order)));
      }

      rejected(node.shard().submit(book("too-much")), ShardOverloadedException.class)
          .extracting(ShardOverloadedException::retryAfterMillis)
          .isEqualTo(1000L);
      assertThat(node.shard().status().commandsRejected()).isEqualTo(1);
      LedgerState.gate.countDown();
      taken.forEach(Nodes::get);
      assertThat(orders(node)).hasSize(QUEUE).doesNotContainKey("too-much");
      submit(node, book("afterwards"));
    }
  }

  @Test
  void shouldAcceptACallersNextRequestRightAfterItsResponse() {
    try (Node node = open(bounded(1, 1 << 20, 10_000))) {
      CompletableFuture<Reply> next =
          node.shard().submit(book("wait")).thenCompose(_ -> node.shard().submit(book("next")));

      LedgerState.gate.countDown();

      Nodes.get(next);
      assertThat(orders(node)).containsOnlyKeys("wait", "next");
    }
  }

  @Test
  void shouldBoundTheQueuedBytes() {
    String large = "x".repeat(700);
    try (Node node = open(bounded(10_000, 4096, 10_000))) {
      CompletableFuture<Reply> first = node.shard().submit(book("wait"));
      Nodes.await("the first is in flight", () -> node.shard().status().queuedCommands() == 0);
      List<CompletableFuture<Reply>> taken = new ArrayList<>();
      for (int order = 0; order < 5; order++) {
        taken.add(node.shard().submit(book(large + order)));
      }

      rejected(node.shard().submit(book(large)), ShardOverloadedException.class);
      assertThat(node.shard().status().queuedBytes()).isLessThanOrEqualTo(4096);
      LedgerState.gate.countDown();
      Nodes.get(first);
      taken.forEach(Nodes::get);
    }
  }

  @Test
  void shouldRejectACommandThatFitsIntoNoEntry() {
    try (Node node = open(bounded(QUEUE, 1 << 20, 10_000))) {
      rejected(node.shard().submit(book("x".repeat(5000))), CommandTooLargeException.class);

      submit(node, book("small"));
    }
  }

  @Test
  void shouldReportAnUnknownOutcomeWhenTheLogTimesOut() {
    AdjustableTime time = new AdjustableTime();
    try (Node node = open(bounded(QUEUE, 1 << 20, 600_000).withTime(time))) {
      CompletableFuture<Reply> inFlight = node.shard().submit(book("wait"));
      Nodes.await("it is in flight", () -> node.shard().status().entriesInFlight() == 1);
      CompletableFuture<Reply> waiting = node.shard().submit(book("queued"));

      time.advance(Duration.ofMinutes(11));

      rejected(inFlight, OutcomeUnknownException.class);
      rejected(waiting, ShardOverloadedException.class);
      LedgerState.gate.countDown();
      Nodes.await("the log goes on", () -> node.shard().status().entriesInFlight() == 0);
      submit(node, book("afterwards"));
      assertThat(orders(node)).containsOnlyKeys("wait", "afterwards");
    }
  }

  @Test
  void shouldCompleteInFlightRequestsBeforeClosing() {
    Node node = open(bounded(QUEUE, 1 << 20, 10_000));
    CompletableFuture<Reply> inFlight = node.shard().submit(book("wait"));
    Nodes.await("it is in flight", () -> node.shard().status().entriesInFlight() == 1);
    CompletableFuture<Reply> waiting = node.shard().submit(book("queued"));
    Thread closing = Thread.startVirtualThread(node::close);

    rejected(waiting, ShardUnavailableException.class);
    LedgerState.gate.countDown();

    assertThat(Nodes.get(inFlight).repeated()).isFalse();
    Threads.join(closing);
  }

  private NodeConfig bounded(int commands, long bytes, long answerMillis) {
    return Nodes.config(directory)
        .withBatching(new Batching(commands, Math.max(bytes, 4096), 4096, 1, answerMillis));
  }

  private static <T extends ShardException> ObjectAssert<T> rejected(
      CompletableFuture<Reply> reply, Class<T> rejection) {
    return assertThat(reply)
        .failsWithin(Duration.ofSeconds(Nodes.TIMEOUT_SECONDS))
        .withThrowableOfType(ExecutionException.class)
        .havingCause()
        .isInstanceOf(rejection)
        .asInstanceOf(type(rejection));
  }
}
