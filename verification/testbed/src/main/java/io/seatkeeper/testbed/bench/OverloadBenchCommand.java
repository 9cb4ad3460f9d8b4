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

/** Measures how a node fares under more than it can do. */
@Command(
    name = "overload",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures how many seats a node sells when more people come than it can serve: first the"
          + " most that it sells a second, then three and ten times as many people as buy those."
          + " Each storm has a calm time before and after it.",
      "People come when they are due, whatever the node answers. Each gets a hold token, holds two"
          + " seats, thinks for a moment and books them; who is turned away comes back when told.",
      "The node runs on one core and has no limit configured; the people come from another core."
          + " Needs Linux and two cores."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:in both storms at least 0.9 of the most seats a second are sold, holds that are let in"
          + " take no longer than 1 s and refusals no longer than 100 ms (p99), every refusal says"
          + " when to come back, memory stays flat, and after 5 s all is as before",
      "1:not so",
      "2:the command was not called right, or the node did not work"
    })
public final class OverloadBenchCommand implements Callable<Integer> {
  @Option(
      names = "--node-core",
      defaultValue = "0",
      description = "Where the node runs (default: ${DEFAULT-VALUE}).")
  private int nodeCore;

  @Option(
      names = "--load-core",
      defaultValue = "1",
      description = "Where the load comes from (default: ${DEFAULT-VALUE}).")
  private int loadCore;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "25",
      description = "How long the node is warmed up (default: ${DEFAULT-VALUE}).")
  private int warmSeconds;

  @Option(
      names = "--seconds",
      defaultValue = "20",
      description = "How long a storm lasts (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--connections",
      defaultValue = "4000",
      description =
          "How many connections all people share (default: ${DEFAULT-VALUE}). Who finds none free"
              + " waits in line.")
  private int connections;

  @Option(
      names = "--compete",
      description = "Has another program take half of the node's core all the time.")
  private boolean compete;

  @Option(
      names = "--json",
      description = "Prints the figures as one JSON line; all else goes to standard error.")
  private boolean json;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--node-core", nodeCore, 0, 1_023);
    NumberBounds.check("--load-core", loadCore, 0, 1_023);
    NumberBounds.check("--warm", warmSeconds, 1, 3_600);
    NumberBounds.check("--seconds", seconds, 1, 3_600);
    NumberBounds.check("--connections", connections, 1, 1_000_000);
    Consumer<String> progress = json ? System.err::println : System.out::println;
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      TemporaryFolder folder = cleanup.add(TemporaryFolder.create("seatkeeper-overload-"));
      OverloadBench.Options options =
          new OverloadBench.Options(nodeCore, loadCore, warmSeconds, seconds, connections, compete);
      OverloadReport report = new OverloadBench(options, folder.path(), progress).measure(cleanup);
      System.out.println(json ? report.json() : report.text());
      return report.ok() ? ExitCode.WELL : ExitCode.NOT_VERIFIED;
    } catch (OnSaleException | IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }
}
