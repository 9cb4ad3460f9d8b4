package io.seatkeeper.testsupport;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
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

  /** The browser that people have: only it can notify. */
  static Path wholeChromium() {
    return new RequiredProgram(
            "chromium", List.of("chromium", "chromium-browser", "google-chrome"), System.getenv())
        .path();
  }

  /** What gives a test a file system of its own. */
  public static RequiredProgram mount() {
    return new RequiredProgram("mount", List.of("mount"), System.getenv());
  }

  /** What gives processes a network of their own. */
  public static RequiredProgram ip() {
    return new RequiredProgram("iproute2", List.of("ip"), System.getenv());
  }

  /** What cuts networks. */
  public static RequiredProgram nft() {
    return new RequiredProgram("nftables", List.of("nft"), System.getenv());
  }

  /** What comes with the library that gives a process another wall clock. */
  public static RequiredProgram faketime() {
    return new RequiredProgram("faketime", List.of("faketime"), System.getenv());
  }

  /** What knows the sources that have changed. */
  public static RequiredProgram git() {
    return new RequiredProgram("git", List.of("git"), System.getenv());
  }

  /** An authority that gives certificates for tests. */
  public static RequiredProgram pebble() {
    return new RequiredProgram("pebble", List.of("pebble"), System.getenv());
  }

  /** The load balancer. */
  public static RequiredProgram haproxy() {
    return new RequiredProgram("haproxy", List.of("haproxy"), System.getenv());
  }

  /** Another load balancer. */
  public static RequiredProgram nginx() {
    return new RequiredProgram("nginx", List.of("nginx"), System.getenv());
  }

  /** What keeps seats in tables. */
  public static RequiredProgram postgres() {
    return new RequiredProgram("postgresql", List.of("pg_ctlcluster", "postgres"), System.getenv());
  }

  /** What keeps seats in memory. */
  public static RequiredProgram redis() {
    return new RequiredProgram("redis-server", List.of("redis-server"), System.getenv());
  }

  /** What renders the chart. */
  public static RequiredProgram helm() {
    return new RequiredProgram("none has it; .ci/run brings it", List.of("helm"), System.getenv());
  }

  /** The load testing tool. */
  public static RequiredProgram k6() {
    return new RequiredProgram("none has it; .ci/run brings it", List.of("k6"), System.getenv());
  }

  /** What checks units. */
  public static RequiredProgram systemdAnalyze() {
    return new RequiredProgram("systemd", List.of("systemd-analyze"), System.getenv());
  }

  /** What runs a process in a root file system of its own, without rights. */
  public static RequiredProgram bubblewrap() {
    return new RequiredProgram("bubblewrap", List.of("bwrap"), System.getenv());
  }

  /** What builds images and runs containers. */
  public static RequiredProgram podman() {
    return new RequiredProgram("podman", List.of("podman"), System.getenv());
  }

  /** What runs the shop of the examples. */
  public static RequiredProgram node() {
    return new RequiredProgram("nodejs", List.of("node"), System.getenv());
  }

  /** Installs and packs what shops use. */
  public static RequiredProgram npm() {
    return new RequiredProgram("npm", List.of("npm"), System.getenv());
  }

  /** What the manual's commands ask a node with. */
  public static RequiredProgram curl() {
    return new RequiredProgram("curl", List.of("curl"), System.getenv());
  }

  /** What scrapes nodes and reckons alerts. */
  public static RequiredProgram prometheus() {
    return new RequiredProgram("prometheus", List.of("prometheus"), System.getenv());
  }

  /** What checks and tests its configuration. */
  public static RequiredProgram promtool() {
    return new RequiredProgram("prometheus", List.of("promtool"), System.getenv());
  }

  /** What sends alerts to people. */
  public static RequiredProgram alertmanager() {
    return new RequiredProgram(
        "prometheus-alertmanager",
        List.of("prometheus-alertmanager", "alertmanager"),
        System.getenv());
  }

  /** What checks its configuration. */
  public static RequiredProgram amtool() {
    return new RequiredProgram("prometheus-alertmanager", List.of("amtool"), System.getenv());
  }

  /** Where the program is; otherwise ends the test, as skipped or as failed. */
  public Path path() {
    Optional<Path> found = find();
    if (found.isPresent()) {
      return found.get();
    }
    throw missing(
        "the program "
            + names.getFirst()
            + " is not on the PATH (Debian package "
            + debianPackage
            + ")");
  }

  /** What ends the test when the program is there but cannot do its work: skipped, or failed. */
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
