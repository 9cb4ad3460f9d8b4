package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.UnfreezeGroup;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.engine.RoomFixture.Joined;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ImageVariants;
import io.seatkeeper.core.state.ImageVariants.Variant;
import io.seatkeeper.core.state.ShardStateSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A waiting room goes with its event: into snapshots and to other shards. */
class GoldenRoomTest {
  private static final String FILE = "behaviour-7/snapshot.txt";

  private final MoveFixture shards = new MoveFixture();
  private final EngineFixture shard = shards.source;
  private final RoomFixture room = new RoomFixture(shard);
  private final int event = room.scheduled("season.first");
  private final Joined joined = room.join(event, 3);

  private void open() {
    shard.advance(60_000);
    room.draw(event);
    shard.done(new MoveDoor(event, 2, 5));
  }

  private Joined letSomebodyIn() {
    open();
    int leaf = room.position(event, joined, 0) < 2 ? 0 : 1;
    shard.done(room.enter(event, 1, joined, leaf));
    shard.done(new LetIn(event, shard.lease(2)));
    return joined;
  }

  @Test
  void shouldWriteAndRestoreTheGoldenSnapshot() throws IOException {
    letSomebodyIn();
    Golden.assertSame(FILE, Golden.snapshot(shard.engine));

    SeatEngine restored = Golden.restore(FILE);

    restored.verify();
    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
  }

  @Test
  void shouldIncludeAllWaitingRoomStateInTheStateHash() {
    letSomebodyIn();
    ShardStateSnapshot image = shard.engine.image();
    List<String> unseen = new ArrayList<>();
    int looked = 0;

    for (Variant variant : ImageVariants.of(image)) {
      if (variant.place().contains(".room.")) {
        looked++;
        if (OrderHashTest.hashOf(variant.image()) == image.stateHash()) {
          unseen.add(variant.place());
        }
      }
    }

    assertThat(unseen).isEmpty();
    assertThat(looked).isGreaterThan(25);
  }

  @Test
  void shouldContinueAfterTheEventMoves() {
    new RoomFixture(shards.target);
    open();
    int leaf = room.position(event, joined, 0) < 2 ? 0 : 1;
    Entered entered = (Entered) shard.done(room.enter(event, 1, joined, leaf));
    long left = entered.deadlineLogMillis() - shard.now;

    shards.move(2);

    RoomFixture there = new RoomFixture(shards.target);
    Entered again = (Entered) shards.target.done(there.enter(event, 9, joined, leaf));
    assertThat(again.token()).isEqualTo(entered.token());
    assertThat(again.deadlineLogMillis() - shards.target.now).isEqualTo(left);
    shards.target.done(there.holdByBuyer(1, event, 0));
    shards.target.rejected(there.holdByBuyer(2, event, 1), Rejection.ROOM_FIRST);
  }

  @Test
  void shouldExtendTheDeadlineByTheTimeSpentFrozen() {
    open();
    int leaf = room.position(event, joined, 0) < 2 ? 0 : 1;
    Entered entered = (Entered) shard.done(room.enter(event, 1, joined, leaf));
    shard.done(new FreezeGroup(MoveFixture.GROUP, 2, "there"));
    shard.advance(50_000);
    shard.done(new UnfreezeGroup(MoveFixture.GROUP, 2));

    Entered again = (Entered) shard.done(room.enter(event, 2, joined, leaf));

    assertThat(again)
        .isEqualTo(new Entered(event, entered.token(), entered.deadlineLogMillis() + 50_000));
  }
}
