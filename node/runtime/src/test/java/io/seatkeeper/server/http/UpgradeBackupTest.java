package io.seatkeeper.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.api.admin.setup.NewWorkspace;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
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
      assertThat(backup.contentsAtRestorePoint().catalogue().behaviourVersion()).isEqualTo(OLD);
      assertThat(backup.personalData()).isNotNull();
      assertThat(server.shard().read(ShardView::behaviourVersion))
          .isEqualTo(SeatEngine.NEWEST_BEHAVIOUR);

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
      assertThat(server.shard().read(ShardView::behaviourVersion))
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
      assertThat(backup.contentsAtRestorePoint().catalogue().behaviourVersion()).isEqualTo(version);
      assertThat(server.shard().read(ShardView::behaviourVersion))
          .isEqualTo(SeatEngine.NEWEST_BEHAVIOUR);
    }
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
      node.shard().submit(Request.unkeyed(new SwitchBehaviour(version))).join();
      node.shard().submit(Request.unkeyed(NewWorkspace.createCommand(keys, false))).join();
    }
  }
}
