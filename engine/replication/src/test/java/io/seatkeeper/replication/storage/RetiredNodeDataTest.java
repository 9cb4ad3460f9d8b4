package io.seatkeeper.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.Nodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A directory is given to another node, whenever the process that does it is killed. */
final class RetiredNodeDataTest {
  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void shouldHandTheDirectoryToItsSuccessorAfterAnyInterruption(int steps) throws IOException {
    NodeIdentity old = begun();
    NodeIdentity next = NodeIdentity.recovered(old);
    Path heir = root.resolve(RetiredNodeData.SUCCESSOR);
    DataDirectory.initialise(heir, next, directory -> fill(directory, "new"));

    RetiredNodeData data = new RetiredNodeData(root);
    data.beginRetirement(true);
    if (steps > 0) {
      data.putAside();
    }
    if (steps > 1) {
      Files.move(heir.resolve("snapshots"), root.resolve("snapshots"));
    }
    if (steps > 2) {
      Files.move(heir.resolve("node.id.new"), root.resolve("node.id.new"));
    }

    try (DataDirectory directory = DataDirectory.openMember(root)) {
      assertThat(directory.identity()).isEqualTo(next);
      assertThat(Files.readString(directory.group("main").snapshots().resolve("s")))
          .isEqualTo("new");
    }
    assertThat(heir).doesNotExist();
    Path identity = Nodes.files(root.resolve("set-aside"), "node\\.id").getFirst();
    assertThat(NodeIdentity.read(identity)).isEqualTo(old);
    assertThat(Files.readString(identity.resolveSibling("snapshots").resolve("s")))
        .isEqualTo("old");
  }

  @Test
  void shouldKeepTheOldNodesDataWhileTheSuccessorIsIncomplete() throws IOException {
    NodeIdentity old = begun();
    DataDirectory.initialise(
        root.resolve(RetiredNodeData.SUCCESSOR),
        NodeIdentity.recovered(old),
        directory -> fill(directory, "new"));

    try (DataDirectory directory = DataDirectory.openMember(root)) {
      assertThat(directory.identity()).isEqualTo(old);
    }
  }

  private NodeIdentity begun() throws IOException {
    NodeIdentity identity = NodeIdentity.founder(1);
    DataDirectory.initialise(root, identity);
    try (DataDirectory directory = DataDirectory.openMember(root)) {
      Files.createDirectories(directory.group("main").log());
      fill(directory, "old");
      directory.group("main").markDurable(0);
    }
    return identity;
  }

  private static void fill(DataDirectory directory, String text) throws IOException {
    Path snapshots = Files.createDirectories(directory.group("main").snapshots());
    Files.writeString(snapshots.resolve("s"), text);
  }
}
