package io.seatkeeper.testsupport;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/**
 * An external program that a test needs, such as a browser.
 *
 * <p>If it is missing, the test is skipped with the reason. If {@value #REQUIRE} is {@code true},
 * as in {@code .ci/run}, the test fails instead.
 */
public final class RequiredProgram {
  public static final String REQUIRE = "SEATKEEPER_REQUIRE_PROGRAMS";

  private final List<String> names;
  private final String debianPackage;
  private final Map<String, String> environment;

  /**
   * @param debianPackage the Debian package that brings the program, for the reason
   * @param names the names it may have, the preferred one first
   * @param environment where {@code PATH} and {@value #REQUIRE} are read
   */
  RequiredProgram(String debianPackage, List<String> names, Map<String, String> environment) {
    this.debianPackage = debianPackage;
    this.names = names;
    this.environment = environment;
  }

  /** The browser that the page is tested in; the build without windows takes half the work. */
  static Path chromium() {
    return new RequiredProgram(
            "chromium-headless-shell",
            List.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"),
            System.getenv())
        .path();
  }

  /** The full browser, which alone supports notifications. */
  static Path fullChromium() {
    return new RequiredProgram(
            "chromium", List.of("chromium", "chromium-browser", "google-chrome"), System.getenv())
        .path();
  }

  public static RequiredProgram mount() {
    return new RequiredProgram("mount", List.of("mount"), System.getenv());
  }

  public static RequiredProgram ip() {
    return new RequiredProgram("iproute2", List.of("ip"), System.getenv());
  }

  /** Comes with libfaketime, which shifts a process's wall clock. */
  public static RequiredProgram faketime() {
    return new RequiredProgram("faketime", List.of("faketime"), System.getenv());
  }

  public static RequiredProgram git() {
    return new RequiredProgram("git", List.of("git"), System.getenv());
  }

  /** An ACME certificate authority for tests. */
  public static RequiredProgram pebble() {
    return new RequiredProgram("pebble", List.of("pebble"), System.getenv());
  }

  public static RequiredProgram haproxy() {
    return new RequiredProgram("haproxy", List.of("haproxy"), System.getenv());
  }

  public static RequiredProgram nginx() {
    return new RequiredProgram("nginx", List.of("nginx"), System.getenv());
  }

  public static RequiredProgram postgres() {
    return new RequiredProgram("postgresql", List.of("pg_ctlcluster", "postgres"), System.getenv());
  }

  public static RequiredProgram redis() {
    return new RequiredProgram("redis-server", List.of("redis-server"), System.getenv());
  }

  public static RequiredProgram helm() {
    return new RequiredProgram("none has it; .ci/run brings it", List.of("helm"), System.getenv());
  }

  public static RequiredProgram k6() {
    return new RequiredProgram("none has it; .ci/run brings it", List.of("k6"), System.getenv());
  }

  public static RequiredProgram systemdAnalyze() {
    return new RequiredProgram("systemd", List.of("systemd-analyze"), System.getenv());
  }

  public static RequiredProgram bubblewrap() {
    return new RequiredProgram("bubblewrap", List.of("bwrap"), System.getenv());
  }

  public static RequiredProgram podman() {
    return new RequiredProgram("podman", List.of("podman"), System.getenv());
  }

  public static RequiredProgram node() {
    return new RequiredProgram("nodejs", List.of("node"), System.getenv());
  }

  public static RequiredProgram npm() {
    return new RequiredProgram("npm", List.of("npm"), System.getenv());
  }

  public static RequiredProgram curl() {
    return new RequiredProgram("curl", List.of("curl"), System.getenv());
  }

  public static RequiredProgram prometheus() {
    return new RequiredProgram("prometheus", List.of("prometheus"), System.getenv());
  }

  public static RequiredProgram promtool() {
    return new RequiredProgram("prometheus", List.of("promtool"), System.getenv());
  }

  public static RequiredProgram alertmanager() {
    return new RequiredProgram(
        "prometheus-alertmanager",
        List.of("prometheus-alertmanager", "alertmanager"),
        System.getenv());
  }

  public static RequiredProgram amtool() {
    return new RequiredProgram("prometheus-alertmanager", List.of("amtool"), System.getenv());
  }

  /** Returns the program's path, or else skips or fails the test. */
  public Path path() {
    Optional<Path> program = find();
    if (program.isPresent()) {
      return program.get();
    }
    throw missing(
        "the program "
            + names.getFirst()
            + " is not on the PATH (Debian package "
            + debianPackage
            + ")");
  }

  /** Runs the program to its end, or else skips or fails the test. */
  public ProgramRun run(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(path().toString()));
    command.addAll(List.of(arguments));
    return ProgramRun.of(command);
  }

  /**
   * Returns the exception that skips the test, or fails it if programs are required. Also for a
   * program that is installed but unusable.
   */
  public RuntimeException missing(String reason) {
    if ("true".equals(environment.get(REQUIRE))) {
      throw new AssertionFailedError(reason + ", and " + REQUIRE + "=true makes that a failure");
    }
    return new TestAbortedException(reason);
  }

  private Optional<Path> find() {
    String[] folders = environment.getOrDefault("PATH", "").split(File.pathSeparator, -1);
    for (String name : names) {
      for (String folder : folders) {
        Path candidate = Path.of(folder, name);
        if (!folder.isEmpty() && Files.isRegularFile(candidate) && Files.isExecutable(candidate)) {
          return Optional.of(candidate);
        }
      }
    }
    return Optional.empty();
  }
}
