package io.seatkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The log of a node in a process of its own, as programs read it. */
@Timeout(180)
@Tag("integration")
class JsonLogTest {
  @TempDir private Path folder;

  @Test
  void shouldWriteOnlyJsonWhenConfigured() throws Exception {
    Path config =
        Files.writeString(
            folder.resolve("node.yaml"), "node:\n  name: hall-2\nlogs:\n  format: json\n");

    List<Map<String, Object>> lines = run(Map.of(), "--config", config.toString());

    assertThat(lines).isNotEmpty();
    assertThat(lines)
        .allSatisfy(line ->
            assertThat(line)
                .containsKeys("time", "level", "logger", "thread", "message")
                .containsEntry("node", "hall-2"));
    assertThat(lines)
        .anySatisfy(line ->
            assertThat(String.valueOf(line.get("message"))).contains("is open at log index"));
  }

  @Test
  void shouldWriteJsonWhenSetInTheEnvironment() throws Exception {
    List<Map<String, Object>> lines = run(Map.of("SEATKEEPER_LOG_FORMAT", "json"));

    assertThat(lines).isNotEmpty();
  }

  @SuppressWarnings("unchecked")
  private List<Map<String, Object>> run(Map<String, String> environment, String... options)
      throws IOException, InterruptedException {
    Path log = folder.resolve("node.log");
    List<String> all =
        new ArrayList<>(List.of("--data", folder.resolve("data").toString(), "--port", "0"));
    all.addAll(List.of(options));
    NodeProcess.start(log, new Surroundings(List.of(), environment), all).close();
    return Files.readAllLines(log).stream()
        .map(line -> (Map<String, Object>) Json.type(Object.class).fromJson(line))
        .toList();
  }
}
