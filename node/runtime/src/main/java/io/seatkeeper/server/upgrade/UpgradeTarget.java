package io.seatkeeper.server.upgrade;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The cluster being upgraded: the status that an operator can read and the actions they can take.
 */
public interface UpgradeTarget {
  /** The nodes' names, in order. */
  List<String> nodes();

  /** The build last assigned to a node. */
  String assignedBuild(String node);

  String describeBuild(String build);

  /** Requests a graceful restart with a build, without waiting for it. */
  void install(String node, String build) throws IOException, InterruptedException;

  /**
   * The reason that no node can be stopped now, with advice. Empty if all nodes are ready and not
   * drained, each log has a leader and at least three live voters, and no group is moving.
   */
  String findProblem() throws InterruptedException;

  /** Whether a node leads a log, as far as is known. */
  boolean isLeader(String node) throws InterruptedException;

  /** Starts or ends a drain, in which a node transfers its leaderships and takes no new work. */
  void drain(String node, boolean draining) throws IOException, InterruptedException;

  /** Readiness implies that the node has caught up. */
  boolean isReady(String node) throws InterruptedException;

  /** Returns empty if the node does not respond. */
  Optional<RequestCounts> requestCounts(String node) throws InterruptedException;

  String lastOutput(String node);

  void sleep(long millis) throws InterruptedException;

  /** Monotonic time with an arbitrary origin. */
  long clockMillis();
}
