package io.seatkeeper.server.cli;

import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.Configuration;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.server.upgrade.CellVersions;
import io.seatkeeper.server.upgrade.RollingUpgrade;
import io.seatkeeper.server.upgrade.ShardVersions;
import io.seatkeeper.server.upgrade.UpgradeReport;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Performs a rolling upgrade of a running cluster. */
@Command(
    name = "upgrade",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Upgrades the nodes of a running cluster one by one while sales continue. Each node transfers"
          + " its leaderships, shuts down gracefully, starts with the new build and is monitored;"
          + " the next follows once it has caught up.",
      "If a node does not become ready in time, exits, or fails more requests than it did before"
          + " and than the others do, every node is rolled back.",
      "The feature version is not changed, so that a rollback stays possible: see admin behaviour.",
      "With cells, it upgrades only the node's own cell, and then lists the others."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every node runs the build",
      "1:the upgrade failed, and every node was rolled back",
      "2:rejected, or invalid usage: nothing was changed",
      "3:not every node was rolled back; the output says why",
      "4:every node runs the build, but --finish did not switch the feature version"
    })
final class UpgradeCommand implements Callable<Integer> {
  static final int NOT_SWITCHED = 4;

  @ArgGroup(multiplicity = "1")
  private @Nullable ClusterOptions where;

  static final class ClusterOptions {
    @Option(
        names = "--data",
        required = true,
        paramLabel = "DIR",
        description = "The folder of a cluster that 'seatkeeper cluster --data DIR' runs.")
    private @Nullable Path folder;

    @ArgGroup(exclusive = false)
    private @Nullable ExternalCluster elsewhere;
  }

  /** A cluster under an external supervisor. */
  static final class ExternalCluster {
    @Option(
        names = "--config",
        required = true,
        paramLabel = "FILE",
        description = "A node's configuration file, with a section 'cluster'.")
    private @Nullable Path config;

    @Option(
        names = "--restart",
        required = true,
        paramLabel = "COMMAND",
        description =
            "Run by /bin/sh to stop the node $$SEATKEEPER_NODE gracefully and start it with the"
                + " build $$SEATKEEPER_BUILD.")
    private String restart = "";

    @Option(
        names = "--previous",
        required = true,
        paramLabel = "BUILD",
        description =
            "The build that the nodes run now; passed as $$SEATKEEPER_BUILD in a rollback.")
    private String previous = "";

    @Option(
        names = "--node",
        required = true,
        paramLabel = "NAME=URL",
        description = "A node's HTTP URL; repeat for every node.")
    private Map<String, URI> urls = Map.of();
  }

  @Option(
      names = "--build",
      paramLabel = "JAR",
      description = {
        "The build: seatkeeper-server.jar with its lib folder next to it, or the folder that"
            + " contains both (default: this program). It must stay there, and must not be the file"
            + " that is running now."
      })
  private @Nullable Path build;

  @Option(
      names = "--ready-seconds",
      defaultValue = "120",
      description = "How long a node may take to become ready again (default: ${DEFAULT-VALUE}).")
  private long readySeconds;

  @Option(
      names = "--watch-seconds",
      defaultValue = "10",
      description =
          "How long each node's failures are counted, before and after (default:"
              + " ${DEFAULT-VALUE}).")
  private long watchSeconds;

  @Option(
      names = "--finish",
      description =
          "Also switches the feature version at the end, after which no rollback is possible.")
  private boolean finish;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Writes the result as one JSON object.")
  private @Nullable Path json;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--ready-seconds", readySeconds, 1, 3_600);
    NumberBounds.check("--watch-seconds", watchSeconds, 1, 600);
    ProgramClasspath target =
        build == null ? ProgramClasspath.current() : ProgramClasspath.at(build);
    ClusterOptions options = Objects.requireNonNull(where);
    try {
      return options.folder == null
          ? upgrade(Objects.requireNonNull(options.elsewhere), target)
          : upgrade(options.folder.toAbsolutePath(), target);
    } catch (PeerUnreachableException | PeerRejectedException | NodeStartException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, "Nothing was done: " + e.getMessage(), e);
    }
  }

  private int upgrade(Path folder, ProgramClasspath target)
      throws IOException, InterruptedException {
    List<LocalNode> nodes = LocalNode.readAll(folder);
    if (nodes.isEmpty()) {
      throw new CommandException(
          ExitCode.USAGE, folder + " does not contain a cluster created by 'seatkeeper cluster'.");
    }
    Map<String, URI> urls = new LinkedHashMap<>();
    nodes.forEach(node -> urls.put(node.name(), node.url()));
    try (FileChannel file =
            FileChannel.open(
                folder.resolve("upgrade.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        FileLock lock = file.tryLock();
        ClusterSetup operator =
            new ClusterSetup(Configuration.read(nodes.getFirst().config()).node())) {
      if (lock == null) {
        throw new CommandException(ExitCode.USAGE, "Another upgrade of " + folder + " is running.");
      }
      return upgrade(operator, urls, new LocalClusterFleet(nodes), target);
    }
  }

  private int upgrade(ExternalCluster cluster, ProgramClasspath target)
      throws InterruptedException {
    NodeConfig node = Configuration.read(cluster.config).node();
    if (node.cluster() == null) {
      throw new CommandException(ExitCode.USAGE, cluster.config + " has no section 'cluster'.");
    }
    try (ClusterSetup operator = new ClusterSetup(node)) {
      ShellCommandFleet fleet = new ShellCommandFleet(cluster.restart, cluster.previous);
      return upgrade(operator, cluster.urls, fleet, target);
    }
  }

  private int upgrade(
      ClusterSetup operator,
      Map<String, URI> urls,
      ClusterUpgradeTarget.Fleet fleet,
      ProgramClasspath target)
      throws InterruptedException {
    requireRollbackBuild(urls, fleet, target);
    List<PeerStatus> nodes = operator.hellos();
    CellVersions cells = CellVersions.fetch(operator, nodes);
    requireFeatureSupport(nodes, cells, target);
    UpgradeReport report =
        RollingUpgrade.run(
            new ClusterUpgradeTarget(operator, urls, fleet),
            new RollingUpgrade.Options(
                target.classPath(),
                TimeUnit.SECONDS.toMillis(readySeconds),
                TimeUnit.SECONDS.toMillis(watchSeconds)),
            System.out::println);
    writeJsonReport(report);
    return switch (report.result()) {
      case UPGRADED -> {
        String scope = cells.others().isEmpty() ? "" : " of the cell " + cells.own();
        System.out.println("Every node" + scope + " runs " + target.displayName() + ".");
        finishUpgrade(operator, finish);
        yield ExitCode.OK;
      }
      case REFUSED ->
          throw new CommandException(ExitCode.USAGE, "Nothing was changed. " + report.reason());
      case ROLLED_BACK ->
          throw new CommandException(
              ExitCode.NOT_VERIFIED,
              "Rolled back: every node runs its previous build again. " + report.reason());
      case STUCK ->
          throw new CommandException(
              ExitCode.BROKEN,
              "Not every node was rolled back; see the lines above. " + report.reason());
    };
  }

  /** Overwriting the running build would leave nothing to roll back to. */
  private static void requireRollbackBuild(
      Map<String, URI> urls, ClusterUpgradeTarget.Fleet fleet, ProgramClasspath target) {
    boolean everyNode =
        urls.keySet().stream()
            .allMatch(node -> fleet.assignedBuild(node).equals(target.classPath()));
    if (everyNode) {
      throw new CommandException(
          ExitCode.USAGE,
          "Every node is already set to run "
              + target.displayName()
              + ". Put a newer build in another folder: a rollback needs the old one.");
    }
  }

  private static void requireFeatureSupport(
      List<PeerStatus> nodes, CellVersions cells, ProgramClasspath target)
      throws InterruptedException {
    OptionalInt maxVersion = target.maxFeatureVersion();
    maxVersion.ifPresent(cells::requireAtMost);
    for (PeerStatus.Log log : nodes.getFirst().groups()) {
      int minVersion = ShardVersions.of(nodes, log.group());
      if (maxVersion.isPresent() && maxVersion.getAsInt() < minVersion) {
        throw new CommandException(
            ExitCode.USAGE,
            log.group()
                + (" is at feature version " + minVersion)
                + (", but "
                    + target.displayName()
                    + " supports only up to "
                    + maxVersion.getAsInt())
                + ": it could not read the log. Use a build that supports this version.");
      }
    }
  }

  /**
   * Switches the feature version if requested, or else suggests doing so.
   *
   * @throws CommandException if a requested switch fails
   */
  static void finishUpgrade(ClusterSetup operator, boolean finish) {
    try {
      if (finish) {
        FeatureVersionCommand.switchToCommonVersion(operator, System.out::println);
      } else {
        List<PeerStatus> nodes = operator.hellos();
        adviseToSwitch(nodes);
        FeatureVersionCommand.printOtherCells(operator, nodes);
      }
    } catch (PeerUnreachableException | PeerRejectedException e) {
      if (finish) {
        throw new CommandException(
            NOT_SWITCHED,
            "Every node runs the build, but not every shard's feature version was switched: "
                + e.getMessage()
                + " Then run: seatkeeper admin behaviour --switch",
            e);
      }
      System.out.println("The feature versions cannot be read: " + e.getMessage());
    }
  }

  private static void adviseToSwitch(List<PeerStatus> nodes) {
    int commonVersion = FeatureVersionCommand.maxCommonVersion(nodes);
    for (PeerStatus.Log log : nodes.getFirst().groups()) {
      int version = ShardVersions.of(nodes, log.group());
      if (version < commonVersion) {
        System.out.println(
            log.group()
                + (" is still at feature version "
                    + version
                    + "; all nodes support "
                    + commonVersion)
                + ". Once you no longer need a rollback: seatkeeper admin behaviour --switch");
      }
    }
  }

  private void writeJsonReport(UpgradeReport report) {
    if (json == null) {
      return;
    }
    try {
      Files.writeString(json, report.json().encode() + System.lineSeparator());
    } catch (IOException e) {
      System.err.println("seatkeeper: " + json + " cannot be written: " + e.getMessage());
    }
  }
}
