package io.seatkeeper.server.cli;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Nodes under an external supervisor, switched to a build by an operator's shell command. The
 * command gets the node's name in {@code SEATKEEPER_NODE} and the build in {@code
 * SEATKEEPER_BUILD}, stops the node gracefully and starts it again.
 */
final class ShellCommandFleet implements ClusterUpgradeTarget.Fleet {
  private static final long MAX_SECONDS = 120;

  private final String command;
  private final String previous;
  private final Map<String, String> builds = new ConcurrentHashMap<>();

  /** Takes the restart command and the build that all nodes currently run. */
  ShellCommandFleet(String command, String previous) {
    this.command = command;
    this.previous = previous;
  }

  @Override
  public String assignedBuild(String node) {
    return builds.getOrDefault(node, previous);
  }

  @Override
  public void install(String node, String build) throws IOException, InterruptedException {
    builds.put(node, build);
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", command).inheritIO();
    builder.environment().put("SEATKEEPER_NODE", node);
    builder.environment().put("SEATKEEPER_BUILD", build);
    Process process = builder.start();
    try {
      if (!process.waitFor(MAX_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("the command did not finish within " + MAX_SECONDS + " s");
      }
      if (process.exitValue() != 0) {
        throw new IOException("the command exited with " + process.exitValue());
      }
    } finally {
      process.destroyForcibly();
    }
  }

  @Override
  public String findProblem(String node) {
    return "";
  }

  @Override
  public String lastOutput(String node) {
    return "";
  }
}
