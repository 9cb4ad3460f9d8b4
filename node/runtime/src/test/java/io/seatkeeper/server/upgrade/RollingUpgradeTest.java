package io.seatkeeper.server.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.upgrade.RollingUpgrade.Options;
import io.seatkeeper.server.upgrade.UpgradeReport.Result;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RollingUpgradeTest {
  private static final Options OPTIONS = new Options("new", 60_000, 10_000);

  private final FakeUpgradeStage stage = new FakeUpgradeStage();
  private final List<String> progressLines = new ArrayList<>();

  private UpgradeReport upgrade() throws InterruptedException {
    return RollingUpgrade.run(stage, OPTIONS, progressLines::add);
  }

  @Test
  void shouldReplaceFollowersFirstAndEachOnceItLeadsNothing() throws Exception {
    UpgradeReport report = upgrade();

    assertThat(report.result()).as("%s", progressLines).isEqualTo(Result.UPGRADED);
    assertThat(stage.done)
        .containsExactly("drain n2", "n2 new", "drain n3", "n3 new", "drain n1", "n1 new");
    assertThat(report.nodes())
        .extracting(UpgradeReport.Node::node)
        .containsExactly("n2", "n3", "n1");
    assertThat(report.json().getBoolean("ok")).isTrue();
    assertThat(progressLines).anyMatch(line -> line.startsWith("n3: ready again after "));
  }

  @Test
  void shouldRollBackWhenTheFirstNodeDoesNotBecomeReady() throws Exception {
    stage.neverReady = "n2 new";

    UpgradeReport report = upgrade();

    assertThat(report.result()).as("%s", progressLines).isEqualTo(Result.ROLLED_BACK);
    assertThat(report.reason()).contains("n2 was not ready within 60 s", "words of n2");
    assertThat(stage.done).containsExactly("drain n2", "n2 new", "n2 old");
    assertThat(stage.builds()).containsOnly("old");
    assertThat(stage.millis).as("every wait ends").isLessThan(180_000);
  }

  @Test
  void shouldRollBackWhenTheFirstNodeFailsMoreThanBeforeAndThanOthers() throws Exception {
    stage.failing = "n2 new";

    UpgradeReport report = upgrade();

    assertThat(report.result()).as("%s", progressLines).isEqualTo(Result.ROLLED_BACK);
    assertThat(report.reason()).contains("n2: failed on", "that is too many");
    assertThat(stage.done).containsExactly("drain n2", "n2 new", "drain n2", "n2 old");
  }

  @Test
  void shouldNotBlameTheBuildForEarlierFailures() throws Exception {
    stage.failing = "n2 old";

    assertThat(upgrade().result()).as("%s", progressLines).isEqualTo(Result.UPGRADED);
  }

  @Test
  void shouldRollBackEveryNodeWhenALaterOneFails() throws Exception {
    stage.neverReady = "n3 new";

    UpgradeReport report = upgrade();

    assertThat(report.result()).as("%s", progressLines).isEqualTo(Result.ROLLED_BACK);
    assertThat(stage.done)
        .containsExactly(
            "drain n2", "n2 new", "drain n3", "n3 new", "n3 old", "drain n2", "n2 old");
  }

  @Test
  void shouldReportThatItIsStuckWhenANodeDoesNotComeBackEither() throws Exception {
    stage.neverReady = "n2";

    UpgradeReport report = upgrade();

    assertThat(report.result()).as("%s", progressLines).isEqualTo(Result.STUCK);
    assertThat(progressLines).anyMatch(line -> line.contains("Check its log"));
  }

  @Test
  void shouldTouchNothingWhenTheClusterCannotSpareANode() throws Exception {
    stage.wrong = "main has fewer than three voters that live";

    UpgradeReport report = upgrade();

    assertThat(report.result()).isEqualTo(Result.REFUSED);
    assertThat(report.reason()).isEqualTo(stage.wrong);
    assertThat(stage.done).isEmpty();
  }

  @Test
  void shouldSkipNodesThatAlreadyRunTheBuild() throws Exception {
    stage.install("n2", "new");
    stage.sleep(10_000);
    stage.done.clear();

    assertThat(upgrade().result()).isEqualTo(Result.UPGRADED);
    assertThat(stage.done).containsExactly("drain n3", "n3 new", "drain n1", "n1 new");
  }

  @Test
  void shouldRollBackWhenANodeKeepsItsLeadership() throws Exception {
    stage.leader = "n3";
    stage.clings = true;

    UpgradeReport report = upgrade();

    assertThat(report.result()).as("%s", progressLines).isEqualTo(Result.ROLLED_BACK);
    assertThat(report.reason()).contains("n3 still led a log");
    assertThat(stage.done).contains("undrain n3").doesNotContain("n3 new");
    assertThat(stage.builds()).containsOnly("old");
  }

  @Test
  void shouldLeaveAReadyNodeItsBuildWhileAnotherIsDown() throws Exception {
    stage.neverReady = "n3";

    UpgradeReport report = upgrade();

    assertThat(report.result()).as("%s", progressLines).isEqualTo(Result.STUCK);
    assertThat(stage.done).containsExactly("drain n2", "n2 new", "drain n3", "n3 new", "n3 old");
    assertThat(progressLines)
        .contains("n2: stays on new because it cannot be stopped safely: n3 is not ready");
  }

  @Test
  void shouldRollBackWhenOnlyTheUpgradedNodeIsUnhealthy() throws Exception {
    stage.ailing = "n2 new";

    UpgradeReport report = upgrade();

    assertThat(report.result()).as("%s", progressLines).isEqualTo(Result.ROLLED_BACK);
    assertThat(report.reason()).contains("n2 is not heard");
    assertThat(stage.builds()).containsOnly("old");
  }

  @Test
  void shouldUndrainANodeThatWasNotStopped() throws Exception {
    stage.deaf = "n2 new";

    UpgradeReport report = upgrade();

    assertThat(report.result()).as("%s", progressLines).isEqualTo(Result.REFUSED);
    assertThat(report.reason())
        .contains("the command ended with 1", "It was not stopped and is still running");
    assertThat(stage.done).containsExactly("drain n2", "undrain n2");
  }

  @Test
  void shouldUndrainANodeThatCannotBeRolledBack() throws Exception {
    stage.failing = "n2 new";
    stage.deaf = "n2 old";

    UpgradeReport report = upgrade();

    assertThat(report.result()).as("%s", progressLines).isEqualTo(Result.STUCK);
    assertThat(stage.done).containsExactly("drain n2", "n2 new", "drain n2", "undrain n2");
  }
}
