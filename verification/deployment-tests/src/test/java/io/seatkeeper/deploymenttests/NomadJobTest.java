package io.seatkeeper.deploymenttests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.bertramlabs.plugins.hcl4j.HCLParserException;
import com.fasterxml.jackson.databind.JsonNode;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.server.config.Configuration;
import io.seatkeeper.server.gateway.GatewayConfig;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NomadJobTest {
  private static final Path JOBS = Repository.path("deploy/nomad");
  private static final String NODES = "seatkeeper.nomad.hcl";
  private static final String GATEWAYS = "seatkeeper-gateway.nomad.hcl";
  private static final String BACKUP = "seatkeeper-backup.nomad.hcl";
  private static final String RESTORE = "seatkeeper-restore.nomad.hcl";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {NODES, GATEWAYS, BACKUP, RESTORE})
  void shouldHaveNoKeyUnknownToNomad(String file) throws Exception {
    assertThat(NomadJob.parse(text(file)).unknownKeys()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          auto_revert       = true | auto_reverts      = true | /job/seatkeeper/group/node/update/auto_reverts
          kill_timeout =           | kill_after =             | /job/seatkeeper/group/node/task/node/kill_after
          on_update =              | on_upgrade =             | /job/seatkeeper/group/node/service/check/on_upgrade
          shutdown_delay =         | drain_delay =            | /job/seatkeeper/group/node/drain_delay
          """)
  void shouldDetectAKeyUnknownToNomad(String good, String bad, String place) throws Exception {
    String text = text(NODES);
    assertThat(text).contains(good);

    assertThat(NomadJob.parse(text.replace(good, bad)).unknownKeys()).containsExactly(place);
  }

  @Test
  void shouldRejectInvalidHcl() throws Exception {
    String text = text(NODES).replace("update {", "update {{ }");

    assertThatThrownBy(() -> NomadJob.parse(text)).hasRootCauseInstanceOf(HCLParserException.class);
  }

  @Test
  void shouldUpdateOneNodeAtATimeAndRevertABadVersion() throws Exception {
    JsonNode job = NomadJob.parse(text(NODES)).tree().path("job").path("seatkeeper");

    assertThat(job.path("group")).as("groups would be updated side by side").hasSize(1);
    JsonNode update = job.at("/group/node/update");
    assertThat(update.path("max_parallel").asInt()).isEqualTo(1);
    assertThat(update.path("auto_revert").asBoolean()).isTrue();
    assertThat(update.path("health_check").asText()).isEqualTo("checks");
    assertThat(update.has("canary")).as("a node has one disk").isFalse();
    assertThat(job.at("/group/node/volume/data/per_alloc").asBoolean()).isTrue();
  }

  @Test
  void shouldNotRescheduleANodeWhileItsMachineIsDisconnected() throws Exception {
    JsonNode disconnect = NomadJob.parse(text(NODES)).group().path("disconnect");

    assertThat(disconnect.path("replace").asBoolean(true)).as("a second one of its name").isFalse();
    assertThat(disconnect.path("reconcile").asText()).isEqualTo("keep_original");
    assertThat(seconds(disconnect.path("lost_after")))
        .isGreaterThan(Duration.ofDays(30).toSeconds());
    assertThat(disconnect.has("stop_on_client_after")).as("all would stop at once").isFalse();
  }

  @Test
  void shouldKeepGatewaysWhoseMachinesAreDisconnected() throws Exception {
    JsonNode disconnect = NomadJob.parse(text(GATEWAYS)).group().path("disconnect");

    assertThat(disconnect.path("reconcile").asText()).isEqualTo("keep_original");
    assertThat(disconnect.has("stop_on_client_after")).as("all would stop at once").isFalse();
  }

  @Test
  void shouldDeployACanaryGatewayAndRevertABadVersion() throws Exception {
    JsonNode update = NomadJob.parse(text(GATEWAYS)).group().path("update");

    assertThat(update.path("canary").asInt()).isEqualTo(1);
    assertThat(update.path("auto_promote").asBoolean()).isTrue();
    assertThat(update.path("auto_revert").asBoolean()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {NODES, GATEWAYS})
  void shouldWaitForTheDrainBeforeItKills(String file) throws Exception {
    for (JsonNode task : NomadJob.parse(text(file)).group().path("task")) {
      if (!task.has("lifecycle")) {
        assertThat(seconds(task.path("kill_timeout"))).isGreaterThanOrEqualTo(5 + 30);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {NODES, GATEWAYS})
  void shouldCheckReadinessAndLiveness(String file) throws Exception {
    List<String> paths = new ArrayList<>();
    NomadJob.parse(text(file))
        .group()
        .path("service")
        .path(0)
        .path("check")
        .forEach(check -> paths.add(check.path("path").asText()));

    assertThat(paths).containsExactly("/health/ready", "/health/live");
  }

  @ParameterizedTest
  @ValueSource(strings = {NODES, GATEWAYS, BACKUP, RESTORE})
  void shouldRunWithoutRightsOnAReadOnlyRoot(String file) throws Exception {
    for (JsonNode task : NomadJob.parse(text(file)).group().path("task")) {
      assertThat(task.path("user").asText()).isEqualTo("10001:10001");
      assertThat(task.at("/config/readonly_rootfs").asBoolean()).isTrue();
      assertThat(task.at("/config/cap_drop/0").asText()).isEqualTo("all");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"enter", "node"})
  void shouldGiveANodeAConfigurationThatFits(String task) throws Exception {
    JsonNode group = NomadJob.parse(text(NODES)).group();

    Configuration configuration = configuration(group.path("task").path(task));

    ClusterConfig cluster = Objects.requireNonNull(configuration.node().cluster());
    assertThat(cluster.name()).isEqualTo("n2");
    assertThat(cluster.address()).isEqualTo("10.0.0.3:7101");
    assertThat(cluster.seeds()).contains(cluster.address());
    assertThat(configuration.node().dataDirectory())
        .startsWithRaw(
            Path.of(group.path("task").path(task).at("/volume_mount/destination").asText()));
  }

  /** Without its cell, a task would join or back up the primary cell. */
  @ParameterizedTest
  @ValueSource(strings = {NODES, BACKUP})
  void shouldGiveEveryTaskItsCell(String file) throws Exception {
    for (JsonNode task : NomadJob.parse(text(file)).group().path("task")) {
      ClusterConfig cluster = Objects.requireNonNull(configuration(task).node().cluster());

      assertThat(cluster.locality().cell()).isEqualTo("us");
    }
  }

  @Test
  void shouldNotRestartANodeBecauseACheckTimesOut() throws Exception {
    assertThat(NomadJob.parse(text(NODES)).group().findValues("check_restart")).isEmpty();
  }

  @Test
  void shouldBootstrapOnlyWhenAllSeedsAreEmpty() throws Exception {
    JsonNode variables = NomadJob.parse(text(NODES)).group().at("/task/enter/env");

    assertThat(variables.path("SEATKEEPER_REQUIRE_EMPTY_SEEDS").asText()).isEqualTo("true");
  }

  @Test
  void shouldCreateALiveWorkspaceAndOpenTheGatewayPort() throws Exception {
    JsonNode group = NomadJob.parse(text(NODES)).group();

    Configuration configuration = configuration(group.at("/task/node"));

    assertThat(configuration.mode()).isEqualTo(Mode.LIVE);
    assertThat(configuration.gatewayPort())
        .isEqualTo(group.at("/network/port/gateway/static").asInt())
        .isEqualTo(7201);
  }

  @Test
  void shouldConfigureAGatewayWithItsNodesAndLoadBalancers() throws Exception {
    JsonNode job = NomadJob.parse(text(GATEWAYS)).tree();
    JsonNode task = NomadJob.parse(text(GATEWAYS)).group().at("/task/gateway");

    GatewayConfig gateway = Objects.requireNonNull(configuration(task).gateway());

    assertThat(gateway.nodes()).containsExactly("10.0.0.1:7201");
    assertThat(task.at("/template/0/data").asText())
        .contains("trusted-proxies: ${jsonencode(var.trusted_proxies)}");
    assertThat(job.at("/variable/trusted_proxies").has("default"))
        .as("whoever runs the job must say it")
        .isFalse();
  }

  /** Nomad writes an empty file for an item that the variable lacks. */
  @ParameterizedTest
  @CsvSource({
    "'', '', ''",
    "key, '', ' --identity KEYS/identity'",
    "key, key, ' --identity KEYS/identity --sealing-keys KEYS/sealing.keys'"
  })
  void shouldGiveARestoreTheKeysInItsVariable(String identity, String sealingKeys, String options)
      throws Exception {
    JsonNode templates = NomadJob.parse(text(RESTORE)).group().at("/task/restore/template");
    assertThat(templates.findValuesAsText("destination"))
        .containsSequence("local/restore.sh", "secrets/identity", "secrets/sealing.keys");
    assertThat(templates.at("/1/data").asText()).contains("eq .K \"identity\"");
    assertThat(templates.at("/2/data").asText()).contains("eq .K \"sealing_keys\"");
    assertThat(templates.findValuesAsText("perms")).containsExactly("400", "400");
    String script = templates.at("/0/data").asText().replace("$${", "${");

    assertThat(
            new RestoreScript(script, "/secrets")
                .run(folder, Map.of("identity", identity, "sealing.keys", sealingKeys)))
        .endsWith("--from /mnt/backup/full/monday" + options);
  }

  /** What a task's first template becomes for the third node. */
  private Configuration configuration(JsonNode task) throws Exception {
    String mode = NomadJob.parse(text(NODES)).tree().at("/variable/mode/default").asText();
    String text =
        task.path("template").findParents("destination").stream()
            .filter(each -> each.path("destination").asText().endsWith(".yaml"))
            .findFirst()
            .orElseThrow()
            .path("data")
            .asText()
            .replace("{{ env \"NOMAD_ALLOC_INDEX\" }}", "2")
            .replace("{{ env \"NOMAD_IP_peer\" }}", "10.0.0.3")
            .replace("{{ env \"NOMAD_PORT_peer\" }}", "7101")
            .replace("{{ env \"NOMAD_PORT_http\" }}", "8080")
            .replace("{{ env \"NOMAD_PORT_gateway\" }}", "7201")
            .replace("${var.mode}", mode)
            .replace("${var.region}", "us-east")
            .replace("${var.cell}", "us")
            .replace("${var.seeds[0]}", "10.0.0.1:7101")
            .replace(
                "${jsonencode(var.cell == \"\" ? var.seeds : concat(var.seeds, var.remote_seeds))}",
                "[\"10.0.0.3:7101\",\"10.1.0.1:7101\"]")
            .replaceAll("\\$\\{var.(?:backup_volume|cell) == \"\" \\? \"\" : \"(.*)\"}", "$1")
            .replace("${jsonencode(var.trusted_proxies)}", "[\"10.0.0.100\"]")
            .replace("${jsonencode(var.seeds)}", "[\"10.0.0.1:7101\",\"10.0.0.3:7101\"]")
            .replace("${jsonencode(var.nodes)}", "[\"10.0.0.1:7201\"]");
    assertThat(text).doesNotContain("{{", "${");
    return Configuration.read(Files.writeString(folder.resolve("node.yaml"), text, UTF_8));
  }

  private static long seconds(JsonNode text) {
    return Duration.parse("PT" + text.asText().toUpperCase(Locale.ROOT)).toSeconds();
  }

  private static String text(String file) throws IOException {
    return Files.readString(JOBS.resolve(file));
  }
}
