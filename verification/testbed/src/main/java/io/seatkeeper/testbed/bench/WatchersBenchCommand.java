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

/** Measures what those cost a gateway who watch live maps. */
@Command(
    name = "watchers",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures what a watcher of a live map costs a gateway. It starts a data node and a gateway"
          + " with the heap that a container of 1 GiB gives it, has people watch an event, each on"
          + " a connection of their own, and holds and releases seats beside them. Then all leave"
          + " at once.",
      "The gateway may open two files a watcher for a moment (ulimit -n)."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:everybody was told of the last change, a watcher took at most 15 KB of heap, and the"
          + " gateway wrote nothing into its log when they left",
      "1:not so",
      "2:the command was not called right, or the node or the gateway did not work"
    })
public final class WatchersBenchCommand implements Callable<Integer> {
  @Option(
      names = "--watchers",
      defaultValue = "9000",
      description = "How many watch (default: ${DEFAULT-VALUE}).")
  private int watchers;

  @Option(
      names = "--seconds",
      defaultValue = "20",
      description = "How long it sells beside them (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--json",
      description = "Prints the figures as one JSON line; all else goes to standard error.")
  private boolean json;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--watchers", watchers, 1, 25_000);
    NumberBounds.check("--seconds", seconds, 1, 3_600);
    Consumer<String> progress = json ? System.err::println : System.out::println;
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      TemporaryFolder folder = cleanup.add(TemporaryFolder.create("seatkeeper-watchers-"));
      WatchersReport report =
          new WatchersBench(folder.path(), watchers, seconds, progress).measure();
      System.out.println(json ? report.json() : report.text());
      return report.ok() ? ExitCode.WELL : ExitCode.NOT_VERIFIED;
    } catch (OnSaleException | IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }
}
