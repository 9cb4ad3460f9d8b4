package io.seatkeeper.server.restore.offline;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.backup.DamagedBackupException;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.coordination.AddedShards;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups that span the addition of a shard. */
@Tag("integration")
class AddedShardRestoreTest {
  @TempDir private Path directory;
  @AutoClose private RestoreFixture scene;

  @BeforeEach
  void start() throws IOException {
    scene = RestoreFixture.inCluster(directory);
  }

  private void moveToNewShard() {
    scene.server.advance(Duration.ofSeconds(3));
    scene.server.move("gala", scene.server.addShards(1).getFirst());
    scene.server.advance(Duration.ofSeconds(3));
  }

  private static Opened buy(TestShop shop, String seat) {
    Opened order = shop.order(seat);
    succeeded(shop.step(order, "payments", "{\"payment\":\"charge-" + order.order() + "\"}"));
    return order;
  }

  @Test
  void shouldRestoreAnAddedShard() throws Exception {
    moveToNewShard();
    Opened order = buy(scene.gala, "Stalls-A-1");
    scene.markRestorePoint();

    assertThat(scene.restore(false).complete()).isTrue();

    assertThat(scene.server.shardOf("gala")).isEqualTo("s1");
    assertThat(scene.gala.state(order)).isEqualTo("captured");
  }

  @Test
  void shouldApplyTheSalesOfAShardThatWasAddedAfterTheRestorePoint() throws Exception {
    scene.markRestorePoint();
    moveToNewShard();
    Opened moved = buy(scene.gala, "Stalls-A-1");
    TestShop encore = TestShop.open(scene.server, "gala.encore");
    Opened later = buy(encore, "Stalls-A-2");

    assertThat(scene.restore(false).complete()).isTrue();
    scene.decide("apply");

    assertThat(scene.server.router().shards()).hasSize(1);
    assertThat(scene.gala.state(moved)).isEqualTo("captured");
    assertThat(encore.on(scene.server).state(later)).isEqualTo("captured");
  }

  @Test
  void shouldFinishAddingAShardThatWasOnlyAnnouncedAtTheRestorePoint() throws Exception {
    scene.server.addShards(1);
    long activated =
        Objects.requireNonNull(
            scene.server.shard().read(AddedShards::readFrom).activated().get("s1"));
    scene.markAt(activated - 1);

    scene.restore(false);

    Until.holds(
        "it is active", () -> AddedShards.acceptingEvents(scene.server.router()).size() == 2);
    scene.server.createEvent("opera");
    assertThat(scene.server.shardOf("opera")).isEqualTo("s1");
  }

  @Test
  void shouldContinueTheRestoredReceiptSeriesOnAnAddedShard() throws Exception {
    scene.markRestorePoint();
    scene.restore(false);
    moveToNewShard();

    Opened order = buy(scene.gala, "Stalls-A-1");

    assertThat(scene.get(scene.path(order, "/receipt")).body())
        .containsPattern("GALA/R[0-9A-F]{6}-000001");
  }

  @Test
  void shouldReportABackupThatLacksAnAddedShard() throws Exception {
    moveToNewShard();
    scene.server.closeWithBackup();
    try (Stream<Path> files = Files.walk(directory.resolve("backup"))) {
      DurableFiles.deleteTree(files.filter(file -> file.endsWith("s1")).toList().getFirst());
    }

    assertThatThrownBy(() -> RestorePoint.find(directory.resolve("backup"), null))
        .isInstanceOf(DamagedBackupException.class);
  }

  @Test
  void shouldRestoreAFullBackupToAStandaloneNode() throws Exception {
    moveToNewShard();
    Opened order = buy(scene.gala, "Stalls-A-1");
    scene.server.backUpTo(directory.resolve("full"));

    Path data = directory.resolve("standalone");
    ClusterRestore.restore(
        new FullBackup(directory.resolve("full")), SealingKeys.NONE, data, scene.server.time());

    try (TestServer restored = scene.server.joinedBy(TestServer.config(data))) {
      assertThat(scene.gala.on(restored).state(order)).isEqualTo("captured");
    }
  }
}
