package io.seatkeeper.systemtests;

import io.seatkeeper.server.Main;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.cli.ProgramClasspath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The program that tests start in other processes. Under {@code mvn verify} it is the packaged one
 * with the classes that the JDK has kept of it, as people run it: a start then takes half the
 * processor time. Otherwise it is what the tests themselves run on.
 */
final class TestedProgram {
  private static final String OPTIONS = "JAVA_TOOL_OPTIONS";
  private static final Path CLASSES = placeOfMain();
  private static final ProgramClasspath BUILD =
      Files.isRegularFile(CLASSES) ? ProgramClasspath.at(CLASSES) : ProgramClasspath.STARTERS;
  private static final Optional<String> CACHE =
      Files.isRegularFile(CLASSES) ? cacheOption() : Optional.empty();

  private TestedProgram() {}

  /** What runs it, without its arguments. */
  static List<String> command() {
    return command(CACHE.stream().toList());
  }

  /** The same surroundings for it, unless they name other classes. */
  static Surroundings in(Surroundings given) {
    if (!given.program().isEmpty() || !given.classes().isEmpty()) {
      return given;
    }
    Map<String, String> environment = new HashMap<>(given.environment());
    CACHE.ifPresent(
        option -> environment.merge(OPTIONS, '"' + option + '"', (one, two) -> one + " " + two));
    return new Surroundings(given.prefix(), environment).running(BUILD);
  }

  private static List<String> command(List<String> options) {
    List<String> command = new ArrayList<>(NodeProcess.javaCommand(BUILD));
    command.addAll(1, options);
    return command;
  }

  private static Path placeOfMain() {
    return Path.of(
        URI.create(Main.class.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /** The script {@code seatkeeper} leaves a cache for each JDK beside the jar. */
  static Optional<String> cacheOption() {
    long packagedMillis = CLASSES.resolveSibling("packaged").toFile().lastModified();
    try (Stream<Path> files = Files.list(CLASSES.resolveSibling(""))) {
      return files
          .filter(file -> file.toString().endsWith(".aot"))
          .filter(file -> file.toFile().lastModified() >= packagedMillis)
          .map(file -> "-XX:AOTCache=" + file)
          .filter(TestedProgram::isTaken)
          .findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isTaken(String cacheOption) {
    List<String> command = command(List.of("-XX:AOTMode=on", cacheOption));
    command.add("--version");
    try {
      ProcessBuilder java = new ProcessBuilder(command).redirectErrorStream(true);
      return java.redirectOutput(Redirect.DISCARD).start().onExit().join().exitValue() == 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
