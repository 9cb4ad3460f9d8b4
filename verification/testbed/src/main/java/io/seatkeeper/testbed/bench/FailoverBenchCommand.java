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
  @Option(
      names = "--runs",
      defaultValue = "20",
      description = "Number of kills, and of transfers (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--freeze",
      description =
          "Pauses the leader with SIGSTOP for five seconds instead of killing it with SIGKILL. Its"
              + " port neither responds nor refuses connections, as if its machine were down.")
  private boolean freeze;

  @Option(
      names = "--nodes",
      defaultValue = "3",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "25",
      description = "Warm-up time (default: ${DEFAULT-VALUE}).")
  private long warmSeconds;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--runs", runs, 1, 1_000);
    NumberBounds.check("--nodes", nodes, 3, 9);
    NumberBounds.check("--warm", warmSeconds, 0, 3_600);
    return NodeLauncher.runCommand("seatkeeper-failover-", this::measure);
  }

  private int measure(NodeLauncher launcher)
      throws OnSaleException, IOException, InterruptedException {
    long diskWritesPerSecond = FsyncProbe.durableWritesPerSecond(launcher.folder());
    LocalCluster cluster =
        launcher.prepareCluster(nodes, 1, ClusterProcessFactory.PROCESSES, System.out::println);
    System.out.println("Starting " + nodes + " nodes ...");
    cluster.start();
    FailoverReport report =
        FailoverBench.measure(
            cluster, runs, freeze, warmSeconds, diskWritesPerSecond, System.out::println);
    System.out.println(report.text());
    return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }
}
