package io.seatkeeper.replication.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which snapshot is the newest. */
final class SnapshotStoreTest {
  private static final FrameWriter CONTENT = sink -> sink.frame(new byte[] {1, 2, 3});

  @TempDir private Path directory;

  @Test
  void shouldSkipASnapshotThatAFetchedOneHasOvertaken() throws IOException {
    SnapshotStore store = SnapshotStore.open(directory);
    SnapshotId overtaken = new SnapshotId(1, 900);
    SnapshotId fetched = new SnapshotId(2, 1000);
    SnapshotFile.write(store.incomingFile(), CONTENT);
    store.adopt(fetched, store.incomingFile());

    store.write(overtaken, CONTENT);

    assertThat(store.newest()).isEqualTo(fetched);
    assertThat(store.file(overtaken)).doesNotExist();
  }
}
