package io.seatkeeper.deploymenttests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.server.config.Configuration;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the chart's documents say fits together, and fits the program. */
class ChartMeaningTest {
  private static final String CONTAINER = "/spec/template/spec/containers/0";
  private static final String INIT_CONTAINER = "/spec/template/spec/initContainers/0";

  @TempDir private Path folder;

  static List<String> values() {
    return Chart.values();
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldGiveEveryNodeAConfigurationThatFits(String values) throws Exception {
    List<Manifest> manifests = new Chart(folder).render(values);
    Manifest nodes = only(manifests, "StatefulSet");
    JsonNode files = files(manifests, nodes.at("/spec/template"));

    assertThat(files).hasSize(nodes.at("/spec/replicas").asInt());
    for (int ordinal = 0; ordinal < files.size(); ordinal++) {
      String name = "sk-" + ordinal;
      Configuration configuration = read(files.get(name + ".yaml"));
      ClusterConfig cluster = Objects.requireNonNull(configuration.node().cluster());
      assertThat(cluster.name()).isEqualTo(name);
      assertThat(cluster.address())
          .isEqualTo(name + ".sk-peers.sale.svc.cluster.local:" + port(nodes, CONTAINER, "peer"));
      assertThat(cluster.seeds()).contains("sk-0.sk-peers.sale.svc.cluster.local:7101");
      assertThat(configuration.port()).isEqualTo(port(nodes, CONTAINER, "http"));
      assertThat(configuration.host()).isEqualTo("0.0.0.0");
      assertThat(configuration.mode())
          .isEqualTo(values.equals("minimal.yaml") ? Mode.TEST : Mode.LIVE);
      assertThat(configuration.node().dataDirectory())
          .startsWithRaw(Path.of(mounted(nodes, CONTAINER, "data")));
      if (cluster.tls() != null) {
        assertThat(cluster.tls().certificate())
            .startsWithRaw(Path.of(mounted(nodes, CONTAINER, "tls")));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldNameEveryGatewayPortOfTheNodes(String values) throws Exception {
    List<Manifest> manifests = new Chart(folder).render(values);
    for (Manifest gateways : of(manifests, "Deployment")) {
      Manifest nodes = only(manifests, "StatefulSet");
      JsonNode files = files(manifests, gateways.at("/spec/template"));
      Configuration configuration = read(files.get("seatkeeper.yaml"));

      assertThat(configuration.port()).isEqualTo(port(gateways, CONTAINER, "http"));
      assertThat(Objects.requireNonNull(configuration.gateway()).nodes())
          .hasSize(nodes.at("/spec/replicas").asInt())
          .allMatch(address -> address.endsWith(":" + port(nodes, CONTAINER, "gateway")));
    }
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldSelectThePodsThatAreMeant(String values) throws Exception {
    List<Manifest> manifests = new Chart(folder).render(values);
    List<Manifest> workloads =
        Stream.of("StatefulSet", "Deployment")
            .flatMap(kind -> of(manifests, kind).stream())
            .toList();

    for (Manifest workload : workloads) {
      assertThat(selects(workload.at("/spec/selector/matchLabels"), workload)).isTrue();
    }
    for (Manifest service : of(manifests, "Service")) {
      assertThat(workloads)
          .as("%s", service)
          .anyMatch(workload -> selects(service.at("/spec/selector"), workload));
      for (JsonNode port : service.at("/spec/ports")) {
        assertThat(workloads)
            .filteredOn(workload -> selects(service.at("/spec/selector"), workload))
            .allMatch(workload -> port(workload, CONTAINER, port.get("targetPort").asText()) > 0);
      }
    }
    for (String kind : List.of("PodDisruptionBudget", "NetworkPolicy")) {
      for (Manifest each : of(manifests, kind)) {
        JsonNode labels =
            each.at(kind.equals("NetworkPolicy") ? "/spec/podSelector" : "/spec/selector")
                .path("matchLabels");
        assertThat(workloads.stream().filter(workload -> selects(labels, workload)))
            .as("%s", each)
            .hasSize(1);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldProbePathsThatTheServerHas(String values) throws Exception {
    JsonNode paths = api();
    List<Manifest> manifests = new Chart(folder).render(values);
    for (Manifest workload : concat(manifests, "StatefulSet", "Deployment")) {
      List<String> probes =
          workload.kind().equals("Deployment")
              ? List.of("startupProbe", "livenessProbe", "readinessProbe")
              : List.of("startupProbe", "readinessProbe");
      for (String probe : probes) {
        JsonNode asked = workload.at(CONTAINER).path(probe).path("httpGet");
        assertThat(paths.has("GET " + asked.path("path").asText()))
            .as("%s of %s", probe, workload)
            .isTrue();
        assertThat(port(workload, CONTAINER, asked.path("port").asText())).isPositive();
      }
    }
    for (Manifest monitor : of(manifests, "ServiceMonitor")) {
      assertThat(paths.has("GET " + monitor.at("/spec/endpoints/0/path").asText())).isTrue();
    }
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldLeaveAMajorityWhenOneNodeIsTaken(String values) throws Exception {
    List<Manifest> manifests = new Chart(folder).render(values);
    Manifest nodes = only(manifests, "StatefulSet");
    int replicas = nodes.at("/spec/replicas").asInt();
    Configuration first = read(files(manifests, nodes.at("/spec/template")).get("sk-0.yaml"));
    int voters = Math.min(replicas, Objects.requireNonNull(first.node().cluster()).voters());

    int taken = named(manifests, "PodDisruptionBudget", "sk").at("/spec/maxUnavailable").asInt();

    assertThat(taken).isEqualTo(1);
    assertThat(voters == 1 || voters - taken > voters / 2).as("%d voters", voters).isTrue();
    assertThat(nodes.at("/spec/podManagementPolicy").asText()).isEqualTo("Parallel");
    assertThat(nodes.at("/spec/updateStrategy/type").asText()).isEqualTo("RollingUpdate");
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldWaitForTheDrainBeforeItKills(String values) throws Exception {
    for (Manifest workload :
        concat(new Chart(folder).render(values), "StatefulSet", "Deployment")) {
      int grace = workload.at("/spec/template/spec/terminationGracePeriodSeconds").asInt();

      assertThat(grace).isGreaterThanOrEqualTo(5 + 30);
    }
  }

  @Test
  void shouldDrainWithTheLauncherThatIgnoresTheNodesJvmOptions() throws Exception {
    JsonNode command =
        only(new Chart(folder).render(""), "StatefulSet")
            .at(CONTAINER + "/lifecycle/preStop/exec/command");

    assertThat(command)
        .extracting(JsonNode::asText)
        .startsWith("seatkeeper", "admin", "drain", "--config");
  }

  @Test
  void shouldLetANodeCatchUpForADay() throws Exception {
    JsonNode probe =
        only(new Chart(folder).render(""), "StatefulSet").at(CONTAINER + "/startupProbe");

    assertThat(probe.path("periodSeconds").asInt() * probe.path("failureThreshold").asInt())
        .isEqualTo(24 * 60 * 60);
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldRunWithoutRightsOnAReadOnlyRoot(String values) throws Exception {
    for (Manifest workload :
        concat(new Chart(folder).render(values), "StatefulSet", "Deployment")) {
      JsonNode pod = workload.at("/spec/template/spec");
      List<JsonNode> containers = new ArrayList<>();
      pod.path("containers").forEach(containers::add);
      pod.path("initContainers").forEach(containers::add);

      assertThat(pod.path("securityContext").path("runAsNonRoot").asBoolean()).isTrue();
      assertThat(pod.path("securityContext").path("runAsUser").asInt()).isEqualTo(10001);
      assertThat(pod.path("automountServiceAccountToken").asBoolean(true)).isFalse();
      assertThat(containers)
          .allSatisfy(container -> {
            JsonNode security = container.path("securityContext");
            assertThat(security.path("readOnlyRootFilesystem").asBoolean()).isTrue();
            assertThat(security.path("allowPrivilegeEscalation").asBoolean(true)).isFalse();
            assertThat(security.at("/capabilities/drop/0").asText()).isEqualTo("ALL");
            assertThat(container.at("/resources/limits/memory").asText()).isNotEmpty();
          });
    }
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldBootstrapAClusterOnlyWhenConfigured(String values) throws Exception {
    JsonNode arguments =
        only(new Chart(folder).render(values), "StatefulSet").at(INIT_CONTAINER).path("args");
    List<String> said = new ArrayList<>();
    arguments.forEach(argument -> said.add(argument.asText()));

    assertThat(said).startsWith("admin", "enter", "--config");
    if (values.equals("founding.yaml")) {
      assertThat(said).containsSequence("--founder", "sk-0", "--shards", "2");
    } else {
      assertThat(said).doesNotContain("--founder");
    }
  }

  @Test
  void shouldUseThePrometheusLabelsThatTheAlertsExpect() throws Exception {
    JsonNode endpoint =
        only(new Chart(folder).render("certificates.yaml"), "ServiceMonitor")
            .at("/spec/endpoints/0");
    TreeMap<String, String> labels = new TreeMap<>();
    endpoint
        .path("relabelings")
        .forEach(each ->
            labels.put(
                each.path("targetLabel").asText(),
                each.path("replacement").asText(each.at("/sourceLabels/0").asText())));

    assertThat(labels)
        .containsOnly(
            Map.entry("cluster", "sk"),
            Map.entry("instance", "__meta_kubernetes_pod_name"),
            Map.entry("job", "seatkeeper"));
    assertThat(endpoint.path("interval").asText()).isEqualTo("5s");
  }

  @Test
  void shouldKeepTheHeapLimitDespiteOtherJvmOptions() throws Exception {
    List<Manifest> manifests =
        new Chart(folder).render("gateways.yaml", "--set", "jvmOptions=-XX:+UseZGC");

    for (Manifest workload : concat(manifests, "StatefulSet", "Deployment")) {
      List<String> told = new ArrayList<>();
      for (JsonNode variable : workload.at(CONTAINER).path("env")) {
        if (variable.path("name").asText().equals("JDK_JAVA_OPTIONS")) {
          told.add(variable.path("value").asText());
        }
      }
      assertThat(told)
          .containsExactly("-XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError -XX:+UseZGC");
    }
  }

  @Test
  void shouldOpenThePortBetweenNodesToNodesOnly() throws Exception {
    Manifest policy = named(new Chart(folder).render("gateways.yaml"), "NetworkPolicy", "sk-nodes");
    List<JsonNode> rules = new ArrayList<>();
    policy.at("/spec/ingress").forEach(rules::add);

    assertThat(rules)
        .filteredOn(rule -> rule.at("/ports/0/port").asText().equals("peer"))
        .singleElement()
        .satisfies(rule ->
            assertThat(
                    rule.at("/from/0/podSelector/matchLabels/app.kubernetes.io~1component")
                        .asText())
                .isEqualTo("node"));
    assertThat(rules)
        .allSatisfy(rule -> assertThat(rule.path("from").isEmpty()).as("%s", rule).isFalse());
  }

  @Test
  void shouldBackUpAsOnAMachineAndKeepRecentBackups() throws Exception {
    List<Manifest> manifests = new Chart(folder).render("certificates.yaml");
    JsonNode pod = only(manifests, "CronJob").at("/spec/jobTemplate/spec/template");
    List<String> command = new ArrayList<>();
    pod.at("/spec/containers/0/command").forEach(word -> command.add(word.asText()));
    Path backups = Files.createDirectory(folder.resolve("backup"));
    Path old = Files.createDirectory(backups.resolve("2020-01-01T04-15-00"));
    Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(Duration.ofDays(20))));
    Path recent = Files.createDirectory(backups.resolve("2020-01-10T04-15-00"));
    Path program = Files.createDirectory(folder.resolve("bin")).resolve("seatkeeper");
    Files.writeString(program, "#!/bin/sh\necho \"$@\"\n", UTF_8);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));

    Ran ran =
        Ran.of(
            folder,
            Map.of("PATH", program.getParent() + ":/usr/bin:/bin"),
            command.stream().map(word -> word.replace("/backup", backups.toString())).toList());

    assertThat(ran.exitCode()).as(ran.errors()).isZero();
    assertThat(ran.output())
        .startsWith("admin backup --config /etc/seatkeeper/seatkeeper.yaml --to " + backups + "/2");
    assertThat(old).doesNotExist();
    assertThat(recent).exists();
    assertThat(files(manifests, pod).has("sk-0.yaml")).isTrue();
    assertThat(
            named(manifests, "NetworkPolicy", "sk-nodes")
                .at("/spec/ingress/0/from/1/podSelector/matchLabels"))
        .isEqualTo(pod.at("/metadata/labels"));
  }

  @Test
  void shouldHaveAllNodesCopyTheirLogsToOneClaimBesideTheBackup() throws Exception {
    List<Manifest> manifests =
        new Chart(folder)
            .render("certificates.yaml", "--set=nodes.backup.existingClaim=sale-copies");
    Manifest nodes = only(manifests, "StatefulSet");

    assertThat(StrictCheck.faults(nodes)).isEmpty();
    assertThat(claims(nodes.at("/spec/template"))).containsExactly("sale-copies");
    for (JsonNode file : files(manifests, nodes.at("/spec/template"))) {
      assertThat(Objects.requireNonNull(read(file).backup()).folder())
          .isEqualTo(Path.of(mounted(nodes, CONTAINER, "backup")));
    }
    assertThat(claims(only(manifests, "CronJob").at("/spec/jobTemplate/spec/template")))
        .containsExactly("sk-backups");
  }

  @Test
  void shouldKeepAllOthersRunningWhenANodeIsAdded() throws Exception {
    Chart chart = new Chart(folder);

    assertThat(
            only(chart.render("", "--set", "nodes.replicas=4"), "StatefulSet").at("/spec/template"))
        .isEqualTo(only(chart.render(""), "StatefulSet").at("/spec/template"));
  }

  @Test
  void shouldRollAChangedConfigurationOut() throws Exception {
    Chart chart = new Chart(folder);

    assertThat(
            only(chart.render("", "--set", "nodes.config.log.queue-commands=9"), "StatefulSet")
                .at("/spec/template"))
        .isNotEqualTo(only(chart.render(""), "StatefulSet").at("/spec/template"));
  }

  private Configuration read(JsonNode text) throws IOException {
    return Configuration.read(
        Files.writeString(folder.resolve("seatkeeper.yaml"), text.asText(), UTF_8));
  }

  /** The configuration files that a pod is given. */
  private static JsonNode files(List<Manifest> manifests, JsonNode pod) {
    for (JsonNode volume : pod.at("/spec/volumes")) {
      if (volume.path("name").asText().equals("config")) {
        return named(manifests, "ConfigMap", volume.at("/configMap/name").asText()).at("/data");
      }
    }
    throw new AssertionError("no configuration: " + pod);
  }

  /** The claims that a pod names itself. */
  private static List<String> claims(JsonNode pod) {
    return pod.at("/spec/volumes").findValuesAsText("claimName");
  }

  private static JsonNode api() throws IOException {
    try (InputStream file =
        Configuration.class.getResourceAsStream("/io/seatkeeper/server/api/openapi/node.json")) {
      return new ObjectMapper().readTree(file);
    }
  }

  /** Whether a workload's pods have these labels. */
  private static boolean selects(JsonNode labels, Manifest workload) {
    TreeMap<String, JsonNode> wanted = new TreeMap<>();
    labels.properties().forEach(label -> wanted.put(label.getKey(), label.getValue()));
    JsonNode has = workload.at("/spec/template/metadata/labels");
    return !wanted.isEmpty()
        && wanted.entrySet().stream()
            .allMatch(label -> label.getValue().equals(has.get(label.getKey())));
  }

  private static int port(Manifest workload, String container, String name) {
    for (JsonNode port : workload.at(container).path("ports")) {
      if (port.path("name").asText().equals(name)) {
        return port.path("containerPort").asInt();
      }
    }
    throw new AssertionError(workload + " has no port " + name);
  }

  private static String mounted(Manifest workload, String container, String name) {
    for (JsonNode mount : workload.at(container).path("volumeMounts")) {
      if (mount.path("name").asText().equals(name)) {
        return mount.path("mountPath").asText();
      }
    }
    throw new AssertionError(workload + " has no volume " + name);
  }

  private static List<Manifest> of(List<Manifest> manifests, String kind) {
    return manifests.stream().filter(each -> each.kind().equals(kind)).toList();
  }

  private static List<Manifest> concat(List<Manifest> manifests, String one, String other) {
    return Stream.concat(of(manifests, one).stream(), of(manifests, other).stream()).toList();
  }

  private static Manifest only(List<Manifest> manifests, String kind) {
    assertThat(of(manifests, kind)).hasSize(1);
    return of(manifests, kind).getFirst();
  }

  private static Manifest named(List<Manifest> manifests, String kind, String name) {
    return of(manifests, kind).stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + kind + " " + name));
  }
}
