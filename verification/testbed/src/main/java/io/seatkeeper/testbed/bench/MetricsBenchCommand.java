package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.cli.ExitCode;
import io.seatkeeper.server.cli.NumberBounds;
import io.seatkeeper.testbed.cluster.FsyncProbe;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the overhead of a node's metrics. */
@Command(
    name = "metrics",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures the overhead of metrics. Starts two nodes, one with 'metrics: enabled: true' and"
          + " one with false. Each in turn serves holds and releases at full speed while /metrics"
          + " is scraped every 5 s.",
      "Both nodes are pinned to one core and the load generator to another. Requires Linux, two"
          + " cores and an otherwise idle machine. The last line of output is JSON."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:with 95 % confidence, metrics cost at most 5 % of the throughput",
      "1:they cost more, or the runs vary too much to tell: try more pairs or a quieter machine",
      "2:invalid usage, or a node failed"
    })
public final class MetricsBenchCommand implements Callable<Integer> {
  @Option(
      names = "--pairs",
      defaultValue = "10",
      description = "Number of runs per node (default: ${DEFAULT-VALUE}).")
  private int pairs;

  @Option(
      names = "--seconds",
      defaultValue = "10",
      description = "Duration of a run (default: ${DEFAULT-VALUE}).")
  private long seconds;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "25",
      description = "Warm-up time per node (default: ${DEFAULT-VALUE}).")
  private long warmSeconds;

  @Option(
      names = "--connections",
      defaultValue = "128",
      description = "Number of concurrent connections (default: ${DEFAULT-VALUE}).")
  private int connections;

  @Option(
      names = "--node-core",
      defaultValue = "0",
      description = "CPU core for the nodes (default: ${DEFAULT-VALUE}).")
  private int nodeCore;

  @Option(
      names = "--load-core",
      defaultValue = "1",
      description = "CPU core for the load generator (default: ${DEFAULT-VALUE}).")
  private int loadCore;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--pairs", pairs, MetricsOverheadReport.MIN_PAIRS, 1_000);
    NumberBounds.check("--seconds", seconds, 1, 3_600);
    NumberBounds.check("--warm", warmSeconds, 1, 3_600);
    NumberBounds.check("--connections", connections, 1, 5_000);
    NumberBounds.check("--node-core", nodeCore, 0, 1_023);
    NumberBounds.check("--load-core", loadCore, 0, 1_023);
    return NodeLauncher.runCommand("seatkeeper-metrics-", this::measure);
  }

  private int measure(NodeLauncher launcher)
      throws OnSaleException, IOException, InterruptedException {
    Consumer<String> progress = System.out::println;
    int cores = Runtime.getRuntime().availableProcessors();
    long diskWritesPerSecond = FsyncProbe.durableWritesPerSecond(launcher.folder());
    new PinnedCpuCore(loadCore).pinThisProcess();
    MetricsBenchNode on = startNode(launcher.inSubfolder("on"), true);
    MetricsBenchNode off = startNode(launcher.inSubfolder("off"), false);
    for (MetricsBenchNode each : List.of(on, off)) {
      progress.accept("Warming up for " + warmSeconds + " s ...");
      each.warmUp(warmSeconds);
    }
    List<MetricsOverheadReport.Pair> measured = new MetricsBench(on, off, progress).measure(pairs);
    MetricsOverheadReport report = new MetricsOverheadReport(cores, diskWritesPerSecond, measured);
    System.out.println(report.text());
    System.out.println(report.json());
    return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }

  private MetricsBenchNode startNode(NodeLauncher launcher, boolean metered)
      throws OnSaleException, IOException, InterruptedException {
    return MetricsBenchNode.start(
        launcher, metered, new PinnedCpuCore(nodeCore), connections, seconds);
  }
}
