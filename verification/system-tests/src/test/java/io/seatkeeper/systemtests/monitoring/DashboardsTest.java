package io.seatkeeper.systemtests.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.seatkeeper.systemtests.monitoring.Dashboard.Panel;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The dashboards as files: held to a schema made of Grafana's own types (the schema's comment says
 * how), and to each other. Whether their queries answer is {@code MonitoredClusterTest}'s.
 */
class DashboardsTest {
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([A-Za-z]\\w*)");
  private static final JsonObject DATASOURCE =
      JsonObject.of("type", "prometheus", "uid", "${datasource}");
  private static final int COLUMNS = 24;

  private final List<Dashboard> dashboards = Dashboard.all();

  @Test
  void shouldBeDashboardsByGrafanasTypes() throws IOException {
    Schema schema = schema();

    assertThat(dashboards).hasSize(3);
    assertThat(dashboards)
        .allSatisfy(dashboard ->
            assertThat(schema.validate(dashboard.text(), InputFormat.JSON))
                .as(dashboard.name())
                .isEmpty());
  }

  @Test
  void shouldRejectContentUnknownToGrafana() throws IOException {
    String text = dashboards.getFirst().text();
    Schema schema = schema();

    assertThat(faults(schema, text.replace("\"graphTooltip\"", "\"tooltip\""))).isNotEmpty();
    assertThat(faults(schema, text.replace("\"reduceOptions\"", "\"reduce\""))).isNotEmpty();
    assertThat(faults(schema, text.replace("\"type\": \"stat\"", "\"type\": \"start\"")))
        .isNotEmpty();
    assertThat(faults(schema, text.replace("\"expr\"", "\"query\""))).isNotEmpty();
  }

  @Test
  void shouldQueryOnlyTheChosenDatasource() {
    assertThat(panels())
        .allSatisfy(panel ->
            assertThat(panel.json().getJsonObject("datasource"))
                .as(panel.title())
                .isEqualTo(DATASOURCE));
  }

  @Test
  void shouldGiveEachPanelADescriptionAndAUnit() {
    assertThat(panels())
        .hasSizeGreaterThan(40)
        .allSatisfy(panel -> {
          JsonObject defaults = panel.json().getJsonObject("fieldConfig").getJsonObject("defaults");
          assertThat(panel.json().getString("description")).as(panel.title()).endsWith(".");
          assertThat(defaults.getString("unit")).as(panel.title()).isNotBlank();
          assertThat(defaults.getJsonObject("thresholds").getJsonArray("steps"))
              .as(panel.title())
              .isNotEmpty();
          assertThat(panel.expressions()).as(panel.title()).isNotEmpty();
        });
  }

  @Test
  void shouldUseTheVariablesItHasAndHaveThoseItUses() {
    assertThat(dashboards)
        .allSatisfy(dashboard -> {
          Set<String> has = new HashSet<>();
          dashboard.variables().forEach(each -> has.add(each.getString("name")));
          assertThat(has).as(dashboard.name()).contains("datasource", "cluster");
          assertThat(used(dashboard)).as(dashboard.name()).isEqualTo(has);
        });
  }

  @Test
  void shouldNotMergeShardsNodesOrEventsOfDifferentCells() {
    assertThat(panels())
        .flatExtracting(Panel::expressions)
        .allSatisfy(query ->
            assertThat(query)
                .doesNotContainPattern("by \\((?!cell\\b)[^)]*(shard|instance|node|event)"));
  }

  @Test
  void shouldPlacePanelsSideBySide() {
    for (Dashboard dashboard : dashboards) {
      Set<String> cells = new HashSet<>();
      Set<Integer> ids = new HashSet<>();
      for (Panel panel : dashboard.panels()) {
        JsonObject place = panel.json().getJsonObject("gridPos");
        int right = place.getInteger("x") + place.getInteger("w");
        assertThat(right).as(panel.title()).isLessThanOrEqualTo(COLUMNS);
        assertThat(ids.add(panel.json().getInteger("id"))).as("id of %s", panel.title()).isTrue();
        for (int x = place.getInteger("x"); x < right; x++) {
          for (int y = 0; y < place.getInteger("h"); y++) {
            String cell = x + "," + (place.getInteger("y") + y);
            assertThat(cells.add(cell)).as("%s at %s", panel.title(), cell).isTrue();
          }
        }
      }
    }
  }

  private static Set<String> used(Dashboard dashboard) {
    Set<String> used = new HashSet<>();
    Matcher matcher = VARIABLE.matcher(dashboard.text());
    while (matcher.find()) {
      used.add(matcher.group(1));
    }
    return used;
  }

  private List<Panel> panels() {
    List<Panel> panels = new ArrayList<>();
    for (Dashboard dashboard : dashboards) {
      dashboard.panels().stream().filter(panel -> !panel.isRow()).forEach(panels::add);
    }
    return panels;
  }

  private static List<Error> faults(Schema schema, String text) {
    return schema.validate(text, InputFormat.JSON);
  }

  private static Schema schema() throws IOException {
    try (InputStream file =
        Objects.requireNonNull(
            DashboardsTest.class.getResourceAsStream("/grafana-dashboard.schema.json"))) {
      return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
          .getSchema(new String(file.readAllBytes(), UTF_8), InputFormat.JSON);
    }
  }
}
