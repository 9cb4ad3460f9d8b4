package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.HOLD_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.NumberEvents;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.TokenEnded;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import io.seatkeeper.core.state.TokenView;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Retries of token commands after a move. Such a command runs under one key on several shards.
 * Version 14 is here because its logs must replay as they ran.
 */
class TokenRetryMoveTest {
  private static final long TOKEN = 1;
  private static final RequestKey KEY = new RequestKey(9, 8, 7, 6);

  private final MoveFixture shards = new MoveFixture();
  private final EngineFixture here = shards.source;
  private final EngineFixture there = shards.target;
  private final int moving = here.event("season.first");

  @ParameterizedTest
  @CsvSource({"15, 2", "14, 0"})
  void shouldKeepTheTargetsOutcomeWhenTheSourceRanTheKeyLater(int version, int freed) {
    switchTo(version);
    there.done(there.hold(TOKEN, there.event("gala"), 0, 1));
    Request end = keyed(EngineFixture.end(there.lease(TOKEN)));
    assertThat(there.apply(end).outcome()).isEqualTo(new TokenEnded(2));
    there.advance(100);
    here.apply(keyed(EngineFixture.end(here.lease(TOKEN))));

    shards.move(2);

    assertThat(there.apply(end)).isEqualTo(new ApplyResult(new TokenEnded(freed), true, List.of()));
  }

  @Test
  void shouldKeepEachShardsOwnExtensionForItsOwnWindow() {
    switchTo(15);
    there.apply(Request.unkeyed(new ConfigureShard(100, 10_000)));
    here.done(here.hold(TOKEN, moving, 0));
    there.done(there.hold(TOKEN, there.event("gala"), 0));
    TokenExtended onTarget = (TokenExtended) extend(there).outcome();
    there.advance(100);
    TokenExtended onSource = (TokenExtended) extend(here).outcome();

    shards.move(2);

    assertThat(here.engine.view().outcomeOf(KEY)).isEqualTo(onSource);
    there.advance(9899);
    assertThat(there.engine.view().outcomeOf(KEY)).isEqualTo(onTarget);
    there.advance(1);
    assertThat(there.engine.view().outcomeOf(KEY)).isNull();
  }

  @ParameterizedTest
  @CsvSource({"15, 1", "14, 2"})
  void shouldExtendOnceWhenOneOfTheTokensGroupsLeaves(int version, int extensions) {
    switchTo(version);
    here.done(here.hold(TOKEN, moving, 0));
    here.done(here.hold(TOKEN, here.event("gala"), 0));
    extend(here);
    shards.move(2);

    extend(here);

    assertThat(token(here).lifecycle().extensions()).isEqualTo(extensions);
    assertThat(token(here).deadlineLogMillis())
        .isEqualTo(here.now + HOLD_MILLIS + extensions * 1000L);
  }

  @Test
  void shouldExtendOnceWhenTheTokensSecondGroupMoves() {
    switchTo(15);
    here.done(here.hold(TOKEN, here.event("gala"), 0));
    here.done(here.hold(TOKEN, moving, 0));
    extend(here);
    shards.move(2);

    ApplyResult retry = extend(there);

    TokenExtended once = new TokenExtended(TOKEN, there.now + HOLD_MILLIS + 1000);
    assertThat(retry).isEqualTo(new ApplyResult(once, true, List.of()));
    assertThat(token(there).lifecycle().extensions()).isEqualTo(1);
  }

  private void switchTo(int version) {
    here.done(new SwitchFeatureVersion(version));
    there.done(new SwitchFeatureVersion(version));
    there.done(new NumberEvents(1000, 1999));
  }

  /** Like a node, which computes the deadline anew for each retry. */
  private static ApplyResult extend(EngineFixture shard) {
    return shard.apply(keyed(new ExtendToken(TOKEN, token(shard).deadlineLogMillis() + 1000)));
  }

  private static Request keyed(Command command) {
    return new Request(command, KEY);
  }

  private static TokenView token(EngineFixture shard) {
    return Objects.requireNonNull(shard.engine.view().token(TOKEN));
  }
}
