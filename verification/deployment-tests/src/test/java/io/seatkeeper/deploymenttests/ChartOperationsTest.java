package io.seatkeeper.deploymenttests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the manual's procedures need from the chart. `.ci/orchestrators` runs them for real. */
class ChartOperationsTest {
  private static final String WITH_BACKUP = "certificates.yaml";
  private static final String POD = "/spec/template/spec";

  @TempDir private Path folder;

  @Test
  void shouldNotRestartANodeBecauseAProbeTimesOut() throws Exception {
    assertThat(one("StatefulSet", "").at(POD + "/containers/0").has("livenessProbe")).isFalse();
  }

  @Test
  void shouldBootstrapOnlyWhenAllSeedsAreEmpty() throws Exception {
    JsonNode variables = one("StatefulSet", "founding.yaml").at(POD + "/initContainers/0/env");

    assertThat(variables)
        .extracting(each -> each.path("name").asText() + "=" + each.path("value").asText())
        .contains("SEATKEEPER_REQUIRE_EMPTY_SEEDS=true");
  }

  @Test
  void shouldLeaveThePartitionToWhoeverPausesAnUpdate() throws Exception {
    assertThat(one("StatefulSet", "").at("/spec/updateStrategy/rollingUpdate")).isEmpty();
  }

  @Test
  void shouldSetThePartitionOfAStagedUpgrade() throws Exception {
    Manifest nodes = one("StatefulSet", "", "--set=nodes.updatePartition=2");

    assertThat(nodes.at("/spec/updateStrategy/rollingUpdate/partition").asInt()).isEqualTo(2);
  }

  @Test
  void shouldUseTheBackupClaimAtOnceSoThatItIsBound() throws Exception {
    assertThat(claims(one("Job", WITH_BACKUP))).containsExactly("sk-backups");
  }

  @ParameterizedTest
  @CsvSource({"latest, sk-backups", "continuous, copies"})
  void shouldRestoreIntoTheFirstNodesVolume(String from, String claim) throws Exception {
    String[] options = {
      "--set=nodes.backup.existingClaim=copies,restore.from=" + from,
      "--show-only=templates/restore.yaml"
    };
    Manifest job = one("Job", WITH_BACKUP, options);

    assertThat(StrictCheck.faults(job)).isEmpty();
    assertThat(claims(job)).containsExactly("data-sk-0", claim);
    assertThat(one("PersistentVolumeClaim", WITH_BACKUP, options).name()).isEqualTo("data-sk-0");
  }

  @ParameterizedTest
  @CsvSource({
    "identity, --identity KEYS/identity",
    "sealing.keys, --sealing-keys KEYS/sealing.keys",
    "identity sealing.keys, --identity KEYS/identity --sealing-keys KEYS/sealing.keys"
  })
  void shouldGiveARestoreTheKeysInItsSecret(String items, String options) throws Exception {
    assertThat(restoreWithSecret(items.split(" ", -1)))
        .endsWith("--from /backup/monday " + options);
  }

  @Test
  void shouldNotRestoreWithASecretWhoseItemsAreMisnamed() throws Exception {
    assertThat(restoreWithSecret("sealing-keys"))
        .isEqualTo("The Secret in restore.existingSecret has neither identity nor sealing.keys.");
  }

  private String restoreWithSecret(String... items) throws Exception {
    Manifest job =
        one(
            "Job",
            WITH_BACKUP,
            "--set=restore.from=monday,restore.existingSecret=saved",
            "--show-only=templates/restore.yaml");
    assertThat(StrictCheck.faults(job)).isEmpty();
    assertThat(job.at(POD + "/volumes/2/secret/secretName").asText()).isEqualTo("saved");
    assertThat(job.at(POD + "/containers/0/volumeMounts/2/name"))
        .isEqualTo(job.at(POD + "/volumes/2/name"));
    RestoreScript script =
        new RestoreScript(
            job.at(POD + "/containers/0/command/2").asText(),
            job.at(POD + "/containers/0/volumeMounts/2/mountPath").asText());
    return script.run(folder, Stream.of(items).collect(Collectors.toMap(item -> item, _ -> "key")));
  }

  @ParameterizedTest
  @CsvSource({
    "restore.from=continuous, needs nodes.backup.existingClaim",
    "'restore.from=latest,restore.until=20:15', needs restore.from=continuous"
  })
  void shouldRejectARestoreThatCannotWork(String values, String message) throws Exception {
    Ran ran = new Chart(folder).template("", "--set=" + values);

    assertThat(ran.exitCode()).isNotZero();
    assertThat(ran.errors()).contains(message);
  }

  private static List<String> claims(Manifest job) {
    return job.at(POD + "/volumes").findValuesAsText("claimName");
  }

  private Manifest one(String kind, String values, String... options) throws Exception {
    List<Manifest> found =
        new Chart(folder)
            .render(values, options).stream().filter(each -> each.kind().equals(kind)).toList();
    assertThat(found).hasSize(1);
    return found.getFirst();
  }
}
