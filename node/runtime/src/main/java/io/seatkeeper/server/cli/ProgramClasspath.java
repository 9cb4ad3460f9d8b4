package io.seatkeeper.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A build of this program, as the class path that it is started with.
 *
 * @param classPath empty for what whoever starts it was started with
 */
public record ProgramClasspath(String classPath) {
  /** The build of the parent process. */
  public static final ProgramClasspath STARTERS = new ProgramClasspath("");

  /** The main class, by name because its module depends on this one. */
  public static final String MAIN = "io.seatkeeper.server.Main";

  private static final String JAR = "seatkeeper-server.jar";
  private static final String PROGRAM = "seatkeeper ";
  private static final String FEATURE_VERSION_PREFIX = "behaviour versions up to ";
  private static final long TIMEOUT_SECONDS = 60;

  public static ProgramClasspath current() {
    return new ProgramClasspath(
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> Path.of(entry).toAbsolutePath().normalize().toString())
            .collect(Collectors.joining(File.pathSeparator)));
  }

  /**
   * The build at a path: a jar with its libraries beside it, a folder with such a jar, or a
   * checkout that was built.
   *
   * @throws CommandException when there is none
   */
  public static ProgramClasspath at(Path path) {
    for (Path jar : List.of(path, path.resolve(JAR), path.resolve("server/target").resolve(JAR))) {
      if (Files.isRegularFile(jar)) {
        return new ProgramClasspath(jar.toAbsolutePath().normalize().toString());
      }
    }
    throw new CommandException(
        ExitCode.USAGE,
        path
            + " is not a build: specify "
            + JAR
            + " with its lib folder next to it, or the folder that contains both.");
  }

  /**
   * The running build, to be compared with this one. Another build cannot use the running one's
   * class cache, which changes a node's speed for minutes, so then neither gets it.
   */
  public ProgramClasspath counterpart() {
    return equals(STARTERS) ? STARTERS : current();
  }

  public String displayName() {
    return classPath.isEmpty()
        ? "the build of what keeps it running"
        : classPath.contains(File.pathSeparator) ? "this program" : classPath;
  }

  /**
   * The latest feature version that the build supports; empty if it reports none.
   *
   * @throws CommandException if the build does not run
   */
  OptionalInt maxFeatureVersion() throws InterruptedException {
    String text = readVersionOutput();
    return text.lines()
        .filter(line -> line.startsWith(FEATURE_VERSION_PREFIX))
        .mapToInt(line -> Integer.parseInt(line.substring(FEATURE_VERSION_PREFIX.length()).strip()))
        .findFirst();
  }

  /** The output of {@code --version}. */
  public static String[] versionLines(String version, int newestFeatureVersion) {
    return new String[] {PROGRAM + version, FEATURE_VERSION_PREFIX + newestFeatureVersion};
  }

  private String readVersionOutput() throws InterruptedException {
    try {
      Path output = Files.createTempFile("seatkeeper-version-", ".txt");
      try {
        boolean ended = runVersionCommand(output);
        String text = Files.readString(output, UTF_8);
        if (ended && text.contains(PROGRAM)) {
          return text;
        }
        throw new CommandException(
            ExitCode.USAGE,
            displayName()
                + " does not run on this Java: "
                + text.lines().findFirst().orElse("silence"));
      } finally {
        Files.deleteIfExists(output);
      }
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.USAGE, displayName() + " cannot be started: " + e.getMessage(), e);
    }
  }

  private boolean runVersionCommand(Path output) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                classPath,
                MAIN,
                "--version")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      return process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
          && process.exitValue() == ExitCode.OK;
    } finally {
      process.destroyForcibly();
    }
  }
}
