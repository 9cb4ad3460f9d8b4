package io.seatkeeper.server.upgrade;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The result of an upgrade.
 *
 * @param reason why not all nodes run the build; empty when they do
 * @param build what they were to run
 * @param nodes what was done to each, in order
 */
public record UpgradeReport(
    Result result, String reason, String build, double seconds, List<Node> nodes) {
  /** How an upgrade ends. */
  public enum Result {
    /** Every node runs the build. */
    UPGRADED("upgraded"),
    /** Something was wrong before it began: nothing was touched. */
    REFUSED("refused"),
    /** The build did not do: every node that was given it has again what it had. */
    ROLLED_BACK("rolled back"),
    /** A node did not become ready with what it had before, either, or could not be given it. */
    STUCK("stuck");

    private final String word;

    Result(String word) {
      this.word = word;
    }

    /** As it is said. */
    public String word() {
      return word;
    }
  }

  /**
   * One node's replacement.
   *
   * @param awayMillis from the order to stop to ready again; below 0 when it did not become ready
   * @param watched what it answered while it was watched afterwards
   * @param others what the others answered meanwhile
   */
  public record Node(
      String node,
      String from,
      String to,
      long awayMillis,
      RequestCounts watched,
      RequestCounts others) {
    private JsonObject json() {
      return new JsonObject()
          .put("node", node)
          .put("from", from)
          .put("to", to)
          .put("awayMs", awayMillis)
          .put("answered", watched.answered())
          .put("failed", watched.failed())
          .put("othersAnswered", others.answered())
          .put("othersFailed", others.failed());
    }
  }

  public UpgradeReport {
    nodes = List.copyOf(nodes);
  }

  /** One JSON object, its fields in a fixed order. */
  public JsonObject json() {
    JsonArray list = new JsonArray();
    nodes.forEach(node -> list.add(node.json()));
    return new JsonObject()
        .put("ok", result == Result.UPGRADED)
        .put("result", result.word())
        .put("reason", reason)
        .put("build", build)
        .put("seconds", Math.round(seconds * 10) / 10.0)
        .put("nodes", list);
  }
}
