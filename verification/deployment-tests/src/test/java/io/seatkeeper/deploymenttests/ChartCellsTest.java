package io.seatkeeper.deploymenttests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.server.config.Configuration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One release of the chart for each cell. */
class ChartCellsTest {
  private static final String VALUES = "cell.yaml";

  @TempDir private Path folder;

  @Test
  void shouldGiveNodesTheirCellAndTheSeedsOfBothCells() throws Exception {
    ClusterConfig node = firstNode();

    assertThat(node.locality().cell()).isEqualTo("us");
    assertThat(node.region()).isEqualTo("us-east");
    assertThat(node.seeds())
        .contains(node.address(), "sk-0.sk-peers.sale-eu.svc.cluster.local:7101");
  }

  @Test
  void shouldAdvertiseAndCertifyThePeerDomain() throws Exception {
    String domain = "--set=nodes.peerDomain=us.example";

    assertThat(firstNode(domain).address()).isEqualTo("sk-0.us.example:7101");
    assertThat(first("Certificate", domain).at("/spec/dnsNames/0").asText())
        .isEqualTo("*.us.example");
  }

  @Test
  void shouldOpenThePeerPortToOtherCells() throws Exception {
    JsonNode rule = first("NetworkPolicy").at("/spec/ingress/0");

    assertThat(rule.findValuesAsText("port")).containsExactly("peer");
    assertThat(rule.findValuesAsText("cidr")).containsExactly("10.244.0.0/16");
  }

  @Test
  void shouldLabelMetricsWithTheClusterAndTheCell() throws Exception {
    JsonNode monitor = first("ServiceMonitor", "--set=serviceMonitor.cluster=tour").tree();

    assertThat(monitor.findValuesAsText("targetLabel")).endsWith("cluster", "cell");
    assertThat(monitor.findValuesAsText("replacement")).endsWith("tour", "us");
  }

  @ParameterizedTest
  @CsvSource({
    "nodes.found=true, would bootstrap a separate cluster",
    "nodes.cell=, needs nodes.cell",
    "nodes.cell=US, /nodes/cell",
    "nodes.remoteSeeds={eu1}, /nodes/remoteSeeds/0",
    "nodes.remoteSeeds={sk-0.sk-peers.sale.svc.cluster.local:7101}, is a name of this release",
    "networkPolicy.cellsFrom=null, name the nodes of the other cells"
  })
  void shouldRejectValuesThatCannotFormACell(String setting, String message) throws Exception {
    Ran ran = new Chart(folder).template(VALUES, "--set", setting);

    assertThat(ran.exitCode()).isNotZero();
    assertThat(ran.errors()).contains(message);
  }

  private ClusterConfig firstNode(String... options) throws Exception {
    String text = first("ConfigMap", options).at("/data/sk-0.yaml").asText();
    return Objects.requireNonNull(
        Configuration.read(Files.writeString(folder.resolve("node.yaml"), text)).node().cluster());
  }

  private Manifest first(String kind, String... options) throws Exception {
    return new Chart(folder)
        .render(VALUES, options).stream()
            .filter(each -> each.kind().equals(kind))
            .findFirst()
            .orElseThrow();
  }
}
