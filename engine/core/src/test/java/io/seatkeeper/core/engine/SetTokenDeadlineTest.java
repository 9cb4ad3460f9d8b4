package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.SetTokenDeadline;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Registering, shortening and lengthening hold tokens. */
final class SetTokenDeadlineTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");

  @BeforeEach
  void upgrade() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.TOKEN_DEADLINES.sinceVersion()));
  }

  private SetTokenDeadline endIn(long token, long millis) {
    return new SetTokenDeadline(
        new TokenLease(token, EngineFixture.WORKSPACE, shard.now + millis, "buyer"));
  }

  @Test
  void shouldKeepTheRegisteredDeadlineDespiteALaterLease() {
    shard.done(endIn(1, 5000));
    long deadline = shard.now + 5000;

    assertThat(((ObjectsHeld) shard.done(shard.hold(1, event, 0))).deadlineLogMillis())
        .isEqualTo(deadline);
  }

  @Test
  void shouldReleaseTheSeatsOfAShortenedTokenBeforeThoseOfOlderOnes() {
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.hold(2, event, 1));
    shard.done(endIn(2, 1000));

    shard.now += 1000;
    shard.done(new Tick());

    assertThat(List.of(shard.statusOf(event, 0), shard.statusOf(event, 1)))
        .containsExactly("held", "free");
  }

  @Test
  void shouldLimitALaterDeadlineOnlyWhileTheTokenHoldsSomething() {
    long twoHours = Duration.ofHours(2).toMillis();
    shard.done(endIn(1, 5000));
    shard.done(endIn(1, twoHours));
    shard.done(shard.hold(2, event, 0));

    shard.rejected(endIn(2, twoHours), Rejection.TOKEN_LIFE_USED_UP);
  }

  @Test
  void shouldNotShortenATokenWithAnOpenOrder() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);

    shard.rejected(endIn(1, 1000), Rejection.ORDER_STILL_OPEN);
  }

  @Test
  void shouldNotReviveAnEndedToken() {
    shard.done(new EndToken(endIn(1, 5000).lease()));

    shard.rejected(endIn(1, 9000), Rejection.TOKEN_EXPIRED);
  }
}
