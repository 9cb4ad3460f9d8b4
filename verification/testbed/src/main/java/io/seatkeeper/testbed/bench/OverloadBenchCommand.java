package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how a node behaves under overload. */
@Command(
    name = "overload",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures how many seats a node sells under overload. Finds its peak rate of seats per"
          + " second, then sends three and ten times the buyers needed for that rate. A period of"
          + " normal load precedes and follows each overload phase.",
      "Buyers arrive on schedule regardless of the node's responses (open loop). Each starts a"
          + " purchase of two seats, thinks briefly, and sends name, address and the test card."
          + " Rejected buyers retry when the node tells them to. No emails are sent.",
      "The node runs on one core with no limit configured, and the load generator on another."
          + " Requires Linux and two cores."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:at three times the peak rate, sales reach at least 0.85 of it, and every request succeeds"
          + " or is told when to retry within 2 s",
      "1:a target was missed",
      "2:invalid usage, or the node failed"
    })
public final class OverloadBenchCommand implements Callable<Integer> {
  @Option(
      names = "--node-core",
      defaultValue = "0",
      description = "CPU core for the node (default: ${DEFAULT-VALUE}).")
  private int nodeCore;

  @Option(
      names = "--load-core",
      defaultValue = "1",
      description = "CPU core for the load generator (default: ${DEFAULT-VALUE}).")
  private int loadCore;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "240",
      description =
          "The longest warm-up (default: ${DEFAULT-VALUE}). It ends earlier once the node has"
              + " stopped compiling.")
  private int warmSeconds;

  @Option(
      names = "--seconds",
      defaultValue = "20",
      description = "Duration of an overload phase (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--turns",
      defaultValue = "1",
      description =
          "Measurements at three times the peak rate (default: ${DEFAULT-VALUE}). The one"
              + " with the median share of the peak is reported, and decides the exit code.")
  private int turns;

  @Option(
      names = "--connections",
      defaultValue = "4000",
      description =
          "Number of connections shared by all buyers (default: ${DEFAULT-VALUE}). Buyers queue"
              + " when all are busy.")
  private int connections;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--node-core", nodeCore, 0, 1_023);
    NumberBounds.check("--load-core", loadCore, 0, 1_023);
    NumberBounds.check("--warm", warmSeconds, 1, 3_600);
    NumberBounds.check("--seconds", seconds, 1, 3_600);
    NumberBounds.check("--turns", turns, 1, 100);
    NumberBounds.check("--connections", connections, 1, 1_000_000);
    return NodeLauncher.runCommand("seatkeeper-overload-", this::measure);
  }

  private int measure(NodeLauncher launcher)
      throws OnSaleException, IOException, InterruptedException {
    OverloadBench.Options options =
        new OverloadBench.Options(nodeCore, loadCore, warmSeconds, seconds, turns, 1, connections);
    OverloadReport report =
        new OverloadBench(options, launcher, System.out::println).measure().medians();
    System.out.println(report.text());
    return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }
}
