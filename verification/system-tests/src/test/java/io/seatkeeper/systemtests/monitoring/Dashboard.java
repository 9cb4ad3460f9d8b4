package io.seatkeeper.systemtests.monitoring;

import static org.assertj.core.api.Assertions.contentOf;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;

/**
 * One of the dashboards that operators get.
 *
 * @param name its file's
 */
public record Dashboard(String name, String text, JsonObject json) {

  /** One thing to look at. */
  public record Panel(JsonObject json) {
    /** What stands over it. */
    public String title() {
      return json.getString("title");
    }

    boolean isRow() {
      return "row".equals(json.getString("type"));
    }

    /** What it asks Prometheus, with the dashboard's variables. */
    public List<String> expressions() {
      return json.getJsonArray("targets", new JsonArray()).stream()
          .map(target -> ((JsonObject) target).getString("expr"))
          .toList();
    }
  }

  /** All of them. */
  public static List<Dashboard> all() {
    return MonitoringFolder.original().files("grafana/dashboards").stream()
        .map(Dashboard::read)
        .toList();
  }

  private static Dashboard read(Path file) {
    String text = contentOf(file.toFile());
    return new Dashboard(String.valueOf(file.getFileName()), text, new JsonObject(text));
  }

  /** Its panels, the rows' headings included. */
  public List<Panel> panels() {
    return json.getJsonArray("panels").stream()
        .map(panel -> new Panel((JsonObject) panel))
        .toList();
  }

  /** Its variables. */
  public List<JsonObject> variables() {
    return json.getJsonObject("templating").getJsonArray("list").stream()
        .map(JsonObject.class::cast)
        .toList();
  }
}
