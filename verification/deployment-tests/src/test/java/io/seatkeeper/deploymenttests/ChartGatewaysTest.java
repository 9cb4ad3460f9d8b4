package io.seatkeeper.deploymenttests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Enabling gateways in a running cluster never leaves the Service without a ready pod. */
class ChartGatewaysTest {
  private static final String SERVICE = "/api/v1/namespaces/sale/services/sk";
  private static final String NODES = "/apis/apps/v1/namespaces/sale/statefulsets/sk";
  private static final String GATEWAYS = "/apis/apps/v1/namespaces/sale/deployments/sk-gateway";
  private static final String NODE_POLICY =
      "/apis/networking.k8s.io/v1/namespaces/sale/networkpolicies/sk-nodes";

  @TempDir private Path folder;
  private PretendedKubernetes kubernetes;
  private Chart chart;

  @BeforeEach
  void install() throws Exception {
    kubernetes = new PretendedKubernetes();
    chart = new Chart(folder);
    assertSucceeded(chart.apply("install", kubernetes));
  }

  @AfterEach
  void stop() {
    kubernetes.close();
  }

  @Test
  void shouldKeepServingFromTheNodesUntilAGatewayIsReady() throws Exception {
    assertSucceeded(enableGateways());
    assertSucceeded(enableGateways());

    assertThat(servingWorkloads()).containsExactly(NODES, GATEWAYS);
    assertThat(kubernetes.get(NODE_POLICY).toString()).contains("traefik");
  }

  @Test
  void shouldTakeTheNodesOutOfTheServiceOnceAGatewayIsReady() throws Exception {
    assertSucceeded(enableGateways());
    setReadyGateways(1);

    assertSucceeded(enableGateways());

    assertThat(servingWorkloads()).containsExactly(GATEWAYS);
    assertThat(kubernetes.get(NODE_POLICY).toString()).doesNotContain("traefik");
  }

  @Test
  void shouldKeepTheNodesInTheServiceOnRequest() throws Exception {
    assertSucceeded(enableGateways());
    setReadyGateways(1);

    assertSucceeded(enableGateways("--set=service.includeNodes=true"));

    assertThat(servingWorkloads()).containsExactly(NODES, GATEWAYS);
  }

  @Test
  void shouldRestartNoNode() throws Exception {
    JsonNode before = kubernetes.get(NODES).at("/spec/template");

    assertSucceeded(enableGateways());

    assertThat(kubernetes.get(NODES).at("/spec/template")).isEqualTo(before);
  }

  @Test
  void shouldRequireTheNodesTrustedProxiesWhileTheyServeBuyers() throws Exception {
    Ran ran = enableGateways("--set-json=nodes.config.http.trusted-proxies=[]");

    assertThat(ran.exitCode()).isNotZero();
    assertThat(ran.errors()).contains("nodes.config.http.trusted-proxies", "a gateway is ready");
  }

  private Ran enableGateways(String... options) throws Exception {
    // Nothing runs here, so no node is ready.
    Stream<String> common =
        Stream.of(
            "--set=nodes.updateWhileDown=true,gateways.enabled=true",
            "--set-json=gateways.config.http.trusted-proxies=[\"10.244.0.0/16\"]");
    return chart.apply(
        "upgrade", kubernetes, Stream.concat(common, Stream.of(options)).toArray(String[]::new));
  }

  private void setReadyGateways(int count) {
    ((ObjectNode) kubernetes.get(GATEWAYS)).putObject("status").put("readyReplicas", count);
  }

  private List<String> servingWorkloads() {
    JsonNode selector = kubernetes.get(SERVICE).at("/spec/selector");
    return Stream.of(NODES, GATEWAYS)
        .filter(path -> {
          JsonNode labels = kubernetes.get(path).at("/spec/template/metadata/labels");
          return selector.properties().stream()
              .allMatch(label -> label.getValue().equals(labels.get(label.getKey())));
        })
        .toList();
  }

  private static void assertSucceeded(Ran ran) {
    assertThat(ran.exitCode()).as(ran.errors()).isZero();
  }
}
