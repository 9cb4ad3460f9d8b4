package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.server.cli.ClusterUpgradeTarget;
import io.seatkeeper.server.cli.FeatureVersionCommand;
import io.seatkeeper.server.cli.LocalClusterFleet;
import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.config.Configuration;
import io.seatkeeper.server.upgrade.RollingUpgrade;
import io.seatkeeper.server.upgrade.UpgradeReport;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An upgrade during a rehearsal, performed as {@code admin upgrade --finish} does it. */
final class RehearsedUpgrade implements Rehearsal.OperatorAction {
  private static final long READY_MILLIS = 90_000;
  private static final long WATCH_MILLIS = 3_000;

  static final RehearsedUpgrade NONE =
      new RehearsedUpgrade(Path.of(""), ProgramClasspath.STARTERS, ProgramClasspath.STARTERS);

  private final Path folder;
  private final ProgramClasspath from;
  private final ProgramClasspath target;
  private volatile @Nullable UpgradeReport report;

  RehearsedUpgrade(Path folder, ProgramClasspath from, ProgramClasspath target) {
    this.folder = folder;
    this.from = from;
    this.target = target;
  }

  ProgramClasspath initialBuild() {
    return from;
  }

  @Override
  public String perform() throws InterruptedException {
    if (from.equals(target)) {
      return "";
    }
    List<LocalNode> nodes = LocalNode.readAll(folder);
    Map<String, URI> urls = new LinkedHashMap<>();
    nodes.forEach(node -> urls.put(node.name(), node.url()));
    try (ClusterSetup operator =
        new ClusterSetup(Configuration.read(nodes.getFirst().config()).node())) {
      UpgradeReport result =
          RollingUpgrade.run(
              new ClusterUpgradeTarget(operator, urls, new LocalClusterFleet(nodes)),
              new RollingUpgrade.Options(target.classPath(), READY_MILLIS, WATCH_MILLIS),
              RehearsedUpgrade::printProgress);
      report = result;
      return result.result() == UpgradeReport.Result.UPGRADED
          ? switchFeatureVersion(operator)
          : "The upgrade was " + result.result().label() + ". " + result.reason();
    }
  }

  /** Returns why it failed, or an empty text. */
  private static String switchFeatureVersion(ClusterSetup operator) {
    try {
      FeatureVersionCommand.switchToCommonVersion(operator, RehearsedUpgrade::printProgress);
      return "";
    } catch (PeerUnreachableException | PeerRejectedException e) {
      return "The feature version was not switched. " + e.getMessage();
    }
  }

  private static void printProgress(String line) {
    System.out.println("        " + line);
  }

  /** A rehearsal's report with what came of the upgrade, where there was one. */
  String addResultToJson(String json) {
    UpgradeReport result = report;
    return result == null ? json : new JsonObject(json).put("upgrade", result.json()).encode();
  }
}
