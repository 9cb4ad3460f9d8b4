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
  public enum Result {
    /** Every node runs the build. */
    UPGRADED("upgraded"),
    /** A precondition failed, and nothing was changed. */
    REFUSED("refused"),
    /** The upgrade failed, and every upgraded node runs its previous build again. */
    ROLLED_BACK("rolled back"),
    /** The rollback failed too. */
    STUCK("stuck");

    private final String label;

    Result(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  /**
   * One node's upgrade.
   *
   * @param downtimeMillis time from the stop request until it was ready; negative if it never was
   * @param watched its responses during the monitoring period that followed
   * @param others the other nodes' responses during that period
   */
  public record Node(
      String node,
      String from,
      String to,
      long downtimeMillis,
      RequestCounts watched,
      RequestCounts others) {
    private JsonObject json() {
      return new JsonObject()
          .put("node", node)
          .put("from", from)
          .put("to", to)
          .put("awayMs", downtimeMillis)
          .put("answered", watched.total())
          .put("failed", watched.failed())
          .put("othersAnswered", others.total())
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
        .put("result", result.label())
        .put("reason", reason)
        .put("build", build)
        .put("seconds", Math.round(seconds * 10) / 10.0)
        .put("nodes", list);
  }
}
