package io.seatkeeper.server.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.coordination.ShardSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import io.seatkeeper.server.workspace.golive.NewWorkspace;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node keeps a way back to the previous build. */
@Tag("integration")
class UpgradeBackupTest {
  private static final int OLD = VersionedFeature.RETENTION_REVIEW.sinceVersion() - 1;

  @TempDir private Path data;

  @Test
  void shouldBackUpBeforeTheSwitchAndDeleteThatWithinADay() throws IOException {
    ServerConfig config = TestServer.adjustableConfig(data);
    writeOldInstallation(config, OLD);
    Path folder = data.resolve(UpgradeBackup.FOLDER);

    try (SeatkeeperServer server = SeatkeeperServer.start(config)) {
      FullBackup backup = new FullBackup(folder);
      assertThat(backup.contentsAtRestorePoint().catalogue().featureVersion()).isEqualTo(OLD);
      assertThat(backup.personalData()).isNotNull();
      assertThat(server.node().shard().read(ShardView::featureVersion))
          .isEqualTo(SeatEngine.NEWEST_FEATURE_VERSION);

      ((AdjustableTime) config.node().time()).advance(Duration.ofDays(1));

      Until.holds("the backup is deleted", () -> !Files.exists(folder));
    }
  }

  @Test
  void shouldServeAtTheMinimumVersionWhenTheBackupFails() throws IOException {
    ServerConfig config = TestServer.config(data);
    writeOldInstallation(config, NodeBuildInfo.MINIMUM_VERSION);
    var _ = outgrowTheDisk();

    try (SeatkeeperServer server = SeatkeeperServer.start(config)) {
      assertThat(server.node().shard().read(ShardView::featureVersion))
          .isEqualTo(NodeBuildInfo.MINIMUM_VERSION);
    }
  }

  @Test
  void shouldNotStartBelowTheMinimumVersionWithoutABackup() throws IOException {
    int version = NodeBuildInfo.MINIMUM_VERSION - 1;
    ServerConfig config = TestServer.config(data);
    writeOldInstallation(config, version);
    Path hugeFile = outgrowTheDisk();

    assertThatExceptionOfType(NodeStartException.class)
        .isThrownBy(() -> SeatkeeperServer.start(config))
        .withMessageContainingAll("could not back itself up", "MiB of free space");

    Files.delete(hugeFile);
    try (SeatkeeperServer server = SeatkeeperServer.start(config)) {
      FullBackup backup = new FullBackup(data.resolve(UpgradeBackup.FOLDER));
      assertThat(backup.contentsAtRestorePoint().catalogue().featureVersion()).isEqualTo(version);
      assertThat(server.node().shard().read(ShardView::featureVersion))
          .isEqualTo(SeatEngine.NEWEST_FEATURE_VERSION);
    }
  }

  @Test
  void shouldFinishAnInterruptedMoveAfterTheSwitchAndAfterARestore(@TempDir Path restored)
      throws IOException, InterruptedException {
    String address = "127.0.0.1:" + FreePort.any();
    ServerConfig config =
        TestServer.config(data)
            .withNode(
                TestServer.stableMember(data, ClusterConfig.of("n1", address, List.of(address))));
    writeOldInstallationDuringAMove(config);

    assertFinishesTheMove(config);

    FullBackup backup = new FullBackup(data.resolve(UpgradeBackup.FOLDER));
    assertThat(backup.contentsAtRestorePoint().catalogue().indexes().movingPlacements()).hasSize(1);
    assertThat(
            ClusterRestore.restore(backup, SealingKeys.NONE, restored, config.node().time())
                .losses())
        .isEmpty();
    assertFinishesTheMove(TestServer.config(restored));
  }

  private static void assertFinishesTheMove(ServerConfig config) throws IOException {
    try (SeatkeeperServer server = SeatkeeperServer.start(config)) {
      Until.holds(
          "the move has ended",
          () -> server.node().shard().read(view -> view.indexes().movingPlacements().isEmpty()));

      assertThat(ShardRouter.isActiveOn(server.node().shard("s2"), "show")).isTrue();
      assertThat(ShardRouter.isActiveOn(server.node().shard("s1"), "show")).isFalse();
    }
  }

  /** The event "show" is frozen on s1, on its way to s2. */
  private static void writeOldInstallationDuringAMove(ServerConfig config) {
    try (ClusterSetup setup = new ClusterSetup(config.node())) {
      var _ = setup.init(2);
    }
    try (Node node = Node.open(config.node(), config.fatal())) {
      String workspace = config.workspace();
      WorkspaceKeys keys = WorkspaceKeys.random(workspace, config.mode(), new SecureRandom());
      Shard source = node.shard("s1");
      for (Shard shard : node.shards()) {
        apply(shard, new SwitchFeatureVersion(NodeBuildInfo.MINIMUM_VERSION - 1));
      }
      apply(source, ShardSetup.eventNumbers(Cell.PRIMARY, 1));
      for (Shard shard : List.of(node.shard(), source)) {
        apply(shard, NewWorkspace.createCommand(keys, false));
        apply(shard, new StoreChartChunk(workspace, "hall", 1, 0, 1, standingRoom()));
      }
      apply(node.shard(), new PlaceGroup("show", "s1"));
      apply(source, new CreateEvent(workspace, "show", "Show", "hall", 0, EventSettings.DEFAULT));
      apply(node.shard(), new BeginMove("show", "s2"));
      apply(source, new FreezeGroup("show", 2, "s2"));
    }
  }

  private static Bytes standingRoom() {
    VenueBuilder venue = new VenueBuilder("Hall");
    int category = venue.category(new Category("1", "Floor", "", false));
    int section = venue.section(new Section("", "", ""));
    venue.object(new VenueObject("Floor", ObjectKind.AREA, category, section, 0, 0, 0, false, 10));
    return Bytes.copyOf(VenueCodec.encode(venue.build()));
  }

  private static void apply(Shard shard, Command command) {
    assertThat(shard.submit(Request.unkeyed(command)).join().outcome())
        .isNotInstanceOf(Rejected.class);
  }

  /** The file is sparse, so it takes no space itself. */
  private Path outgrowTheDisk() throws IOException {
    Path file = Files.createDirectories(data.resolve("audit")).resolve("huge");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(Files.getFileStore(data).getUsableSpace());
    }
    return file;
  }

  @Test
  void shouldNotBackUpANewInstallation() {
    try (TestServer _ = TestServer.start(data)) {
      assertThat(data.resolve(UpgradeBackup.FOLDER)).doesNotExist();
    }
  }

  private static void writeOldInstallation(ServerConfig config, int version) {
    try (Node node = Node.open(config.node(), config.fatal())) {
      WorkspaceKeys keys =
          WorkspaceKeys.random(config.workspace(), config.mode(), new SecureRandom());
      node.shard().submit(Request.unkeyed(new SwitchFeatureVersion(version))).join();
      node.shard().submit(Request.unkeyed(NewWorkspace.createCommand(keys, false))).join();
    }
  }
}
