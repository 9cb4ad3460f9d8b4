package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.SetTokenDeadline;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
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
  private final EngineFixture house = orders.house;
  private final int event = orders.priced("show");

  @BeforeEach
  void upgrade() {
    house.done(new SwitchBehaviour(VersionedFeature.TOKEN_DEADLINES.sinceVersion()));
  }

  private SetTokenDeadline endIn(long token, long millis) {
    return new SetTokenDeadline(
        new TokenLease(token, EngineFixture.WORKSPACE, house.now + millis, "buyer"));
  }

  @Test
  void shouldKeepTheRegisteredDeadlineWhateverALaterLeaseSays() {
    house.done(endIn(1, 5000));
    long deadline = house.now + 5000;

    assertThat(((ObjectsHeld) house.done(house.hold(1, event, 0))).deadlineLogMillis())
        .isEqualTo(deadline);
  }

  @Test
  void shouldReleaseTheSeatsOfAShortenedTokenBeforeThoseOfOlderOnes() {
    house.done(house.hold(1, event, 0));
    house.done(house.hold(2, event, 1));
    house.done(endIn(2, 1000));

    house.now += 1000;
    house.done(new Tick());

    assertThat(List.of(house.statusOf(event, 0), house.statusOf(event, 1)))
        .containsExactly("held", "free");
  }

  @Test
  void shouldLimitALaterDeadlineOnlyWhileTheTokenHoldsSomething() {
    long twoHours = Duration.ofHours(2).toMillis();
    house.done(endIn(1, 5000));
    house.done(endIn(1, twoHours));
    house.done(house.hold(2, event, 0));

    house.refused(endIn(2, twoHours), Rejection.TOKEN_LIFE_USED_UP);
  }

  @Test
  void shouldNotShortenATokenWithAnOpenOrder() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);

    house.refused(endIn(1, 1000), Rejection.ORDER_STILL_OPEN);
  }

  @Test
  void shouldNotReviveAnEndedToken() {
    house.done(new EndToken(endIn(1, 5000).lease()));

    house.refused(endIn(1, 9000), Rejection.TOKEN_EXPIRED);
  }
}
