package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.cli.CommandException;
import io.seatkeeper.server.cli.ExitCode;
import io.seatkeeper.server.cli.NumberBounds;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how fast people join the line of a waiting room, and look at it. */
@Command(
    name = "line",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures the line of a waiting room. It starts a node, and beside it a handler on the same"
          + " HTTP server that gives the node's answers again without any work. People join the"
          + " line without a puzzle, and look at it, at both in turn. Figures are medians.",
      "Each client has a connection to both (ulimit -n). People who join the node's line are"
          + " answered some times a second, so more of them join at once."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the node answered at least 0.4 as many joins as the bare handler, and 0.8 as many looks",
      "1:not so",
      "2:the command was not called right, or a server did not work"
    })
public final class QueueBenchCommand implements Callable<Integer> {
  @Option(
      names = "--clients",
      defaultValue = "3000",
      description = "How many ask at once (default: ${DEFAULT-VALUE}).")
  private int clients;

  @Option(
      names = "--joiners",
      defaultValue = "12000",
      description = "How many join the node's line at once (default: ${DEFAULT-VALUE}).")
  private int joiners;

  @Option(
      names = "--seconds",
      defaultValue = "5",
      description = "How long a window lasts (default: ${DEFAULT-VALUE}).")
  private long seconds;

  @Option(
      names = "--windows",
      defaultValue = "5",
      description = "Windows of each server, for joins and for looks (default: ${DEFAULT-VALUE}).")
  private int windows;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "What does not count yet, for each of these (default: ${DEFAULT-VALUE}).")
  private long warmSeconds;

  @Option(
      names = "--people",
      defaultValue = "1000000",
      description =
          "How many join at least until the node's memory is looked at again (default:"
              + " ${DEFAULT-VALUE}).")
  private long people;

  @Option(
      names = "--json",
      description = "Prints the figures as one JSON line; all else goes to standard error.")
  private boolean json;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--clients", clients, 1, 6_000);
    NumberBounds.check("--joiners", joiners, clients, 25_000);
    NumberBounds.check("--seconds", seconds, 1, 3_600);
    NumberBounds.check("--windows", windows, 1, 100);
    NumberBounds.check("--warm", warmSeconds, 1, 3_600);
    NumberBounds.check("--people", people, 1, 100_000_000);
    Consumer<String> progress = json ? System.err::println : System.out::println;
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      TemporaryFolder folder = cleanup.add(TemporaryFolder.create("seatkeeper-line-"));
      QueueBenchReport report =
          new QueueBench(
                  new QueueBench.Options(clients, joiners, seconds, windows, warmSeconds, people),
                  progress)
              .measure(folder.path(), cleanup);
      System.out.println(json ? report.json() : report.text());
      return report.ok() ? ExitCode.WELL : ExitCode.NOT_VERIFIED;
    } catch (OnSaleException | IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }
}
