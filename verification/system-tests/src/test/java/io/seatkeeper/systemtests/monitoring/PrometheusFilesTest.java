package io.seatkeeper.systemtests.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.RequiredProgram;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What promtool says of Prometheus' files, and that it would say otherwise. */
@Timeout(180)
class PrometheusFilesTest {
  @TempDir private Path folder;

  @Test
  void shouldBeAValidPrometheusConfiguration() throws Exception {
    Tool.Result result = check("config", MonitoringFolder.original(), "prometheus.yml");

    assertThat(result.well()).as(result.output()).isTrue();
    assertThat(result.output()).contains("3 rule files found");
  }

  @Test
  void shouldRejectAnInvalidConfiguration() throws Exception {
    MonitoringFolder spoilt =
        copy().change("prometheus.yml", "scrape_timeout: 4s", "scrape_timeout: 6s");

    Tool.Result result = check("config", spoilt, "prometheus.yml");

    assertThat(result.well()).isFalse();
    assertThat(result.output()).contains("scrape timeout greater than scrape interval");
  }

  @Test
  void shouldRejectAnInvalidRule() throws Exception {
    MonitoringFolder spoilt = copy().change("rules/cluster.yml", "== 0", "=== 0");

    Tool.Result result = check("rules", spoilt, "rules/cluster.yml");

    assertThat(result.well()).isFalse();
    assertThat(result.output()).contains("could not parse expression");
  }

  @Test
  void shouldFireAndResolveAsItsTestsSpecify() throws Exception {
    for (Path tests : MonitoringFolder.original().files("tests")) {
      Tool.Result result = Tool.run(RequiredProgram.promtool(), "test", "rules", tests.toString());

      assertThat(result.well()).as(result.output()).isTrue();
    }
  }

  @Test
  void shouldFailItsTestsWhenAThresholdChanges() throws Exception {
    MonitoringFolder spoilt = copy().change("rules/upkeep.yml", "26 * 3600", "40 * 3600");

    Tool.Result result = test(spoilt, "tests/upkeep.test.yml");

    assertThat(result.well()).isFalse();
    assertThat(result.output()).contains("alertname: SeatkeeperBackupTooOld", "got:[]");
  }

  @Test
  void shouldFailItsTestsWhenAPausedSaleCountsAsStalled() throws Exception {
    MonitoringFolder spoilt =
        copy().change("rules/sale.yml", "status=\"free\"}) > 0", "status=\"free\"}) >= 0");

    Tool.Result result = test(spoilt, "tests/sale.test.yml");

    assertThat(result.well()).isFalse();
    assertThat(result.output()).contains("alertname: SeatkeeperSaleStandsStill", "exp:[]");
  }

  private static Tool.Result test(MonitoringFolder of, String file) throws Exception {
    return Tool.run(RequiredProgram.promtool(), "test", "rules", of.file(file).toString());
  }

  private MonitoringFolder copy() throws Exception {
    return MonitoringFolder.copy(folder.resolve("monitoring"));
  }

  private static Tool.Result check(String what, MonitoringFolder of, String file) throws Exception {
    return Tool.run(RequiredProgram.promtool(), "check", what, of.file(file).toString());
  }
}
