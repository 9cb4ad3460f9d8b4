package io.seatkeeper.testbed.cluster;

import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.NodeReadiness;
import io.seatkeeper.server.cli.ProcessSupervisor;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Polls a local cluster's processes and node status four times per second. */
final class LocalClusterPoller implements AutoCloseable {
  private static final long POLL_MILLIS = 250;
  private static final long WAIT_MILLIS = 20;

  private final HttpClient client = NodeReadiness.newHttpClient();
  private final List<LocalNode> nodes;
  private final Function<String, @Nullable ProcessSupervisor> supervisors;
  private final Thread thread;
  private volatile LocalClusterStatus localClusterStatus = new LocalClusterStatus(List.of());

  private LocalClusterPoller(
      List<LocalNode> nodes, Function<String, @Nullable ProcessSupervisor> supervisors) {
    this.nodes = nodes;
    this.supervisors = supervisors;
    this.thread = Thread.ofPlatform().name("cluster watch").daemon().unstarted(this::pollLoop);
  }

  /** The function returns null for a node that has no supervisor yet. */
  static LocalClusterPoller start(
      List<LocalNode> nodes, Function<String, @Nullable ProcessSupervisor> supervisors) {
    LocalClusterPoller poller = new LocalClusterPoller(nodes, supervisors);
    poller.thread.start();
    return poller;
  }

  LocalClusterStatus latestStatus() {
    return localClusterStatus;
  }

  /** Returns false on timeout. */
  boolean await(long millis, Predicate<LocalClusterStatus> condition) throws InterruptedException {
    long startNanos = System.nanoTime();
    while (!condition.test(localClusterStatus)) {
      if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) > millis) {
        return false;
      }
      Thread.sleep(WAIT_MILLIS);
    }
    return true;
  }

  private void pollLoop() {
    try {
      while (true) {
        localClusterStatus = fetchStatus();
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private LocalClusterStatus fetchStatus() throws InterruptedException {
    List<LocalClusterStatus.Member> members = new ArrayList<>();
    for (LocalNode node : nodes) {
      ProcessSupervisor supervisor = supervisors.apply(node.name());
      if (supervisor != null) {
        ProcessSupervisor.Status status = supervisor.status();
        NodeReadiness health =
            status.pid() == 0 ? NodeReadiness.UNREACHABLE : NodeReadiness.fetch(client, node.url());
        members.add(new LocalClusterStatus.Member(node.name(), node.url(), status, health));
      }
    }
    return new LocalClusterStatus(members);
  }

  @Override
  public void close() {
    thread.interrupt();
    client.shutdownNow();
  }
}
