package io.seatkeeper.deploymenttests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart renders, for every file of values beside it, what Kubernetes takes. */
class ChartTest {
  @TempDir private Path folder;

  static List<String> values() {
    return Chart.values();
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldPassHelmsOwnCheck(String values) throws Exception {
    Ran ran = new Chart(folder).lint(values);

    assertThat(ran.exitCode()).as(ran.output() + ran.errors()).isZero();
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldRenderValidKubernetesManifests(String values) throws Exception {
    List<Manifest> manifests = new Chart(folder).render(values);

    assertThat(manifests).hasSizeGreaterThanOrEqualTo(5);
    assertThat(manifests)
        .allSatisfy(
            manifest -> assertThat(StrictCheck.faults(manifest)).as("%s", manifest).isEmpty());
  }

  @Test
  void shouldRenderEveryKindWithSomeValues() throws Exception {
    Set<String> kinds = new TreeSet<>();
    for (String values : Chart.values()) {
      new Chart(folder).render(values).forEach(manifest -> kinds.add(manifest.kind()));
    }

    assertThat(kinds)
        .containsExactly(
            "Certificate",
            "ConfigMap",
            "CronJob",
            "Deployment",
            "HorizontalPodAutoscaler",
            "Job",
            "NetworkPolicy",
            "PersistentVolumeClaim",
            "PodDisruptionBudget",
            "Service",
            "ServiceMonitor",
            "StatefulSet");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes.replicaz=3                    | additional properties 'replicaz' not allowed
          nodes.replicas=2                    | '/nodes/replicas'
          nodes.voters=4                      | '/nodes/voters'
          nodes.found=yes                     | '/nodes/found'
          ports.http=80                       | '/ports/http'
          image.digest=sha256:1234            | '/image/digest'
          nodes.resources.limits.memory=4Gb   | '/nodes/resources/limits/memory'
          backup.storage.size=100GB           | '/backup/storage/size'
          tls.certManager.enabled=true        | name the issuer
          service.externalTrafficPolicy=Local | needs service.type NodePort or LoadBalancer
          """)
  void shouldRejectWrongValues(String setting, String saying) throws Exception {
    Ran ran = new Chart(folder).template("", "--set", setting);

    assertThat(ran.exitCode()).isNotZero();
    assertThat(ran.errors()).contains(saying);
  }

  @ParameterizedTest
  @CsvSource({"'', nodes", "gateways.yaml, gateways"})
  void shouldRejectALiveWorkspaceThatSeesItsIngressAsEveryBuyer(String values, String whose)
      throws Exception {
    String setting = whose + ".config.http.trusted-proxies";
    Chart chart = new Chart(folder);

    Ran live = chart.template(values, "--set-json", setting + "=[]");
    Ran test =
        chart.template(
            values, "--set-json", setting + "=[]", "--set", "nodes.config.workspace.mode=test");

    assertThat(live.exitCode()).isNotZero();
    assertThat(live.errors()).contains(setting);
    assertThat(test.exitCode()).as(test.errors()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldRequireTheIngressSourceAndNameTheFormerDefault(boolean upgrade) throws Exception {
    Chart chart = new Chart(folder);
    String option = "--is-upgrade=" + upgrade;

    Ran unnamed = chart.template("", "--set-json", "networkPolicy.ingressFrom=null", option);
    Ran nobody = chart.template("", "--set-json", "networkPolicy.ingressFrom=[]", option);

    assertThat(unnamed.exitCode()).isNotZero();
    assertThat(unnamed.errors()).contains("networkPolicy.ingressFrom: name the namespace");
    assertThat(unnamed.errors().contains("Until now it was ingress-nginx")).isEqualTo(upgrade);
    assertThat(nobody.exitCode()).as(nobody.errors()).isZero();
  }

  @Test
  void shouldPreserveBuyersAddressesWhenConfigured() throws Exception {
    Chart chart = new Chart(folder);
    List<Manifest> local =
        chart.render(
            "", "--set=service.type=LoadBalancer", "--set=service.externalTrafficPolicy=Local");
    List<Manifest> usual = chart.render("", "--set=service.type=LoadBalancer");

    assertThat(local)
        .filteredOn(manifest -> manifest.at("/spec/externalTrafficPolicy").asText().equals("Local"))
        .singleElement()
        .satisfies(manifest -> assertThat(StrictCheck.faults(manifest)).isEmpty());
    assertThat(usual)
        .allMatch(manifest -> manifest.at("/spec/externalTrafficPolicy").isMissingNode());
  }

  @Test
  void shouldRejectBootstrappingAClusterInAnUpgrade() throws Exception {
    Ran ran = new Chart(folder).template("founding.yaml", "--is-upgrade");

    assertThat(ran.exitCode()).isNotZero();
    assertThat(ran.errors()).contains("nodes.found is for the installation only");
  }

  @ParameterizedTest
  @CsvSource({"2, false, true", "2, true, false", "3, false, false"})
  void shouldRejectAnUpgradeWhileANodeIsDown(int ready, boolean allowed, boolean rejected)
      throws Exception {
    try (PretendedKubernetes kubernetes = new PretendedKubernetes()) {
      putNodes(kubernetes, ready);
      Ran ran = upgrade(kubernetes, "nodes.updateWhileDown=" + allowed);

      assertThat(ran.errors().contains("2 of 3 nodes are ready"))
          .as(ran.errors())
          .isEqualTo(rejected);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "sale-copies, ReadWriteOnce, true",
    "other, ReadWriteMany, true",
    "sale-copies, ReadWriteMany, false"
  })
  void shouldRejectAnUpgradeToAClaimThatNotAllNodesCanMount(
      String claim, String mode, boolean rejected) throws Exception {
    try (PretendedKubernetes kubernetes = new PretendedKubernetes()) {
      putNodes(kubernetes, 3);
      kubernetes.put(
          "/api/v1/namespaces/sale/persistentvolumeclaims/" + claim,
          """
          {'kind': 'PersistentVolumeClaim', 'apiVersion': 'v1', 'metadata': {'name': '%s'},
            'spec': {'accessModes': ['%s']}}
          """
              .formatted(claim, mode));
      Ran ran = upgrade(kubernetes, "nodes.backup.existingClaim=sale-copies");

      assertThat(ran.errors().contains("sale has no claim sale-copies that several machines"))
          .as(ran.errors())
          .isEqualTo(rejected);
    }
  }

  private Ran upgrade(PretendedKubernetes kubernetes, String setting) throws Exception {
    return new Chart(folder)
        .template(
            "",
            "--is-upgrade",
            "--dry-run=server",
            "--kube-apiserver=" + kubernetes.url(),
            "--set=" + setting);
  }

  /** Three nodes that were installed before. */
  private static void putNodes(PretendedKubernetes kubernetes, int ready) throws IOException {
    kubernetes.put(
        "/apis/apps/v1/namespaces/sale/statefulsets/sk",
        """
        {'kind': 'StatefulSet', 'apiVersion': 'apps/v1', 'metadata': {'name': 'sk'},
          'spec': {'replicas': 3}, 'status': {'readyReplicas': %d}}
        """
            .formatted(ready));
  }
}
