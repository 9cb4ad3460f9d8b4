package io.seatkeeper.testsupport.incremental;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Reads this project's own files: what they say must be understood. */
class PomFileTest {
  private static final Path ROOT = Repository.root();

  @Test
  void shouldGiveTestsTheJvmOptionsOfTheirModule() throws IOException {
    PomFile parent = new PomFile(ROOT);

    assertThat(module("node/runtime").jvmOptions(parent))
        .contains("-XX:+UseG1GC", "--enable-native-access=ALL-UNNAMED")
        .allMatch(option -> option.startsWith("-"));
    assertThat(module("verification/simulation").jvmOptions(parent))
        .contains("-XX:+UseParallelGC")
        .doesNotContain("-XX:+UseG1GC");
    assertThat(module("engine/core").jvmOptions(parent)).allMatch(option -> option.startsWith("-"));
  }

  @Test
  void shouldFindResourcesThatBelongElsewhere() throws IOException {
    assertThat(module("web/pages").resources())
        .containsEntry(
            Path.of("page/samples/theatre.json"), ROOT.resolve("examples").resolve("theatre.json"))
        .containsKey(Path.of("page/text/languages/en.json"))
        .doesNotContainKey(Path.of("page/samples/drawing.schema.json"));
  }

  @Test
  void shouldLeaveFilteredResourcesToMaven() throws IOException {
    assertThat(module("engine/replication").resources()).isEmpty();
  }

  private static PomFile module(String name) throws IOException {
    return new PomFile(ROOT.resolve(name));
  }
}
