package io.seatkeeper.systemtests.monitoring;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that Prometheus reckons: an alert, or the recording of a figure.
 *
 * @param name of the alert, or of the figure
 * @param severity empty for a recorded figure
 */
public record AlertRule(String name, String severity, String expression, JsonObject annotations) {

  /** All rules that operators get. */
  public static List<AlertRule> all() {
    List<AlertRule> rules = new ArrayList<>();
    for (Path file : MonitoringFolder.original().files("rules")) {
      for (Object group : Yaml.read(file).getJsonArray("groups")) {
        for (Object each : ((JsonObject) group).getJsonArray("rules", new JsonArray())) {
          JsonObject rule = (JsonObject) each;
          rules.add(
              new AlertRule(
                  rule.getString("alert", rule.getString("record")),
                  rule.getJsonObject("labels", new JsonObject()).getString("severity", ""),
                  rule.getString("expr"),
                  rule.getJsonObject("annotations", new JsonObject())));
        }
      }
    }
    return rules;
  }

  /** Those of them that fire. */
  static List<AlertRule> alerts() {
    return all().stream().filter(AlertRule::isAlert).toList();
  }

  /** Whether it fires, and is not only a recorded figure. */
  public boolean isAlert() {
    return !severity.isEmpty();
  }
}
