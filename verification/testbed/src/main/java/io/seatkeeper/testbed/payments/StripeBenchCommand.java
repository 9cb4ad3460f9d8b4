package io.seatkeeper.testbed.payments;

import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.BenchNode;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how much of a Stripe account's rate limit becomes paid orders. */
@Command(
    name = "stripe",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures paid orders a second through a fake Stripe, on nodes that it starts on this"
          + " machine. More buyers than the limit allows pay by card, and then by bank redirect.",
      "The limit counts requests a second on each of Stripe's endpoints, for all nodes together. A"
          + " payment needs at most one of each, so it is also the most payments a second."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:each method began payments at 90%% of the limit, and every order was charged exactly once",
      "1:a target was missed",
      "2:invalid usage, or a request was rejected"
    })
public final class StripeBenchCommand implements Callable<Integer> {
  @Option(
      names = "--limit",
      defaultValue = "500",
      description = "Requests a second on each endpoint (default: ${DEFAULT-VALUE}).")
  private int limit;

  @Option(
      names = "--nodes",
      defaultValue = "3",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--entrances",
      paramLabel = "NODES",
      description = "Number of nodes over which buyers are spread (default: all).")
  private int entrances;

  @Option(
      names = "--abandon",
      paramLabel = "PERCENT",
      defaultValue = "0",
      description = "Redirected buyers who never return from the bank (default: ${DEFAULT-VALUE}).")
  private int abandonPercent;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "90",
      description = "Warm-up time for each method (default: ${DEFAULT-VALUE}).")
  private int warmSeconds;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--limit", limit, 1, StripeSettings.MAX_RATE_LIMIT);
    NumberBounds.check("--nodes", nodes, 1, 9);
    NumberBounds.check("--entrances", entrances, 0, nodes);
    NumberBounds.check("--abandon", abandonPercent, 0, 99);
    NumberBounds.check("--warm", warmSeconds, 0, 3_600);
    return NodeLauncher.runCommand("seatkeeper-stripe-", this::measure);
  }

  private int measure(NodeLauncher launcher)
      throws OnSaleException, IOException, InterruptedException {
    // With its defaults, the JDK's HTTP code would delay responses and close most connections.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    System.setProperty("sun.net.httpserver.maxIdleConnections", "20000");
    FakeStripeServer stripe = new FakeStripeServer(StripeBench.SECRET);
    ShutdownCleanup.Part stop = stripe::close;
    launcher.cleanup().add(stop);
    System.out.printf(
        "Starting %s and a fake Stripe that takes %s ms and grants %s a second ...%n",
        nodes == 1 ? "one node" : nodes + " nodes", StripeBench.LATENCY.toMillis(), limit);
    StripeBench bench =
        new StripeBench(
            stripe,
            startNodes(launcher, "payments: {stripe-stand-in: '" + stripe.url() + "'}\n"),
            new StripeBench.Options(
                limit,
                entrances == 0 ? nodes : entrances,
                abandonPercent,
                Duration.ofSeconds(warmSeconds)));
    bench.connect();
    System.out.println(StripeBenchResult.HEADING);
    boolean met = true;
    for (StripeBench.Method method : StripeBench.Method.values()) {
      StripeBenchResult result = bench.measure(method);
      System.out.println(result.row());
      met &= result.meetsTarget();
    }
    return met ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }

  private StripeBench.Nodes startNodes(NodeLauncher launcher, String settings)
      throws IOException, InterruptedException {
    if (nodes == 1) {
      BenchNode node = launcher.startNode(List.of(), "", settings);
      return new StripeBench.Nodes(
          List.of(node.process().url()), node.secretKey(), List.of(node.process().pid()));
    }
    LocalCluster cluster =
        launcher.prepareCluster(
            nodes, 1, ClusterProcessFactory.processes(NodeProcess.Surroundings.NONE), _ -> {});
    // Written here to add the settings; cluster.start() writes only configurations that are
    // missing.
    for (LocalNode node : cluster.nodes()) {
      node.configure(cluster.nodes(), settings);
    }
    cluster.start();
    return new StripeBench.Nodes(cluster.urls(), cluster.secretKey(), cluster.processes());
  }
}
