package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.systemtests.releases.Release;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A cluster gets another build while it sells. The long tests start from the last release, which
 * they build from the history, or from {@code -Dseatkeeper.previous=COMMIT}. In the short one, this
 * program plays a build with an old feature version.
 */
@Isolated
@Tag("slow")
@Timeout(1200)
class UpgradeTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(500);
  private static final String SECONDS = "45";
  private static final String FEW_SECONDS = "15";

  @TempDir private Path folder;

  private String output = "";

  private JsonObject rehearse(String seconds, int exitCode, String... more) throws Exception {
    Path json = folder.resolve("out.json");
    String[] arguments = {
      "rehearse",
      "--seconds",
      seconds,
      "--seed",
      "1",
      "--json",
      json.toString(),
      "--data",
      folder.resolve("data").toString()
    };
    String[] all = new String[arguments.length + more.length];
    System.arraycopy(arguments, 0, all, 0, arguments.length);
    System.arraycopy(more, 0, all, arguments.length, more.length);
    try (Program rehearsal = Program.start(folder.resolve("said"), all)) {
      rehearsal.awaitEnd(exitCode, TIMEOUT);
      output = rehearsal.output();
    }
    JsonObject report = new JsonObject(Files.readString(json, UTF_8));
    assertThat(report.getLong("doubleSold")).isZero();
    assertThat(report.getLong("lostAcks")).isZero();
    assertThat(report.getBoolean("linearizable")).isTrue();
    assertThat(report.getJsonObject("sale").getLong("sold")).isPositive();
    assertThat(report.getJsonObject("sale").getJsonArray("faults")).isEqualTo(new JsonArray());
    return report;
  }

  private Path lastRelease() throws Exception {
    RequiredProgram.git().path();
    String commit = System.getProperty("seatkeeper.previous", Release.ALL.getLast().commit());
    List<String> script = List.of(Repository.path("verification/releases/build").toString());
    try (Program build = Program.run(script, folder.resolve("build"), commit)) {
      build.awaitEnd(0, TIMEOUT);
      return Path.of(build.output().strip());
    }
  }

  @Test
  @Tag("long")
  void shouldUpgradeAClusterOfTheLastReleaseWithoutLosingAnythingAcknowledged() throws Exception {
    assertUpgradesDuringASaleOf(SECONDS, lastRelease());
  }

  @Test
  void shouldUpgradeAClusterDuringAShortSale() throws Exception {
    assertUpgradesDuringASaleOf(
        FEW_SECONDS,
        OtherBuild.saying(
            folder.resolve("previous/seatkeeper-server.jar"),
            "0.0.9",
            NodeBuildInfo.MINIMUM_VERSION));
  }

  private void assertUpgradesDuringASaleOf(String seconds, Path previous) throws Exception {
    JsonObject report = rehearse(seconds, 0, "--upgrade-from", previous.toString());

    JsonObject upgrade = report.getJsonObject("upgrade");
    assertThat(upgrade.getString("result")).isEqualTo("upgraded");
    assertThat(upgrade.getJsonArray("nodes")).hasSize(3);
    assertThat(report.getJsonArray("reasons")).isEqualTo(new JsonArray());
    assertThat(output).contains("main is at feature version " + SeatEngine.NEWEST_FEATURE_VERSION);
  }

  @Test
  @Tag("long")
  void shouldRollBackByItselfWhenTheFirstNodeDoesNotBecomeReady() throws Exception {
    Path previous = lastRelease();
    Path broken = OtherBuild.thatNeverServes(folder.resolve("next/seatkeeper-server.jar"));

    JsonObject report =
        rehearse(
            SECONDS, 1, "--upgrade-from", previous.toString(), "--upgrade-to", broken.toString());

    JsonObject upgrade = report.getJsonObject("upgrade");
    assertThat(upgrade.getString("result")).isEqualTo("rolled back");
    assertThat(upgrade.getString("reason")).contains("was not ready within");
    assertThat(report.getJsonArray("reasons")).as(report.encode()).hasSize(1);
    for (String node : new String[] {"n1", "n2", "n3"}) {
      assertThat(Files.readString(folder.resolve("data").resolve(node).resolve("build"), UTF_8))
          .isEqualTo(previous + "\n");
    }
  }
}
