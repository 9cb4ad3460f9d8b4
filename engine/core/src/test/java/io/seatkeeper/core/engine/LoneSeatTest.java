package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Row A has six seats, of which nobody would buy a single one between others. */
final class LoneSeatTest {
  private static final SettingsChange REFUSED =
      new SettingsChange.Builder().refusesLoneSeats(true).build();

  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show", new EventSettings(0, 100, 60_000));

  private void refuseLoneSeats() {
    shard.done(new UpdateEvent(event, null, REFUSED));
  }

  private Command byBuyer(long token, int... seats) {
    return new HoldObjects(
        shard.lease(token),
        List.of(Selection.of(event, seats)),
        ChannelAccess.ofBuyer(List.of(), ""));
  }

  private String alone(int... seats) {
    return shard.rejected(byBuyer(1, seats), Rejection.SEAT_LEFT_ALONE);
  }

  @Test
  void shouldRejectLeavingALoneSeatAtEitherEndOfARow() {
    refuseLoneSeats();

    assertThat(alone(1, 2)).isEqualTo("A-1");
    assertThat(alone(3, 4)).isEqualTo("A-6");
    shard.done(byBuyer(1, 0, 1));
    shard.done(byBuyer(2, 4, 5));
  }

  @Test
  void shouldRejectLeavingALoneSeatBesideTakenSeats() {
    refuseLoneSeats();
    shard.done(shard.hold(2, event, 5));

    assertThat(alone(3)).isEqualTo("A-5");
    shard.done(byBuyer(1, 4));
  }

  @Test
  void shouldRejectLeavingALoneSeatWithinASelection() {
    refuseLoneSeats();

    assertThat(alone(0, 2)).isEqualTo("A-2");
    shard.done(byBuyer(1, 0, 1));
  }

  @Test
  void shouldSellWhereThereIsNoBetterChoice() {
    refuseLoneSeats();
    shard.done(shard.hold(2, event, 3, 4, 5));

    shard.done(byBuyer(1, 1, 2));
  }

  @Test
  void shouldLetTheOrganiserLeaveAnySeat() {
    refuseLoneSeats();

    shard.done(shard.hold(1, event, 1, 2));
  }

  @Test
  void shouldAllowLoneSeatsUnlessTheEventForbidsThem() {
    shard.done(byBuyer(1, 1, 2));
  }
}
