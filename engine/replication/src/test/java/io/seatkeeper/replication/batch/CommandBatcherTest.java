package io.seatkeeper.replication.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.Ticked;
import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.LapsedException;
import io.seatkeeper.replication.LedgerState;
import io.seatkeeper.replication.NodeConfig.Batching;
import io.seatkeeper.replication.NodeConfig.Maintenance;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.batch.CommandBatcher.AppendResult;
import io.seatkeeper.replication.batch.CommandBatcher.EntryLog;
import io.seatkeeper.replication.entry.InternalCommands;
import io.seatkeeper.replication.entry.LogClock;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What callers hear of a log that does not do its part. */
class CommandBatcherTest {
  private static final Batching ONE_IN_FLIGHT = new Batching(100, 1 << 20, 4096, 1, 60_000);
  private static final byte[] TICK = CommandCodec.encode(Request.unkeyed(new Tick()));

  private final List<Throwable> broken = new CopyOnWriteArrayList<>();
  @AutoClose private CommandBatcher batcher = batcher((callId, entry) -> new CompletableFuture<>());

  @Test
  void shouldContinueWhenTheOutcomeOfAnEntryIsUnknown() {
    start((callId, entry) -> CompletableFuture.completedFuture(AppendResult.UNKNOWN));

    for (int request = 0; request < 3; request++) {
      assertRejected(batcher.submit(TICK), OutcomeUnknownException.class);
    }
    assertThat(batcher.entriesInFlight()).isZero();
    assertThat(broken).isEmpty();
  }

  @Test
  void shouldContinueWhenTheLogThrows() {
    start((callId, entry) -> {
      throw new IllegalStateException("the log is closed");
    });

    for (int request = 0; request < 3; request++) {
      assertRejected(batcher.submit(TICK), OutcomeUnknownException.class);
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void shouldContinueWhenTheLogFailsAnEntry() {
    start((callId, entry) -> CompletableFuture.failedFuture(new IllegalStateException("no")));

    for (int request = 0; request < 3; request++) {
      assertRejected(batcher.submit(TICK), OutcomeUnknownException.class);
    }
  }

  @Test
  void shouldFailTheNodeAndAllRequestsWhenItsThreadDies() {
    CompletableFuture<Void> go = new CompletableFuture<>();
    start((callId, entry) -> {
      go.join();
      throw new StackOverflowError("on purpose");
    });
    CompletableFuture<Reply> inFlight = batcher.submit(TICK);
    Nodes.await("it is in flight", () -> batcher.entriesInFlight() == 1);
    CompletableFuture<Reply> waiting = batcher.submit(TICK);
    go.complete(null);

    assertRejected(inFlight, OutcomeUnknownException.class);
    assertRejected(waiting, ShardUnavailableException.class);
    assertThat(broken).singleElement().isInstanceOf(StackOverflowError.class);
    assertRejected(batcher.submit(TICK), ShardUnavailableException.class);
  }

  @Test
  void shouldCompleteAllRequestsAtOnceWhenTheNodeFails() {
    start((callId, entry) -> new CompletableFuture<>());
    CompletableFuture<Reply> inFlight = batcher.submit(TICK);
    Nodes.await("it is in flight", () -> batcher.entriesInFlight() == 1);
    CompletableFuture<Reply> waiting = batcher.submit(TICK);

    batcher.abortRequests();

    assertRejected(inFlight, OutcomeUnknownException.class);
    assertRejected(waiting, ShardUnavailableException.class);
    assertRejected(batcher.submit(TICK), ShardUnavailableException.class);
  }

  @Test
  void shouldRejectQueuedCommandsAtOnceOnLosingLeadership() {
    start((callId, entry) -> new CompletableFuture<>());
    CompletableFuture<Reply> inFlight = batcher.submit(TICK);
    Nodes.await("it is in flight", () -> batcher.entriesInFlight() == 1);
    CompletableFuture<Reply> waiting = batcher.submit(TICK);

    batcher.onLeadershipLost();

    assertRejected(waiting, ShardUnavailableException.class);
    assertThat(inFlight).isNotDone();
  }

  @Test
  void shouldKeepAbandonedCommandsOutOfTheLog() {
    start((callId, entry) -> new CompletableFuture<>());

    assertRejected(
        batcher.submit(CommandQueueTest.HOLD, CommandTrace.NONE, () -> false, null),
        LapsedException.class);

    assertThat(batcher.commandsSubmitted()).isZero();
  }

  @Test
  void shouldBatchImmediateFollowUpsWithQueuedCommands() {
    start((callId, entry) -> new CompletableFuture<>());
    var _ = batcher.submit(TICK);
    Nodes.await("it is in flight", () -> batcher.entriesSubmitted() == 1);
    for (int caller = 0; caller < 2; caller++) {
      var _ = askInPlace().thenCompose(_ -> askInPlace());
    }
    apply(1, 1);
    Nodes.await("both are in flight", () -> batcher.commandsSubmitted() == 3);
    var _ = askInPlace();

    apply(2, 2);

    Nodes.await("the next is in flight", () -> batcher.commandsSubmitted() > 3);
    assertThat(batcher.commandsSubmitted()).isEqualTo(6);
    batcher.abortRequests();
  }

  private CompletableFuture<Reply> askInPlace() {
    return batcher.submit(TICK, CommandTrace.NONE, CancellationCheck.ALWAYS, Runnable::run);
  }

  /** There may be a command of the node itself before those of the callers. */
  private void apply(long callId, int callers) {
    List<ApplyResult> outcomes =
        Collections.nCopies(callers + 1, new ApplyResult(new Ticked(), false, List.of()));
    batcher.onApplied(
        callId,
        new AppliedShard.Entry(callId, 0, 0, outcomes, List.of(), List.of()),
        new CausalToken(1, "test", 1, callId));
  }

  @Test
  void shouldRespondToACallerAfterTheReplierHasEnded() {
    ReplyThread replyThread = new ReplyThread("late");
    replyThread.start();
    replyThread.close();
    CompletableFuture<Void> answered = new CompletableFuture<>();

    replyThread.execute(() -> answered.complete(null));

    assertThat(answered).isDone();
  }

  private void start(EntryLog log) {
    batcher = batcher(log);
    batcher.start();
    batcher.onLeadershipGained();
    Nodes.get(batcher.firstLeadership());
  }

  private CommandBatcher batcher(EntryLog log) {
    LogClock clock = new LogClock(System::nanoTime, System::currentTimeMillis);
    InternalCommands own =
        new InternalCommands(
            new Maintenance(1000, 1000, 1000, 60_000, 1000, 1000),
            clock,
            new NothingApplied(),
            CommandCodec::encode);
    return new CommandBatcher(
        "test", ONE_IN_FLIGHT, TimeSource.SYSTEM, clock, own, log, broken::add);
  }

  private static void assertRejected(CompletableFuture<Reply> reply, Class<?> rejection) {
    assertThat(reply)
        .failsWithin(Duration.ofSeconds(Nodes.TIMEOUT_SECONDS))
        .withThrowableOfType(ExecutionException.class)
        .havingCause()
        .isInstanceOf(rejection);
  }

  private static final class NothingApplied implements InternalCommands.AppliedState {
    private final LedgerState state = new LedgerState();

    @Override
    public long logMillis() {
      return 0;
    }

    @Override
    public long wallMillis() {
      return 0;
    }

    @Override
    public long nextDeadlineLogMillis() {
      return Long.MAX_VALUE;
    }

    @Override
    public long nextOpeningWallMillis() {
      return Long.MAX_VALUE;
    }

    @Override
    public long position() {
      return 0;
    }

    @Override
    public <T> T readState(Function<? super StateMachineProgressView, ? extends T> reader) {
      return reader.apply(state.view());
    }
  }
}
