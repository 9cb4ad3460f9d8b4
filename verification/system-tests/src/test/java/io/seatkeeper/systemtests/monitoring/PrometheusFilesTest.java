package io.seatkeeper.systemtests.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.ProgramRun;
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
    ProgramRun result = check("config", MonitoringFolder.original(), "prometheus.yml");

    assertThat(result.succeeded()).as(result.output()).isTrue();
    assertThat(result.output()).contains("3 rule files found");
  }

  @Test
  void shouldRejectAnInvalidConfiguration() throws Exception {
    MonitoringFolder spoilt =
        copy().change("prometheus.yml", "scrape_timeout: 4s", "scrape_timeout: 6s");

    ProgramRun result = check("config", spoilt, "prometheus.yml");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.output()).contains("scrape timeout greater than scrape interval");
  }

  @Test
  void shouldRejectAnInvalidRule() throws Exception {
    MonitoringFolder spoilt = copy().change("rules/cluster.yml", "== 0", "=== 0");

    ProgramRun result = check("rules", spoilt, "rules/cluster.yml");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.output()).contains("could not parse expression");
  }

  @Test
  void shouldFireAndResolveAsItsTestsSpecify() throws Exception {
    for (Path tests : MonitoringFolder.original().files("tests")) {
      ProgramRun result = RequiredProgram.promtool().run("test", "rules", tests.toString());

      assertThat(result.succeeded()).as(result.output()).isTrue();
    }
  }

  @Test
  void shouldFailItsTestsWhenAThresholdChanges() throws Exception {
    MonitoringFolder spoilt = copy().change("rules/upkeep.yml", "26 * 3600", "40 * 3600");

    ProgramRun result = test(spoilt, "tests/upkeep.test.yml");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.output()).contains("alertname: SeatkeeperBackupTooOld", "got:[]");
  }

  @Test
  void shouldFailItsTestsWhenAPausedSaleCountsAsStalled() throws Exception {
    MonitoringFolder spoilt =
        copy().change("rules/sale.yml", "status=\"free\"}) > 0", "status=\"free\"}) >= 0");

    ProgramRun result = test(spoilt, "tests/sale.test.yml");

    assertThat(result.succeeded()).isFalse();
    assertThat(result.output()).contains("alertname: SeatkeeperSaleStandsStill", "exp:[]");
  }

  private static ProgramRun test(MonitoringFolder of, String file) throws Exception {
    return RequiredProgram.promtool().run("test", "rules", of.file(file).toString());
  }

  private MonitoringFolder copy() throws Exception {
    return MonitoringFolder.copy(folder.resolve("monitoring"));
  }

  private static ProgramRun check(String what, MonitoringFolder of, String file) throws Exception {
    return RequiredProgram.promtool().run("check", what, of.file(file).toString());
  }
}
