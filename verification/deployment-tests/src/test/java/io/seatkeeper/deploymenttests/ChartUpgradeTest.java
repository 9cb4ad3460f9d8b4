package io.seatkeeper.deploymenttests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Helm leaves in a Kubernetes after an upgrade, and on the way back. */
class ChartUpgradeTest {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/sale/configmaps";
  private static final String NODES = "/apis/apps/v1/namespaces/sale/statefulsets/sk";

  @TempDir private Path folder;

  private PretendedKubernetes kubernetes;
  private Chart chart;

  @BeforeEach
  void install() throws Exception {
    kubernetes = new PretendedKubernetes();
    chart = new Chart(folder);
    assertWell(chart.apply("install", kubernetes));
  }

  @AfterEach
  void end() {
    kubernetes.close();
  }

  @Test
  void shouldLeaveAPodItsConfigurationUntilItsTurn() throws Exception {
    String before = configMap();
    JsonNode files = kubernetes.get(CONFIG_MAPS + "/" + before).path("data");

    changeConfiguration();

    assertThat(configMap()).isNotEqualTo(before);
    assertThat(files.path("sk-0.yaml").asText()).isNotEmpty();
    assertThat(kubernetes.get(CONFIG_MAPS + "/" + before).path("data")).isEqualTo(files);
    assertThat(kubernetes.get(CONFIG_MAPS + "/" + configMap()).path("data")).isNotEqualTo(files);
  }

  @Test
  void shouldGoBackWhilePodsStillReadEitherConfiguration() throws Exception {
    String before = configMap();
    changeConfiguration();
    String after = configMap();

    assertWell(chart.rollBack(kubernetes));

    assertThat(configMap()).isEqualTo(before);
    assertThat(kubernetes.names(CONFIG_MAPS)).containsExactlyInAnyOrder(before, after);
  }

  @Test
  void shouldKeepAConfigurationWithoutADigestInTheRelease() throws Exception {
    kubernetes.put(
        CONFIG_MAPS + "/sk-nodes",
        """
        {'kind': 'ConfigMap', 'apiVersion': 'v1', 'data': {'sk-0.yaml': 'port: 8080'},
          'metadata': {'name': 'sk-nodes', 'namespace': 'sale',
            'labels': {'app.kubernetes.io/managed-by': 'Helm'},
            'annotations': {
              'meta.helm.sh/release-name': 'sk', 'meta.helm.sh/release-namespace': 'sale'}}}
        """);

    changeConfiguration();

    JsonNode kept = kubernetes.get(CONFIG_MAPS + "/sk-nodes");
    assertThat(kept.at("/data/sk-0.yaml").asText()).isEqualTo("port: 8080");
    assertThat(kept.at("/metadata/labels").has("helm.sh/chart")).as("Helm applied it").isTrue();
  }

  private void changeConfiguration() throws Exception {
    // Nothing runs there, so no node is ready.
    assertWell(
        chart.apply(
            "upgrade",
            kubernetes,
            "--set=nodes.updateWhileDown=true",
            "--set=nodes.config.log.queue-commands=9000"));
  }

  /** What a pod that begins now is given. */
  private String configMap() {
    for (JsonNode volume : kubernetes.get(NODES).at("/spec/template/spec/volumes")) {
      if (volume.path("name").asText().equals("config")) {
        return volume.at("/configMap/name").asText();
      }
    }
    throw new AssertionError("no configuration: " + kubernetes.get(NODES));
  }

  private static void assertWell(Ran ran) {
    assertThat(ran.exitCode()).as(ran.errors()).isZero();
  }
}
