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
  private final EngineFixture house = new EngineFixture();
  private final int event = house.event("show");

  @Test
  void shouldTakeAHundredObjects() {
    int[] objects = IntStream.range(0, 100).toArray();

    assertThat(house.refused(house.hold(1, event, objects), Rejection.OBJECT_UNKNOWN))
        .as("the limit is not what is wrong with it")
        .isEqualTo("14");
  }

  @Test
  void shouldTakeAnOrderNameOfSixtyFourCharacters() {
    String order = "o".repeat(64);

    house.done(bookFree(order, "", Selection.of(event, 0)));

    house.done(releaseBooked(order, Selection.of(event, 0)));
  }

  @Test
  void shouldBookAllThatATokenHoldsOfAnArea() {
    house.done(house.holdArea(1, event, 3));
    house.refused(bookHeld(1, "order", area(event, 4)), Rejection.NOT_HELD_BY_TOKEN);

    house.done(bookHeld(1, "order", area(event, 3)));

    house.refused(bookHeld(1, "other", area(event, 1)), Rejection.NOT_HELD_BY_TOKEN);
  }

  @Test
  void shouldReleaseAllThatATokenHoldsOfAnArea() {
    house.done(house.holdArea(1, event, 3));
    house.refused(releaseHeld(1, area(event, 4)), Rejection.NOT_HELD_BY_TOKEN);

    house.done(releaseHeld(1, area(event, 3)));

    house.refused(releaseHeld(1, area(event, 1)), Rejection.NOT_HELD_BY_TOKEN);
  }

  @Test
  void shouldReleaseAllThatAnOrderBookedOfAnArea() {
    house.done(bookFree("order", "", area(event, 3)));
    house.refused(releaseBooked("order", area(event, 4)), Rejection.NOT_BOOKED_BY_ORDER);

    house.done(releaseBooked("order", area(event, 3)));

    house.refused(releaseBooked("order", area(event, 1)), Rejection.NOT_BOOKED_BY_ORDER);
  }

  @Test
  void shouldSellAnAreaToTheLastPlace() {
    house.done(house.holdArea(1, event, 10));
    house.done(releaseHeld(1, area(event, 4)));
    house.refused(bookFree("order", "", area(event, 5)), Rejection.AREA_FULL);

    house.done(bookFree("order", "", area(event, 4)));

    house.refused(house.holdArea(2, event, 1), Rejection.AREA_FULL);
  }
}
