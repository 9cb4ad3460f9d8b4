package io.seatkeeper.systemtests;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

/** Starts from the class cache where the JVM, which sizes its heap by the machine, starts small. */
@Isolated
@Tag("slow")
@Timeout(240)
class SmallMachineTest {
  private static final String SCRIPT = Repository.path("seatkeeper").toString();
  private static final Path JAR = Repository.path("server/target/seatkeeper-server.jar");
  private static final String REQUIRE_CACHE = " -XX:AOTMode=on";

  @TempDir private Path folder;

  @BeforeAll
  static void prepare(@TempDir Path prepared) throws Exception {
    if (!Files.exists(JAR)) {
      throw new TestAbortedException(JAR + " is not there: run mvn verify, which packages it");
    }
    Program.run(List.of(SCRIPT), prepared, "prepare").awaitEnd(0, Duration.ofMinutes(3));
  }

  @ParameterizedTest
  @CsvSource({"256m, serve", "1g, simulate", "1g, demo", "8g, demo", "8g, onsale"})
  void shouldStartFromTheScript(String memory, String command) throws Exception {
    String help = output(machine(memory) + REQUIRE_CACHE, SCRIPT, command, "--help");

    assertThat(help).contains("seatkeeper " + command).doesNotContain("[warning]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"serve", "admin"})
  void shouldStartFromAnInstallation(String command) throws Exception {
    String help = output(machine("256m") + REQUIRE_CACHE, install(), command, "--help");

    assertThat(help).contains("seatkeeper " + command);
  }

  @ParameterizedTest
  @ValueSource(strings = {"serve", "demo", "onsale", "simulate"})
  void shouldKeepTheOperatorsMinimumHeap(String command) throws Exception {
    for (String launcher : List.of(SCRIPT, install())) {
      assertThat(output("-Xms512m -XX:+PrintFlagsFinal", launcher, command, "--help"))
          .containsPattern(" MinHeapSize += " + 512 * 1024 * 1024);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-Xms2g, InitialHeapSize, 2048",
    "-Xmx256m, MaxHeapSize, 256",
    "-Xmx4g, MaxHeapSize, 4096",
    "-XX:InitialHeapSize=2g, InitialHeapSize, 2048",
    "-XX:MaxHeapSize=256m, MaxHeapSize, 256"
  })
  void shouldUseTheUsersHeapSize(String option, String flag, long mebibytes) throws Exception {
    for (String command : List.of("demo", "simulate")) {
      assertThat(output(option + " -XX:+PrintFlagsFinal", SCRIPT, command, "--help"))
          .containsPattern(" " + flag + " += " + mebibytes * 1024 * 1024 + " ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  void shouldFindTheUsersHeapSizeInEachVariable(String variable) throws Exception {
    String heap = variable + "=-Xms2g -XX:+PrintFlagsFinal";

    assertThat(output("", "env", heap, SCRIPT, "simulate", "--help"))
        .containsPattern(" InitialHeapSize += " + 2048L * 1024 * 1024 + " ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"demo", "simulate"})
  void shouldStartWhenTheUserSizesOnlyTheYoungGeneration(String command) throws Exception {
    String help = output(machine("8g") + " -Xmn512m" + REQUIRE_CACHE, SCRIPT, command, "--help");

    assertThat(help).contains("seatkeeper " + command);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " -Xmx256m", " -XX:MaxHeapSize=256m"})
  void shouldStartTheNodesOfADemo(String heap) throws Exception {
    Path chart = folder.resolve("house.json");
    Files.write(chart, new GeneratedVenue(1, 20, 0, 0, 0).drawing());
    String port = String.valueOf(FreePort.any());

    try (Program demo =
        start(
            machine("8g") + heap,
            SCRIPT,
            "demo",
            "--nodes",
            "3",
            "--port",
            port,
            "--chart",
            chart.toString())) {
      demo.awaitOutput("it runs", output -> output.contains("/e/demo"));
      demo.press('q');
      demo.awaitEnd(0);
    }
  }

  /** Lays the build out as an archive does, and returns its launcher. */
  private String install() throws IOException {
    Path bin = Files.createDirectories(folder.resolve("home/bin"));
    for (String name : List.of("seatkeeper-server.jar", "lib", "jvm.options", "jvm.defaults")) {
      Files.createSymbolicLink(bin.resolveSibling(name), JAR.resolveSibling(name));
    }
    Path cache = Path.of(TestedProgram.cacheOption().orElseThrow().split("=", 2)[1]);
    Files.createSymbolicLink(bin.resolveSibling("seatkeeper.aot"), cache);
    Path launcher = Repository.path("deploy/bin/seatkeeper");
    return Files.copy(launcher, bin.resolve("seatkeeper"), COPY_ATTRIBUTES).toString();
  }

  /** One core selects the serial collector, as a small container does; MaxRAM alone does not. */
  private static String machine(String memory) {
    return "-XX:ActiveProcessorCount=1 -XX:MaxRAM=" + memory;
  }

  private String output(String options, String... command) throws Exception {
    try (Program program = start(options, command)) {
      program.awaitEnd(0);
      return program.output();
    }
  }

  private Program start(String options, String... command) throws IOException {
    String jdk = "JAVA_HOME=" + System.getProperty("java.home");
    return Program.run(List.of("env", jdk, "JAVA_TOOL_OPTIONS=" + options), folder, command);
  }
}
