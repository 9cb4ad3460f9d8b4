package io.seatkeeper.testbed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.ProcessSupervisor;
import io.seatkeeper.server.cli.ProgramClasspath;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts a supervised node when it is assigned another build, which {@code admin upgrade} does
 * from another process.
 */
final class NodeBuildWatcher implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(NodeBuildWatcher.class);
  private static final long POLL_MILLIS = 200;

  private final Function<String, @Nullable ProcessSupervisor> supervisors;
  private final Map<LocalNode, ProgramClasspath> startedBuilds = new ConcurrentHashMap<>();
  private final Map<String, LocalNode> watched = new ConcurrentHashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  /** The function returns null for a node that has no supervisor yet. */
  NodeBuildWatcher(Function<String, @Nullable ProcessSupervisor> supervisors) {
    this.supervisors = supervisors;
    Thread.ofPlatform().name("build watch").daemon().start(this::run);
  }

  /** Returns a node's assigned build, and records that it starts with it. */
  ProgramClasspath recordStartedBuild(LocalNode node) throws IOException {
    ProgramClasspath build = node.assignedBuild();
    startedBuilds.put(node, build);
    return build;
  }

  /** Watches a supervised node, and writes this process's id to its folder. */
  void watch(LocalNode node) throws IOException {
    Files.writeString(node.supervisorPidFile(), ProcessHandle.current().pid() + "\n", UTF_8);
    watched.put(node.name(), node);
  }

  private void run() {
    try {
      while (!closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        watched.values().forEach(this::restartIfReassigned);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void restartIfReassigned(LocalNode node) {
    try {
      ProgramClasspath runs = startedBuilds.get(node);
      ProcessSupervisor supervisor = supervisors.apply(node.name());
      ProgramClasspath build = node.assignedBuild();
      if (runs != null && supervisor != null && !runs.equals(build)) {
        LOGGER.info("{} is to run {}", node.name(), build.displayName());
        startedBuilds.put(node, build);
        supervisor.restart();
      }
    } catch (IOException e) {
      LOGGER.warn("{} cannot be read: {}", node.buildFile(), e.getMessage());
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
