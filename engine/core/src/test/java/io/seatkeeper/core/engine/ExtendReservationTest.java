package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Later payment deadlines of confirmed orders. */
final class ExtendReservationTest {
  private static final long DAY_MILLIS = 86_400_000;
  private static final String FILE = "behaviour-21/snapshot.txt";

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");
  private long deadline;

  @BeforeEach
  void reserve() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.RESERVATION_EXTENSIONS.sinceVersion()));
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.done(OrderFixture.confirm(event, "o1"));
    deadline = shard.engine.view().wallMillis() + DAY_MILLIS;
  }

  private ExtendReservation extend(int days) {
    return new ExtendReservation(event, "o1", deadline, deadline + days * DAY_MILLIS);
  }

  @Test
  void shouldStoreTheLatestDeadline() {
    shard.done(extend(1));
    shard.done(extend(3));
    shard.done(extend(3));

    assertThat(orders.order(event, "o1").annotations().extendedUntilWallMillis())
        .isEqualTo(deadline + 3 * DAY_MILLIS);
  }

  @Test
  void shouldNotShortenADeadline() {
    shard.done(extend(3));

    shard.rejected(extend(1), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldShortenADeadlineOnlyGivenTheCurrentOne() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.SAFE_CHANGES.sinceVersion()));
    shard.done(extend(3));
    shard.rejected(extend(1), Rejection.MALFORMED_COMMAND);

    shard.done(new ExtendReservation(event, "o1", deadline + 3 * DAY_MILLIS, deadline - 1000));

    assertThat(orders.order(event, "o1").annotations().extendedUntilWallMillis())
        .isEqualTo(deadline - 1000);
  }

  @Test
  void shouldNotMoveADeadlineIntoThePast() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.SAFE_CHANGES.sinceVersion()));

    shard.rejected(extend(-1), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldRejectAnExtensionOnceTheDeadlineHasPassed() {
    deadline = shard.engine.view().wallMillis();

    shard.rejected(extend(1), Rejection.ORDER_ENDED);
  }

  @Test
  void shouldRejectAPaidOrder() {
    shard.done(OrderFixture.paid(event, "o1"));

    shard.rejected(extend(1), Rejection.ORDER_STEP_NOT_POSSIBLE);
  }

  @Test
  void shouldWriteAndRestoreTheSnapshotOfItsVersion() throws IOException {
    shard.done(extend(1));

    Golden.assertSame(FILE, Golden.snapshot(shard.engine));
    SeatEngine restored = Golden.restore(FILE);
    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
    assertThat(restored.view().orders(event)).isEqualTo(shard.engine.view().orders(event));
  }
}
