package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.MoveFixture.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.ForgetGroup;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.UnfreezeGroup;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.PlacementGroupView;
import org.junit.jupiter.api.Test;

/** A move back is aborted while its target still has the frozen copy from the move before. */
class StaleGroupCopyTest {
  private final MoveFixture shards = new MoveFixture();
  private final EngineFixture here = shards.source;
  private final EngineFixture there = shards.target;
  private final int event = here.event("season.first");

  @Test
  void shouldNotSellFromTheStaleCopy() {
    moveAwayAndBeginToMoveBack(15);

    here.rejected(new UnfreezeGroup(GROUP, 3), Rejection.MOVE_UNDER_WAY);

    assertThat(here.engine.view().group(GROUP))
        .isEqualTo(new PlacementGroupView(GROUP, 2, GroupState.FROZEN, "there"));
    here.rejected(bookFree("order-2", "", Selection.of(event, 0)), Rejection.GROUP_FROZEN);
  }

  @Test
  void shouldAbortOnceTheStaleCopyIsPurged() {
    moveAwayAndBeginToMoveBack(15);
    here.rejected(new UnfreezeGroup(GROUP, 3), Rejection.MOVE_UNDER_WAY);

    here.done(new ForgetGroup(GROUP, 2));
    here.done(new UnfreezeGroup(GROUP, 3));

    here.rejected(MoveFixture.whole(3, MoveFixture.export(there, 3)), Rejection.EPOCH_STALE);
    there.done(new UnfreezeGroup(GROUP, 3));
    there.done(bookFree("order-2", "", Selection.of(event, 1)));
  }

  @Test
  void shouldReplayTheUnfreezeOfVersion14() {
    moveAwayAndBeginToMoveBack(14);

    here.done(new UnfreezeGroup(GROUP, 3));

    assertThat(here.engine.view().group(GROUP))
        .isEqualTo(new PlacementGroupView(GROUP, 1, GroupState.ACTIVE, null));
  }

  private void moveAwayAndBeginToMoveBack(int version) {
    here.done(new SwitchFeatureVersion(version));
    there.done(new SwitchFeatureVersion(version));
    shards.freeze(2);
    there.done(MoveFixture.whole(2, shards.export(2)));
    there.done(bookFree("order-1", "", Selection.of(event, 0)));
    there.done(new FreezeGroup(GROUP, 3, "here"));
  }
}
