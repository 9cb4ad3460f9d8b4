package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.simulation.mutation.EngineMutant;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A cluster whose nodes run an engine that is broken on purpose fails its rehearsal. */
@Isolated
@Tag("long")
@Timeout(240)
class BrokenRehearsalTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(200);

  @TempDir private Path folder;

  @Test
  void shouldFailOnAnEngineThatSellsSeatsTwice() throws Exception {
    JsonObject report = rehearse(EngineMutant.named("double-sale"), 20);

    assertThat(report.getBoolean("linearizable")).isFalse();
    JsonArray reasons = report.getJsonArray("reasons");
    assertThat(reasons.encode()).contains("The history is not linearizable:");
    assertThat(report.getJsonArray("clashes").getString(0)).isNotBlank();
    assertThat(Files.readString(folder.resolve("rehearsal.html"), UTF_8))
        .contains("Not every promise was kept");
  }

  @Test
  void shouldFailOnAnEngineThatFencesTheEventInstead() throws Exception {
    EngineMutant both = EngineMutant.named("double-sale");
    EngineMutant guarded =
        new EngineMutant("offered-twice", "Held seats are offered.", 1, both.edits().subList(0, 1));

    assertThat(rehearse(guarded, 20).getJsonArray("reasons").encode()).contains("fenced");
  }

  @Test
  void shouldFailOnAnEngineWhoseHoldsNeverEnd() throws Exception {
    JsonObject report = rehearse(EngineMutant.named("no-expiry"), 45);

    assertThat(report.getBoolean("linearizable")).isFalse();
    assertThat(report.getJsonArray("clashes").encode()).contains("booked", "held", "to go");
  }

  private JsonObject rehearse(EngineMutant mutant, int seconds) throws Exception {
    Path json = folder.resolve("out.json");
    Path classes =
        mutant.compile(
            EngineMutant.coreSources(), EngineMutant.ownClassPath(), folder.resolve(mutant.name()));
    List<String> arguments =
        List.of(
            "rehearse",
            "--seconds",
            Integer.toString(seconds),
            "--seed",
            "1",
            "--faults",
            "kill",
            "--classes",
            classes.toString(),
            "--json",
            json.toString());
    try (Program rehearsal =
        Program.start(folder.resolve("said"), arguments.toArray(String[]::new))) {
      rehearsal.awaitEnd(1, TIMEOUT);
      assertThat(rehearsal.output()).contains("NOT AS PROMISED:");
    }
    JsonObject report = new JsonObject(Files.readString(json, UTF_8));
    assertThat(report.getBoolean("ok")).isFalse();
    return report;
  }
}
