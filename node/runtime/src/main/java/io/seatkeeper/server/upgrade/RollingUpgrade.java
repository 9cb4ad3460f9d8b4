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
  private static final long WELL_MILLIS = 60_000;
  private static final long LOOK_MILLIS = 200;
  private static final RequestCounts NONE = new RequestCounts(0, 0, 0);

  private final UpgradeTarget target;
  private final Options options;
  private final Consumer<String> progress;
  private final Map<String, String> before = new HashMap<>();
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
    String wrong = target.whatIsWrong();
    if (!wrong.isEmpty()) {
      return report(Result.REFUSED, wrong);
    }
    List<String> order = order();
    if (order.isEmpty()) {
      progress.accept("Every node runs " + target.words(options.build()) + " already.");
      return report(Result.UPGRADED, "");
    }
    progress.accept(
        "Upgrading "
            + String.join(", ", order)
            + ", in this order, to "
            + target.words(options.build()));
    for (String node : target.nodes()) {
      before.put(node, target.build(node));
    }
    try {
      Map<String, RequestCounts> usual = watch(target.nodes());
      for (String node : order) {
        upgrade(node, Objects.requireNonNull(usual.get(node)));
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
        target.words(options.build()),
        (target.clockMillis() - startMillis) / 1000.0,
        List.copyOf(done));
  }

  /** The nodes that still need the build, leaders last. */
  private List<String> order() throws InterruptedException {
    List<String> followers = new ArrayList<>();
    List<String> leaders = new ArrayList<>();
    for (String node : target.nodes()) {
      if (!target.build(node).equals(options.build())) {
        (target.leads(node) ? leaders : followers).add(node);
      }
    }
    followers.addAll(leaders);
    return followers;
  }

  private void upgrade(String node, RequestCounts usual)
      throws NodeFailedException, InterruptedException {
    String wrong = awaitWell();
    if (!wrong.isEmpty()) {
      throw new NodeFailedException("The cluster cannot spare " + node + ": " + wrong);
    }
    handOver(node);
    long awayMillis = replace(node, options.build());
    progress.accept(
        String.format(
            Locale.ROOT, "%s: ready again after %.1f s, monitoring", node, awayMillis / 1000.0));
    wrong = awaitWell();
    if (!wrong.isEmpty()) {
      throw new NodeFailedException(
          "The cluster is unhealthy after upgrading " + node + ": " + wrong);
    }
    Map<String, RequestCounts> watched = watch(target.nodes());
    RequestCounts own = Objects.requireNonNull(watched.remove(node));
    RequestCounts others = watched.values().stream().reduce(NONE, RequestCounts::plus);
    done.add(
        new UpgradeReport.Node(
            node,
            target.words(Objects.requireNonNull(before.get(node))),
            target.words(options.build()),
            awayMillis,
            own,
            others));
    String words =
        String.format(
            Locale.ROOT,
            "%s: failed on %,d of %,d requests (the others on %,d of %,d, itself before on %,d of"
                + " %,d)",
            node,
            own.failed(),
            own.answered(),
            others.failed(),
            others.answered(),
            usual.failed(),
            usual.answered());
    if (own.isWorseThan(usual, others)) {
      throw new NodeFailedException(words + ": that is too many.");
    }
    progress.accept(words);
  }

  private void handOver(String node) throws NodeFailedException, InterruptedException {
    progress.accept(node + ": transferring leadership");
    try {
      target.drain(node, true);
    } catch (IOException e) {
      endDrain(node);
      throw new NodeFailedException(node + " cannot be drained: " + e.getMessage());
    }
    long untilMillis = target.clockMillis() + HAND_OVER_MILLIS;
    while (target.leads(node)) {
      if (target.clockMillis() > untilMillis) {
        endDrain(node);
        throw new NodeFailedException(
            node + " still led a log after " + HAND_OVER_MILLIS / 1000 + " s.");
      }
      target.pause(LOOK_MILLIS);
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
  private long replace(String node, String build) throws NodeFailedException, InterruptedException {
    double startSeconds = target.figures(node).map(RequestCounts::startSeconds).orElse(0.0);
    long fromMillis = target.clockMillis();
    touched.add(node);
    progress.accept(node + ": restarting with " + target.words(build));
    try {
      target.install(node, build);
    } catch (IOException e) {
      String reason =
          node + " cannot be switched to " + target.words(build) + ": " + e.getMessage() + ".";
      if (isStillUp(node, startSeconds)) {
        endDrain(node);
        touched.remove(node);
        reason += " It was not stopped and is still running.";
      }
      throw new NodeFailedException(reason);
    }
    while (!isUp(node, startSeconds)) {
      if (target.clockMillis() - fromMillis > options.readyMillis()) {
        String words = target.lastWords(node);
        throw new NodeFailedException(
            String.format(
                Locale.ROOT,
                "%s was not ready within %.0f s with %s.%s",
                node,
                options.readyMillis() / 1000.0,
                target.words(build),
                words.isEmpty() ? "" : " Last output: " + words));
      }
      target.pause(LOOK_MILLIS);
    }
    return target.clockMillis() - fromMillis;
  }

  private boolean isUp(String node, double startSecondsBefore) throws InterruptedException {
    Optional<RequestCounts> figures = target.figures(node);
    return figures.isPresent()
        && figures.get().startSeconds() != startSecondsBefore
        && target.isReady(node);
  }

  private boolean isStillUp(String node, double startSecondsBefore) throws InterruptedException {
    Optional<RequestCounts> figures = target.figures(node);
    return figures.isPresent() && figures.get().startSeconds() == startSecondsBefore;
  }

  private String awaitWell() throws InterruptedException {
    long untilMillis = target.clockMillis() + WELL_MILLIS;
    while (true) {
      String wrong = target.whatIsWrong();
      if (wrong.isEmpty() || target.clockMillis() > untilMillis) {
        return wrong;
      }
      target.pause(LOOK_MILLIS);
    }
  }

  /** Counts each node's responses for the monitoring period; fails if any node restarts. */
  private Map<String, RequestCounts> watch(List<String> nodes)
      throws NodeFailedException, InterruptedException {
    Map<String, RequestCounts> first = look(nodes);
    long untilMillis = target.clockMillis() + options.watchMillis();
    while (target.clockMillis() < untilMillis) {
      target.pause(LOOK_MILLIS);
    }
    Map<String, RequestCounts> watched = new HashMap<>();
    Map<String, RequestCounts> last = look(nodes);
    for (String node : nodes) {
      RequestCounts from = Objects.requireNonNull(first.get(node));
      RequestCounts to = Objects.requireNonNull(last.get(node));
      if (from.startSeconds() != to.startSeconds()) {
        throw new NodeFailedException(
            node + " exited while it was being monitored. Last output: " + target.lastWords(node));
      }
      watched.put(node, to.since(from));
    }
    return watched;
  }

  private Map<String, RequestCounts> look(List<String> nodes)
      throws NodeFailedException, InterruptedException {
    Map<String, RequestCounts> figures = new HashMap<>();
    for (String node : nodes) {
      long untilMillis = target.clockMillis() + HAND_OVER_MILLIS;
      Optional<RequestCounts> some = target.figures(node);
      while (some.isEmpty()) {
        if (target.clockMillis() > untilMillis) {
          throw new NodeFailedException(
              node + " does not serve its metrics. Last output: " + target.lastWords(node));
        }
        target.pause(LOOK_MILLIS);
        some = target.figures(node);
      }
      figures.put(node, some.get());
    }
    return figures;
  }

  /** Rolls the nodes back in reverse order; false if one fails or the cluster stays unhealthy. */
  private boolean rollBack() throws InterruptedException {
    boolean whole = true;
    for (String node : List.copyOf(touched).reversed()) {
      whole &= giveBack(node, Objects.requireNonNull(before.get(node)));
    }
    String wrong = awaitWell();
    if (!wrong.isEmpty()) {
      progress.accept("The cluster is unhealthy: " + wrong);
    }
    return whole && wrong.isEmpty();
  }

  private boolean giveBack(String node, String build) throws InterruptedException {
    if (target.isReady(node)) {
      String wrong = whyNotToSpare(node);
      if (!wrong.isEmpty()) {
        progress.accept(
            node
                + (": stays on " + target.words(options.build()))
                + (" because it cannot be stopped safely: " + wrong));
        return false;
      }
    }
    progress.accept(node + ": rolling back to " + target.words(build));
    try {
      if (target.isReady(node)) {
        handOver(node);
      }
    } catch (NodeFailedException e) {
      progress.accept(e.getMessage() + " Stopping it anyway.");
    }
    try {
      long awayMillis = replace(node, build);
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
  private String whyNotToSpare(String node) throws InterruptedException {
    String wrong = awaitWell();
    if (wrong.isEmpty()) {
      return "";
    }
    for (String other : target.nodes()) {
      if (!other.equals(node) && !target.isReady(other)) {
        return wrong;
      }
    }
    return "";
  }
}
