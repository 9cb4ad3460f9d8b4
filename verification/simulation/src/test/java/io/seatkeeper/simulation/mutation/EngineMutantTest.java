package io.seatkeeper.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class EngineMutantTest {

  /** Mutants quote the engine's source, and only a long test compiles them. */
  @Test
  void shouldFindEveryQuotedTextInTheEngine() throws IOException {
    Path core = EngineMutant.coreSources().resolve("io/seatkeeper/core");
    for (EngineMutant mutant : EngineMutant.all()) {
      for (EngineMutant.Edit edit : mutant.edits()) {
        String source = Files.readString(core.resolve(edit.source()));

        assertThat(mutant.applyEdits(edit.source(), source)).isNotEqualTo(source);
      }
    }
  }
}
