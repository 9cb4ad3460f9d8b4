package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.RemoveChartVersion;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.outcome.Outcome.ChartVersionRemoved;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.ShardView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A chart version can be removed unless it is the newest, or an event uses it. */
final class RemoveChartVersionTest {
  private static final Command REMOVE_FIRST = new RemoveChartVersion(WORKSPACE, "hall", 1);

  private final ArchiveFixture archives = new ArchiveFixture();
  private final EngineFixture house = archives.house;

  private void storeNextVersion() {
    house.storeChart("hall", EngineFixture.house());
  }

  @Test
  void shouldRemoveAnUnusedVersion() {
    storeNextVersion();
    house.event("gala");

    assertThat(house.done(REMOVE_FIRST)).isEqualTo(new ChartVersionRemoved("hall", 1));

    ShardView view = house.restored().engine.view();
    assertThat(view.chartVersions(WORKSPACE, "hall"))
        .extracting(ChartView::version)
        .containsExactly(2);
    assertThat(house.engine.view().indexes().usage()).isEqualTo(view.indexes().usage());
  }

  @Test
  void shouldNotReuseTheNumberOfARemovedVersion() {
    storeNextVersion();
    house.done(REMOVE_FIRST);

    assertThat(house.done(EngineFixture.chart("hall", EngineFixture.house())))
        .isEqualTo(new ChartStored("hall", 3));
  }

  @Test
  void shouldRemoveAVersionWhoseNumberAnotherChartsEventUses() {
    house.storeChart("club", EngineFixture.house());
    house.done(new CreateEvent(WORKSPACE, "gig", "A show", "club", 1, EventSettings.DEFAULT));
    storeNextVersion();

    assertThat(house.done(REMOVE_FIRST)).isInstanceOf(ChartVersionRemoved.class);
  }

  @Test
  void shouldKeepTheNewestVersion() {
    house.refused(REMOVE_FIRST, Rejection.CHART_VERSION_IN_USE);
  }

  @Test
  void shouldKeepTheVersionOfAnEvent() {
    house.event("gala");
    storeNextVersion();

    house.refused(REMOVE_FIRST, Rejection.CHART_VERSION_IN_USE);
  }

  @Test
  void shouldKeepTheVersionOfADeletedEvent() {
    house.done(new DeleteEvent(house.event("gala")));
    storeNextVersion();

    house.refused(REMOVE_FIRST, Rejection.CHART_VERSION_IN_USE);
  }

  @Test
  void shouldKeepTheVersionOfAnArchivedEvent() {
    house.event("gala");
    archives.archiveGroup("gala");
    storeNextVersion();

    house.refused(REMOVE_FIRST, Rejection.CHART_VERSION_IN_USE);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 2})
  void shouldRefuseAnUnknownVersion(int version) {
    house.refused(new RemoveChartVersion(WORKSPACE, "hall", version), Rejection.CHART_UNKNOWN);
  }
}
