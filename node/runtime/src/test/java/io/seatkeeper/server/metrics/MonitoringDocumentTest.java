package io.seatkeeper.server.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.http.TestCertificates;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.server.telemetry.Telemetry;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code docs/operators/monitoring.md} lists exactly the meters that nodes show. */
@Timeout(180)
@Tag("integration")
class MonitoringDocumentTest {
  private static final Path DOCUMENT = Repository.path("docs/operators/monitoring.md");
  private static final Pattern ROW =
      Pattern.compile("^\\| `(seatkeeper_[a-z_0-9]+)` \\| ([a-z]+)", Pattern.MULTILINE);
  private static final Pattern TYPE =
      Pattern.compile("^# TYPE (seatkeeper_[a-z_0-9]+) ([a-z]+)$", Pattern.MULTILINE);
  private static final String MAX = "_max";

  @TempDir private Path folder;

  @Test
  void shouldListExactlyTheMetricsThatNodesExpose() throws Exception {
    TlsFiles tls = TestCertificates.in(folder.resolve("tls"));
    NodeConfig first = node("n1", freeAddress(), List.of(), tls);
    try (ClusterSetup setup = new ClusterSetup(first)) {
      setup.init(1);
    }
    try (TestServer leader = server(first)) {
      String seed = address(first);
      NodeConfig second = node("n2", freeAddress(), List.of(seed), tls);
      try (ClusterSetup setup = new ClusterSetup(second)) {
        setup.join();
      }
      try (TestServer follower =
          leader.joinedBy(
              TestServer.config(second.dataDirectory())
                  .withNode(second)
                  .withHttps(new HttpsSettings(FreePort.any(), tls.certificate(), tls.key())))) {
        Path copies = Files.createDirectory(folder.resolve("copies"));
        leader
            .server()
            .startBackup(new BackupSettings(copies, 100, BackupSettings.KEEP_MILLIS), "n1");
        leader.createEvent("show");
        turnRoomOn(leader);
        try (ClusterSetup setup = new ClusterSetup(second)) {
          Until.holds("a backup is made", () -> isBackedUp(setup));
        }
        Until.holds("clocks are compared", () -> scrape(leader).contains("clock_offset_millis{"));

        // Only who leads shows it, and on a busy machine nobody may lead for a moment.
        Until.holds(
            "one of them leads",
            () -> (scrape(leader) + scrape(follower)).contains("raft_pending_entries{"));

        String shown = scrape(leader) + scrape(follower);

        assertThat(families(shown)).isEqualTo(documented());
        assertThat(shown).doesNotContain("seatkeeper_backup_timestamp_seconds 0.0\n");
      }
    }
  }

  @Test
  void shouldShowTheJvmTheProcessAndTheBuildOnlyWhenMetersAreOff() {
    try (TestServer server =
        TestServer.start(
            TestServer.config(folder).withTelemetry(Telemetry.DEFAULT.metered(false)))) {
      server.createEvent("show");

      String shown = scrape(server);

      assertThat(families(shown)).containsExactly("seatkeeper_build_info gauge");
      assertThat(shown)
          .contains("jvm_memory_used_bytes{")
          .contains("process_files_open_files ")
          .contains("process_resident_memory_bytes ");
    }
  }

  @Test
  void shouldCountWhatHappensToEventsAndCommands() {
    try (TestServer server = TestServer.start(folder)) {
      server.createEvent("show");
      String token = server.token();

      String held = "{\"holdToken\":\"%s\",\"objects\":[\"Stalls-A-1\",\"Stalls-A-2\"]}";
      assertThat(server.post("/v1/events/show/holds", held.formatted(token)).status())
          .isEqualTo(201);
      assertThat(server.post("/v1/events/show/holds", held.formatted(server.token())).status())
          .isEqualTo(409);

      assertThat(scrape(server).lines())
          .contains(
              "seatkeeper_commands_total{command=\"HoldObjects\",outcome=\"done\",shard=\"main\"}"
                  + " 1.0",
              "seatkeeper_event_holds_total{event=\"show\"} 2.0",
              "seatkeeper_event_refusals_total{event=\"show\"} 1.0",
              "seatkeeper_places_held_total 2.0",
              "seatkeeper_event_on_sale{event=\"show\",status=\"free\"} 26.0",
              "seatkeeper_event_objects{event=\"show\",status=\"free\"} 26.0",
              "seatkeeper_event_objects{event=\"show\",status=\"held\"} 2.0",
              "seatkeeper_event_objects{event=\"other\",status=\"free\"} 0.0",
              "seatkeeper_events_fenced{shard=\"main\"} 0.0",
              "seatkeeper_leader{shard=\"main\"} 1.0",
              "seatkeeper_leader_known{shard=\"main\"} 1.0",
              "seatkeeper_voters{shard=\"main\"} 1.0",
              "seatkeeper_voters_reachable{shard=\"main\"} 1.0")
          .anyMatch(line ->
              line.startsWith("seatkeeper_http_requests_seconds_count")
                  && line.contains("route=\"/v1/events/{event}/holds\",status=\"409\"} 1"))
          .noneMatch(line -> line.startsWith("seatkeeper_clock_"))
          .noneMatch(line -> line.startsWith("seatkeeper_certificate_"));
    }
  }

  @Test
  void shouldExposeTheStateOfAWaitingRoom() {
    try (TestServer server = TestServer.start(folder)) {
      server.createEvent("show");
      turnRoomOn(server);

      String joined = "{\"buyer\":\"anna-7\"}";
      assertThat(server.post("/v1/events/show/line", joined).status()).isEqualTo(201);
      assertThat(server.post("/v1/events/show/waiting-room/guests", "{}").status()).isEqualTo(201);

      assertThat(scrape(server).lines())
          .contains(
              "seatkeeper_room_people{event=\"show\"} 1.0",
              "seatkeeper_room_called{event=\"show\"} 0.0",
              "seatkeeper_room_let_in{event=\"show\",way=\"guest\"} 1.0",
              "seatkeeper_room_let_in{event=\"show\",way=\"line\"} 0.0",
              "seatkeeper_room_choosing{event=\"show\"} 1.0",
              "seatkeeper_room_door_still_seconds{event=\"show\"} 0.0");
    }
  }

  /** On a busy machine nobody may lead for a moment, and it says so: an operator tries again. */
  private boolean isBackedUp(ClusterSetup setup) {
    try {
      setup.backup(folder.resolve("backup"));
      return true;
    } catch (PeerRejectedException _) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void turnRoomOn(TestServer server) {
    put(server, "/v1/events/show/waiting-room", "{\"on\":true}");
    // Otherwise somebody may be called before the meters are read.
    put(server, "/v1/events/show/waiting-room/door", "{\"paused\":true}");
  }

  private static void put(TestServer server, String path, String body) {
    assertThat(server.send("PUT", path, server.secretKey(), body, Map.of()).status())
        .isEqualTo(200);
  }

  private static String scrape(TestServer server) {
    return server.get("/metrics").body();
  }

  /** Name and type of each; the highest values of histograms and timers are part of those. */
  private static Set<String> families(String shown) {
    Set<String> types = found(TYPE, shown);
    Set<String> names =
        types.stream().map(MonitoringDocumentTest::name).collect(Collectors.toSet());
    types.removeIf(type -> {
      String name = name(type);
      return name.endsWith(MAX) && names.contains(name.substring(0, name.length() - MAX.length()));
    });
    return types;
  }

  private static String name(String type) {
    return type.substring(0, type.indexOf(' '));
  }

  private static Set<String> documented() throws IOException {
    // Prometheus' text format knows no timers.
    return found(ROW, Files.readString(DOCUMENT, UTF_8)).stream()
        .map(row -> row.replace(" timer", " summary"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> found(Pattern pattern, String text) {
    Set<String> found = new TreeSet<>();
    Matcher matcher = pattern.matcher(text);
    while (matcher.find()) {
      found.add(matcher.group(1) + " " + matcher.group(2));
    }
    return found;
  }

  private NodeConfig node(String name, String address, List<String> seeds, TlsFiles tls) {
    return TestServer.stableMember(
        folder.resolve(name), ClusterConfig.of(name, address, seeds).withTls(tls));
  }

  private static TestServer server(NodeConfig node) {
    return TestServer.start(TestServer.config(node.dataDirectory()).withNode(node));
  }

  private static String address(NodeConfig node) {
    ClusterConfig cluster = node.cluster();
    return cluster == null ? "" : cluster.address();
  }

  private static String freeAddress() {
    return "localhost:" + FreePort.any();
  }
}
