package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code admin enter} in a process of its own, because it reads an environment variable. */
@Timeout(180)
class RequireEmptySeedsTest {
  private static final String OPTION = "--require-empty-seeds";
  private static final String VARIABLE = "SEATKEEPER_REQUIRE_EMPTY_SEEDS=true";

  @TempDir private Path folder;

  private final String founderAddress = "127.0.0.1:" + FreePort.any();
  private final String otherAddress = "127.0.0.1:" + FreePort.any();

  @Test
  void shouldNotBootstrapWhileASeedIsSilent() throws Exception {
    try (Program founder = enter("n1", List.of(), OPTION)) {
      assertWaits(founder);
    }
  }

  @Test
  void shouldTreatTheEnvironmentVariableLikeTheOption() throws Exception {
    try (Program founder = enter("n1", List.of(VARIABLE))) {
      assertWaits(founder);
    }
  }

  @Test
  void shouldRequireEmptySeedsWhenBothTheVariableAndTheOptionAreSet() throws Exception {
    try (Program founder = enter("n1", List.of(VARIABLE), OPTION)) {
      assertWaits(founder);
    }
  }

  @Test
  void shouldBootstrapOnlyOnTheFounderOnceTheSilentSeedStarts() throws Exception {
    try (Program founder = enter("n1", List.of(), OPTION)) {
      assertWaits(founder);

      try (Program other = enter("n2", List.of(), OPTION)) {
        founder.awaitEnd(0);

        assertThat(founder.output()).contains("Founded cluster");
        other.awaitOutput("the other node waits", said -> said.contains("Waiting for a cluster"));
        assertThat(data("n2")).doesNotExist();
      }
    }
  }

  private void assertWaits(Program founder) {
    founder.awaitOutput(
        "the founder names the silent seed",
        said -> said.contains("Not bootstrapping: " + otherAddress + " may hold"));
    assertThat(data("n1")).doesNotExist();
  }

  private Program enter(String name, List<String> variables, String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of("env"));
    command.addAll(variables);
    command.addAll(TestedProgram.command());
    command.addAll(List.of("admin", "enter", "--founder", "n1", "--seconds", "1"));
    command.addAll(List.of("--config", config(name).toString()));
    return Program.run(command, folder.resolve(name), options);
  }

  private Path config(String name) throws IOException {
    return Files.writeString(
        folder.resolve(name + ".yaml"),
        """
        data: '%s'
        node:
          name: %s
        cluster:
          address: %s
          seeds: [%s, %s]
          plain-text: true
        """
            .formatted(
                data(name),
                name,
                name.equals("n1") ? founderAddress : otherAddress,
                founderAddress,
                otherAddress));
  }

  private Path data(String name) {
    return folder.resolve(name).resolve("data");
  }
}
