package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Behaviour;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.PlaceStep;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PlaceStepsTest {
  private final EngineFixture house = new EngineFixture();
  private final int event = house.event("gala");

  private PlaceStep step(int object, int quantity, String status, long token, String order) {
    return new PlaceStep(
        event,
        object,
        quantity,
        status,
        token,
        order,
        ChannelAccess.GENERAL,
        List.of(),
        List.of(),
        null);
  }

  private Command steps(PlaceStep... steps) {
    house.done(new SwitchBehaviour(Behaviour.STEPPING.since()));
    return new ChangePlaces(List.of(steps));
  }

  @Test
  void shouldBookWhatIsReservedOrHeldByAnybody() {
    house.done(status("reserved", event, 0));
    house.done(house.hold(1, event, 1));

    house.done(steps(step(0, 1, "booked", 0, "a"), step(1, 1, "booked", 0, "b")));

    assertThat(house.view(event).order(0)).isEqualTo("a");
    assertThat(house.view(event).order(1)).isEqualTo("b");
    assertThat(house.restored().view(event).token(1)).isZero();
  }

  @Test
  void shouldFindASeatAsTheStepBeforeLeftIt() {
    house.done(bookFree("a", "", Selection.of(event, 0)));

    house.done(steps(step(0, 1, "free", 0, ""), step(0, 1, "booked", 0, "b")));

    assertThat(house.view(event).order(0)).isEqualTo("b");
  }

  @Test
  void shouldTakeNoStepWhenTheLastIsRefused() {
    Command twice = steps(step(0, 1, "booked", 0, "a"), step(0, 1, "booked", 0, "b"));

    house.refused(twice, Rejection.OBJECT_NOT_FREE);

    assertThat(house.statusOf(event, 0)).isEqualTo("free");
  }

  @Test
  void shouldCountAllStepsAgainstTheRoomOfAnArea() {
    int capacity = house.view(event).venue().object(AREA).capacity();

    house.refused(
        steps(step(AREA, capacity, "booked", 0, "a"), step(AREA, 1, "booked", 0, "b")),
        Rejection.AREA_FULL);
  }

  @Test
  void shouldLeaveWhatAnotherTokenHoldsWhenItNamesOne() {
    house.done(house.hold(1, event, 0));

    house.refused(steps(step(0, 1, "free", 2, "")), Rejection.NOT_HELD_BY_TOKEN);
  }

  @Test
  void shouldTakeNoStepsBeforeItsVersion() {
    house.refused(
        new ChangePlaces(List.of(step(0, 1, "free", 0, ""))), Rejection.BEHAVIOUR_TOO_OLD);
  }
}
