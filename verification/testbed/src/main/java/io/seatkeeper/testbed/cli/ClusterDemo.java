package io.seatkeeper.testbed.cli;

import io.seatkeeper.testbed.cluster.ClusterStatusFormatter;
import io.seatkeeper.testbed.cluster.FsyncProbe;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.LocalClusterStatus;
import io.seatkeeper.testbed.cluster.NodeKillSchedule;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.MultiEventLoadRun;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.SaleProgress;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A demo run on a cluster: sells one event per shard concurrently while nodes are killed. */
sealed class ClusterDemo extends Demo permits RegionsDemo {
  final LocalCluster cluster;
  private final NodeKillSchedule schedule;
  private @Nullable KilledNode killed;
  private int turn;
  private long kills;

  /** A node that was killed and is not back yet. */
  private record KilledNode(String name, long pid, long nanos) {}

  ClusterDemo(byte[] drawing, Options options, LocalCluster cluster, TerminalDisplay display) {
    super(drawing, options, display);
    this.cluster = cluster;
    this.schedule =
        new NodeKillSchedule(TimeUnit.SECONDS.toMillis(options.killEverySeconds()), options.seed());
  }

  /** Starts a cluster, runs the demo on it and returns the exit code. */
  static int run(
      byte[] drawing, Options options, NodeLauncher launcher, LocalCluster.Options layout)
      throws OnSaleException, IOException, InterruptedException {
    LocalCluster cluster =
        launcher.cleanup().add(LocalCluster.prepare(layout, System.out::println));
    TerminalDisplay display = new TerminalDisplay(System.out, TerminalKeyReader.onTerminal());
    display.println(
        String.format(
            Locale.ROOT,
            "Starting %d nodes ... (their disk makes %,d small writes a second durable)",
            layout.nodes(),
            FsyncProbe.durableWritesPerSecond(launcher.folder())));
    cluster.start();
    try (TerminalKeyReader keys = TerminalKeyReader.start()) {
      return new ClusterDemo(drawing, options, cluster, display).sell(keys::pollKey);
    }
  }

  /** Returns the exit code. */
  int sell(Keys keys) throws OnSaleException, IOException, InterruptedException {
    return sellEvents(cluster.urls(), cluster.frontUrl(), cluster.keysFile(), "folder", keys);
  }

  @Override
  @Nullable String createEvent(EventSetup setup, int number)
      throws OnSaleException, InterruptedException {
    String event = CHART + "-" + number;
    boolean draft = options.waitingRoom();
    if (!setup.createEvent(event, CHART, TITLE, draft)) {
      return null;
    }
    if (options.boxOffice()) {
      setup.awaitEverywhere(event);
      setup.setPrices(event);
    }
    return event;
  }

  @Override
  void refresh(MultiEventLoadRun sale, Keys keys)
      throws OnSaleException, IOException, InterruptedException {
    SaleProgress progress = sale.progress();

    display.showProgress(
        progress, options.fans(), statusLines(sale), String.join("   ", keyHelp()));
    handleNextKey(sale, keys);
    boolean selling = progress.free() + progress.held() > 0;
    int victim =
        selling && !quit
            ? schedule.nodeToKill(progress.elapsedMillis(), cluster.urls().size())
            : -1;
    if (victim >= 0) {
      kill(cluster.status().members().get(victim), "");
    }
  }

  List<String> statusLines(MultiEventLoadRun sale) {
    return ClusterStatusFormatter.formatTable(cluster.status());
  }

  List<String> keyHelp() {
    return List.of("k kills the leader of a shard", "q quits");
  }

  @Override
  void printClosingLines(LoadReport report, String eventUrl) {
    display.println("  nodes killed: " + kills);
    if (options.exitWhenSoldOut()) {
      display.println(report.jsonWith("kills", kills));
    } else if (!quit) {
      display.println("The cluster keeps serving " + eventUrl);
      display.println(String.join(", ", keyHelp()) + ".");
    }
  }

  @Override
  void checkNodes(MultiEventLoadRun sale) throws OnSaleException, InterruptedException {
    sale.expectOutage(cluster.status().isMajorityKilled());
    KilledNode killedNode = killed;
    if (killedNode == null) {
      return;
    }
    Optional<LocalClusterStatus.Member> member = cluster.status().member(killedNode.name());
    boolean back =
        member.filter(m -> m.health().ready() && m.process().pid() != killedNode.pid()).isPresent();
    if (back) {
      killed = null;
      reportRecovery(killedNode.name() + " is back", killedNode.nanos(), sale);
    }
  }

  /** Kills the leader of each shard in turn. */
  @Override
  void killNode(MultiEventLoadRun sale) {
    List<String> shards = cluster.status().shards();
    for (int attempt = 0; attempt < shards.size(); attempt++) {
      String shard = shards.get(turn++ % shards.size());
      Optional<LocalClusterStatus.Member> leader = cluster.status().leader(shard);
      if (leader.isPresent() && kill(leader.get(), ", which led " + shard + ",")) {
        return;
      }
    }
  }

  final boolean kill(LocalClusterStatus.Member member, String role) {
    long pid = cluster.supervisor(member.name()).kill();
    if (pid == 0) {
      return false;
    }
    kills++;
    killed = new KilledNode(member.name(), pid, System.nanoTime());
    display.println(
        "Killed " + member.name() + role + " process " + pid + ", with SIGKILL. It starts again.");
    return true;
  }
}
