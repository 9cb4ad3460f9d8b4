package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveGroup;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.RemoveChartVersion;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome.Archived;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.Corruption;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a group can be archived, and what the engine rejects while it is. */
final class ArchiveGroupTest {
  private static final String NAME = "group/season";

  private final ArchiveFixture archives = new ArchiveFixture();
  private final EngineFixture shard = archives.shard;
  private final int first = archives.orders.priced("season.first");
  private final int second = archives.orders.priced("season.second");

  private Drop current() {
    return archives.current(new ArchiveGroup("season", 0));
  }

  /** There is no content, so no hash would be accepted. */
  private void assertNotArchivable(String group) {
    ArchiveGroup command = new ArchiveGroup(group, 0);
    assertThat(shard.engine.archiveContent(command)).isNull();
    assertThat(shard.rejected(command, Rejection.NOT_ARCHIVABLE)).isEqualTo(command.archive());
  }

  private void assertNeedsArchive(Command command) {
    assertThat(shard.rejected(command, Rejection.ARCHIVED)).isEqualTo(NAME);
  }

  @Test
  void shouldTakeEventsAndOrdersOutOfMemory() {
    archives.sell(first, "o1", 0);
    int other = shard.event("other");

    archives.archiveGroup("season");

    ShardView view = shard.engine.view();
    assertThat(view.residentEvents()).extracting(EventView::event).containsExactly(other);
    assertThat(view.eventCount()).isEqualTo(1);
    assertThat(view.orderCount()).isZero();
    assertThat(view.indexes().usage().eventObjects())
        .isEqualTo(EngineFixture.venue().objectCount());
    assertThat(view.archiveTotals()).isEqualTo(new ShardView.ArchiveTotals(1, 2, 1));
  }

  @Test
  void shouldPublishNoChange() {
    assertThat(shard.apply(current()).changes()).isEmpty();
  }

  @Test
  void shouldHandOverTheContentOnce() {
    shard.done(current());

    assertThat(shard.engine.takeArchived()).isNotNull();
    assertThat(shard.engine.takeArchived()).isNull();
  }

  @Test
  void shouldChangeNothingWhenRetried() {
    Drop command = current();
    archives.archiveGroup("season");
    long hash = shard.engine.view().contentHash();

    assertThat(shard.done(command)).isEqualTo(new Archived(NAME));

    assertThat(shard.engine.view().contentHash()).isEqualTo(hash);
    assertThat(shard.engine.takeArchived()).isNull();
  }

  @Test
  void shouldRejectAGroupThatChangedSinceItsHashWasTaken() {
    Drop command = current();
    archives.sell(second, "o1", 0);

    shard.rejected(command, Rejection.NOT_ARCHIVABLE);
  }

  @Test
  void shouldRejectAGroupThatIsArchivedWithAnotherHash() {
    archives.archiveGroup("season");

    assertNotArchivable("season");
  }

  @ParameterizedTest
  @ValueSource(strings = {"nobody", "season.first", "", "acme/season"})
  void shouldRejectAGroupWithoutEvents(String group) {
    assertNotArchivable(group);
  }

  @Test
  void shouldRejectAGroupWithAHeldSeat() {
    shard.done(shard.hold(1, second, 0));

    assertNotArchivable("season");
  }

  @Test
  void shouldRejectAGroupWithHeldPlacesInAnArea() {
    shard.done(shard.holdArea(1, second, 2));

    assertNotArchivable("season");
  }

  @Test
  void shouldRejectAGroupWithAnOpenOrder() {
    archives.orders.openTwoSeats(first, "o1", 1, 0, 1);

    assertNotArchivable("season");
  }

  @Test
  void shouldRejectAGroupWithAnUncapturedPayment() {
    archives.orders.openTwoSeats(first, "o1", 1, 0, 1);
    shard.done(OrderFixture.confirm(first, "o1"));

    assertNotArchivable("season");
  }

  @Test
  void shouldRejectAGroupWithARefundDue() {
    archives.sell(first, "o1", 0);
    shard.done(OrderFixture.cancel(first, "o1"));

    assertNotArchivable("season");
  }

  @Test
  void shouldRejectAGroupWithADeletedEvent() {
    shard.done(new DeleteEvent(second));

    assertNotArchivable("season");
  }

  @Test
  void shouldRejectAGroupThatIsMoving() {
    shard.done(new FreezeGroup("season", 2, "there"));

    assertNotArchivable("season");
  }

  @Test
  void shouldRejectAGroupWithAFencedEvent() {
    shard.done(EngineFixture.bookFree("o1", "bea", Selection.of(first, 0)));
    Corruption.loseOrder(requireNonNull(shard.engine.state().event(first)), 0);
    shard.apply(EngineFixture.release(first, 0));

    assertThat(shard.view(first).fenced()).isTrue();
    assertNotArchivable("season");
  }

  @Test
  void shouldRejectAGroupWhoseSaleWillOpen() {
    int draft = archives.orders.draft("season.third");
    shard.done(new ScheduleSale(draft, new SaleSchedule(2_000_000, List.of())));

    assertNotArchivable("season");
  }

  @Test
  void shouldNameTheArchiveThatACommandNeeds() {
    archives.sell(first, "o1", 0);
    archives.archiveGroup("season");

    assertNeedsArchive(shard.hold(1, second, 1));
    assertNeedsArchive(OrderFixture.cancel(first, "o1"));
    assertNeedsArchive(new SetSaleState(first, SaleState.PAUSED));
    assertNeedsArchive(new SetRoom(first, RoomFixture.PLAN));
    assertNeedsArchive(new DeleteEvent(second));
  }

  @Test
  void shouldNotCreateAnEventInAnArchivedGroup() {
    archives.archiveGroup("season");

    assertNeedsArchive(
        new CreateEvent(WORKSPACE, "season.third", "A show", "hall", 0, EventSettings.DEFAULT));
  }

  @Test
  void shouldNotMoveAnArchivedGroupAway() {
    archives.archiveGroup("season");

    assertNeedsArchive(new FreezeGroup("season", 2, "there"));
  }

  @Test
  void shouldNotActivateAGroupWithTheNameOfAnArchivedOne() {
    archives.archiveGroup("season");

    shard.rejected(arrivalOfSeason(), Rejection.GROUP_THERE_ALREADY);
  }

  @Test
  void shouldNotActivateAGroupWithTheNumberOfAnArchivedEvent() {
    ArchiveFixture target = new ArchiveFixture();
    target.shard.event("other");
    target.archiveGroup("other");

    target.shard.rejected(arrivalOfSeason(), Rejection.EVENT_NUMBER_TAKEN);
  }

  private static Command arrivalOfSeason() {
    MoveFixture source = new MoveFixture();
    source.source.event("season.first");
    source.freeze(2);
    return MoveFixture.whole(2, source.export(2));
  }

  @Test
  void shouldSkipTheNumberOfAnArchivedEventThatMovedHere() {
    ArchiveFixture target = new ArchiveFixture();
    target.shard.done(arrivalOfSeason());
    target.archiveGroup("season");

    assertThat(target.shard.event("other")).isEqualTo(2);
  }

  @Test
  void shouldRejectTheCommandsBeforeVersion19() {
    EngineFixture old = new EngineFixture();
    old.done(new SwitchFeatureVersion(VersionedFeature.ARCHIVE.sinceVersion() - 1));
    old.event("season.first");
    Archive archive = archives.archiveGroup("season");

    assertThat(old.engine.archiveContent(new ArchiveGroup("season", 0))).isNull();
    for (Command command :
        List.of(
            new ArchiveGroup("season", 0),
            new ArchiveDocuments(WORKSPACE, "gala", ArchiveFixture.FOLDERS, 0),
            archives.third(archive, 0),
            new RemoveChartVersion(WORKSPACE, "hall", 1))) {
      old.rejected(command, Rejection.BEHAVIOUR_TOO_OLD);
    }
  }
}
