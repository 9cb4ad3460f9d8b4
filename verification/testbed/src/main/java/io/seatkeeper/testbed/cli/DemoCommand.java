package io.seatkeeper.testbed.cli;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.charts.demo.DemoArena;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Demonstrates an event selling out to simulated buyers, on a node or cluster that it starts. */
@Command(
    name = "demo",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Starts a node, puts an arena on sale and runs simulated buyers. The sale opens after five"
          + " seconds: watch the map sell out, and try to get two seats on the event's page.",
      "The box office has sample events, and buyers pay with test cards. With --exit-when-sold-out"
          + " or --history, there is only the arena, and buyers book without orders.",
      "While it runs, press k to kill the node with SIGKILL and restart it, or q to quit.",
      "With --nodes, it runs a cluster on this machine and sells one event per shard concurrently;"
          + " k then kills each shard's leader in turn.",
      "With --regions 2, it sells a tour on two cells; c then cuts or heals the link between them."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success",
      "1:client-side verification failed, or the sale did not sell out in time",
      "2:invalid usage"
    })
public final class DemoCommand implements Callable<Integer> {
  private static final int USUAL_PORT = 8080;
  private static final int USUAL_FANS = 3_000;
  private static final long PACE_SECONDS = 60;
  private static final long MAX_SECONDS = 300;

  @Option(
      names = "--chart",
      paramLabel = "FILE",
      description = "Seating chart to sell, in Seats.io or pretix format (default: the arena).")
  private @Nullable Path chart;

  @Option(
      names = "--fans",
      description = "Number of simulated buyers (default: 3000, or 20000 with --waiting-room).")
  private @Nullable Integer fans;

  @Option(
      names = "--waiting-room",
      description =
          "Sends all buyers through a waiting room: they join the queue, a draw sets their order,"
              + " and they are admitted to the sale. You can join in a browser before the sale"
              + " opens.")
  private boolean waitingRoom;

  @Option(
      names = "--port",
      description = "The node's port (default: " + USUAL_PORT + ", or a free one).")
  private @Nullable Integer port;

  @Option(
      names = "--seconds",
      description =
          "Target time to sell out (default: 60 per region). With --exit-when-sold-out, the time"
              + " limit (default: 300).")
  private @Nullable Long seconds;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Data directory of the node or cluster, kept after exit (default: a temporary"
              + " directory).")
  private @Nullable Path data;

  @Option(
      names = "--exit-when-sold-out",
      description =
          "Sells as fast as possible with short holds, prints the report as one JSON line and"
              + " exits.")
  private boolean exitWhenSoldOut;

  @Option(
      names = "--nodes",
      defaultValue = "1",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--regions",
      defaultValue = "1",
      description =
          "Number of regions, 1 or 2. With 2, each has a cell of one node, behind a slow link"
              + " (default: ${DEFAULT-VALUE}).")
  private int regions;

  @Option(
      names = "--shards",
      description = "With --nodes: number of shards, each with one event (default: 1).")
  private @Nullable Integer shards;

  @Option(
      names = "--kill-every",
      paramLabel = "SECONDS",
      description =
          "With --nodes: kills a random node with SIGKILL at this interval and restarts it.")
  private @Nullable Long killEvery;

  @Option(
      names = "--seed",
      defaultValue = "1",
      description = "Random seed for --kill-every (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description =
          "Records each buyer's requests and responses for 'check'. With several events, writes one"
              + " file per event, FILE.EVENT. Purchases made on the page are not recorded.")
  private @Nullable Path history;

  @Option(
      names = "--pages",
      paramLabel = "FOLDER",
      hidden = true,
      description = "Serves the pages from this directory, for developers who are editing them.")
  private @Nullable Path pages;

  @Override
  public Integer call() throws InterruptedException {
    int crowd = fans != null ? fans : waitingRoom ? DemoWaitingRoom.USUAL_FANS : USUAL_FANS;
    NumberBounds.check("--fans", crowd, 1, 100_000);
    NumberBounds.check("--port", port == null ? USUAL_PORT : port, 1, 65_535);
    NumberBounds.check("--regions", regions, 1, RegionsDemo.REGIONS.size());
    long limit = exitWhenSoldOut ? MAX_SECONDS : PACE_SECONDS * regions;
    NumberBounds.check("--seconds", seconds == null ? limit : seconds, 1, 86_400);
    int shardCount = shards == null ? 1 : shards;
    if (regions > 1
        && (nodes != 1
            || shards != null
            || killEvery != null
            || data != null
            || pages != null
            || waitingRoom)) {
      throw new CommandException(
          ExitCode.USAGE,
          "--regions cannot be combined with --nodes, --shards, --kill-every, --data, --pages or"
              + " --waiting-room.");
    }
    if (nodes > 1) {
      if (pages != null) {
        throw new CommandException(ExitCode.USAGE, "--pages is for a single node.");
      }
      ClusterOptions.check(nodes, shardCount);
      NumberBounds.check("--kill-every", killEvery == null ? 1 : killEvery, 1, 86_400);
    } else if (nodes < 1 || shards != null || killEvery != null) {
      throw new CommandException(
          ExitCode.USAGE,
          "--shards and --kill-every are for clusters: also set --nodes to more than 1.");
    }
    Demo.Options options =
        new Demo.Options(
            crowd,
            regions > 1 ? RegionsDemo.CITIES.size() : shardCount,
            seconds == null ? limit : seconds,
            exitWhenSoldOut,
            killEvery == null ? 0 : killEvery,
            seed,
            history,
            waitingRoom,
            // The benchmark measures plain bookings, and the history check knows only those.
            !exitWhenSoldOut && history == null);
    return NodeLauncher.runCommand("seatkeeper-demo-", launcher -> runDemo(options, launcher));
  }

  private int runDemo(Demo.Options options, NodeLauncher launcher)
      throws OnSaleException, IOException, InterruptedException {
    int chosenPort = port == null ? FreePort.preferring(USUAL_PORT) : port;
    if (regions > 1) {
      return RegionsDemo.runTour(loadChart(), options, launcher, chosenPort);
    }
    Path temporary = nodes == 1 ? launcher.folder().resolve("data") : launcher.folder();
    Path folder = data == null ? temporary : data.toAbsolutePath();
    if (nodes == 1) {
      return new SingleNodeDemo(loadChart(), options, launcher, chosenPort, folder, pages).run();
    }
    LocalCluster.Options layout =
        new LocalCluster.Options(nodes, options.events(), true, chosenPort, folder);
    return ClusterDemo.run(loadChart(), options, launcher, layout);
  }

  private byte[] loadChart() {
    if (chart == null) {
      return DemoArena.drawing();
    }
    try {
      return Files.readAllBytes(chart);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.USAGE, "The seating chart " + chart + " cannot be read: " + e.getMessage(), e);
    }
  }
}
