package io.seatkeeper.testbed.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.history.LinearizabilityResult;
import io.vertx.core.json.JsonObject;
import java.io.StringReader;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;

class RehearsalReportTest {
  private static final RehearsalReport.Environment SETTING =
      new RehearsalReport.Environment(3, 42, 2, 5_000);
  private static final InjectedFault KILL =
      new InjectedFault(
          1, "kill", "killed <hard> & \"fast\"", "n2", true, 1_000, 2_000, 5_000, 1_500);
  private static final InjectedFault LOST =
      new InjectedFault(2, "disk", "lost its data directory", "n3", false, 6_000, 7_000, -1, 0);
  private static final List<SaleTimeline.Second> LINE =
      List.of(
          new SaleTimeline.Second(10, 4, 3.5, 20),
          new SaleTimeline.Second(0, 0, -1, -1),
          new SaleTimeline.Second(20, 8, 4, 1_200));

  @Test
  void shouldBeginWithTheMachineComparableFields() {
    JsonObject json = new JsonObject(report(List.of()).json());

    assertThat(json.fieldNames())
        .startsWith(
            "ok",
            "faults",
            "doubleSold",
            "lostAcks",
            "linearizable",
            "worstGapMs",
            "soldPerSecond",
            "seed");
    assertThat(json.getBoolean("ok")).isTrue();
    assertThat(json.getInteger("faults")).isEqualTo(2);
    assertThat(json.getBoolean("linearizable")).isTrue();
    assertThat(json.getLong("worstGapMs")).isEqualTo(1_500);
    assertThat(json.getDouble("soldPerSecond")).isEqualTo(10);
    assertThat(json.getLong("seed")).isEqualTo(42);
  }

  @Test
  void shouldReportTheTimeAndLengthOfSalePauses() {
    RehearsalReport report = report(List.of());

    assertThat(report.text()).contains("1.5 s, while n2 (leader) killed");
    JsonObject fault = new JsonObject(report.json()).getJsonArray("faultList").getJsonObject(0);
    assertThat(fault.getLong("gapMs")).isEqualTo(1_500);
    assertThat(RehearsalHtmlReport.html(report)).contains("<td>1.5 s</td>");
  }

  @Test
  void shouldNotReportSuccessWithoutACount() {
    JsonObject json = new JsonObject(report(List.of("The sale broke off.")).json());

    assertThat(json.getBoolean("ok")).isFalse();
    assertThat(json.getLong("doubleSold")).isEqualTo(-1);
    assertThat(json.getLong("lostAcks")).isEqualTo(-1);
    assertThat(report(List.of("The sale broke off.")).text())
        .contains("NOT AS PROMISED", "The sale broke off.", "not counted");
  }

  @Test
  void shouldDrawAPageThatNeedsNothingElse() throws Exception {
    String page = RehearsalHtmlReport.html(report(List.of("n1 <went> away")));

    assertThat(page)
        .contains(
            "Not every promise was kept", "n1 &lt;went&gt; away", "prefers-color-scheme: dark")
        .contains("killed &lt;hard&gt; &amp; &quot;fast&quot;", "left out: it has to be")
        .doesNotContain("http://", "https://", "<script", "src=", "NaN", "Infinity");
    String picture = page.substring(page.indexOf("<svg"), page.indexOf("</svg>") + 6);
    assertThat(
            DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(picture)))
                .getElementsByTagName("rect")
                .getLength())
        .isGreaterThanOrEqualTo(LINE.size());
  }

  @Test
  void shouldDrawAPageOfASaleThatNeverBegan() {
    RehearsalReport report =
        new RehearsalReport(
            SETTING,
            List.of(),
            List.of(),
            null,
            null,
            0,
            List.of(),
            new SaleTimeline.Gap(0, 0),
            List.of("It did not begin."),
            null);

    assertThat(RehearsalHtmlReport.html(report))
        .contains("It did not begin.")
        .doesNotContain("NaN");
  }

  private static RehearsalReport report(List<String> reasons) {
    return new RehearsalReport(
        SETTING,
        List.of(KILL, LOST),
        List.of("left out: it has to be"),
        null,
        new LinearizabilityResult(true, true, 100, 20, 0, List.of()),
        3,
        LINE,
        new SaleTimeline.Gap(500, 2_000),
        reasons,
        null);
  }
}
