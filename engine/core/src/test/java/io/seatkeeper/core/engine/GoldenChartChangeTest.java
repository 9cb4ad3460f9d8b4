package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.chart.IndexPreservingVenueRevision;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.GroupActivated;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** An event that has a newer chart takes it into snapshots and to other shards. */
class GoldenChartChangeTest {
  private static final String FILE = "behaviour-8/snapshot.txt";
  private static final int NEW_SEAT = 14;

  private final MoveFixture shards = new MoveFixture();
  private final EngineFixture shard = shards.source;
  private final int event = shard.event("season.first");
  private final Venue renewed =
      IndexPreservingVenueRevision.of(
          EngineFixture.venue(), new RevisedVenue().withRowA(7).withoutBooth().venue());

  GoldenChartChangeTest() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.CHART_CHANGES.sinceVersion()));
    shard.done(shard.hold(1, event, 2));
    shard.storeChart("hall", renewed);
    shard.done(new ChangeChart(event, 2));
    shard.done(shard.hold(1, event, NEW_SEAT));
    shard.done(EngineFixture.bookFree("order", "ann", Selection.of(event, 3)));
  }

  @Test
  void shouldWriteAndRestoreTheGoldenSnapshot() throws IOException {
    Golden.assertSame(FILE, Golden.snapshot(shard.engine));

    SeatEngine restored = Golden.restore(FILE);

    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
    restored.verify();
  }

  @Test
  void shouldMoveWithItsChart() {
    EngineFixture there = shards.target;
    there.done(new SwitchFeatureVersion(VersionedFeature.CHART_CHANGES.sinceVersion()));
    shards.freeze(2);
    Request arrival = Request.unkeyed(MoveFixture.whole(2, shards.export(2)));
    Outcome early = there.apply(arrival).outcome();
    there.storeChart("hall", renewed);

    Outcome outcome = there.apply(arrival).outcome();

    assertThat(early).isEqualTo(new Rejected(Rejection.CHART_UNKNOWN, "hall in version 2"));
    assertThat(outcome).isEqualTo(new GroupActivated(MoveFixture.GROUP, 2));
    assertThat(there.view(event).token(NEW_SEAT)).isEqualTo(1);
    assertThat(there.view(event).chartVersion()).isEqualTo(2);
    there.rejected(there.hold(3, event, EngineFixture.BOOTH), Rejection.OBJECT_UNKNOWN);
  }
}
