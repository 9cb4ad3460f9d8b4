package io.seatkeeper.systemtests.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every alert has a runbook, words for people, and tests; every runbook has an alert. */
class AlertDocumentTest {
  private static final String SECTION = "## When an alert fires";

  /** Where the operator has the runbooks, else the copy that Prometheus shows. */
  private static final String PAGE =
      "{{ with $externalLabels.runbooks }}{{ . }}"
          + "{{ else }}{{ $externalURL }}/user/OPERATIONS.md{{ end }}";

  private final List<AlertRule> alerts = AlertRule.alerts();

  @Test
  void shouldHaveARunbookForEveryAlertAndNoOther() throws IOException {
    TreeSet<String> names =
        alerts.stream().map(AlertRule::name).collect(Collectors.toCollection(TreeSet::new));

    assertThat(runbooks()).containsExactlyInAnyOrderElementsOf(names);
  }

  @Test
  void shouldPointToItsRunbook() {
    assertThat(alerts)
        .allSatisfy(alert ->
            assertThat(alert.annotations().getString("runbook_url"))
                .isEqualTo(PAGE + "#" + alert.name().toLowerCase(Locale.ROOT)));
  }

  @Test
  void shouldKeepCellsApartInEveryRule() {
    assertThat(AlertRule.all())
        .extracting(AlertRule::expression)
        .allSatisfy(
            query -> assertThat(query).doesNotContainPattern("\\b(by|on) \\((?!cluster, cell\\b)"));
  }

  @Test
  void shouldDescribeTheProblemAndTheAction() {
    assertThat(alerts)
        .allSatisfy(alert -> {
          assertThat(alert.severity()).as(alert.name()).isIn("page", "ticket");
          assertThat(alert.annotations().getString("summary")).as(alert.name()).endsWith(".");
          assertThat(alert.annotations().getString("action")).as(alert.name()).endsWith(".");
        });
  }

  @Test
  void shouldBeTestedBeforeItFiresWhileItFiresAndAfter() {
    assertThat(alerts)
        .hasSizeGreaterThan(15)
        .allSatisfy(alert ->
            assertThat(tests())
                .as("%s, %s", alert.name(), alert.severity())
                .anyMatch(test -> isTested(alert, test)));
  }

  /** Whether a test looks at an alert three times: not there, there, not there again. */
  private static boolean isTested(AlertRule alert, JsonObject test) {
    String seen = "";
    for (Object each : test.getJsonArray("alert_rule_test")) {
      JsonObject look = (JsonObject) each;
      if (look.getString("alertname").equals(alert.name())) {
        seen += isExpected(alert, look) ? "1" : "0";
      }
    }
    return seen.matches("0+1+0+");
  }

  private static boolean isExpected(AlertRule alert, JsonObject look) {
    return look.getJsonArray("exp_alerts").stream()
        .map(JsonObject.class::cast)
        .anyMatch(expected ->
            alert.severity().equals(expected.getJsonObject("exp_labels").getString("severity")));
  }

  private static List<JsonObject> tests() {
    return MonitoringFolder.original().files("tests").stream()
        .flatMap(file -> Yaml.read(file).getJsonArray("tests", new JsonArray()).stream())
        .map(JsonObject.class::cast)
        .toList();
  }

  private static List<String> runbooks() throws IOException {
    String page = Files.readString(Repository.path("docs/OPERATIONS.md"), UTF_8);
    int begin = page.indexOf(SECTION);
    int end = page.indexOf("\n## ", begin + 1);
    return page.substring(begin, end)
        .lines()
        .filter(line -> line.startsWith("### "))
        .map(line -> line.substring("### ".length()))
        .toList();
  }
}
