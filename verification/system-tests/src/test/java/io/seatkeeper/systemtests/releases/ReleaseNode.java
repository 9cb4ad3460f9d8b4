package io.seatkeeper.systemtests.releases;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testsupport.ProgramRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node that a release's own program runs, driven through its commands and configuration file. */
final class ReleaseNode implements AutoCloseable {
  private final ProgramClasspath build;
  private final Map<String, String> environment;
  private final Path folder;
  private final int port = FreePort.any();
  private @Nullable NodeProcess process;

  /**
   * @param folder holds its configuration, data, keys and output
   * @param environment sets its clock
   */
  ReleaseNode(ProgramClasspath build, Map<String, String> environment, Path folder)
      throws IOException {
    this.build = build;
    this.environment = environment;
    this.folder = Files.createDirectories(folder);
    Files.writeString(
        config(),
        "data: '%s'\nport: %d\nkeys-file: '%s'\n".formatted(data(), port, folder.resolve("keys")));
  }

  /** Adds sections to the configuration file. */
  void configure(String yaml) throws IOException {
    Files.writeString(config(), yaml, StandardOpenOption.APPEND);
  }

  Path folder() {
    return folder;
  }

  Path data() {
    return folder.resolve("data");
  }

  private Path config() {
    return folder.resolve("seatkeeper.yaml");
  }

  int port() {
    return port;
  }

  /** A key that the first start wrote: {@code secret} or {@code public}. */
  String key(String kind) throws IOException {
    return Files.readAllLines(folder.resolve("keys")).stream()
        .filter(line -> line.startsWith(kind + ": "))
        .map(line -> line.substring(kind.length() + 2))
        .findFirst()
        .orElseThrow();
  }

  /** Runs an {@code admin} command, which must succeed. */
  void admin(String... arguments) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("admin"));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--config", config().toString()));
    var _ = run(build, environment, all);
  }

  /** Runs a command of a build, and returns its output. */
  static String run(ProgramClasspath build, Map<String, String> environment, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(NodeProcess.javaCommand(build));
    command.addAll(arguments);
    ProgramRun run = ProgramRun.of(environment, command);
    if (!run.succeeded()) {
      throw new IOException(String.join(" ", arguments) + " failed: " + run.output());
    }
    return run.output();
  }

  void start() throws IOException, InterruptedException {
    process =
        NodeProcess.start(
            folder.resolve("node.log"),
            new Surroundings(List.of(), environment).running(build),
            List.of("--config", config().toString()));
  }

  void kill() {
    if (process != null) {
      process.kill();
    }
  }

  /** Shuts it down gracefully. */
  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
