package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Statuses that organisers set. */
class StatusTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldOverrideAnyHoldOrBooking() {
    shard.done(shard.hold(1, event, 0));
    shard.done(bookFree("order-1", "bea", Selection.of(event, 1)));

    ApplyResult applied = shard.apply(status("broken", event, 0, 1, 2));

    assertThat(applied.outcome()).isEqualTo(new StatusChanged(3));
    assertThat(applied.changes())
        .contains(
            new ObjectChanged(
                event, 4, 0, Reason.STATUS_CHANGED, "held", "broken", true, false, 1, 0, 0, 1, ""));
    assertThat(shard.view(event).statusCode(0)).isEqualTo(3);
    assertThat(shard.view(event).quantityOf("bea")).isZero();
    assertThat(Objects.requireNonNull(shard.engine.view().token(1)).selections()).isEmpty();
  }

  @Test
  void shouldFreeHeldSeatsAndSeatsWithACustomStatus() {
    shard.done(status("broken", event, 0));
    shard.done(shard.hold(1, event, 1));

    shard.done(status("free", event, 0, 1));

    shard.done(shard.hold(2, event, 0, 1));
  }

  @Test
  void shouldNotCountObjectsThatAlreadyHaveTheStatus() {
    shard.done(status("broken", event, 0));

    assertThat(shard.done(status("broken", event, 0, 1))).isEqualTo(new StatusChanged(1));
    assertThat(shard.done(status("broken", event, 0, 1))).isEqualTo(new StatusChanged(0));
  }

  @Test
  void shouldCheckPreviousStatuses() {
    shard.done(status("broken", event, 0));

    assertThat(
            shard.rejected(
                change("free", List.of("free"), List.of(), 1, 0), Rejection.STATUS_NOT_ALLOWED))
        .isEqualTo("A-1");
    shard.rejected(change("free", List.of(), List.of("broken"), 0), Rejection.STATUS_NOT_ALLOWED);
    shard.done(change("free", List.of("broken", "held"), List.of("booked"), 0));
  }

  @Test
  void shouldRejectStatusesThatHaveTheirOwnCommands() {
    for (String status : List.of("held", "booked", "", "no spaces", "x".repeat(33))) {
      assertThat(shard.rejected(status(status, event, 0), Rejection.STATUS_NOT_SETTABLE))
          .isEqualTo(status);
    }
  }

  @Test
  void shouldRejectAStatusForAnArea() {
    assertThat(shard.rejected(status("broken", event, AREA), Rejection.AREA_HAS_NO_STATUS))
        .isEqualTo("GA");
  }

  @Test
  void shouldChangeObjectsThatAreNotForSale() {
    shard.done(EngineFixture.update(event, EngineFixture.forSale(0, false)));

    shard.done(status("broken", event, 0));

    assertThat(shard.statusOf(event, 0)).isEqualTo("broken");
  }

  @Test
  void shouldAllowSixtyCustomStatusesPerEvent() {
    for (int number = 0; number < 60; number++) {
      shard.done(status("custom-" + number, event, 0));
    }

    assertThat(shard.rejected(status("one-more", event, 0), Rejection.EVENT_NAMES_USED_UP))
        .isEqualTo("custom statuses");
    shard.done(status("custom-0", event, 0));
    assertThat(shard.view(event).statusCodeCount()).isEqualTo(63);
  }

  private ChangeObjectStatus change(
      String status, List<String> allowed, List<String> rejected, int... objects) {
    return new ChangeObjectStatus(List.of(Selection.of(event, objects)), status, allowed, rejected);
  }
}
