package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Snapshots have events that are deleted, in bytes that stay. */
class GoldenDeletionTest {
  private static final String FILE = "behaviour-11/snapshot.txt";

  @Test
  void shouldWriteAndRestoreTheGoldenSnapshot() throws IOException {
    EngineFixture shard = new EngineFixture();
    shard.done(new SwitchFeatureVersion(VersionedFeature.SOFT_DELETION.sinceVersion()));
    int event = shard.event("show");
    shard.done(new DeleteEvent(event));
    int next = shard.event("show");

    Golden.assertSame(FILE, Golden.snapshot(shard.engine));
    SeatEngine restored = Golden.restore(FILE);

    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
    assertThat(restored.view().events()).extracting(EventView::event).containsExactly(next);
    assertThat(restored.view().deletedEvents()).extracting(EventView::event).containsExactly(event);
    restored.verify();
  }
}
