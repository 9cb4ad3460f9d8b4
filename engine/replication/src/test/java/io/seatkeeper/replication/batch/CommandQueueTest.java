package io.seatkeeper.replication.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.NodeConfig.Batching;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.batch.Batch.QueuedCommand;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Who goes first when many want something of a shard. */
class CommandQueueTest {
  static final byte[] HOLD =
      bytes(
          new HoldObjects(
              new TokenLease(1, "house", 1000, "buyer"),
              List.of(Selection.of(1, 2)),
              ChannelAccess.GENERAL));
  private static final byte[] BOOKING =
      bytes(new BookObjects(1, "order", "", List.of(Selection.of(1, 2)), ChannelAccess.GENERAL));

  private final CommandQueue queue = new CommandQueue(new Batching(8, 1 << 20, 1024, 1, 10_000));

  private static byte[] bytes(Command command) {
    return CommandCodec.encode(Request.unkeyed(command));
  }

  private boolean offer(byte[] command, long nanos) {
    CompletableFuture<Reply> caller = new CompletableFuture<>();
    return queue.offer(
            new QueuedCommand(
                command, caller, Runnable::run, CommandTrace.NONE, CancellationCheck.ALWAYS, nanos))
        == null;
  }

  @Test
  void shouldTakeBookingsBeforeHoldsThatCameEarlier() {
    offer(HOLD, 1);
    offer(HOLD, 2);
    offer(BOOKING, 3);
    offer(BOOKING, 4);

    assertThat(queue.takeBatch())
        .extracting(QueuedCommand::enqueuedNanos)
        .containsExactly(3L, 4L, 1L, 2L);
    assertThat(queue.isEmpty()).isTrue();
  }

  @Test
  void shouldReserveTheLastQuarterOfTheQueueForNonHolds() {
    for (int hold = 0; hold < 6; hold++) {
      assertThat(offer(HOLD, hold)).isTrue();
    }

    assertThat(offer(HOLD, 6)).isFalse();
    assertThat(offer(BOOKING, 7)).isTrue();
    assertThat(offer(BOOKING, 8)).isTrue();
    assertThat(offer(BOOKING, 9)).isFalse();
  }

  @Test
  void shouldFindOverdueCommandsInEitherQueue() {
    offer(HOLD, 1);
    offer(BOOKING, 5);

    QueuedCommand late = queue.takeOlderThan(3);

    assertThat(late).isNotNull().extracting(QueuedCommand::enqueuedNanos).isEqualTo(1L);
    assertThat(queue.takeOlderThan(3)).isNull();
    assertThat(queue.size()).isEqualTo(1);
  }
}
