package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.FsyncProbe;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how long holds are unavailable after a leader crash and during a planned leadership
 * transfer.
 */
@Command(
    name = "failover",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures failover on a cluster that it starts on this machine. While clients hold and"
          + " release seats on all nodes, retrying until they get a response, the leader is"
          + " repeatedly killed with SIGKILL. The same number of planned leadership transfers"
          + " follows.",
      "A run's result is the longest gap between two acknowledged holds, across all clients."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:killed leaders: median below 1.5 s, none above 4 s; transfers: median below 0.5 s",
      "1:a target was missed",
      "2:invalid usage, or the cluster failed"
    })
public final class FailoverBenchCommand implements Callable<Integer> {
  private static final int NODES = 3;
  private static final int WARM_SECONDS = 25;

  @Option(
      names = "--runs",
      defaultValue = "20",
      description = "Number of kills, and of transfers (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--runs", runs, 1, 1_000);
    return NodeLauncher.runCommand("seatkeeper-failover-", this::measure);
  }

  private int measure(NodeLauncher launcher)
      throws OnSaleException, IOException, InterruptedException {
    long diskWritesPerSecond = FsyncProbe.durableWritesPerSecond(launcher.folder());
    LocalCluster cluster =
        launcher.prepareCluster(NODES, 1, ClusterProcessFactory.PROCESSES, System.out::println);
    System.out.println("Starting " + NODES + " nodes ...");
    cluster.start();
    FailoverReport report =
        FailoverBench.measure(
            cluster, runs, WARM_SECONDS, diskWritesPerSecond, System.out::println);
    System.out.println(report.text());
    return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }
}
