package io.seatkeeper.replication;

import static io.seatkeeper.replication.Nodes.book;
import static io.seatkeeper.replication.Nodes.open;
import static io.seatkeeper.replication.Nodes.orders;
import static io.seatkeeper.replication.Nodes.submit;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node says to a data directory that is not whole. */
@Order(2)
@Tag("integration")
class DataDirectoryTest {
  @TempDir Path temporary;
  private Path directory;

  @BeforeEach
  void sellSomething() {
    directory = temporary.resolve("data");
    try (Node node = open(directory)) {
      submit(node, book("a"));
    }
  }

  @AfterEach
  void assertNothingBroke() {
    Nodes.assertNoFatalErrors();
  }

  @Test
  void shouldRejectADirectoryThatIsInUse() {
    try (Node node = open(directory)) {
      rejected()
          .withMessageContaining("used by another process (" + ProcessHandle.current().pid())
          .withMessageContaining("Stop it");
      assertThat(orders(node)).containsOnlyKeys("a");
    }
  }

  @Test
  void shouldRejectAnEmptiedDirectoryThatKeptItsIdentity() throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.toList()) {
        if (!entry.endsWith("node.id")) {
          DurableFiles.deleteTree(entry);
        }
      }
    }

    rejected()
        .withMessageContaining("node.id says that this directory was node")
        .withMessageContaining("its log is gone");
  }

  @Test
  void shouldRejectADirectoryWhoseLogIsGone() throws IOException {
    DurableFiles.deleteTree(directory.resolve("raft"));

    rejected().withMessageContaining("raft is missing or empty");
  }

  @Test
  void shouldRejectALogOfAnotherCluster() throws IOException {
    Path group = Nodes.files(directory, "raft-meta").getFirst().resolve("../..").normalize();
    Files.move(group, group.resolveSibling("00000000-0000-0000-0000-000000000001"));

    rejected().withMessageContaining("older or shorter than its marker");
  }

  @ParameterizedTest
  @ValueSource(strings = {"marker", "node.id", "version"})
  void shouldRejectADirectoryThatLacksAFile(String name) throws IOException {
    Files.delete(directory.resolve(name));

    rejected().withMessageContaining(directory.resolve(name) + " is missing");
  }

  @Test
  void shouldRejectADamagedIdentity() {
    Nodes.flip(directory.resolve("node.id"), 9, 1);

    rejected().withMessageContaining("node.id is damaged");
  }

  @Test
  void shouldRejectAnUnreadableMarker() {
    Path marker = directory.resolve("marker");
    Nodes.flip(marker, 20, 4);
    Nodes.flip(marker, 4096 + 20, 4);

    rejected().withMessageContaining("marker is damaged at byte 0");
  }

  @Test
  void shouldStartWithTheOtherSlotOfATornMarker() {
    Nodes.flip(directory.resolve("marker"), 4096 + 20, 4);

    try (Node node = open(directory)) {
      assertThat(orders(node)).containsOnlyKeys("a");
    }
  }

  @Test
  void shouldRejectAnUnknownFormat() throws IOException {
    Files.writeString(directory.resolve("version"), "7\n");

    rejected().withMessageContaining("format 7").withMessageContaining("Start the build");
  }

  @Test
  void shouldRejectAnOlderLogThanItsMarker() {
    Path older = temporary.resolve("older");
    Nodes.crashImage(directory, older);
    try (Node node = open(directory)) {
      Nodes.bookAll(node, "later-", 20);
    }
    replace(directory.resolve("raft"), older.resolve("raft"));
    replace(directory.resolve("snapshots"), older.resolve("snapshots"));

    rejected().withMessageContaining("older or shorter than its marker");
  }

  /** A log may end before a snapshot that was fetched, but not before what was promised since. */
  @Test
  void shouldRejectAnOlderLogThanItsMarkerAlsoBehindAFetchedSnapshot() throws IOException {
    Path older = Nodes.crashImage(directory, temporary.resolve("older"));
    try (Node node = open(directory)) {
      submit(node, book("b"));
    }
    SnapshotStore store = SnapshotStore.open(directory.resolve("snapshots"));
    SnapshotId newest = requireNonNull(store.newest());
    store.adopt(newest, store.file(newest));
    Path lost = temporary.resolve("lost");
    try (Node node = open(directory)) {
      Nodes.bookAll(node, "later-", 20);
      Nodes.await(
          "more is promised than the snapshot shows",
          () -> node.shard().status().durableIndex() > newest.index() + 20);
      Nodes.crashImage(directory, lost);
    }
    replace(lost.resolve("raft"), older.resolve("raft"));

    assertThatExceptionOfType(NodeStartException.class)
        .isThrownBy(() -> open(lost))
        .withMessageContaining("older or shorter than its marker");
  }

  /** The start before this one was cut short while it deleted the log, the oldest file first. */
  @Test
  void shouldStartWithOnlyATornEntryBeforeAFetchedSnapshot() throws IOException {
    try (Node node = open(directory)) {
      submit(node, book("b"));
    }
    SnapshotStore store = SnapshotStore.open(directory.resolve("snapshots"));
    SnapshotId newest = requireNonNull(store.newest());
    store.adopt(newest, store.file(newest));
    for (Path closed : Nodes.files(directory, "log_0-.*")) {
      Files.delete(closed);
    }
    Path last = Nodes.files(directory, "log_inprogress_.*").getLast();
    byte[] torn = Arrays.copyOf(Files.readAllBytes(last), 1024);
    Arrays.fill(torn, 16, torn.length, (byte) 0);
    // A length that reaches into the second sector, which is missing.
    torn[8] = (byte) 0xd0;
    torn[9] = 0x05;
    Files.write(last, torn);

    try (Node node = open(directory)) {
      submit(node, book("c"));
    }
    try (Node node = open(directory)) {
      assertThat(orders(node)).hasSize(3);
    }
  }

  @Test
  void shouldRejectALogWithoutTheSnapshotsItNeeds() throws IOException {
    try (Node node = open(directory)) {
      Nodes.bookAll(node, "later-", 5);
    }
    DurableFiles.deleteTree(directory.resolve("snapshots"));
    // With its second snapshot the node may have purged that segment itself while it closed.
    for (Path first : Nodes.files(directory, "log_0-.*")) {
      Files.delete(first);
    }

    rejected().withMessageContaining("begins at index 2, but there is no snapshot");
  }

  @Test
  void shouldStartAfreshAfterAnInterruptedFirstStart() throws IOException {
    Path unborn = temporary.resolve("unborn");
    Nodes.crashImage(directory, unborn);
    Files.move(unborn.resolve("node.id"), unborn.resolve("node.id.new"));
    Files.delete(unborn.resolve("marker"));

    try (Node node = open(unborn)) {
      assertThat(orders(node)).isEmpty();
    }
    assertThat(unborn.resolve("node.id")).exists();
    assertThat(unborn.resolve("node.id.new")).doesNotExist();
  }

  /** What a kill leaves after each file operation that makes an empty directory a node's. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "lock",
        "lock version.tmp",
        "lock version",
        "lock version node.id.unfinished.tmp",
        "lock version node.id.unfinished"
      })
  void shouldStartAfreshAfterAnInterruptedBootstrap(String leftover) throws IOException {
    Path whole = temporary.resolve("whole");
    DataDirectory.initialise(whole, NodeIdentity.founder(2));
    Path cut = Files.createDirectory(temporary.resolve("cut"));
    for (String file : leftover.isEmpty() ? List.<String>of() : List.of(leftover.split(" "))) {
      String like = file.startsWith("node.id") ? "node.id.new" : file.replace(".tmp", "");
      byte[] content = Files.readAllBytes(whole.resolve(like));
      int length = file.endsWith(".tmp") ? content.length / 2 : content.length;
      Files.write(cut.resolve(file), Arrays.copyOf(content, length));
    }
    assertThatExceptionOfType(StorageException.class)
        .isThrownBy(() -> DataDirectory.openMember(cut))
        .withMessageContaining("seatkeeper admin init");
    NodeIdentity identity = NodeIdentity.founder(2);

    DataDirectory.initialise(cut, identity);

    try (DataDirectory opened = DataDirectory.openMember(cut)) {
      assertThat(opened.identity()).isEqualTo(identity);
    }
    assertThatExceptionOfType(StorageException.class)
        .isThrownBy(() -> DataDirectory.initialise(cut, NodeIdentity.founder(2)))
        .withMessageContaining("already belongs to a node. Start it with 'seatkeeper serve'");
  }

  @Test
  void shouldNotStartWithAHalfPopulatedDirectory() throws IOException {
    Path cut = temporary.resolve("cut");
    NodeIdentity identity = NodeIdentity.restored(2, UUID.randomUUID());
    assertThatExceptionOfType(StorageException.class)
        .isThrownBy(() ->
            DataDirectory.initialise(
                cut,
                NodeIdentity.restored(2, UUID.randomUUID()),
                half -> {
                  for (String group : List.of("main", "s1")) {
                    Files.createDirectories(half.group(group).snapshots());
                    Files.createDirectories(half.group(group).audit());
                  }
                  throw new IOException("cut short");
                }));
    assertThat(cut.resolve("snapshots")).as("a failed restore's plain text").doesNotExist();
    // A killed process leaves its files.
    Files.createDirectories(cut.resolve("snapshots"));
    Files.createDirectories(cut.resolve("shards/s1/audit"));
    assertThatExceptionOfType(StorageException.class)
        .isThrownBy(() -> DataDirectory.openMember(cut))
        .withMessageContaining("is incomplete");

    DataDirectory.initialise(
        cut,
        identity,
        again -> {
          for (String group : List.of("main", "s1")) {
            assertThat(again.group(group).snapshots()).doesNotExist();
            assertThat(again.group(group).audit()).doesNotExist();
          }
          Files.createDirectories(again.group("s1").snapshots());
        });

    try (DataDirectory opened = DataDirectory.openMember(cut)) {
      assertThat(opened.identity()).isEqualTo(identity);
      assertThat(opened.group("s1").snapshots()).exists();
    }
  }

  private static void replace(Path target, Path source) {
    try {
      DurableFiles.deleteTree(target);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    Nodes.crashImage(source, target);
  }

  private ThrowableAssertAlternative<NodeStartException> rejected() {
    return assertThatExceptionOfType(NodeStartException.class)
        .isThrownBy(() -> open(directory))
        .satisfies(failure -> assertThat(failure.getMessage()).doesNotContain("\n"));
  }
}
