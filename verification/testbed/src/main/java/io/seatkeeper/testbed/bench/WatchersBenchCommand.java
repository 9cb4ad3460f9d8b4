package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the load that live map watchers put on a gateway. */
@Command(
    name = "watchers",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures a gateway's cost per live map watcher. Starts a data node, and a gateway with the"
          + " heap that it would have in a 1 GiB container. Watchers follow an event, each on its"
          + " own connection, while seats are held and released. Then all disconnect at once.",
      "The gateway may briefly use two file descriptors per watcher (check ulimit -n)."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every watcher received the last change and used at most 15 KB of heap, and the gateway"
          + " logged nothing when they disconnected",
      "1:a target was missed",
      "2:invalid usage, or the node or the gateway failed"
    })
public final class WatchersBenchCommand implements Callable<Integer> {
  @Option(
      names = "--watchers",
      defaultValue = "9000",
      description = "Number of watchers (default: ${DEFAULT-VALUE}).")
  private int watchers;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--watchers", watchers, 1, 25_000);
    return NodeLauncher.runCommand("seatkeeper-watchers-", this::measure);
  }

  private int measure(NodeLauncher launcher)
      throws OnSaleException, IOException, InterruptedException {
    WatchersReport report = new WatchersBench(launcher, watchers, System.out::println).measure();
    System.out.println(report.text());
    return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }
}
