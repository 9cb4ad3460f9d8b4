package io.seatkeeper.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/** The nodes that {@code ./seatkeeper cluster} keeps running, in one folder. */
public final class LocalClusterFleet implements ClusterUpgradeTarget.Fleet {
  private static final int TAIL_BYTES = 4_000;

  private final List<LocalNode> nodes;

  public LocalClusterFleet(List<LocalNode> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  private LocalNode node(String name) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no node " + name));
  }

  @Override
  public String assignedBuild(String node) {
    try {
      return node(node).assignedBuild().classPath();
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.USAGE, node(node).buildFile() + " cannot be read: " + e.getMessage(), e);
    }
  }

  @Override
  public void install(String node, String build) throws IOException {
    node(node).assignBuild(new ProgramClasspath(build));
  }

  @Override
  public String findProblem(String node) {
    Optional<ProcessHandle> supervisor = findSupervisor(node(node)).filter(ProcessHandle::isAlive);
    return supervisor.isPresent()
        ? ""
        : "No supervisor that can replace its build is running "
            + node
            + ": start the cluster with this program's 'cluster --data', in its folder.";
  }

  private static Optional<ProcessHandle> findSupervisor(LocalNode node) {
    try {
      return ProcessHandle.of(
          Long.parseLong(Files.readString(node.supervisorPidFile(), UTF_8).strip()));
    } catch (IOException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** The last line of its log. */
  @Override
  public String lastOutput(String node) {
    try {
      byte[] log = Files.readAllBytes(node(node).log());
      int from = Math.max(0, log.length - TAIL_BYTES);
      return new String(log, from, log.length - from, UTF_8)
          .lines()
          .filter(line -> !line.isBlank())
          .reduce((_, last) -> last)
          .orElse("");
    } catch (IOException _) {
      return "";
    }
  }
}
