package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static io.seatkeeper.core.engine.MoveFixture.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.RoomCommand.AddTime;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A guest's token is ended on another shard, and the event moves there and, an hour later, back.
 */
class EndedTokenMoveTest {
  private static final long HOUR = 3_600_000;

  private final MoveFixture shards = new MoveFixture();
  private final EngineFixture here = shards.source;
  private final EngineFixture there = shards.target;
  private final int event = here.event("season.first", new EventSettings(0, 100, 24 * HOUR));

  @BeforeEach
  void moveThereAndBack() {
    here.done(new SwitchFeatureVersion(VersionedFeature.FAIR_WAITING.sinceVersion()));
    there.done(new SwitchFeatureVersion(VersionedFeature.FAIR_WAITING.sinceVersion()));
    here.done(new SetRoom(event, RoomFixture.PLAN));
    here.done(new LetIn(event, lease(here)));
    there.done(EngineFixture.end(lease(there)));
    shards.move(2);
    there.advance(1000);
    there.done(new FreezeGroup(GROUP, 3, "here"));
    here.advance(HOUR);
    here.done(MoveFixture.whole(3, MoveFixture.export(there, 3)));
  }

  @Test
  void shouldKeepTheTombstoneForTheTimeItHadLeftAtTheFreeze() {
    assertThat(token().ended()).isTrue();
    assertThat(token().deadlineLogMillis()).isEqualTo(here.now + 2 * HOUR - 1000);
  }

  @Test
  void shouldAddNoTimeToAnEndedToken() {
    here.done(new AddTime(event, 4000));

    assertThat(token().deadlineLogMillis()).isEqualTo(here.now + 2 * HOUR - 1000);
  }

  @Test
  void shouldRejectHoldsForAsLongAsTheTombstoneLasts() {
    here.done(new AddTime(event, 4000));
    here.advance(2 * HOUR - 1001);

    here.rejected(here.hold(1, event, 0), Rejection.TOKEN_EXPIRED);
    here.advance(1);
    assertThat(here.engine.view().token(1)).isNull();
  }

  private static TokenLease lease(EngineFixture shard) {
    return new TokenLease(1, WORKSPACE, shard.now + 2 * HOUR, "eve");
  }

  private TokenView token() {
    return Objects.requireNonNull(here.engine.view().token(1));
  }
}
