package io.seatkeeper.deploymenttests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the strict check would not let pass: rendered manifests, each spoilt in one place. */
class SpoiltManifestTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gateways.yaml     | StatefulSet             | /spec/replicas                                              | "3"
          gateways.yaml     | StatefulSet             | /spec/template/spec/containers/0/readinessProbe/periodSeconds | "one"
          gateways.yaml     | StatefulSet             | /spec/template/spec/containers/0/env/1/value                | 3
          gateways.yaml     | StatefulSet             | /metadata/labels/helm.sh~1chart                             | true
          gateways.yaml     | StatefulSet             | /spec/template/spec/containers/0/args                       | "serve"
          gateways.yaml     | ConfigMap               | /data                                                       | ["a"]
          gateways.yaml     | Service                 | /spec/ports                                                 | {"port": 80}
          gateways.yaml     | Deployment              | /spec/strategy/rollingUpdate                                | 1
          gateways.yaml     | HorizontalPodAutoscaler | /spec/maxReplicas                                           | "many"
          gateways.yaml     | PodDisruptionBudget     | /spec/selector                                              | "node"
          gateways.yaml     | NetworkPolicy           | /spec/policyTypes                                           | "Ingress"
          certificates.yaml | Certificate             | /spec/dnsNames                                              | "one.example"
          certificates.yaml | ServiceMonitor          | /spec/endpoints/0/port                                      | 8080
          certificates.yaml | CronJob                 | /spec/schedule                                              | 4
          """)
  void shouldRejectAWrongType(String values, String kind, String pointer, String json)
      throws Exception {
    assertRejected(values, kind, pointer, MAPPER.readTree(json));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gateways.yaml     | StatefulSet             | /spec/replicaz
          gateways.yaml     | StatefulSet             | /spec/template/spec/containers/0/livenesProbe
          gateways.yaml     | StatefulSet             | /spec/template/spec/containers/0/securityContext/readOnlyRootFileSystem
          gateways.yaml     | StatefulSet             | /spec/volumeClaimTemplates/0/spec/storageClass
          gateways.yaml     | ConfigMap               | /datas
          gateways.yaml     | Service                 | /spec/selectors
          gateways.yaml     | Deployment              | /spec/template/spec/terminationGracePeriod
          gateways.yaml     | HorizontalPodAutoscaler | /spec/metrics/0/resource/target/utilization
          gateways.yaml     | PodDisruptionBudget     | /spec/maxUnavailible
          gateways.yaml     | NetworkPolicy           | /spec/ingress/0/port
          certificates.yaml | Certificate             | /spec/issuer
          certificates.yaml | ServiceMonitor          | /spec/endpoint
          """)
  void shouldRejectAnUnknownKey(String values, String kind, String pointer) throws Exception {
    assertRejected(values, kind, pointer, MAPPER.readTree("\"x\""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gateways.yaml | StatefulSet             | /spec/selector
          gateways.yaml | StatefulSet             | /spec/template
          gateways.yaml | StatefulSet             | /spec/template/spec/containers
          gateways.yaml | StatefulSet             | /spec/template/spec/containers/0/name
          gateways.yaml | StatefulSet             | /spec/template/spec/containers/0/volumeMounts/0/mountPath
          gateways.yaml | Service                 | /spec/ports/0/port
          gateways.yaml | Deployment              | /spec/selector
          gateways.yaml | HorizontalPodAutoscaler | /spec/maxReplicas
          gateways.yaml | HorizontalPodAutoscaler | /spec/scaleTargetRef
          """)
  void shouldRejectAMissingKey(String values, String kind, String pointer) throws Exception {
    assertRejected(values, kind, pointer, null);
  }

  @Test
  void shouldRejectAnUnknownType() throws Exception {
    assertRejected("", "StatefulSet", "/apiVersion", MAPPER.readTree("\"apps/v2\""));
  }

  private void assertRejected(String values, String kind, String pointer, @Nullable JsonNode value)
      throws Exception {
    Manifest manifest =
        new Chart(folder)
            .render(values).stream()
                .filter(candidate -> candidate.kind().equals(kind))
                .findFirst()
                .orElseThrow();
    assertThat(StrictCheck.faults(manifest)).isEmpty();
    JsonPointer place = JsonPointer.compile(pointer);
    ObjectNode parent = (ObjectNode) manifest.tree().at(place.head());
    String key = place.last().getMatchingProperty();
    if (value == null) {
      assertThat(parent.remove(key)).isNotNull();
    } else {
      parent.set(key, value);
    }

    assertThat(StrictCheck.faults(manifest)).isNotEmpty();
  }
}
