package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.AbandonMove;
import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.FinishMove;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.UpdatePlacement;
import io.seatkeeper.core.outcome.Outcome.GroupPlaced;
import io.seatkeeper.core.outcome.Outcome.MoveAbandoned;
import io.seatkeeper.core.outcome.Outcome.MoveBegun;
import io.seatkeeper.core.outcome.Outcome.MoveFinished;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardPlacementView;
import org.junit.jupiter.api.Test;

/** Which shard has which group, as the catalogue keeps it. */
class PlacementTest {
  private final EngineFixture main = new EngineFixture();

  @Test
  void shouldLetTheFirstPlacementWin() {
    assertThat(main.done(new PlaceGroup("season", "s1")))
        .isEqualTo(new GroupPlaced("season", "s1", 1));
    assertThat(main.done(new PlaceGroup("season", "s2")))
        .isEqualTo(new GroupPlaced("season", "s1", 1));
    assertThat(main.done(new PlaceGroup("gala", "s2"))).isEqualTo(new GroupPlaced("gala", "s2", 1));

    assertThat(main.engine.view().placements())
        .containsExactly(
            new ShardPlacementView("gala", "s2", 1, null, 0, 1),
            new ShardPlacementView("season", "s1", 1, null, 0, 1));
    assertThat(main.engine.view().placement("opera")).isNull();
  }

  @Test
  void shouldMoveInTwoSteps() {
    main.done(new PlaceGroup("season", "s1"));

    MoveBegun expectedOutcome = new MoveBegun("season", "s1", "s2", 2);
    assertThat(main.done(new BeginMove("season", "s2"))).isEqualTo(expectedOutcome);
    assertThat(main.done(new BeginMove("season", "s2"))).isEqualTo(expectedOutcome);
    assertThat(main.engine.view().placement("season"))
        .isEqualTo(new ShardPlacementView("season", "s1", 1, "s2", 2, 2));
    main.rejected(new BeginMove("season", "s3"), Rejection.MOVE_UNDER_WAY);
    main.rejected(new FinishMove("season", 1), Rejection.EPOCH_STALE);
    main.rejected(new FinishMove("season", 3), Rejection.EPOCH_STALE);

    MoveFinished finished = new MoveFinished("season", "s2", 2);
    assertThat(main.done(new FinishMove("season", 2))).isEqualTo(finished);
    assertThat(main.restored().done(new FinishMove("season", 2))).isEqualTo(finished);
    assertThat(main.done(new PlaceGroup("season", "s1")))
        .isEqualTo(new GroupPlaced("season", "s2", 2));
    main.rejected(new AbandonMove("season", 2), Rejection.MOVE_FINISHED);
    main.rejected(new BeginMove("season", "s2"), Rejection.GROUP_THERE_ALREADY);
  }

  @Test
  void shouldUseUpTheEpochOfAMoveThatIsAbandoned() {
    main.done(new PlaceGroup("season", "s1"));
    main.done(new BeginMove("season", "s2"));

    MoveAbandoned abandoned = new MoveAbandoned("season", 2);
    assertThat(main.done(new AbandonMove("season", 2))).isEqualTo(abandoned);
    assertThat(main.done(new AbandonMove("season", 2))).isEqualTo(abandoned);
    assertThat(main.engine.view().placement("season"))
        .isEqualTo(new ShardPlacementView("season", "s1", 1, null, 0, 2));
    main.rejected(new FinishMove("season", 2), Rejection.EPOCH_STALE);
    main.rejected(new AbandonMove("season", 1), Rejection.MOVE_FINISHED);

    assertThat(main.restored().done(new BeginMove("season", "s3")))
        .isEqualTo(new MoveBegun("season", "s1", "s3", 3));
    main.done(new BeginMove("season", "s3"));
    main.rejected(new AbandonMove("season", 2), Rejection.EPOCH_STALE);
  }

  @Test
  void shouldRejectUnknownOrMalformedPlacements() {
    assertThat(main.rejected(new BeginMove("season", "s2"), Rejection.GROUP_UNKNOWN))
        .isEqualTo("season");
    main.rejected(new FinishMove("season", 2), Rejection.GROUP_UNKNOWN);
    main.rejected(new AbandonMove("season", 2), Rejection.GROUP_UNKNOWN);
    main.rejected(new PlaceGroup("Season", "s1"), Rejection.MALFORMED_COMMAND);
    main.rejected(new PlaceGroup("season.first", "s1"), Rejection.MALFORMED_COMMAND);
    main.rejected(new PlaceGroup("season", ""), Rejection.MALFORMED_COMMAND);
    main.rejected(new BeginMove("season", "S2"), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldAdoptOnlyALaterMoveOfAnotherCatalogue() {
    main.rejected(new UpdatePlacement("season", "cell-1", 5), Rejection.BEHAVIOUR_TOO_OLD);
    main.done(new SwitchFeatureVersion(26));
    main.rejected(new UpdatePlacement("season", "cell-1", 0), Rejection.MALFORMED_COMMAND);
    main.done(new UpdatePlacement("season", "cell-1", 5));

    assertThat(main.done(new UpdatePlacement("season", "cell-2", 5)))
        .isEqualTo(new GroupPlaced("season", "cell-1", 5));
    main.done(new UpdatePlacement("season", "s1", 7));
    assertThat(main.restored().done(new BeginMove("season", "s2")))
        .isEqualTo(new MoveBegun("season", "s1", "s2", 8));
  }
}
