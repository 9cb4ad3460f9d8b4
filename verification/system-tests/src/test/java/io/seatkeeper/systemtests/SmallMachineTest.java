package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.TestAbortedException;

/** Starts from the class cache where the JVM, which sizes its heap by the machine, starts small. */
@Isolated
@Tag("slow")
@Timeout(240)
class SmallMachineTest {
  private static final String SCRIPT = Repository.path("seatkeeper").toString();
  private static final Path JAR = Repository.path("server/target/seatkeeper-server.jar");

  @TempDir private Path folder;

  @BeforeAll
  static void prepare(@TempDir Path prepared) throws Exception {
    if (!Files.exists(JAR)) {
      throw new TestAbortedException(JAR + " is not there: run mvn verify, which packages it");
    }
    Program.run(List.of(SCRIPT), prepared, "--version").awaitEnd(0, Duration.ofMinutes(3));
  }

  @ParameterizedTest
  @CsvSource({"256m, serve", "1g, simulate", "1g, demo", "8g, demo", "8g, onsale"})
  void shouldStartFromTheScript(String memory, String command) throws Exception {
    try (Program program = start(memory, SCRIPT, command, "--help")) {
      program.awaitEnd(0);

      assertThat(program.output()).contains("seatkeeper " + command).doesNotContain("[warning]");
    }
  }

  @Test
  void shouldStartWithThePackagedOptions() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String options = "@" + JAR.resolveSibling("jvm.options");
    String cache = TestedProgram.cacheOption().orElseThrow();

    try (Program program = start("256m", java, options, cache, "-jar", JAR.toString(), "--help")) {
      program.awaitEnd(0);

      assertThat(program.output()).contains("serve");
    }
  }

  @Test
  void shouldStartTheNodesOfADemo() throws Exception {
    Path chart = folder.resolve("house.json");
    Files.write(chart, new GeneratedVenue(1, 20, 0, 0, 0).drawing());
    String port = String.valueOf(FreePort.any());

    try (Program demo =
        start("8g", SCRIPT, "demo", "--nodes", "3", "--port", port, "--chart", chart.toString())) {
      demo.awaitOutput("it runs", output -> output.contains("/e/demo"));
      demo.press('q');
      demo.awaitEnd(0);
    }
  }

  /** With two cores, a JVM that has under 2 GB uses the serial collector. */
  private Program start(String memory, String... command) throws IOException {
    String machine = "JAVA_TOOL_OPTIONS=-XX:ActiveProcessorCount=2 -XX:MaxRAM=" + memory;
    return Program.run(List.of("env", machine), folder, command);
  }
}
