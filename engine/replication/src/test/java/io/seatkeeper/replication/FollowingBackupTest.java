package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.FinishMove;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.NodeConfig.Maintenance;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.ContinuousBackup;
import io.seatkeeper.replication.backup.PointInTimeRestore;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Copies that follow the log of a node, and what begins with them. */
@Timeout(300)
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class FollowingBackupTest {
  private static final int SEATS = 300;

  /** A snapshot now and then, so that moments lie before, between and after them. */
  private static final Maintenance MAINTENANCE =
      new Maintenance(70, 1L << 40, 40, 1_000_000, 1000, 100);

  @TempDir private Path root;
  private Path folder;

  @BeforeEach
  void makeFolder() throws IOException {
    folder = Files.createDirectory(root.resolve("backups"));
  }

  @Test
  void shouldRestoreEveryPointInTimeOfASale() throws Exception {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    TreeMap<Long, Long> hashes = new TreeMap<>();
    try (Node node = open("sells");
        ContinuousBackup backup = follow(node)) {
      int event = Hall.putOnSale(node, SEATS);
      for (int seat = 0; seat < SEATS; seat++) {
        book(node, event, seat);
        hashes.put(
            node.shard().read(ShardView::wallMillis), node.shard().read(ShardView::contentHash));
      }
      assertThat(backup.lastError()).isEmpty();
    }

    List<Long> moments = new ArrayList<>(hashes.keySet());
    for (int restore = 0; restore < 5; restore++) {
      long moment = moments.get(random.nextInt(moments.size()));
      assertThat(contentAt(moment, "back" + restore))
          .as("seed %d, moment %d", seed, moment)
          .isEqualTo(hashes.get(moment));
    }
    assertThat(contentAt(null, "newest")).isEqualTo(hashes.lastEntry().getValue());
  }

  @Test
  void shouldCatchUpAfterItsFolderWasUnavailable() throws Exception {
    Path away = root.resolve("away");
    long moment;
    long hash;
    try (Node node = open("sells");
        ContinuousBackup backup = follow(node)) {
      int event = Hall.putOnSale(node, SEATS);
      Nodes.await("it has copied", () -> backup.copiedWallMillis() > 0);
      Files.move(folder, away);
      Nodes.await("it says so", () -> backup.lastError().contains("does not exist"));
      book(node, event, 1);
      moment = node.shard().read(ShardView::wallMillis);
      hash = node.shard().read(ShardView::contentHash);
      // More than the log would keep for its own snapshots.
      fillLog(node);
      Nodes.await("time goes on", () -> node.shard().read(ShardView::wallMillis) > moment);
      book(node, event, 2);

      Files.move(away, folder);

      Nodes.await("it goes on", () -> backup.lastError().isEmpty());
    }

    assertThat(contentAt(moment, "back")).isEqualTo(hash);
  }

  @Test
  void shouldNeverMakeTheFolderItself() throws Exception {
    try (Node node = open("sells");
        ContinuousBackup backup = follow(node)) {
      for (int time = 0; time < 20; time++) {
        Nodes.await(
            "it copies", () -> backup.lastError().isEmpty() && backup.copiedWallMillis() > 0);
        Path away = root.resolve("away" + time);
        Files.move(folder, away);
        Nodes.await("it says so", () -> backup.lastError().contains("does not exist"));
        Files.move(away, folder);
      }
    }
  }

  @Test
  void shouldIgnoreHalfWrittenData() throws Exception {
    long hash;
    try (Node node = open("sells");
        var _ = follow(node)) {
      int event = Hall.putOnSale(node, SEATS);
      book(node, event, 1);
      hash = node.shard().read(ShardView::contentHash);
    }
    List<Path> files = Nodes.files(folder, "entries-.*");
    for (Path file : files) {
      Files.write(file, new byte[] {0, 0, 1, 0, 7, 7, 7, 7, 1}, StandardOpenOption.APPEND);
    }
    assertThat(contentAt(null, "half")).isEqualTo(hash);

    long later;
    try (Node node = open("sells");
        var _ = follow(node)) {
      book(node, Hall.putOnSale(node, SEATS), 2);
      later = node.shard().read(ShardView::contentHash);
    }
    assertThat(contentAt(null, "whole")).isEqualTo(later).isNotEqualTo(hash);
  }

  @Test
  void shouldNotMixHistoriesAfterANodesDiskWasRolledBack() throws Exception {
    try (Node node = open("sells")) {
      Hall.putOnSale(node, SEATS);
    }
    Nodes.crashImage(root.resolve("sells"), root.resolve("older"));
    long[] moments = new long[2];
    long[] hashes = new long[2];
    for (int life = 0; life < 2; life++) {
      String directory = life == 0 ? "sells" : "older";
      try (Node node = open(directory);
          var _ = follow(node)) {
        int event = Hall.putOnSale(node, SEATS);
        for (int seat = 0; seat < 5; seat++) {
          book(node, event, seat + 10 * life);
        }
        moments[life] = node.shard().read(ShardView::wallMillis);
        hashes[life] = node.shard().read(ShardView::contentHash);
      }
    }

    assertThat(contentAt(moments[0], "first")).isEqualTo(hashes[0]);
    assertThat(contentAt(null, "second")).isEqualTo(hashes[1]);
  }

  @Test
  void shouldHaveEverythingThoughTheLeaderIsLost() throws Exception {
    long hash;
    try (Cluster cluster = Cluster.ofSeats(root.resolve("cluster"), 3, 70)) {
      List<ContinuousBackup> backups = new ArrayList<>();
      for (int node = 0; node < 3; node++) {
        backups.add(follow(cluster.node(node)));
      }
      int lost = cluster.leader("main");
      int event = Hall.putOnSale(cluster.node(lost), SEATS);
      for (int seat = 0; seat < 100; seat++) {
        book(cluster.node(lost), event, seat);
      }
      backups.remove(lost).close();
      cluster.kill(lost);
      int next = cluster.leader("main");
      for (int seat = 100; seat < 200; seat++) {
        book(cluster.node(next), event, seat);
      }
      hash = cluster.settled("main", ShardView::contentHash);
      backups.forEach(ContinuousBackup::close);
    }

    assertThat(contentAt(null, "back")).isEqualTo(hash);
  }

  @Test
  void shouldSellWhileTheFolderIsFull() throws Exception {
    try (TinyDisk disk = TinyDisk.mount(folder, 1 << 20);
        Node node = open("sells");
        ContinuousBackup backup = follow(node)) {
      int event = Hall.putOnSale(node, SEATS);
      Nodes.await("it has copied", () -> backup.copiedWallMillis() > 0);
      disk.leave(0);
      Nodes.await(
          "it says so",
          () -> {
            book(node, event, 1);
            return backup.lastError().contains("No space left");
          });
      book(node, event, 2);
      long hash = node.shard().read(ShardView::contentHash);
      long moment = node.shard().read(ShardView::wallMillis);

      disk.free();

      Nodes.await("all is copied", () -> backup.copiedWallMillis() >= moment);
      assertThat(contentAt(moment, "back")).isEqualTo(hash);
    }
  }

  @Test
  void shouldSellAndEndWhileTheFolderHangs() throws Exception {
    Node node = open("sells");
    NodeIdentity own = node.identity();
    Path log =
        folder
            .resolve(own.cluster() + "." + Long.toHexString(own.incarnation()) + ".1")
            .resolve("n1." + own.node())
            .resolve("main");
    Files.createDirectories(log);
    // Whoever opens a pipe waits for the other end.
    Path pipe = log.resolve("entries-%019d".formatted(0));
    assertThat(TinyDisk.run("mkfifo", pipe.toString())).isEmpty();
    ContinuousBackup backup = follow(node);

    int event = Hall.putOnSale(node, SEATS);
    for (int seat = 0; seat < 20; seat++) {
      book(node, event, seat);
    }
    assertThat(backup.copiedWallMillis()).isZero();
    backup.close();
    node.close();

    Files.newByteChannel(pipe, StandardOpenOption.WRITE).close();
    // It still writes what it was about to.
    backup.close();
  }

  @Test
  void shouldDeleteFilesOlderThanTheRetentionPeriod() throws Exception {
    try (Node node = open("sells")) {
      Hall.putOnSale(node, SEATS);
    }
    FileTime lastMonth = FileTime.from(Instant.now().minus(Duration.ofDays(30)));
    for (Path snapshot : Nodes.files(root.resolve("sells"), "snapshot-.*")) {
      Files.setLastModifiedTime(snapshot, lastMonth);
    }
    try (Node node = open("sells");
        ContinuousBackup backup =
            ContinuousBackup.start(node, new BackupSettings(folder, 20, 1), "n1")) {
      Nodes.await("it has copied", () -> backup.copiedWallMillis() > 0);
      Path first = Nodes.files(folder, "state-.*").getFirst();
      int event = Hall.putOnSale(node, SEATS);
      for (int seat = 0; seat < 100; seat++) {
        book(node, event, seat);
      }

      Nodes.await("the first state is gone", () -> !Files.exists(first));

      assertThat(backup.lastError()).isEmpty();
    }
    try (Node node = open("sells")) {
      assertThat(contentAt(null, "back"))
          .isEqualTo(node.shard().<Long>read(ShardView::contentHash));
    }
  }

  @Test
  void shouldCleanUpTheCopiesOfRemovedNodes() throws Exception {
    try (Node node = open("sells")) {
      NodeIdentity own = node.identity();
      Path cluster =
          folder.resolve(own.cluster() + "." + Long.toHexString(own.incarnation()) + ".1");
      Path away = copiesOfAGoneNode(cluster.resolve("n2.away"), 2);
      Path gone = copiesOfAGoneNode(cluster.resolve("n3.gone"), 15);

      try (ContinuousBackup backup = follow(node)) {
        Nodes.await("the older one is gone", () -> !Files.exists(gone));
        assertThat(backup.lastError()).isEmpty();
      }

      assertThat(away.resolve("main")).exists();
      assertThat(away.resolve("people")).doesNotExist();
    }
  }

  private static Path copiesOfAGoneNode(Path place, int days) throws IOException {
    Files.createDirectories(place.resolve("people"));
    Files.createDirectories(place.resolve("main"));
    Path entries = Files.createFile(place.resolve("main").resolve("entries-%019d".formatted(0)));
    Files.setLastModifiedTime(entries, FileTime.from(Instant.now().minus(Duration.ofDays(days))));
    return place;
  }

  @Test
  void shouldRejectAnUnavailableRestorePoint() throws Exception {
    try (Node node = open("sells");
        var _ = follow(node)) {
      Hall.putOnSale(node, SEATS);
    }

    assertThatExceptionOfType(StorageException.class)
        .isThrownBy(() -> RestorePoint.find(folder, System.currentTimeMillis() + 60_000))
        .withMessageContaining("does not cover this point in time")
        .withMessageContaining("goes up to");
    assertThatExceptionOfType(StorageException.class)
        .as("a moment before the cluster was there")
        .isThrownBy(() -> RestorePoint.find(folder, System.currentTimeMillis() - 3_600_000));
  }

  @Test
  void shouldRestoreToAPointWithoutAMoveInProgress() throws Exception {
    long during;
    long arriving;
    long arrived;
    AdjustableTime time = new AdjustableTime();
    try (Cluster cluster =
        Cluster.sellingSeats(root.resolve("cluster"), 1, 2, 50).stable().withTime(time).begun()) {
      Node node = cluster.node(0);
      try (ContinuousBackup backup = follow(node)) {
        Nodes.submit(node, Request.unkeyed(new PlaceGroup("opera", "s1")));
        Nodes.submit(node, Request.unkeyed(new BeginMove("opera", "s2")));
        during = node.shard().read(ShardView::wallMillis);
        // The backup writes entries too, so the move's end is only known to lie between two reads.
        time.advance(Duration.ofMillis(250));
        arriving = time.millis();
        Nodes.submit(node, Request.unkeyed(new FinishMove("opera", 2)));
        arrived = node.shard().read(ShardView::wallMillis);
        while (backup.copiedWallMillis() <= arrived + 3_000) {
          time.advance(Duration.ofMillis(250));
          long now = time.millis();
          Nodes.await("time has gone on", () -> backup.copiedWallMillis() >= now);
        }
      }
    }

    RestorePoint moment = RestorePoint.find(folder, during);

    assertThat(moment.wallMillis()).isBetween(arriving + 1_001, arrived + 1_001);
    assertThat(RestorePoint.find(folder, arrived + 3_000).wallMillis()).isEqualTo(arrived + 3_000);
  }

  /** Writes more than the log keeps once a snapshot makes it superfluous. */
  private static void fillLog(Node node) {
    for (int upload = 1; upload <= 200; upload++) {
      StoreChartChunk piece =
          new StoreChartChunk("arena", "large", upload, 0, 2, Bytes.copyOf(new byte[150_000]));
      Nodes.submit(node, new Request(piece, new RequestKey(upload, 8, 8, 8)));
    }
  }

  private Node open(String name) {
    return Node.open(
        NodeConfig.in(root.resolve(name)).withMaintenance(MAINTENANCE),
        (stop, cause) -> {
          throw new AssertionError(stop.line(), cause);
        });
  }

  private ContinuousBackup follow(Node node) {
    return ContinuousBackup.start(
        node, new BackupSettings(folder, 20, BackupSettings.KEEP_MILLIS), "n1");
  }

  private static void book(Node node, int event, int seat) {
    Sale.sell(node, event, seat, seat + 1);
  }

  private long contentAt(@Nullable Long moment, String name) throws Exception {
    PointInTimeRestore.restore(RestorePoint.find(folder, moment), root.resolve(name));
    try (Node restored = open(name)) {
      return restored.shard().read(ShardView::contentHash);
    }
  }
}
