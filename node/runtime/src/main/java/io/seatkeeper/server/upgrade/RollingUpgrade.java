package io.seatkeeper.server.upgrade;

import io.seatkeeper.server.upgrade.UpgradeReport.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Upgrades the nodes of a running cluster one at a time, and rolls them back if one does not become
 * ready or fails too many requests.
 *
 * <p>Followers go first and leaders last, each once it no longer leads anything. The next node
 * follows only when the previous one has caught up and the cluster can spare another. Every wait
 * has a timeout.
 */
public final class RollingUpgrade {
  private static final long HAND_OVER_MILLIS = 30_000;
  private static final long HEALTHY_MILLIS = 60_000;
  private static final long POLL_MILLIS = 200;
  private static final RequestCounts NONE = new RequestCounts(0, 0, 0);

  private final UpgradeTarget target;
  private final Options options;
  private final Consumer<String> progress;
  private final Map<String, String> previousBuilds = new HashMap<>();
  private final List<String> touched = new ArrayList<>();
  private final List<UpgradeReport.Node> done = new ArrayList<>();
  private final long startMillis;

  /**
   * The target build and the timing of an upgrade.
   *
   * @param readyMillis the maximum time from the stop request until a node is ready again
   * @param watchMillis the monitoring period before and after a node's upgrade
   */
  public record Options(String build, long readyMillis, long watchMillis) {}

  private static final class NodeFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    NodeFailedException(String message) {
      super(message);
    }
  }

  private RollingUpgrade(UpgradeTarget target, Options options, Consumer<String> progress) {
    this.target = target;
    this.options = options;
    this.progress = progress;
    this.startMillis = target.clockMillis();
  }

  /** Upgrades or rolls back, reporting progress line by line. */
  public static UpgradeReport run(UpgradeTarget target, Options options, Consumer<String> progress)
      throws InterruptedException {
    return new RollingUpgrade(target, options, progress).run();
  }

  private UpgradeReport run() throws InterruptedException {
    String problem = target.findProblem();
    if (!problem.isEmpty()) {
      return report(Result.REFUSED, problem);
    }
    List<String> order = upgradeOrder();
    if (order.isEmpty()) {
      progress.accept("Every node runs " + target.describeBuild(options.build()) + " already.");
      return report(Result.UPGRADED, "");
    }
    progress.accept(
        "Upgrading "
            + String.join(", ", order)
            + ", in this order, to "
            + target.describeBuild(options.build()));
    for (String node : target.nodes()) {
      previousBuilds.put(node, target.assignedBuild(node));
    }
    try {
      Map<String, RequestCounts> baseline = monitorRequests(target.nodes());
      for (String node : order) {
        upgrade(node, Objects.requireNonNull(baseline.get(node)));
      }
      return report(Result.UPGRADED, "");
    } catch (NodeFailedException e) {
      String reason = String.valueOf(e.getMessage());
      progress.accept(reason);
      if (touched.isEmpty()) {
        return report(Result.REFUSED, reason);
      }
      return report(rollBack() ? Result.ROLLED_BACK : Result.STUCK, reason);
    }
  }

  private UpgradeReport report(Result result, String reason) {
    return new UpgradeReport(
        result,
        reason,
        target.describeBuild(options.build()),
        (target.clockMillis() - startMillis) / 1000.0,
        List.copyOf(done));
  }

  /** The nodes that still need the build, leaders last. */
  private List<String> upgradeOrder() throws InterruptedException {
    List<String> followers = new ArrayList<>();
    List<String> leaders = new ArrayList<>();
    for (String node : target.nodes()) {
      if (!target.assignedBuild(node).equals(options.build())) {
        (target.isLeader(node) ? leaders : followers).add(node);
      }
    }
    followers.addAll(leaders);
    return followers;
  }

  private void upgrade(String node, RequestCounts baseline)
      throws NodeFailedException, InterruptedException {
    String problem = awaitHealthy();
    if (!problem.isEmpty()) {
      throw new NodeFailedException("The cluster cannot spare " + node + ": " + problem);
    }
    transferLeadership(node);
    long awayMillis = restartWithBuild(node, options.build());
    progress.accept(
        String.format(
            Locale.ROOT, "%s: ready again after %.1f s, monitoring", node, awayMillis / 1000.0));
    problem = awaitHealthy();
    if (!problem.isEmpty()) {
      throw new NodeFailedException(
          "The cluster is unhealthy after upgrading " + node + ": " + problem);
    }
    Map<String, RequestCounts> counts = monitorRequests(target.nodes());
    RequestCounts nodeCounts = Objects.requireNonNull(counts.remove(node));
    RequestCounts others = counts.values().stream().reduce(NONE, RequestCounts::plus);
    done.add(
        new UpgradeReport.Node(
            node,
            target.describeBuild(Objects.requireNonNull(previousBuilds.get(node))),
            target.describeBuild(options.build()),
            awayMillis,
            nodeCounts,
            others));
    String words =
        String.format(
            Locale.ROOT,
            "%s: failed on %,d of %,d requests (the others on %,d of %,d, itself before on %,d of"
                + " %,d)",
            node,
            nodeCounts.failed(),
            nodeCounts.total(),
            others.failed(),
            others.total(),
            baseline.failed(),
            baseline.total());
    if (nodeCounts.isWorseThan(baseline, others)) {
      throw new NodeFailedException(words + ": that is too many.");
    }
    progress.accept(words);
  }

  private void transferLeadership(String node) throws NodeFailedException, InterruptedException {
    progress.accept(node + ": transferring leadership");
    try {
      target.drain(node, true);
    } catch (IOException e) {
      endDrain(node);
      throw new NodeFailedException(node + " cannot be drained: " + e.getMessage());
    }
    long untilMillis = target.clockMillis() + HAND_OVER_MILLIS;
    while (target.isLeader(node)) {
      if (target.clockMillis() > untilMillis) {
        endDrain(node);
        throw new NodeFailedException(
            node + " still led a log after " + HAND_OVER_MILLIS / 1000 + " s.");
      }
      target.sleep(POLL_MILLIS);
    }
  }

  private void endDrain(String node) throws InterruptedException {
    try {
      target.drain(node, false);
    } catch (IOException e) {
      progress.accept(node + ": is still drained: " + e.getMessage());
    }
  }

  /** Installs a build, waits until the node is ready, and returns the elapsed milliseconds. */
  private long restartWithBuild(String node, String build)
      throws NodeFailedException, InterruptedException {
    double startSeconds = target.requestCounts(node).map(RequestCounts::startSeconds).orElse(0.0);
    long fromMillis = target.clockMillis();
    touched.add(node);
    progress.accept(node + ": restarting with " + target.describeBuild(build));
    try {
      target.install(node, build);
    } catch (IOException e) {
      String reason =
          node
              + " cannot be switched to "
              + target.describeBuild(build)
              + ": "
              + e.getMessage()
              + ".";
      if (isStillUp(node, startSeconds)) {
        endDrain(node);
        touched.remove(node);
        reason += " It was not stopped and is still running.";
      }
      throw new NodeFailedException(reason);
    }
    while (!isRestartedAndReady(node, startSeconds)) {
      if (target.clockMillis() - fromMillis > options.readyMillis()) {
        String words = target.lastOutput(node);
        throw new NodeFailedException(
            String.format(
                Locale.ROOT,
                "%s was not ready within %.0f s with %s.%s",
                node,
                options.readyMillis() / 1000.0,
                target.describeBuild(build),
                words.isEmpty() ? "" : " Last output: " + words));
      }
      target.sleep(POLL_MILLIS);
    }
    return target.clockMillis() - fromMillis;
  }

  private boolean isRestartedAndReady(String node, double startSecondsBefore)
      throws InterruptedException {
    Optional<RequestCounts> counts = target.requestCounts(node);
    return counts.isPresent()
        && counts.get().startSeconds() != startSecondsBefore
        && target.isReady(node);
  }

  private boolean isStillUp(String node, double startSecondsBefore) throws InterruptedException {
    Optional<RequestCounts> counts = target.requestCounts(node);
    return counts.isPresent() && counts.get().startSeconds() == startSecondsBefore;
  }

  private String awaitHealthy() throws InterruptedException {
    long untilMillis = target.clockMillis() + HEALTHY_MILLIS;
    while (true) {
      String problem = target.findProblem();
      if (problem.isEmpty() || target.clockMillis() > untilMillis) {
        return problem;
      }
      target.sleep(POLL_MILLIS);
    }
  }

  /** Counts each node's responses for the monitoring period; fails if any node restarts. */
  private Map<String, RequestCounts> monitorRequests(List<String> nodes)
      throws NodeFailedException, InterruptedException {
    Map<String, RequestCounts> first = sampleCounts(nodes);
    long untilMillis = target.clockMillis() + options.watchMillis();
    while (target.clockMillis() < untilMillis) {
      target.sleep(POLL_MILLIS);
    }
    Map<String, RequestCounts> result = new HashMap<>();
    Map<String, RequestCounts> last = sampleCounts(nodes);
    for (String node : nodes) {
      RequestCounts from = Objects.requireNonNull(first.get(node));
      RequestCounts to = Objects.requireNonNull(last.get(node));
      if (from.startSeconds() != to.startSeconds()) {
        throw new NodeFailedException(
            node + " exited while it was being monitored. Last output: " + target.lastOutput(node));
      }
      result.put(node, to.since(from));
    }
    return result;
  }

  private Map<String, RequestCounts> sampleCounts(List<String> nodes)
      throws NodeFailedException, InterruptedException {
    Map<String, RequestCounts> counts = new HashMap<>();
    for (String node : nodes) {
      long untilMillis = target.clockMillis() + HAND_OVER_MILLIS;
      Optional<RequestCounts> sample = target.requestCounts(node);
      while (sample.isEmpty()) {
        if (target.clockMillis() > untilMillis) {
          throw new NodeFailedException(
              node + " does not serve its metrics. Last output: " + target.lastOutput(node));
        }
        target.sleep(POLL_MILLIS);
        sample = target.requestCounts(node);
      }
      counts.put(node, sample.get());
    }
    return counts;
  }

  /** Rolls the nodes back in reverse order; false if one fails or the cluster stays unhealthy. */
  private boolean rollBack() throws InterruptedException {
    boolean whole = true;
    for (String node : List.copyOf(touched).reversed()) {
      whole &= rollBackNode(node, Objects.requireNonNull(previousBuilds.get(node)));
    }
    String problem = awaitHealthy();
    if (!problem.isEmpty()) {
      progress.accept("The cluster is unhealthy: " + problem);
    }
    return whole && problem.isEmpty();
  }

  private boolean rollBackNode(String node, String build) throws InterruptedException {
    if (target.isReady(node)) {
      String problem = findStopBlocker(node);
      if (!problem.isEmpty()) {
        progress.accept(
            node
                + (": stays on " + target.describeBuild(options.build()))
                + (" because it cannot be stopped safely: " + problem));
        return false;
      }
    }
    progress.accept(node + ": rolling back to " + target.describeBuild(build));
    try {
      if (target.isReady(node)) {
        transferLeadership(node);
      }
    } catch (NodeFailedException e) {
      progress.accept(e.getMessage() + " Stopping it anyway.");
    }
    try {
      long awayMillis = restartWithBuild(node, build);
      progress.accept(
          String.format(Locale.ROOT, "%s: ready again after %.1f s", node, awayMillis / 1000.0));
      return true;
    } catch (NodeFailedException e) {
      progress.accept(e.getMessage() + " Check its log; the other nodes continue to serve.");
      return false;
    }
  }

  /**
   * The reason that a ready node must not be stopped; empty if there is none. If all other nodes
   * are ready, this one may be causing the problem, so its rollback is allowed.
   */
  private String findStopBlocker(String node) throws InterruptedException {
    String problem = awaitHealthy();
    if (problem.isEmpty()) {
      return "";
    }
    for (String other : target.nodes()) {
      if (!other.equals(node) && !target.isReady(other)) {
        return problem;
      }
    }
    return "";
  }
}
