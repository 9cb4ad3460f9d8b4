package io.seatkeeper.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.state.TokenLifecycle;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.simulation.check.DeadlineInvariant.Tombstone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the checker accepts and rejects of ended tokens, on one shard and across a move. */
class DeadlineInvariantTest {
  private static final long TOKEN = 7;
  private static final Tombstone EXACT = new Tombstone(TOKEN, 9000, 9000);

  private final DeadlineInvariant deadlineInvariant = new DeadlineInvariant();
  private final List<String> faults = new ArrayList<>();

  @Test
  void shouldNotBlameAddTimeForAMovesEffect() {
    deadlineInvariant.registerToken(live(10_000));

    deadlineInvariant.importTombstone(EXACT, ended(14_000), 5000, faults);
    deadlineInvariant.recordAddedTime(ended(14_000), 1000, faults);

    assertThat(faults).isEmpty();
    assertThat(deadlineInvariant.remainingMillis(TOKEN, 5000)).isEqualTo(9000);
  }

  @ParameterizedTest
  @ValueSource(longs = {13_999, 14_001})
  void shouldRejectATombstoneThatArrivesWithAnotherDeadline(long deadline) {
    deadlineInvariant.importTombstone(EXACT, ended(deadline), 5000, faults);

    assertThat(faults).singleElement().asString().contains("outside 14000 to 14000");
  }

  @Test
  void shouldKeepALaterDeadlineOfTheTargetShard() {
    deadlineInvariant.registerToken(live(20_000));

    deadlineInvariant.importTombstone(EXACT, ended(20_000), 5000, faults);
    assertThat(faults).isEmpty();

    deadlineInvariant.importTombstone(EXACT, ended(14_000), 5000, faults);
    assertThat(faults).singleElement().asString().contains("outside 20000 to 20000");
  }

  @Test
  void shouldRejectAMoveThatLosesATombstone() {
    deadlineInvariant.importTombstone(EXACT, null, 5000, faults);
    deadlineInvariant.importTombstone(EXACT, live(14_000), 5000, faults);

    assertThat(faults).hasSize(2).allMatch(fault -> fault.contains("forgot that token 7"));
  }

  @Test
  void shouldRequireATombstoneThatEveryExportHas() {
    deadlineInvariant.recordTokenEnd(ended(10_000), faults);

    assertThat(deadlineInvariant.leavingTombstones(deadlineInvariant.tombstones(), 1000, 9999))
        .containsExactly(EXACT);
  }

  @Test
  void shouldOnlyAllowATombstoneThatAnExportMayHaveMissed() {
    Tombstone optional = new Tombstone(TOKEN, 0, 9000);
    deadlineInvariant.recordTokenEnd(ended(10_000), faults);
    Map<Long, Long> atFreeze = deadlineInvariant.tombstones();

    assertThat(deadlineInvariant.leavingTombstones(Map.of(), 1000, 2000))
        .as("ended after the freeze")
        .containsExactly(optional);
    deadlineInvariant.expireDeadlines(10_000);
    assertThat(deadlineInvariant.leavingTombstones(atFreeze, 1000, 10_000))
        .as("expired after the freeze")
        .containsExactly(optional);
    assertThat(deadlineInvariant.leavingTombstones(Map.of(), 10_000, 10_000))
        .as("expired before the freeze")
        .isEmpty();
    deadlineInvariant.importTombstone(optional, null, 10_000, faults);
    assertThat(faults).isEmpty();
  }

  @Test
  void shouldRejectMoreTimeThanWasRequested() {
    deadlineInvariant.registerToken(live(10_000));

    deadlineInvariant.recordAddedTime(live(14_000), 4000, faults);
    deadlineInvariant.recordAddedTime(live(18_001), 4000, faults);

    assertThat(faults).containsExactly("I4: 4000 more moved a deadline from 14000 to 18001");
  }

  @Test
  void shouldRejectMoreTimeForAnEndedToken() {
    deadlineInvariant.recordTokenEnd(ended(10_000), faults);

    deadlineInvariant.recordAddedTime(ended(10_001), 4000, faults);

    assertThat(faults).containsExactly("I4: 4000 more moved a deadline from 10000 to 10001");
  }

  @Test
  void shouldRejectAnEndThatMovesTheDeadline() {
    deadlineInvariant.registerToken(live(10_000));

    deadlineInvariant.recordTokenEnd(ended(10_001), faults);

    assertThat(faults).singleElement().asString().contains("moved its deadline from 10000");
  }

  @Test
  void shouldRejectABookingWithAnEndedToken() {
    deadlineInvariant.recordTokenEnd(ended(10_000), faults);
    BookObjects book = new BookObjects(TOKEN, "order", "", List.of(), ChannelAccess.GENERAL);
    ApplyResult booked = new ApplyResult(new ObjectsBooked("order", 1), false, List.of());

    deadlineInvariant.recordResponse(Request.unkeyed(book), booked, "", 5000, faults);

    assertThat(faults).singleElement().asString().startsWith("I4: booked after");
  }

  private static TokenView live(long deadline) {
    return new TokenView(TOKEN, "alpha", "eve", deadline, false, TokenLifecycle.NONE, List.of());
  }

  private static TokenView ended(long deadline) {
    return new TokenView(TOKEN, "alpha", "eve", deadline, true, TokenLifecycle.NONE, List.of());
  }
}
