package io.seatkeeper.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.config.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How an upgrade ends once every node runs the build. */
class UpgradeCommandTest {
  @TempDir private Path folder;

  @Test
  void shouldSwitchToTheVersionThatEveryNodeSupports() {
    assertThat(
            FeatureVersionCommand.maxCommonVersion(
                List.of(node("n1", 3), node("n2", 2), node("n3", 4))))
        .isEqualTo(2);
  }

  @Test
  void shouldNotReportARollbackWhenOnlyTheSwitchIsRejected() throws IOException {
    try (ClusterSetup operator = unheard()) {
      assertThatExceptionOfType(CommandException.class)
          .isThrownBy(() -> UpgradeCommand.finishUpgrade(operator, true))
          .withMessageStartingWith("Every node runs the build, but ")
          .satisfies(
              rejection -> assertThat(rejection.exitCode()).isEqualTo(UpgradeCommand.NOT_SWITCHED));
      assertThatNoException().isThrownBy(() -> UpgradeCommand.finishUpgrade(operator, false));
    }
  }

  private static PeerStatus node(String name, int featureVersion) {
    NodeBuildInfo build = new NodeBuildInfo("1", featureVersion);
    return new PeerStatus(
        name, "c", 1, 1, name, "", name + ":1", true, false, 0, List.of(), List.of(), build);
  }

  /** An operator of a cluster none of whose nodes answers. */
  private ClusterSetup unheard() throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("n1.yaml"),
            """
            data: '%s'
            node:
              name: n1
            cluster:
              address: 127.0.0.1:%d
              plain-text: true
            """
                .formatted(folder.resolve("data"), FreePort.any()));
    return new ClusterSetup(Configuration.read(config).node());
  }
}
