package io.seatkeeper.testbed.cli;

import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.server.scheduling.Backoff;
import io.seatkeeper.testbed.cluster.AlertReceiver;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.ClusterStatusFormatter;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.LocalClusterStatus;
import io.seatkeeper.testbed.cluster.LocalMonitoring;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a cluster of real processes on this machine. */
@Command(
    name = "cluster",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Runs a cluster on this machine: one process per node, each restarted when it exits, with"
          + " HAProxy in front if it is installed.",
      "Traffic between the nodes is not encrypted. Use this for evaluation and testing only.",
      "Press q or Ctrl-C to shut everything down cleanly."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:clean shutdown", "2:invalid usage, or the cluster did not start"})
public final class ClusterCommand implements Callable<Integer> {
  private static final long REDRAW_MILLIS = 500;
  private static final int MAX_RESTART_SECONDS = 3_600;

  @Option(
      names = "--nodes",
      defaultValue = "3",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--shards",
      defaultValue = "2",
      description = "Number of shards to spread events over (default: ${DEFAULT-VALUE}).")
  private int shards;

  @Option(
      names = "--port",
      defaultValue = "8080",
      description =
          "HAProxy's port; the nodes listen on the next free ports (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Directory for all cluster data (default: a temporary directory).")
  private @Nullable Path data;

  @Option(
      names = "--restart-after",
      paramLabel = "SECONDS",
      defaultValue = "0",
      description =
          "Delay before a node that has exited is restarted, to observe the outage (default:"
              + " ${DEFAULT-VALUE}).")
  private int restartAfter;

  @Option(
      names = "--monitoring",
      description =
          "Also run Prometheus and Alertmanager, with the rules of deploy/monitoring. Alerts are"
              + " printed here.")
  private boolean monitoring;

  @Option(
      names = "--webhook",
      paramLabel = "URL",
      description = "With --monitoring: sends alerts to this URL instead.")
  private @Nullable URI webhook;

  @Option(
      names = "--build",
      paramLabel = "JAR",
      description =
          "Build for the nodes to run until 'admin upgrade' assigns another (default: this"
              + " program).")
  private @Nullable Path build;

  @Override
  public Integer call() throws InterruptedException {
    ClusterOptions.check(nodes, shards);
    NumberBounds.check("--port", port, 1, 65_000);
    NumberBounds.check("--restart-after", restartAfter, 0, MAX_RESTART_SECONDS);
    checkWebhook();
    // Whatever is missing is said before anything starts.
    LocalMonitoring.@Nullable Programs programs =
        monitoring ? LocalMonitoring.Programs.find() : null;
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      Path folder =
          data == null
              ? cleanup.add(TemporaryFolder.create("seatkeeper-cluster-")).path()
              : data.toAbsolutePath();
      @Nullable LocalMonitoring watch =
          programs == null ? null : new LocalMonitoring(programs, folder.resolve("monitoring"));
      LocalCluster cluster =
          cleanup.add(
              LocalCluster.prepare(
                  new LocalCluster.Options(
                      nodes, shards, true, port, folder, Backoff.atLeast(restartAfter * 1000L)),
                  ClusterProcessFactory.forNodes(
                      nodes, watch == null ? _ -> Map.of() : watch::environmentOf),
                  System.out::println));
      if (build != null) {
        cluster.setBuild(ProgramClasspath.at(build));
      }
      if (watch != null) {
        cluster.showAlertsOf(cleanup.add(watch).alertmanagerUrl());
      }
      System.out.println("Starting " + nodes + " nodes in " + folder + " ...");
      cluster.start();
      System.out.println("Seatkeeper is ready: " + describeUrls(cluster));
      System.out.println("The keys are in " + cluster.keysFile() + ". q ends everything.");
      Supplier<List<String>> alerts =
          watch == null ? List::of : startMonitoring(watch, cluster, cleanup);
      showStatusUntilQuit(cluster, alerts);
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private static String describeUrls(LocalCluster cluster) {
    String nodes = cluster.urls().stream().map(String::valueOf).collect(Collectors.joining(" "));
    return cluster.hasLoadBalancer()
        ? cluster.frontUrl() + " (HAProxy, in front of " + nodes + ")"
        : nodes + " (every node takes every request; HAProxy is not installed)";
  }

  private void checkWebhook() {
    if (webhook == null) {
      return;
    }
    if (!monitoring) {
      throw new CommandException(ExitCode.USAGE, "--webhook requires --monitoring.");
    }
    String scheme = webhook.getScheme();
    if (webhook.getHost() == null || !("http".equals(scheme) || "https".equals(scheme))) {
      throw new CommandException(
          ExitCode.USAGE,
          "--webhook: " + webhook + " is not a valid URL. Use the form http://host:port/path.");
    }
  }

  /** Starts Prometheus and Alertmanager. The supplier returns the alerts since its last call. */
  private Supplier<List<String>> startMonitoring(
      LocalMonitoring watch, LocalCluster cluster, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    Supplier<List<String>> alerts = List::of;
    URI target = webhook;
    if (target == null) {
      AlertReceiver receiver = cleanup.add(AlertReceiver.open());
      target = receiver.url();
      alerts = receiver::drainAlerts;
    }
    watch.start(cluster.nodes(), target);
    System.out.println("Prometheus: " + watch.prometheusUrl() + "/alerts");
    System.out.println("Alertmanager: " + watch.alertmanagerUrl());
    System.out.println("Alerts " + (webhook == null ? "are printed here." : "go to " + webhook));
    return alerts;
  }

  private static void showStatusUntilQuit(LocalCluster cluster, Supplier<List<String>> alerts)
      throws InterruptedException {
    TerminalDisplay terminalDisplay =
        new TerminalDisplay(System.out, TerminalKeyReader.onTerminal());
    String last = "";
    try (TerminalKeyReader keys = TerminalKeyReader.start()) {
      while (keys.pollKey(REDRAW_MILLIS) != 'q') {
        LocalClusterStatus status = cluster.status();
        alerts.get().forEach(terminalDisplay::println);
        if (terminalDisplay.isTerminal()) {
          List<String> lines = new ArrayList<>(List.of(""));
          lines.addAll(ClusterStatusFormatter.formatTable(status));
          terminalDisplay.redraw(lines);
        } else if (!ClusterStatusFormatter.formatSummary(status).equals(last)) {
          last = ClusterStatusFormatter.formatSummary(status);
          terminalDisplay.println(last);
        }
      }
    }
  }
}
