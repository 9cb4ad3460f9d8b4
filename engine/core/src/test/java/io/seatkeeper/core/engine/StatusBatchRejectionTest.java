package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.channel;
import static io.seatkeeper.core.engine.EngineFixture.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Batches of status changes that reach for events and places that are not theirs. */
final class StatusBatchRejectionTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("run.friday");

  @BeforeEach
  void enableBatches() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.STATUS_BATCHES.sinceVersion()));
  }

  private static ObjectStatusStep booking(int inEvent, int object, int quantity, String order) {
    return new ObjectStatusStep(
        inEvent,
        object,
        quantity,
        "booked",
        0,
        order,
        ChannelAccess.GENERAL,
        List.of(),
        List.of(),
        null);
  }

  private static Command batch(ObjectStatusStep... steps) {
    return new ChangePlaces(List.of(steps));
  }

  @Test
  void shouldRejectAnUnknownEvent() {
    shard.rejected(batch(booking(event + 1, 0, 1, "a")), Rejection.EVENT_UNKNOWN);
  }

  @Test
  void shouldRejectEventsOfDifferentPlacementGroups() {
    int other = orders.priced("other");

    shard.rejected(
        batch(booking(event, 0, 1, "a"), booking(other, 0, 1, "a")),
        Rejection.EVENTS_IN_DIFFERENT_GROUPS);
  }

  @Test
  void shouldRejectAnUnknownObject() {
    shard.rejected(batch(booking(event, 99, 1, "a")), Rejection.OBJECT_UNKNOWN);
  }

  @Test
  void shouldNotBookUnderTheReferenceOfAnOrder() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);

    shard.rejected(batch(booking(event, 2, 1, "o1")), Rejection.ORDER_EXISTS);
  }

  @Test
  void shouldNotBookASeatOfAChannelWithoutAccess() {
    shard.done(update(event, channel(0, "club")));

    shard.rejected(batch(booking(event, 0, 1, "a")), Rejection.CHANNEL_NOT_ALLOWED);
  }

  @Test
  void shouldNotAddUpTheSameAreaOfTwoDates() {
    int saturday = orders.priced("run.saturday");

    shard.done(batch(booking(event, AREA, 6, "a"), booking(saturday, AREA, 7, "a")));

    assertThat(shard.view(event).areaBooked(AREA)).isEqualTo(6);
    assertThat(shard.view(saturday).areaBooked(AREA)).isEqualTo(7);
  }
}
