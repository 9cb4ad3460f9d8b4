package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.archive.ArchiveLoader;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.AdjustableTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Archive files on a node that has nobody to ask. */
@Timeout(180)
@Tag("integration")
final class ArchiveNodeTest {
  private final AdjustableTime time = new AdjustableTime();
  private final List<String> broken = new CopyOnWriteArrayList<>();

  @TempDir private Path root;
  @TempDir private Path other;

  @AfterEach
  void checkThatNothingBroke() {
    assertThat(broken).isEmpty();
  }

  private Node open(Path directory) {
    return Node.open(Nodes.config(directory).withTime(time), (stop, _) -> broken.add(stop.line()));
  }

  private void advance(Node node, Duration duration) {
    time.advance(duration);
    long nanos = time.nanos();
    Nodes.await("the tasks have run", () -> node.scheduler().hasCaughtUpTo(nanos));
  }

  private ArchivedShow archiveAndStop() throws InterruptedException {
    try (Node node = open(root)) {
      ArchivedShow show = ArchivedShow.sell(node, 3);
      assertThat(node.shard().archive(ArchivedShow.GROUP)).isTrue();
      return show;
    }
  }

  @Test
  void shouldNotDropAGroupThatChangedAfterItsFileWasWritten() throws InterruptedException {
    try (Node node = open(root)) {
      ArchivedShow show = ArchivedShow.sell(node, 3);
      Drop command = ArchivedShow.prepare(node);
      ArchivedShow.done(node, new SetSaleState(show.event(), SaleState.CLOSED));

      assertThat(Nodes.submit(node, Request.unkeyed(command)).outcome())
          .isEqualTo(new Rejected(Rejection.NOT_ARCHIVABLE, "group/show"));
    }
  }

  @Test
  void shouldReportADamagedArchiveUntilItsFileIsRestored() throws Exception {
    ArchivedShow show = archiveAndStop();
    Path file = ArchivedShow.files(root).getFirst();
    byte[] intact = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(intact, intact.length - 1));

    try (Node node = open(root)) {
      advance(node, Duration.ofMinutes(1));
      assertThat(node.shard().damagedArchives()).isEqualTo(1);
      assertThatThrownBy(() -> show.assertReadable(node))
          .isInstanceOf(ArchiveDamagedException.class)
          .hasMessageContaining("group/show");
      assertThatThrownBy(() -> show.assertChangeable(node))
          .hasRootCauseInstanceOf(ArchiveDamagedException.class);

      Files.write(file, intact);
      advance(node, Duration.ofMinutes(1));

      assertThat(node.shard().damagedArchives()).isZero();
      show.assertReadable(node);
    }
  }

  @Test
  void shouldDeleteOnlyTheFilesThatNoSnapshotNeeds() throws Exception {
    ArchivedShow show = archiveAndStop();
    Path first = ArchivedShow.files(root).getFirst();

    try (Node node = open(root)) {
      ArchivedShow.done(node, new SetSaleState(show.event(), SaleState.CLOSED));
      assertThat(node.shard().archive(ArchivedShow.GROUP)).isTrue();
      long replacedIndex = node.shard().status().index();
      advance(node, Duration.ofDays(1));
      advance(node, Duration.ofDays(1));
      // A tick of the node's own can begin the snapshot that the scrubber has asked for.
      assertThat(Files.exists(first) || node.shard().status().snapshotIndex() >= replacedIndex)
          .as("the file is kept while the newest snapshot names it")
          .isTrue();

      Nodes.await(
          "the first file is deleted",
          () -> {
            ArchivedShow.done(node, new Tick());
            advance(node, Duration.ofDays(1));
            return !Files.exists(first);
          });

      assertThat(ArchivedShow.files(root)).hasSize(1);
      show.assertReadable(node);
    }
  }

  @Test
  void shouldCutTheAuditLogOfAnArchivedEventThatChangedBeforeACrash() throws Exception {
    ArchivedShow show = archiveAndStop();
    AuditQuery all = AuditQuery.afterIndex(show.event(), 0, 1000);
    List<AuditRecord> before;
    Path crashed;
    try (Node node = open(root)) {
      show.assertChangeable(node);
      before = node.shard().audit().read(all).records();
      crashed = Nodes.crashImage(root, other.resolve("crashed"));
    }

    try (Node node = open(crashed)) {
      assertThat(node.shard().audit().read(all).records()).isEqualTo(before);
    }
  }

  @Test
  void shouldLoadAnArchiveOfSeveralChunksOnceForManyCommands() throws InterruptedException {
    try (Node node = open(root)) {
      ArchivedShow.sell(node, 1);
      archivePicture(node, "large", 900_000);
      long before = node.shard().read(ShardView::position);

      List<CompletableFuture<Reply>> replies =
          IntStream.range(0, 20).mapToObj(_ -> node.shard().submit(store("large", 10))).toList();

      assertThat(replies)
          .allSatisfy(
              reply -> assertThat(Nodes.get(reply).outcome()).isInstanceOf(DocumentStored.class));
      // Each is rejected at most once; then come two chunks, and perhaps a tick.
      assertThat(node.shard().read(ShardView::position) - before).isBetween(23L, 50L);
    }
  }

  private static Request store(String name, int bytes) {
    return Request.unkeyed(
        new StoreDocument("arena", "picture/" + name, StoreDocument.ANY_REVISION, noise(bytes)));
  }

  private static Bytes noise(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }

  private static void archivePicture(Node node, String name, int bytes)
      throws InterruptedException {
    Nodes.submit(node, store(name, bytes));
    assertThat(node.shard().archive(new ArchiveDocuments("arena", name, List.of("picture/"), 0)))
        .isTrue();
  }

  @Test
  void shouldLimitWhatAnonymousCallersLoad() throws InterruptedException {
    try (Node node = open(root)) {
      ArchivedShow show = ArchivedShow.sell(node, 1);
      ArchiveLoader loader = node.replica("main").shard().archives().loader();
      for (String name : List.of("a", "b", "c")) {
        archivePicture(node, name, 900_000);
        Nodes.get(loader.load(ArchiveCommand.nameOfDocuments("arena", name), true));
      }
      assertThat(node.shard().archive(ArchivedShow.GROUP)).isTrue();
      Request booking = Nodes.book("late");

      assertThat(node.shard().submit(booking))
          .failsWithin(Duration.ofSeconds(Nodes.TIMEOUT_SECONDS))
          .withThrowableThat()
          .withRootCauseInstanceOf(ShardOverloadedException.class);
      assertThat(Nodes.submit(node, booking.withCaller("box-office")).outcome())
          .isEqualTo(new Outcome.ObjectsBooked("late", 1));
      show.assertReadable(node);
    }
  }

  @Test
  @Tag("integration")
  void shouldKeepAGroupInMemoryWhileTheDiskIsFull() throws Exception {
    try (TinyDisk disk = TinyDisk.mount(root.resolve("disk"), 16L << 20);
        Node node = open(disk.path().resolve("data"))) {
      ArchivedShow show = ArchivedShow.sell(node, 3);
      node.shard().audit().read(AuditQuery.afterIndex(show.event(), 0, 1));
      // A log that cannot store its first vote or marker stops the node.
      Nodes.await("the people log is open", node.personalData()::isOpen);
      Nodes.await("both logs have a marker", () -> Nodes.files(disk.path(), "marker").size() == 2);
      disk.leave(0);

      assertThatThrownBy(() -> node.shard().archive(ArchivedShow.GROUP))
          .hasMessageContaining("Could not write the archive group/show");
      assertThat(ArchivedShow.isArchived(node)).isFalse();
      assertThat(Nodes.files(disk.path(), "archive\\.unfinished|group~.*")).isEmpty();

      disk.free();
      assertThat(node.shard().archive(ArchivedShow.GROUP)).isTrue();
      show.assertReadable(node);
    }
  }
}
