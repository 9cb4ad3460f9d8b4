package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.area;
import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.bookHeld;
import static io.seatkeeper.core.engine.EngineFixture.releaseBooked;
import static io.seatkeeper.core.engine.EngineFixture.releaseHeld;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Rejection;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What is just allowed: each limit at its last value. */
class ExactLimitsTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldAcceptAHundredObjects() {
    int[] objects = IntStream.range(0, 100).toArray();

    assertThat(shard.rejected(shard.hold(1, event, objects), Rejection.OBJECT_UNKNOWN))
        .as("the limit is not what is wrong with it")
        .isEqualTo("14");
  }

  @Test
  void shouldAcceptAnOrderNameOfSixtyFourCharacters() {
    String order = "o".repeat(64);

    shard.done(bookFree(order, "", Selection.of(event, 0)));

    shard.done(releaseBooked(order, Selection.of(event, 0)));
  }

  @Test
  void shouldBookAllThatATokenHoldsOfAnArea() {
    shard.done(shard.holdArea(1, event, 3));
    shard.rejected(bookHeld(1, "order", area(event, 4)), Rejection.NOT_HELD_BY_TOKEN);

    shard.done(bookHeld(1, "order", area(event, 3)));

    shard.rejected(bookHeld(1, "other", area(event, 1)), Rejection.NOT_HELD_BY_TOKEN);
  }

  @Test
  void shouldReleaseAllThatATokenHoldsOfAnArea() {
    shard.done(shard.holdArea(1, event, 3));
    shard.rejected(releaseHeld(1, area(event, 4)), Rejection.NOT_HELD_BY_TOKEN);

    shard.done(releaseHeld(1, area(event, 3)));

    shard.rejected(releaseHeld(1, area(event, 1)), Rejection.NOT_HELD_BY_TOKEN);
  }

  @Test
  void shouldReleaseAllThatAnOrderBookedOfAnArea() {
    shard.done(bookFree("order", "", area(event, 3)));
    shard.rejected(releaseBooked("order", area(event, 4)), Rejection.NOT_BOOKED_BY_ORDER);

    shard.done(releaseBooked("order", area(event, 3)));

    shard.rejected(releaseBooked("order", area(event, 1)), Rejection.NOT_BOOKED_BY_ORDER);
  }

  @Test
  void shouldSellAnAreaToTheLastPlace() {
    shard.done(shard.holdArea(1, event, 10));
    shard.done(releaseHeld(1, area(event, 4)));
    shard.rejected(bookFree("order", "", area(event, 5)), Rejection.AREA_FULL);

    shard.done(bookFree("order", "", area(event, 4)));

    shard.rejected(shard.holdArea(2, event, 1), Rejection.AREA_FULL);
  }
}
