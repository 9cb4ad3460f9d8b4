package io.seatkeeper.testbed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Prometheus and Alertmanager are started with; that they start is the system tests'. */
class LocalMonitoringTest {
  private static final Path OPERATORS = Repository.path("deploy/monitoring");

  @TempDir private Path folder;

  @Test
  void shouldNameThePackagesOfMissingPrograms() {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> LocalMonitoring.Programs.of(Optional.empty(), Optional.empty()))
        .withMessageContaining("Debian package prometheus)")
        .withMessageContaining("Debian package prometheus-alertmanager)")
        .satisfies(rejection -> assertThat(rejection.exitCode()).isEqualTo(ExitCode.USAGE));
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> LocalMonitoring.Programs.of(Optional.of(folder), Optional.empty()))
        .withMessageStartingWith("--monitoring needs Alertmanager (");
  }

  @Test
  void shouldUseTheOperatorsFilesAsTheyAre() throws IOException {
    write();

    for (String name : MonitoringFiles.VERBATIM_FILES) {
      assertThat(folder.resolve(name)).hasSameTextualContentAs(OPERATORS.resolve(name));
    }
    assertThat(MonitoringFiles.VERBATIM_FILES).containsAll(rules());
  }

  @Test
  void shouldConfigureNodesAndTheAlertReceiver() throws IOException {
    MonitoringFiles files = write();

    assertThat(folder.resolve("targets.yml"))
        .hasContent(
            """
            - targets: ['127.0.0.1:7301']
              labels: {cluster: local, instance: n1}
            - targets: ['127.0.0.1:7302']
              labels: {cluster: local, instance: n2}
            """);
    assertThat(folder.resolve("alertmanagers.yml")).hasContent("- targets: ['127.0.0.1:9093']");
    assertThat(Files.readString(files.alertmanagerConfig(), UTF_8))
        .contains("- url: 'http://127.0.0.1:99/a?b=%27'")
        .doesNotContain("url: '$");
  }

  private MonitoringFiles write() throws IOException {
    return MonitoringFiles.write(
        folder,
        List.of(new LocalNode("n1", folder, 8081, 1), new LocalNode("n2", folder, 8082, 2)),
        node -> "127.0.0.1:" + (7300 + node.clusterPort()),
        "127.0.0.1:9093",
        URI.create("http://127.0.0.1:99/a?b='"));
  }

  private static List<String> rules() throws IOException {
    try (Stream<Path> files = Files.list(OPERATORS.resolve("rules"))) {
      return files.map(file -> "rules/" + file.getFileName()).toList();
    }
  }
}
