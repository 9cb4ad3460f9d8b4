package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.AdjustableTime;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Steps of the tests that advance the time of running nodes. */
final class TimeJumps {
  static final Duration MONTH = Duration.ofDays(30);

  private TimeJumps() {}

  /** Advances the time, and waits for the periodic tasks that were due by then. */
  static void advance(AdjustableTime time, Duration duration, List<Node> nodes) {
    time.advance(duration);
    long now = time.nanos();
    for (Node node : nodes) {
      Nodes.await("its tasks have caught up", () -> node.scheduler().hasCaughtUpTo(now));
    }
  }

  /** Holds a seat for ten minutes. */
  static void hold(Node node, int event, int seat) {
    long deadline = node.shard().logMillis() + Duration.ofMinutes(10).toMillis();
    HoldObjects hold =
        new HoldObjects(
            new TokenLease(seat + 1, "arena", deadline, "buyer"),
            List.of(Selection.of(event, seat)),
            ChannelAccess.GENERAL);
    Reply reply = Nodes.submit(node, new Request(hold, new RequestKey(seat, 6, 6, 6)));
    assertThat(reply.outcome()).isInstanceOf(Outcome.ObjectsHeld.class);
    Nodes.get(node.shard().await(reply.token(), Duration.ofSeconds(Nodes.TIMEOUT_SECONDS)));
  }

  static boolean isFree(Node node, int event, int seat) {
    return node.shard()
        .<Boolean>read(
            view -> Objects.requireNonNull(view.event(event)).statusCode(seat) == EventView.FREE);
  }
}
