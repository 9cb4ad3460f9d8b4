package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PlaceStepsTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("gala");

  private ObjectStatusStep step(int object, int quantity, String status, long token, String order) {
    return new ObjectStatusStep(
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

  private Command steps(ObjectStatusStep... steps) {
    shard.done(new SwitchFeatureVersion(VersionedFeature.STATUS_BATCHES.sinceVersion()));
    return new ChangePlaces(List.of(steps));
  }

  @Test
  void shouldBookPlacesReservedOrHeldByAnyToken() {
    shard.done(status("reserved", event, 0));
    shard.done(shard.hold(1, event, 1));

    shard.done(steps(step(0, 1, "booked", 0, "a"), step(1, 1, "booked", 0, "b")));

    assertThat(shard.view(event).order(0)).isEqualTo("a");
    assertThat(shard.view(event).order(1)).isEqualTo("b");
    assertThat(shard.restored().view(event).token(1)).isZero();
  }

  @Test
  void shouldApplyEachStepToTheResultOfThePreviousOne() {
    shard.done(bookFree("a", "", Selection.of(event, 0)));

    shard.done(steps(step(0, 1, "free", 0, ""), step(0, 1, "booked", 0, "b")));

    assertThat(shard.view(event).order(0)).isEqualTo("b");
  }

  @Test
  void shouldApplyNoStepWhenTheLastIsRejected() {
    Command twice = steps(step(0, 1, "booked", 0, "a"), step(0, 1, "booked", 0, "b"));

    shard.rejected(twice, Rejection.OBJECT_NOT_FREE);

    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
  }

  @Test
  void shouldCountAllStepsAgainstTheRoomOfAnArea() {
    int capacity = shard.view(event).venue().object(AREA).capacity();

    shard.rejected(
        steps(step(AREA, capacity, "booked", 0, "a"), step(AREA, 1, "booked", 0, "b")),
        Rejection.AREA_FULL);
  }

  @Test
  void shouldNotTakeAnotherTokensHoldWhenATokenIsNamed() {
    shard.done(shard.hold(1, event, 0));

    shard.rejected(steps(step(0, 1, "free", 2, "")), Rejection.NOT_HELD_BY_TOKEN);
  }

  private ObjectStatusStep freeing(List<String> allowed, List<String> rejected, String extraData) {
    return new ObjectStatusStep(
        event, 0, 1, "free", 0, "", ChannelAccess.GENERAL, allowed, rejected, extraData);
  }

  @Test
  void shouldRejectZeroStepsAndTooMany() {
    ObjectStatusStep[] many = new ObjectStatusStep[Limits.STEPS_PER_COMMAND + 1];
    Arrays.fill(many, step(0, 1, "free", 0, ""));

    shard.rejected(steps(), Rejection.NOTHING_SELECTED);
    shard.rejected(steps(many), Rejection.TOO_MANY_OBJECTS);
  }

  @Test
  void shouldRejectAMalformedStep() {
    String tooLong = "x".repeat(Limits.EXTRA_DATA_BYTES + 1);

    shard.rejected(steps(step(AREA, 0, "booked", 0, "a")), Rejection.QUANTITY_INVALID);
    shard.rejected(steps(step(0, 1, "held", 0, "")), Rejection.STATUS_NOT_SETTABLE);
    shard.rejected(steps(step(0, 1, "booked", 0, "")), Rejection.MALFORMED_COMMAND);
    shard.rejected(steps(step(0, 1, "booked", 0, tooLong)), Rejection.MALFORMED_COMMAND);
    shard.rejected(steps(step(AREA, 1, "press", 0, "")), Rejection.AREA_HAS_NO_STATUS);
    shard.rejected(steps(step(AREA, 1, "free", 0, "")), Rejection.AREA_OWNER_NEEDED);
    shard.rejected(steps(freeing(List.of(), List.of(), tooLong)), Rejection.EXTRA_DATA_TOO_LONG);
  }

  @Test
  void shouldChangeASeatOnlyFromAStatusThatIsAllowed() {
    shard.done(steps(step(0, 1, "press", 0, "")));

    shard.rejected(steps(freeing(List.of("booked"), List.of(), "")), Rejection.STATUS_NOT_ALLOWED);
    shard.rejected(steps(freeing(List.of(), List.of("press"), "")), Rejection.STATUS_NOT_ALLOWED);
    shard.done(steps(freeing(List.of("press"), List.of("booked"), "")));

    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
  }

  @Test
  void shouldCountNewExtraDataAsAChangeOnce() {
    Command noting = steps(freeing(List.of(), List.of(), "aisle"));

    assertThat(shard.done(noting)).isEqualTo(new Outcome.StatusChanged(1));
    assertThat(shard.done(noting)).isEqualTo(new Outcome.StatusChanged(0));
    assertThat(shard.restored().view(event).extraData(0)).isEqualTo("aisle");
  }

  @Test
  void shouldCountTheNewStatusesOfAllSteps() {
    ObjectStatusStep[] many = new ObjectStatusStep[61];
    Arrays.setAll(many, at -> step(0, 1, "status-" + at, 0, ""));

    shard.rejected(steps(many), Rejection.EVENT_NAMES_USED_UP);
    shard.done(steps(Arrays.copyOf(many, 60)));

    assertThat(shard.statusOf(event, 0)).isEqualTo("status-59");
  }

  @Test
  void shouldReleaseNoMoreOfAnAreaThanAnOrderHas() {
    shard.done(steps(step(AREA, 2, "booked", 0, "a"), step(AREA, 1, "booked", 0, "b")));

    shard.rejected(
        steps(step(AREA, 2, "free", 0, "a"), step(AREA, 1, "free", 0, "a")),
        Rejection.NOT_BOOKED_BY_ORDER);
    shard.done(steps(step(AREA, 2, "free", 0, "a"), step(AREA, 1, "free", 0, "b")));

    assertThat(shard.view(event).areaShares(AREA)).isEmpty();
  }

  @Test
  void shouldTakeNoMoreOfAnAreaThanATokenHolds() {
    shard.done(shard.hold(1, event, AREA));
    shard.done(shard.hold(2, event, AREA));

    shard.rejected(
        steps(step(AREA, 1, "booked", 1, "a"), step(AREA, 1, "free", 1, "")),
        Rejection.NOT_HELD_BY_TOKEN);
    shard.done(steps(step(AREA, 1, "booked", 1, "a"), step(AREA, 1, "free", 2, "")));

    assertThat(shard.view(event).areaShares(AREA))
        .extracting(share -> share.order())
        .containsExactly("a");
  }

  @Test
  void shouldRejectStepsAtAnOlderFeatureVersion() {
    shard.rejected(
        new ChangePlaces(List.of(step(0, 1, "free", 0, ""))), Rejection.BEHAVIOUR_TOO_OLD);
  }
}
