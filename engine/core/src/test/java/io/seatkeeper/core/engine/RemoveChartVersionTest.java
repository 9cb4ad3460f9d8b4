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
  private final EngineFixture shard = archives.shard;

  private void storeNextVersion() {
    shard.storeChart("hall", EngineFixture.venue());
  }

  @Test
  void shouldRemoveAnUnusedVersion() {
    storeNextVersion();
    shard.event("gala");

    assertThat(shard.done(REMOVE_FIRST)).isEqualTo(new ChartVersionRemoved("hall", 1));

    ShardView view = shard.restored().engine.view();
    assertThat(view.chartVersions(WORKSPACE, "hall"))
        .extracting(ChartView::version)
        .containsExactly(2);
    assertThat(shard.engine.view().indexes().usage()).isEqualTo(view.indexes().usage());
  }

  @Test
  void shouldNotReuseTheNumberOfARemovedVersion() {
    storeNextVersion();
    shard.done(REMOVE_FIRST);

    assertThat(shard.done(EngineFixture.chart("hall", EngineFixture.venue())))
        .isEqualTo(new ChartStored("hall", 3));
  }

  @Test
  void shouldRemoveAVersionWhoseNumberAnotherChartsEventUses() {
    shard.storeChart("club", EngineFixture.venue());
    shard.done(new CreateEvent(WORKSPACE, "gig", "A show", "club", 1, EventSettings.DEFAULT));
    storeNextVersion();

    assertThat(shard.done(REMOVE_FIRST)).isInstanceOf(ChartVersionRemoved.class);
  }

  @Test
  void shouldKeepTheNewestVersion() {
    shard.rejected(REMOVE_FIRST, Rejection.CHART_VERSION_IN_USE);
  }

  @Test
  void shouldKeepTheVersionOfAnEvent() {
    shard.event("gala");
    storeNextVersion();

    shard.rejected(REMOVE_FIRST, Rejection.CHART_VERSION_IN_USE);
  }

  @Test
  void shouldKeepTheVersionOfADeletedEvent() {
    shard.done(new DeleteEvent(shard.event("gala")));
    storeNextVersion();

    shard.rejected(REMOVE_FIRST, Rejection.CHART_VERSION_IN_USE);
  }

  @Test
  void shouldKeepTheVersionOfAnArchivedEvent() {
    shard.event("gala");
    archives.archiveGroup("gala");
    storeNextVersion();

    shard.rejected(REMOVE_FIRST, Rejection.CHART_VERSION_IN_USE);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 2})
  void shouldRejectAnUnknownVersion(int version) {
    shard.rejected(new RemoveChartVersion(WORKSPACE, "hall", version), Rejection.CHART_UNKNOWN);
  }
}
