package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the throughput of joining and polling a waiting room's queue. */
@Command(
    name = "line",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Benchmarks the queue of a waiting room. Starts a node, and a baseline handler on the same"
          + " HTTP server that replays the node's responses without doing any work. Clients join"
          + " the queue (without proof of work) and poll it, on each server in turn. Results are"
          + " medians.",
      "Each client has a connection to both servers (check ulimit -n). The node responds to joins"
          + " only a few times per second, so more clients join it concurrently."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the node reached at least 0.4 of the baseline handler's join rate and 0.8 of its poll"
          + " rate",
      "1:a target was missed",
      "2:invalid usage, or a server failed"
    })
public final class QueueBenchCommand implements Callable<Integer> {
  private static final int JOINERS = 12_000;

  @Option(
      names = "--clients",
      defaultValue = "3000",
      description = "Number of concurrent clients (default: ${DEFAULT-VALUE}).")
  private int clients;

  @Option(
      names = "--seconds",
      defaultValue = "5",
      description = "Duration of a measurement window (default: ${DEFAULT-VALUE}).")
  private long seconds;

  @Option(
      names = "--windows",
      defaultValue = "5",
      description =
          "Number of windows per server, for joins and for polls (default: ${DEFAULT-VALUE}).")
  private int windows;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "Warm-up time per server, for joins and for polls (default: ${DEFAULT-VALUE}).")
  private long warmSeconds;

  @Option(
      names = "--people",
      defaultValue = "1000000",
      description =
          "Minimum number of joins before the node's memory is measured again (default:"
              + " ${DEFAULT-VALUE}).")
  private long people;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--clients", clients, 1, 6_000);
    NumberBounds.check("--seconds", seconds, 1, 3_600);
    NumberBounds.check("--windows", windows, 1, 100);
    NumberBounds.check("--warm", warmSeconds, 1, 3_600);
    NumberBounds.check("--people", people, 1, 100_000_000);
    return NodeLauncher.runCommand("seatkeeper-line-", this::measure);
  }

  private int measure(NodeLauncher launcher)
      throws OnSaleException, IOException, InterruptedException {
    QueueBenchReport report =
        new QueueBench(
                new QueueBench.Options(clients, JOINERS, seconds, windows, warmSeconds, people),
                System.out::println)
            .measure(launcher);
    System.out.println(report.text());
    return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }
}
