package io.seatkeeper.core.engine;

import static io.seatkeeper.core.codec.Images.withNextEvent;
import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome.EventCreated;
import io.seatkeeper.core.outcome.Outcome.EventUpdated;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardStateSnapshot;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Events created, described and removed. */
class EventTest {
  private final EngineFixture shard = new EngineFixture();

  @Test
  void shouldCreateEventsUnderNumbersOfTheirOwn() {
    shard.now = 500;
    var applied = shard.apply(create("season.first"));

    assertThat(applied.outcome()).isEqualTo(new EventCreated(1, "season.first"));
    assertThat(applied.changes())
        .containsExactly(new EventChanged(1, 1, EventFact.CREATED, "season.first"));
    EventView view = shard.view(1);
    assertThat(view.group()).isEqualTo("season");
    assertThat(view.createdWallMillis()).isEqualTo(1_000_500);
    assertThat(view.chartVersion()).isEqualTo(1);
    assertThat(shard.done(create("show"))).isEqualTo(new EventCreated(2, "show"));
    assertThat(shard.engine.view().events(WORKSPACE))
        .extracting(EventView::key)
        .containsExactly("season.first", "show");
  }

  @Test
  void shouldPinAChartVersion() {
    shard.storeChart("hall", EngineFixture.venue());
    EventSettings settings = EventSettings.DEFAULT;

    shard.done(new CreateEvent(WORKSPACE, "old", "", "hall", 1, settings));
    shard.done(new CreateEvent(WORKSPACE, "new", "", "hall", 0, settings));

    assertThat(shard.view(1).chartVersion()).isEqualTo(1);
    assertThat(shard.view(2).chartVersion()).isEqualTo(2);
    shard.rejected(
        new CreateEvent(WORKSPACE, "newer", "", "hall", 3, settings), Rejection.CHART_UNKNOWN);
  }

  @Test
  void shouldRejectInvalidEvents() {
    EventSettings settings = EventSettings.DEFAULT;
    shard.done(create("show"));

    shard.rejected(create("show"), Rejection.EVENT_EXISTS);
    shard.rejected(
        new CreateEvent("nobody", "other", "", "hall", 0, settings), Rejection.WORKSPACE_UNKNOWN);
    shard.rejected(
        new CreateEvent(WORKSPACE, "other", "", "opera", 0, settings), Rejection.CHART_UNKNOWN);
    for (String key : List.of("", "Show", ".show", "show.", "a.b.c", "-show", "x".repeat(65))) {
      shard.rejected(create(key), Rejection.MALFORMED_COMMAND);
    }
    shard.rejected(
        new CreateEvent(WORKSPACE, "other", "n".repeat(257), "hall", 0, settings),
        Rejection.MALFORMED_COMMAND);
    shard.rejected(
        new CreateEvent(WORKSPACE, "other", "", "hall", -1, settings), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldRejectInvalidRules() {
    int event = shard.event("show");
    for (EventSettings settings :
        List.of(
            new EventSettings(-1, 1, 1000),
            new EventSettings(0, 0, 1000),
            new EventSettings(0, 1001, 1000),
            new EventSettings(0, 1, 999),
            new EventSettings(0, 1, Long.MAX_VALUE))) {
      shard.rejected(new UpdateEvent(event, null, changeTo(settings)), Rejection.MALFORMED_COMMAND);
      shard.rejected(
          new CreateEvent(WORKSPACE, "other", "", "hall", 0, settings),
          Rejection.MALFORMED_COMMAND);
    }
  }

  @Test
  void shouldChangeNameAndRules() {
    int event = shard.event("show");
    EventSettings strict = new EventSettings(2, 4, 5000);

    var applied = shard.apply(new UpdateEvent(event, null, changeTo(strict)));

    assertThat(applied.outcome()).isEqualTo(new EventUpdated(event));
    assertThat(applied.changes())
        .containsExactly(new EventChanged(event, 2, EventFact.UPDATED, "show"));
    assertThat(shard.view(event).settings()).isEqualTo(strict);
    assertThat(shard.view(event).name()).isEqualTo("A show");
    assertThat(shard.apply(new UpdateEvent(event, "A show", SettingsChange.NONE)).changes())
        .isEmpty();
    shard.rejected(new UpdateEvent(99, "x", SettingsChange.NONE), Rejection.EVENT_UNKNOWN);
  }

  @Test
  void shouldLeaveTheRulesThatAChangeDoesNotName() {
    int event = shard.event("show", new EventSettings(2, 4, 5000));

    shard.done(new UpdateEvent(event, null, new SettingsChange.Builder().purchaseLimit(3).build()));
    shard.done(
        new UpdateEvent(event, null, new SettingsChange.Builder().objectsPerToken(5).build()));
    shard.done(
        new UpdateEvent(event, null, new SettingsChange.Builder().maxHoldMillis(6000L).build()));
    shard.done(new UpdateEvent(event, null, SettingsChange.NONE));

    assertThat(shard.view(event).settings()).isEqualTo(new EventSettings(3, 5, 6000));
    assertThat(shard.view(event).version()).isEqualTo(4);
  }

  @Test
  void shouldRejectAnInvalidRuleChange() {
    int event = shard.event("show", new EventSettings(2, 4, 5000));

    for (SettingsChange change :
        List.of(
            new SettingsChange.Builder().purchaseLimit(-1).build(),
            new SettingsChange.Builder().objectsPerToken(0).build(),
            new SettingsChange.Builder().maxHoldMillis(999L).build())) {
      shard.rejected(new UpdateEvent(event, null, change), Rejection.MALFORMED_COMMAND);
    }
  }

  @Test
  void shouldRemoveADeletedEventFromItsTokens() {
    int event = shard.event("season.first");
    int other = shard.event("season.second");
    shard.done(
        EngineFixture.hold(shard.lease(1), Selection.of(event, 0, 1), Selection.of(other, 2)));
    shard.done(shard.holdArea(1, event, 3));
    shard.done(bookFree("order-1", "bea", Selection.of(event, 5)));

    var applied = shard.apply(new DeleteEvent(event));

    assertThat(applied.changes())
        .containsExactly(new EventChanged(event, 6, EventFact.DELETED, "season.first"));
    assertThat(Objects.requireNonNull(shard.engine.view().token(1)).selections())
        .containsExactly(Selection.of(other, 2));
    assertThat(shard.engine.view().event(event)).isNull();
    shard.rejected(new DeleteEvent(event), Rejection.EVENT_UNKNOWN);
  }

  @Test
  void shouldNeverUseANumberAgain() {
    int event = shard.event("show");
    shard.done(new DeleteEvent(event));

    int again = shard.event("show");

    assertThat(again).isNotEqualTo(event);
    shard.rejected(shard.hold(1, event, 0), Rejection.EVENT_UNKNOWN);
    shard.done(shard.hold(1, again, 0));
  }

  @Test
  void shouldRejectAnEventWhenEveryNumberWasUsed() {
    ShardStateSnapshot last = withNextEvent(shard.engine.image(), Integer.MAX_VALUE - 1, 0);
    long hash = last.restore().computeStateHash();
    EngineFixture old =
        new EngineFixture(
            SeatEngine.fromSnapshot(withNextEvent(last, Integer.MAX_VALUE - 1, hash)));

    ApplyResult numbered = old.apply(Request.unkeyed(create("last")));
    ApplyResult rejected = old.apply(Request.unkeyed(create("one-more")));

    assertThat(numbered.outcome()).isEqualTo(new EventCreated(Integer.MAX_VALUE - 1, "last"));
    assertThat(rejected.outcome()).isEqualTo(new Rejected(Rejection.TOO_MUCH_STATE, "events"));
  }

  private static CreateEvent create(String key) {
    return new CreateEvent(WORKSPACE, key, "A show", "hall", 0, EventSettings.DEFAULT);
  }

  private static SettingsChange changeTo(EventSettings settings) {
    return new SettingsChange.Builder()
        .purchaseLimit(settings.purchaseLimit())
        .objectsPerToken(settings.objectsPerToken())
        .maxHoldMillis(settings.maxHoldMillis())
        .build();
  }
}
