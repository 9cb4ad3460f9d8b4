package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the first keys go when a node has no {@code keys-file} and its output is redirected. */
final class FirstKeysTest {
  @TempDir private Path folder;

  @Test
  void shouldWriteLiveKeysToAPrivateFileAndNameIt() throws Exception {
    Path keys = folder.resolve("data/keys");

    assertThat(outputOf("live", false)).doesNotContain("sk_").contains(keys.toString());
    assertThat(keys).content().contains("sk_live_");
    assertThat(Files.getPosixFilePermissions(keys))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void shouldPrintTestKeysForScripts() throws Exception {
    assertThat(outputOf("test", false)).contains("sk_test_", "pk_test_");
  }

  @Test
  void shouldKeepTestKeysOutOfTheJournal() throws Exception {
    assertThat(outputOf("test", true)).doesNotContain("sk_");
    assertThat(folder.resolve("data/keys")).content().contains("sk_test_");
  }

  @Test
  void shouldKeepTestKeysOutOfAContainersLog() throws Exception {
    Path keys = folder.resolve("keys");

    assertThat(Repository.path("deploy/image/Dockerfile"))
        .content()
        .contains("\nENV SEATKEEPER_KEYS_FILE=");
    assertThat(outputOf("test", false, keys.toString())).doesNotContain("sk_");
    assertThat(keys).content().contains("sk_test_");
  }

  private String outputOf(String mode, boolean isJournal) throws Exception {
    return outputOf(mode, isJournal, "");
  }

  private String outputOf(String mode, boolean isJournal, String keysVariable) throws Exception {
    Path output = Files.createFile(folder.resolve("output"));
    Path config =
        Files.writeString(
            folder.resolve("seatkeeper.yaml"),
            "{data: '%s', port: 0, warm-up: false, workspace: {mode: %s}}"
                .formatted(folder.resolve("data"), mode));
    List<String> command = new ArrayList<>(NodeProcess.javaCommand());
    command.addAll(List.of("serve", "--stop-with-parent", "--config", config.toString()));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    Map<String, Object> file = Files.readAttributes(output, "unix:dev,ino");
    builder
        .environment()
        .put("JOURNAL_STREAM", isJournal ? file.get("dev") + ":" + file.get("ino") : "0:0");
    builder.environment().put("SEATKEEPER_KEYS_FILE", keysVariable);
    Process node = builder.start();
    try {
      Until.holds(
          "the node is ready", () -> contentOf(output.toFile()).contains(NodeProcess.READY));
      return contentOf(output.toFile());
    } finally {
      node.destroyForcibly().waitFor();
    }
  }
}
