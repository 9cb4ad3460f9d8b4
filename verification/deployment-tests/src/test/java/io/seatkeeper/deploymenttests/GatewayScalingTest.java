package io.seatkeeper.deploymenttests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gateways become more before they are full of watchers, and fewer when these have gone. */
class GatewayScalingTest {
  private static final String VALUES = "gateways.yaml";

  @TempDir private Path folder;

  @Test
  void shouldScaleOnTheScarcestResource() throws Exception {
    assertThat(metrics()).containsExactly("memory 40", "cpu 60");
  }

  @Test
  void shouldScaleOnWatchersWhereKubernetesKnowsThem() throws Exception {
    assertThat(metrics("--set", "gateways.targetWatchers=12000"))
        .containsExactly("seatkeeper_watchers 12000", "cpu 60");
  }

  @ParameterizedTest
  @CsvSource({"-XX:+PrintFlagsFinal, true", "-XX:+UseSerialGC, false"})
  void shouldGiveMemoryBackUnlessAnotherCollectorIsWanted(String option, boolean givesBack)
      throws Exception {
    String told =
        one("Deployment", "--set", "jvmOptions=" + option)
            .at("/spec/template/spec/containers/0/env/0/value")
            .asText();

    assertThat(told.contains("-XX:+UseG1GC -XX:G1PeriodicGCInterval=")).isEqualTo(givesBack);
    assertThat(told).contains("-XX:MaxRAMPercentage=60").endsWith(option);
  }

  private List<String> metrics(String... options) throws Exception {
    List<String> metrics = new ArrayList<>();
    for (JsonNode metric : one("HorizontalPodAutoscaler", options).at("/spec/metrics")) {
      boolean pods = metric.path("type").asText().equals("Pods");
      metrics.add(
          pods
              ? metric.at("/pods/metric/name").asText()
                  + " "
                  + metric.at("/pods/target/averageValue").asText()
              : metric.at("/resource/name").asText()
                  + " "
                  + metric.at("/resource/target/averageUtilization").asText());
    }
    return metrics;
  }

  private Manifest one(String kind, String... options) throws Exception {
    return new Chart(folder)
        .render(VALUES, options).stream()
            .filter(manifest -> manifest.kind().equals(kind))
            .findFirst()
            .orElseThrow();
  }
}
