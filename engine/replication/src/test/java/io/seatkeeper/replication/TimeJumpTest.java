package io.seatkeeper.replication;

import static io.seatkeeper.replication.TimeJumps.MONTH;
import static io.seatkeeper.replication.TimeJumps.isFree;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.ContinuousBackup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.testsupport.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.server.raftlog.segmented.HangingDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A single node with the production settings, whose time is advanced by days. */
@Timeout(180)
final class TimeJumpTest {
  private final AdjustableTime time = new AdjustableTime();
  private final List<String> broken = new CopyOnWriteArrayList<>();

  @TempDir private Path root;
  private Node node;
  private int event;

  @BeforeEach
  void open() {
    HangingDisk.watch();
    NodeConfig config = NodeConfig.in(root.resolve("data")).withTime(time);
    node = Node.open(config, (stop, _) -> broken.add(stop.line()));
    event = Hall.putOnSale(node, 4);
  }

  @AfterEach
  void close() {
    node.close();
    assertThat(broken).isEmpty();
  }

  @Test
  void shouldExpireHoldsAndKeepSellingAfterAMonth() {
    TimeJumps.hold(node, event, 0);
    long wallMillis = time.millis();

    advance(MONTH);

    Nodes.await("the hold has expired", () -> isFree(node, event, 0));
    Sale.sell(node, event, 0, 1);
    assertThat(isFree(node, event, 0)).isFalse();
    assertThat(node.shard().<Long>read(ShardView::logMillis)).isGreaterThan(MONTH.toMillis());
    assertThat(node.shard().<Long>read(ShardView::wallMillis))
        .isGreaterThanOrEqualTo(wallMillis + MONTH.toMillis());
  }

  @Test
  void shouldNotMistakeASlowWriteForADeadDisk() {
    try (HangingDisk _ = HangingDisk.of(Cluster.id(node))) {
      CompletableFuture<Reply> _ = node.shard().submit(Nodes.book("slow"));
      Nodes.await("it is in flight", () -> node.shard().status().entriesInFlight() == 1);
      for (int day = 0; day < 40; day++) {
        advance(Duration.ofDays(1));
      }
    }

    Sale.sell(node, event, 0, 1);
    assertThat(node.fatalStop()).isEmpty();
  }

  @Test
  void shouldErasePersonalDataFromTheDisk() {
    Nodes.submit(
        node, Request.unkeyed(new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION)));
    People.store(node, "Ada Lovelace");
    PersonalDataChange forget =
        PersonalDataChange.erase("arena", "order", "K7", PersonalDataChange.ANY_REVISION);
    Nodes.get(node.personalData().submitChanges(List.of(forget)));
    assertThat(isOnDisk("Ada Lovelace")).isTrue();

    time.advance(MONTH);

    assertThat(node.personalData().isOpen()).isTrue();
    Nodes.await(
        "it is erased",
        () -> {
          advance(Duration.ofSeconds(1));
          return !isOnDisk("Ada Lovelace");
        });
  }

  @Test
  void shouldBackUpAndDateSnapshotsByTheNodesTime() throws IOException {
    Path folder = Files.createDirectory(root.resolve("backups"));
    BackupSettings hourly =
        new BackupSettings(folder, Duration.ofHours(1).toMillis(), BackupSettings.KEEP_MILLIS);
    try (ContinuousBackup backup = ContinuousBackup.start(node, hourly, "n1")) {
      advance(Duration.ZERO);
      long later = time.millis() + MONTH.toMillis();

      advance(MONTH);

      assertThat(backup.copiedWallMillis()).isGreaterThanOrEqualTo(later);
      assertThat(node.backupWallMillis()).isGreaterThanOrEqualTo(later);
      node.replica("main").requestSnapshot();
      Sale.sell(node, event, 0, 1);
      Nodes.await(
          "a snapshot has the node's date",
          () -> node.replicationStatuses().getFirst().snapshotWallMillis().orElse(0) >= later);
    }
  }

  private void advance(Duration duration) {
    TimeJumps.advance(time, duration, List.of(node));
  }

  private boolean isOnDisk(String text) {
    return !NodeFiles.containing(root, text).isEmpty();
  }
}
