package io.seatkeeper.server.upgrade;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Three nodes whose time passes only when somebody waits, each away for five seconds. */
final class FakeUpgradeStage implements UpgradeTarget {
  private static final long AWAY_MILLIS = 5_000;

  /** What was done, in order. */
  final List<String> done = new ArrayList<>();

  long millis;
  String leader = "n1";
  boolean clings;
  String wrong = "";

  /** A node that is never ready, with its build where it is only with that. */
  String neverReady = "-";

  /** A node that fails on a tenth of its requests with a build. */
  String failing = "-";

  /** A node that the others do not hear with a build, though it is ready. */
  String ailing = "-";

  /** A node that cannot be told to run a build. */
  String deaf = "-";

  private final Map<String, String> builds =
      new TreeMap<>(Map.of("n1", "old", "n2", "old", "n3", "old"));
  private final Map<String, Long> startedMillis =
      new TreeMap<>(Map.of("n1", -100_000L, "n2", -100_000L, "n3", -100_000L));

  Collection<String> builds() {
    return builds.values();
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(builds.keySet());
  }

  @Override
  public String assignedBuild(String node) {
    return Objects.requireNonNull(builds.get(node));
  }

  @Override
  public String describeBuild(String build) {
    return build;
  }

  @Override
  public void install(String node, String build) throws IOException {
    if ((node + " " + build).equals(deaf)) {
      throw new IOException("the command ended with 1");
    }
    done.add(node + " " + build + (leader.equals(node) ? " while it led" : ""));
    builds.put(node, build);
    startedMillis.put(node, millis);
  }

  @Override
  public String findProblem() {
    for (String node : nodes()) {
      if (!isReady(node)) {
        return node + " is not ready";
      }
      if ((node + " " + assignedBuild(node)).equals(ailing)) {
        return node + " is not heard";
      }
    }
    return wrong;
  }

  @Override
  public boolean isLeader(String node) {
    return leader.equals(node);
  }

  @Override
  public void drain(String node, boolean draining) {
    done.add((draining ? "drain " : "undrain ") + node);
    if (draining && leader.equals(node) && !clings) {
      leader = node.equals("n1") ? "n2" : "n1";
    }
  }

  @Override
  public boolean isReady(String node) {
    long started = Objects.requireNonNull(startedMillis.get(node));
    return millis - started >= AWAY_MILLIS
        && !(started >= 0 && (node + " " + assignedBuild(node)).startsWith(neverReady));
  }

  @Override
  public Optional<RequestCounts> requestCounts(String node) {
    long started = Objects.requireNonNull(startedMillis.get(node));
    if (millis - started < AWAY_MILLIS) {
      return Optional.empty();
    }
    long answered = (millis - started) / 10;
    boolean fails = (node + " " + assignedBuild(node)).equals(failing);
    return Optional.of(new RequestCounts(started, answered, fails ? answered / 10 : 0));
  }

  @Override
  public String lastOutput(String node) {
    return "words of " + node;
  }

  @Override
  public void sleep(long more) {
    millis += more;
  }

  @Override
  public long clockMillis() {
    return millis;
  }
}
